package org.systole.simulator.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.cluster.Violation;
import org.systole.simulator.story.Step;
import org.yaml.snakeyaml.Yaml;

/** The loss of nodes has the result that {@code systole status} and {@code systole simulate} have predicted. */
public final class ForecastCheck implements Check {
    private final Facts facts;
    private Optional<Prediction> prediction = Optional.empty();
    private Optional<Runnable> comparison = Optional.empty();

    /**
     * @param destinations where each service of the node would go
     * @param partly whether only some services were said to be lost
     * @param running the services that ran before, on this node or another
     */
    private record Prediction(
            NodeId node,
            boolean healthy,
            boolean survived,
            boolean partly,
            Map<?, ?> destinations,
            List<Resource> running) {}

    public ForecastCheck(Facts facts) {
        this.facts = facts;
    }

    @Override
    public void beforeStep(Step step) {
        boolean first = facts.episode().beganCalm && facts.episode().steps.isEmpty();
        List<NodeId> lost = first && step.words().getFirst().equals("power-cut")
                ? step.words().stream().skip(1).distinct().map(NodeId::new).toList()
                : List.of();
        boolean members = !lost.isEmpty() && lost.stream().allMatch(facts::isMember);
        String text = members ? simulate(lost) : "";
        prediction = members && lost.size() == 1
                ? predict(lost.getFirst(), !text.contains(PredictedSteps.NOT_KNOWN))
                : Optional.empty();
        comparison = Optional.of(facts)
                .filter(_ -> members)
                .map(PredictedSteps::new)
                .map(steps -> () -> steps.compare("preview/simulate", text));
    }

    private String simulate(List<NodeId> lost) {
        List<String> command = new ArrayList<>(List.of("systole", "simulate"));
        lost.forEach(node -> command.addAll(List.of("--node-fail", node.value())));
        return new Shell(facts.cluster)
                .run(lost.getFirst(), "root", command, "")
                .output();
    }

    private Optional<Prediction> predict(NodeId node, boolean known) {
        Shell shell = new Shell(facts.cluster);
        Shell.Result status = shell.run(node, "root", List.of("systole", "status", "--json"), "");
        Map<?, ?> data = (Map<?, ?>) new Yaml().<Map<?, ?>>load(status.output()).get("data");
        List<Resource> running = facts.configured().tops().stream()
                .filter(top ->
                        !facts.places(top, top.isPromotable()).isEmpty() && (top.isPromotable() || !top.isCloned()))
                .filter(top -> !isDisabled(top))
                .toList();
        return ((List<?>) data.get("failover"))
                .stream()
                        .map(loss -> (Map<?, ?>) loss)
                        .filter(loss -> loss.get("node").equals(node.value()))
                        .findFirst()
                        .map(loss -> new Prediction(
                                node,
                                status.succeeded() && ((List<?>) data.get("problems")).isEmpty(),
                                loss.get("survived").equals(true),
                                known && loss.get("summary").toString().startsWith("not survived by"),
                                loss.get("summary").toString().contains("the choice of a node")
                                        ? Map.of()
                                        : (Map<?, ?>) loss.get("destinations"),
                                running));
    }

    /** It still runs if it is unmanaged, but the status promises nothing for it. */
    private static boolean isDisabled(Resource service) {
        List<String> roles = service.metaValues("target-role");
        return !roles.isEmpty() && roles.stream().allMatch("Stopped"::equalsIgnoreCase);
    }

    @Override
    public Optional<Violation> unmet() {
        // A node is fenced only if there is a resource to protect.
        return prediction
                .filter(said -> !facts.configured().primitives().isEmpty())
                .filter(said -> said.survived()
                        || (said.healthy() && facts.cluster.nodes().size() > 1))
                .flatMap(said -> facts.members().isEmpty()
                                || (!facts.unclean().isEmpty()
                                        && !facts.fencesNothing()
                                        && facts.cluster
                                                .log
                                                .committed()
                                                .roll()
                                                .workers()
                                                .isEmpty())
                        ? Optional.of(new Violation(
                                "not-survived",
                                "the status promised to survive the loss of " + said.node() + ", but it is not fenced"))
                        : Optional.empty());
    }

    @Override
    public void settled() {
        // A forecast assumes that a lost worker reads as off. Otherwise, what it would stop can keep running.
        boolean suspended = facts.unclean().stream().anyMatch(facts.cluster::isWorker);
        prediction.ifPresent(said -> {
            if (said.survived()
                    || (said.partly() && !suspended)
                    || (said.healthy() && facts.cluster.nodes().size() > 1)) {
                compareStatus(said);
            }
        });
        comparison.filter(_ -> !suspended).ifPresent(Runnable::run);
        prediction = Optional.empty();
        comparison = Optional.empty();
    }

    private void compareStatus(Prediction said) {
        for (Resource service : said.running()) {
            List<String> places = facts.places(service, service.isPromotable()).stream()
                    .map(NodeId::value)
                    .toList();
            Object predicted = said.destinations().get(service.id());
            if (places.isEmpty() && !(said.partly() && places.equals(predicted))) {
                report(
                        "preview/survived",
                        "the status promised to survive the loss of " + said.node() + ", but " + service.id()
                                + " is down");
            } else if (predicted != null && !predicted.equals(places)) {
                report("preview/next-if-lost", service.id() + " runs on " + places + ", and not on " + predicted);
            }
        }
    }

    private void report(String kind, String text) {
        facts.cluster.report(kind + Circumstances.of(facts), text);
    }
}
