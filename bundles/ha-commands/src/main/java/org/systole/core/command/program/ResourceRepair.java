package org.systole.core.command.program;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.report.ClusterReport;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.request.Verb;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/** Forgetting failures, and waiting until the cluster has nothing left to do. */
final class ResourceRepair {
    static final long LOOK_EVERY_MILLIS = 100;

    private ResourceRepair() {}

    /** Forgets failures of the resource named, or of all that have any. */
    static ExitCode cleanUp(Session session) throws Refusal, UsageError {
        return forget(session, false);
    }

    /** Forgets all that is known, so that the resources are probed anew. */
    static ExitCode refresh(Session session) throws Refusal, UsageError {
        return forget(session, true);
    }

    /** Says that a resource has failed, though no monitor has found that. */
    static ExitCode fail(Session session) throws Refusal, UsageError {
        String id = session.words().need("resource");
        String name = CrmResource.node(session)
                .orElseThrow(() -> new UsageError(
                        session.program().equals("systole") ? "the node is missing" : "--node is required"));
        ResourceTree tree = new ResourceTree(session.cib());
        List<String> members = ResourceTree.primitivesIn(tree.resource(id));
        if (!members.contains(id)) {
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    "Only a primitive can be marked as failed. Name a member of " + id + ": "
                            + String.join(", ", members));
        }
        NodeId node = new NodeId(tree.node(name).attribute("uname", name));
        return session.submit(new Verb.Fail(new ResourceId(id), node, session.origin()));
    }

    private static ExitCode forget(Session session, boolean everything) throws Refusal, UsageError {
        Optional<String> name = CrmResource.node(session);
        ResourceTree tree = new ResourceTree(session.cib());
        Optional<NodeId> node = Optional.empty();
        if (name.isPresent()) {
            node = Optional.of(new NodeId(tree.node(name.get()).attribute("uname", name.get())));
        }
        List<String> targets = FailedOperation.only(session, node, targets(session, tree, everything));
        if (targets.isEmpty()) {
            session.requireCurrentState();
            session.println((session.words().has("resource") ? "It has no" : "No resource has")
                    + " recorded failures; nothing to clean up. To probe again anyway, run: systole resource refresh");
            return ExitCode.OK;
        }
        // crm_resource --refresh is defined as a cleanup of all that it names.
        boolean keepsFailures = everything && session.program().equals("systole");
        List<String> lasting = session.snapshot().withLastingFailure(node);
        List<String> held = targets.stream()
                .filter(target -> keepsFailures && lasting.contains(target))
                .toList();
        if (!held.isEmpty() && session.words().has("resource")) {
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

    private static List<String> targets(Session session, ResourceTree tree, boolean everything) throws Refusal {
        Optional<String> given = session.words().value("resource");
        List<String> asked = given.isPresent()
                ? ResourceTree.primitivesIn(ResourceTree.last(tree.needAny(given.get())))
                : tree.primitives();
        if (everything || session.words().has("force")) {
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
        report.nodes().forEach(n -> n.history().stream()
                .filter(h -> !h.failCount().isEmpty())
                .forEach(h -> failed.add(h.resource())));
        return failed;
    }

    /** @param leftOut resources whose steps do not count */
    static boolean settled(Snapshot snapshot, Set<String> leftOut) {
        return snapshot.plan()
                .map(p -> withoutBlockedStarts(p, snapshot.blockedResources())
                        .noneMatch(s -> isWork(s.action(), leftOut)))
                .orElse(false);
    }

    private static Stream<Plan.Step> withoutBlockedStarts(Plan plan, List<String> resources) {
        return plan
                .runnable(action -> action instanceof Action.ResourceAction o
                        && o.operation() == Action.Operation.START
                        && resources.contains(o.resource().value()))
                .stream();
    }

    private static boolean isWork(Action action, Set<String> leftOut) {
        return !(action instanceof Action.Pseudo)
                && !(action instanceof Action.ResourceAction o
                        && (o.operation() == Action.Operation.DELETE
                                || o.operation() == Action.Operation.CANCEL
                                || leftOut.contains(o.resource().value())));
    }
}
