package org.systole.core.command.operation;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.PendingWork;
import org.systole.core.command.session.Progress;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.Problem;
import org.systole.core.request.Verb;
import org.systole.core.state.KeptSecrets;
import org.systole.policy.state.RestartPhase;

/**
 * Requests a restart, and waits for it. The cluster completes it even if this command does not.
 *
 * @param node restricts it to the instances on that node
 */
public record ResourceRestart(Session session, Element resource, Optional<NodeId> node) {
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    /** How often the coordinator is asked whether it still acts. A response passes over its whole plan. */
    private static final Duration CHECK = Duration.ofSeconds(5);

    public static ExitCode restart(Session session, String id, Optional<String> nodeName) throws Refusal, UsageError {
        return new ResourceRestart(session, new ResourceTree(session.cib()).resource(id), session.node(nodeName)).run();
    }

    private ExitCode run() throws Refusal, UsageError {
        String id = resource.id();
        Duration patience = session.waitLimit(PATIENCE);
        long end = session.nanoTime() + patience.toNanos();
        try {
            requirePossible();
        } catch (Refusal refusal) {
            session.requireCurrentState();
            throw refusal;
        }
        String before = places();
        long up = Math.max(1, up());
        session.submit(new Verb.Restart(new ResourceId(id), node, session.origin()));
        if (session.isDryRun()) {
            return ExitCode.OK;
        }
        session.endWithCaller();
        // A node that lags does not show the request yet, which looks like a completed restart.
        if (!awaitRequest(patience, end)) {
            throw new Refusal(
                    session.snapshot().quorate() ? ExitCode.TIMEOUT : ExitCode.NO_QUORUM,
                    "The restart of " + id + " is requested, but this node cannot reach the coordinator to follow it."
                            + " Run systole status on a node with quorum.");
        }
        if (!await(end, "to stop", this::hasStopped, "cannot stop now. The restart is still requested")) {
            throw failure(ExitCode.TIMEOUT, "has not stopped within the timeout. The restart is still requested");
        }
        if (!await(end, "to start", () -> up() >= up, "has stopped, but the cluster does not start it again")) {
            throw failure(ExitCode.TIMEOUT, "is not running again within the timeout");
        }
        session.println(id + " was restarted"
                + node.filter(_ -> !before.equals(node.get().value()))
                        .map(name -> " on " + name)
                        .orElse("; it ran on " + before)
                + " and is on " + places() + ".");
        return ExitCode.OK;
    }

    /** @param otherwise what to report if the cluster has done all that it will, and the condition does not hold */
    private boolean await(long end, String goal, Session.Condition condition, String otherwise) throws Refusal {
        Progress progress = new Progress(session);
        Session.Condition reported = () -> {
            boolean holds = condition.holds();
            if (!holds) {
                progress.waitingFor(resource.id() + " " + goal);
            }
            return holds;
        };
        while (!session.await(session.nanoTime() + Math.min(end - session.nanoTime(), CHECK.toNanos()), reported)) {
            if (session.nanoTime() - end >= 0) {
                return false;
            }
            if (PendingWork.isDoneFor(session, resource) && !condition.holds()) {
                throw failure(ExitCode.ERROR, otherwise);
            }
        }
        return true;
    }

    /** Returns whether this node shows the request by the deadline. */
    private boolean awaitRequest(Duration patience, long end) throws Refusal {
        return session.cluster().isFile()
                || session.await(end, () -> {
                    CompletableFuture<Boolean> caughtUp = session.cluster().catchUp(patience);
                    return session.await(end, caughtUp::isDone) && caughtUp.join();
                });
    }

    private void requirePossible() throws Refusal {
        String id = resource.id();
        List<Instance> affected = ResourceMoves.instances(session, id).stream()
                .filter(instance -> instance.places().stream()
                        .anyMatch(place -> node.isEmpty() || node.get().value().equals(place.node())))
                .toList();
        if (affected.isEmpty()) {
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    "'" + id + "' is not running"
                            + node.map(name -> " on " + name).orElse("")
                            + ", so there is nothing to restart; systole why " + id + " shows the cause.");
        }
        Optional<Problem> missing = session.snapshot()
                .missingSecrets(session.cib(), KeptSecrets.NONE)
                .flatMap(secrets ->
                        secrets.ofAny(resource.descendants().map(Element::id).toList()));
        if (missing.isPresent()) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was stopped, because " + missing.get().cause());
        }
        Optional<Instance> held = affected.stream()
                .filter(instance -> !instance.managed() || instance.blocked())
                .findFirst();
        if (held.isPresent()) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was stopped, because the cluster does not manage "
                            + held.get().primitive() + " now; systole why " + id + " shows the cause.");
        }
    }

    private String places() throws Refusal {
        return String.join(" and ", ResourceMoves.runningOn(session, resource.id()));
    }

    private boolean hasStopped() {
        List<String> members = ResourceTree.primitivesIn(resource);
        return session.cluster().attributes().entrySet().stream()
                .filter(attributes -> node.map(attributes.getKey()::equals).orElse(true))
                .flatMap(attributes -> RestartPhase.among(attributes.getValue()).entrySet().stream())
                .noneMatch(restart -> restart.getValue() == RestartPhase.STOP
                        && members.contains(
                                ResourceTree.primitiveId(restart.getKey().value())));
    }

    /** How many of its instances run, and are neither in an operation nor failed. */
    private long up() throws Refusal {
        return ResourceMoves.instances(session, resource.id()).stream()
                .flatMap(i -> i.places().stream())
                .filter(p -> !p.failed() && !p.role().endsWith("ing"))
                .count();
    }

    private Refusal failure(ExitCode code, String state) {
        return new Refusal(code, resource.id() + " " + state + "; systole why " + resource.id() + " shows the cause.");
    }
}
