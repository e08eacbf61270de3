package org.systole.core.command.operation;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.settings.Literals;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.request.Verb;

/** Marks resources as failed, and clears their failures. */
public final class ResourceRepair {

    private ResourceRepair() {}

    /** Which resources have their recorded state cleared, so that they are probed again. */
    public enum Extent {
        FAILED,
        ALL,
        /** All but those with a failure that waits for an operator. */
        ALL_BUT_HELD
    }

    /** Selects the failures of one operation. Without an action, it selects all. */
    public record FailedOperation(Optional<String> action, Optional<String> interval) {
        /** The end of the name of its fail count, such as {@code #monitor_10000}; empty without an action. */
        public String suffix(Session session) throws UsageError {
            if (action.isEmpty()) {
                return "";
            }
            String time = interval.orElse("0");
            Duration span = Literals.duration(time)
                    .orElseThrow(() -> new UsageError(
                            session.wording("--interval ", "interval=") + time + " is not a duration such as 10s"));
            return "#" + action.get() + "_" + span.toMillis();
        }

        /** Those of the resources that have such a failure on the node, or on any node. */
        private List<String> only(Session session, Optional<NodeId> node, List<String> resources) throws UsageError {
            String operation = suffix(session);
            return operation.isEmpty()
                    ? resources
                    : resources.stream()
                            .filter(r -> session.cluster().attributes().entrySet().stream()
                                    .filter(n -> node.isEmpty() || n.getKey().equals(node.get()))
                                    .anyMatch(n -> n.getValue().containsKey("fail-count-" + r + operation)))
                            .toList();
        }
    }

    /** Marks a primitive as failed, although no monitor has found a failure. */
    public static ExitCode fail(Session session, String id, String node) throws Refusal {
        ResourceTree tree = new ResourceTree(session.cib());
        List<String> members = ResourceTree.primitivesIn(tree.resource(id));
        if (!members.contains(id)) {
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    "Only a primitive can be marked as failed. Name a member of " + id + ": "
                            + String.join(", ", members));
        }
        return session.submit(new Verb.Fail(new ResourceId(id), session.node(node), session.origin()));
    }

    /** Clears the recorded state of one resource or of all, on one node or on all. */
    public static ExitCode cleanUp(
            Session session,
            Optional<String> resource,
            Optional<String> nodeName,
            FailedOperation operation,
            Extent extent)
            throws Refusal, UsageError {
        Optional<NodeId> node = session.node(nodeName);
        List<String> targets = operation.only(session, node, targets(session, resource, extent));
        if (targets.isEmpty()) {
            session.requireCurrentState();
            session.println((resource.isPresent() ? "It has no" : "No resource has")
                    + " recorded failures; nothing to clean up. To probe again anyway, run: systole resource refresh");
            return ExitCode.OK;
        }

        List<String> lasting = session.snapshot().withLastingFailure(node);
        List<String> held = targets.stream()
                .filter(target -> extent == Extent.ALL_BUT_HELD && lasting.contains(target))
                .toList();
        if (!held.isEmpty() && resource.isPresent()) {
            throw new Refusal(ExitCode.UNSAFE, notRefreshed(held.get(0)));
        }
        for (String target : targets) {
            if (held.contains(target)) {
                session.println(notRefreshed(target));
            } else {
                session.submit(new Verb.CleanUp(new ResourceId(target), node, session.origin()));
            }
        }
        return ExitCode.OK;
    }

    private static String notRefreshed(String resource) {
        return resource + " is not probed again, because that would clear a failure that waits for an operator. Check"
                + " that nothing of it is left running, and then run: systole resource cleanup " + resource;
    }

    private static List<String> targets(Session session, Optional<String> given, Extent extent) throws Refusal {
        ResourceTree tree = new ResourceTree(session.cib());
        List<String> asked = given.isPresent()
                ? ResourceTree.primitivesIn(ResourceTree.last(tree.needAny(given.get())))
                : tree.primitives();
        if (extent != Extent.FAILED) {
            return asked;
        }
        TreeSet<String> failed = failed(session.snapshot().report());
        failed.addAll(session.snapshot().blockedResources());
        // An instance of a globally unique clone is named after its primitive, with a number.
        return given.isEmpty()
                ? List.copyOf(failed)
                : asked.stream()
                        .flatMap(primitive ->
                                failed.stream().filter(id -> id.equals(primitive) || id.startsWith(primitive + ":")))
                        .toList();
    }

    /** Resources with a failure on record; also those the configuration no longer has. */
    private static TreeSet<String> failed(ClusterReport report) {
        TreeSet<String> failed = new TreeSet<>();
        report.failures().forEach(f -> failed.add(f.resource()));
        report.nodes()
                .forEach(n -> n.history().stream()
                        .filter(h -> !h.failCount().isEmpty())
                        .forEach(h -> failed.add(h.resource())));
        return failed;
    }
}
