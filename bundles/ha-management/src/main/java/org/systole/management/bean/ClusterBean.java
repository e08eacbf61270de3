package org.systole.management.bean;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.systole.api.cluster.ClusterProblem;
import org.systole.core.console.ClusterView;
import org.systole.core.console.ClusterView.NodeView;
import org.systole.core.console.ClusterView.ResourceView;
import org.systole.core.console.Order;

/** {@code type=Cluster}. */
final class ClusterBean implements ClusterMXBean {
    private final Supplier<ClusterView> view;
    private final Operator operator;

    ClusterBean(Supplier<ClusterView> view, Operator operator) {
        this.view = view;
        this.operator = operator;
    }

    @Override
    public String getName() {
        return view.get().cluster();
    }

    @Override
    public String getNode() {
        return view.get().node();
    }

    @Override
    public String getVersion() {
        return view.get().version();
    }

    @Override
    public String getConfiguration() {
        return view.get().configuration();
    }

    @Override
    public String getLastChange() {
        return view.get().changedBy();
    }

    @Override
    public String getCoordinator() {
        return view.get().coordinator();
    }

    @Override
    public boolean isQuorate() {
        return view.get().quorate();
    }

    @Override
    public boolean isMaintenance() {
        return view.get().maintenance();
    }

    @Override
    public boolean isHealthy() {
        return view.get().problems().isEmpty();
    }

    @Override
    public String getHealthStatus() {
        return view.get().healthStatus();
    }

    @Override
    public int getHealthCode() {
        return view.get().health().code();
    }

    @Override
    public List<ClusterProblem> getProblemDetails() {
        return view.get().health().details();
    }

    @Override
    public int getProblemCount() {
        return view.get().problems().size();
    }

    @Override
    public int getFailureCount() {
        return view.get().failures().size();
    }

    @Override
    public List<String> getProblems() {
        return view.get().problems();
    }

    @Override
    public List<String> getFailures() {
        return view.get().failures();
    }

    @Override
    public int getConfiguredNodes() {
        return view.get().nodes().size();
    }

    private int nodes(Predicate<NodeView> which) {
        return (int) view.get().nodes().stream().filter(which).count();
    }

    @Override
    public int getOnlineNodes() {
        return nodes(NodeView::online);
    }

    @Override
    public int getStandbyNodes() {
        return nodes(NodeView::standby);
    }

    @Override
    public int getUncleanNodes() {
        return nodes(NodeView::unclean);
    }

    private int primitives(Predicate<ResourceView> which) {
        return (int) view.get().resources().stream()
                .filter(r -> r.kind().equals("primitive"))
                .filter(which)
                .count();
    }

    @Override
    public int getResources() {
        return primitives(r -> true);
    }

    @Override
    public int getRunningResources() {
        return primitives(ResourceView::running);
    }

    @Override
    public int getDownResources() {
        return primitives(r -> !r.running() && !r.disabled());
    }

    @Override
    public int getStoppedResources() {
        return primitives(r -> r.nodes().isEmpty() && !r.disabled());
    }

    @Override
    public int getFailedResources() {
        return primitives(ResourceView::failed);
    }

    @Override
    public int getBlockedResources() {
        return primitives(ResourceView::blocked);
    }

    @Override
    public long getLastUpdated() {
        return view.get().taken();
    }

    @Override
    public double getSecondsSinceUpdate() {
        return (System.currentTimeMillis() - view.get().taken()) / 1000.0;
    }

    @Override
    public String status() {
        return operator.tell("systole", "status");
    }

    @Override
    public String report(String format) {
        return operator.run("crm_mon", "-1", "-r", "--output-as=" + format);
    }

    @Override
    public String diagnose() {
        return operator.tell("systole", "diagnose");
    }

    private static List<String> words(String verb) {
        return verb.equals("drainAll")
                ? List.of("systole", "drain", "--all")
                : Order.cluster(Verbs.known(verb, "maintain", "resume", "drainAll", "checkFailover"))
                        .words();
    }

    @Override
    public String maintain() {
        return operator.run(words("maintain"));
    }

    @Override
    public String resume() {
        return operator.run(words("resume"));
    }

    @Override
    public String drainAll() {
        return operator.run(words("drainAll"));
    }

    @Override
    public String drainCluster(String cluster) {
        String expected = getName().isEmpty() ? "all" : getName();
        if (!expected.equals(cluster)) {
            throw new IllegalArgumentException("Nothing was stopped: '" + cluster
                    + "' is not this cluster. To shut it down, enter '" + expected + "'.");
        }
        return drainAll();
    }

    @Override
    public String drainNode(String node) {
        return operator.run(Order.node(node, "drain").words());
    }

    @Override
    public String standbyNode(String node) {
        return operator.run(Order.node(node, "standby").words());
    }

    @Override
    public String stopResource(String resource) {
        return operator.run(Order.resource(resource, "stop", "").mbeanArguments());
    }

    @Override
    public String runCommand(String commandLine) {
        return run(Operator.split(commandLine));
    }

    @Override
    public String runCommandWithInput(String commandLine, String input) {
        return execute(Operator.split(commandLine), input);
    }

    @Override
    public String dryRun(String verb) {
        return operator.dryRun(words(verb));
    }

    @Override
    public String checkFailover() {
        return operator.tell(words("checkFailover").toArray(String[]::new));
    }

    @Override
    public String audit() {
        return operator.run("systole", "history", "audit");
    }

    @Override
    public String availability(String since, String format) {
        String output = "--output-as=" + (format == null || format.isBlank() ? "text" : format);
        return since == null || since.isBlank()
                ? operator.run("systole", "availability", output)
                : operator.run("systole", "availability", "--since=" + since, output);
    }

    @Override
    public String collect() {
        return operator.tell("systole", "report");
    }

    @Override
    public String run(List<String> words) {
        return operator.run(words);
    }

    @Override
    public String execute(List<String> arguments, String input) {
        return operator.withInput(arguments, input);
    }
}
