package org.systole.management.bean;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.systole.core.console.ClusterView;
import org.systole.core.console.ClusterView.RecoveryView;
import org.systole.core.console.ClusterView.ResourceView;
import org.systole.core.console.Order;

/** {@code type=Resource}, {@code type=Group} and {@code type=Clone}, each with {@code resource="..."}. */
final class ResourceBean implements ResourceMXBean {
    private final String id;
    private final Supplier<ClusterView> view;
    private final Operator operator;

    /** Where the resource was in the last view. Without it, reading all resources would take quadratic time. */
    private volatile int position;

    ResourceBean(String id, Supplier<ClusterView> view, Operator operator) {
        this.id = id;
        this.view = view;
        this.operator = operator;
    }

    private ResourceView resource() {
        List<ResourceView> all = view.get().resources();
        return IntStream.concat(IntStream.of(position), IntStream.range(0, all.size()))
                .filter(index -> index < all.size() && all.get(index).id().equals(id))
                .boxed()
                .findFirst()
                .map(index -> {
                    position = index;
                    return all.get(index);
                })
                .orElseGet(() -> new ResourceView(
                        id,
                        "unknown",
                        "",
                        "",
                        "Unknown",
                        List.of(),
                        false,
                        false,
                        false,
                        false,
                        "no longer configured",
                        0,
                        List.of()));
    }

    @Override
    public String getId() {
        return id;
    }

    @Override
    public String getKind() {
        return resource().kind();
    }

    @Override
    public String getParent() {
        return resource().parent();
    }

    @Override
    public String getAgent() {
        return resource().agent();
    }

    @Override
    public String getRole() {
        return resource().role();
    }

    @Override
    public boolean isRunning() {
        return resource().running();
    }

    @Override
    public List<String> getNodes() {
        return resource().nodes();
    }

    @Override
    public boolean isManaged() {
        return resource().managed();
    }

    @Override
    public boolean isDisabled() {
        return resource().disabled();
    }

    @Override
    public boolean isFailed() {
        return resource().failed();
    }

    @Override
    public boolean isBlocked() {
        return resource().blocked();
    }

    @Override
    public String getNote() {
        return resource().note();
    }

    @Override
    public long getFailCount() {
        return resource().failCount();
    }

    @Override
    public List<String> getMembers() {
        return resource().members();
    }

    @Override
    public long getLastRecoveryMillis() {
        return resource().lastRecovery().map(RecoveryView::millis).orElse(-1L);
    }

    @Override
    public long getLastRecoveryAge() {
        return resource()
                .lastRecovery()
                .map(recovery -> Math.max(0, view.get().taken() - recovery.ended()) / 1000)
                .orElse(-1L);
    }

    @Override
    public String getLastRecoveryCause() {
        return resource().lastRecovery().map(RecoveryView::cause).orElse("");
    }

    @Override
    public boolean isLastRecoveryDrill() {
        return resource().lastRecovery().filter(RecoveryView::drill).isPresent();
    }

    private List<String> words(String verb, String node) {
        return Order.resource(id, verb, node).mbeanArguments();
    }

    @Override
    public String start() {
        return operator.run(words("start", ""));
    }

    @Override
    public String stop() {
        return operator.run(words("stop", ""));
    }

    @Override
    public String move(String node) {
        return operator.run(words("move", node));
    }

    @Override
    public String clear() {
        return operator.run(words("clear", ""));
    }

    @Override
    public String cleanup() {
        return operator.run(words("cleanup", ""));
    }

    @Override
    public String manage() {
        return operator.run(words("manage", ""));
    }

    @Override
    public String unmanage() {
        return operator.run(words("unmanage", ""));
    }

    @Override
    public String ban(String node) {
        return operator.run(words("ban", node));
    }

    @Override
    public String refresh() {
        return operator.run(words("refresh", ""));
    }

    @Override
    public String fail(String node) {
        return operator.run(words("fail", node));
    }

    @Override
    public String failoverDrill() {
        return operator.run(words("failoverDrill", ""));
    }

    @Override
    public String fenceDrill() {
        return operator.run(words("fenceDrill", ""));
    }

    @Override
    public String why() {
        return operator.run("systole", "why", id);
    }

    @Override
    public String whyOn(String node) {
        return operator.run("systole", "why", id, node);
    }

    @Override
    public String dryRun(String verb, String node) {
        return operator.dryRun(words(verb, node));
    }
}
