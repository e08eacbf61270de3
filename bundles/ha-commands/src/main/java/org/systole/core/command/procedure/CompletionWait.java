package org.systole.core.command.procedure;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.PendingActions;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.PendingWork;
import org.systole.core.command.session.Progress;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.Stall;

/** {@code --wait}: runs a command, and then waits until the cluster has no actions pending. */
public record CompletionWait(Session session) {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(100);

    /** How long no action must be pending if no coordinator responds. It may know more than this node. */
    private static final Duration QUIET_TIME = Duration.ofMillis(300);

    /** How long a stall must last. The coordinator may be about to learn of what ends it. */
    private static final Duration STALL_TIME = Duration.ofSeconds(1);

    private static final long MIN_PAUSE_MILLIS = 5;
    private static final long MAX_PAUSE_MILLIS = 100;
    private static final long MAX_REST_MILLIS = 1000;

    /** {@code systole wait}. */
    public static ExitCode untilIdle(Session session) throws Refusal, UsageError {
        session.endWithCaller();
        new CompletionWait(session).await(session.patience(DEFAULT_TIMEOUT));
        return ExitCode.OK;
    }

    public ExitCode run(Command command) throws Refusal, UsageError {
        Parsed arguments = session.words();
        Duration timeout = session.waitLimit(DEFAULT_TIMEOUT);
        Snapshot before = session.snapshot();
        ExitCode code = command.run(session);
        if (arguments.has("dry-run")
                || session.terminal().way().equals("file")
                || !(code == ExitCode.OK || arguments.has("exit-code"))) {
            return code;
        }
        session.endWithCaller();
        await(timeout, pending -> isUnrelated(pending, before));
        List<Problem> outages = outages(session.snapshot()).toList();
        List<String> known =
                outages.isEmpty() ? List.of() : outages(before).map(Problem::id).toList();
        List<String> caused = outages.stream()
                .filter(problem -> !known.contains(problem.id()))
                .map(Problem::cause)
                .toList();
        if (!caused.isEmpty()) {
            throw new Refusal(
                    ExitCode.ERROR,
                    "The change was made, but " + String.join("; ", caused) + ". See systole diagnose.");
        }
        return code;
    }

    /** Whether these actions were pending before this change of the configuration, which names none of them. */
    private boolean isUnrelated(PendingActions pending, Snapshot before) {
        Element cib = session.cib();
        if (pending.other() || cib.child("configuration").equals(before.cib().child("configuration"))) {
            return false;
        }
        ResourceTree tree = new ResourceTree(cib);
        Set<String> named = session.words().operands().stream()
                .flatMap(word -> tree.path(word).stream())
                .flatMap(path -> ResourceTree.primitivesIn(path.getFirst()).stream())
                .collect(Collectors.toSet());
        return session.program().equals("systole")
                && session.terminal().caller().administrator() // others get no plan of an earlier state
                && pending.resources().stream().map(ResourceTree::primitiveId).noneMatch(named::contains)
                && pending.isEmptyExceptFor(PendingActions.of(session.forecast().plan(before), List.of())
                        .resources());
    }

    /** Pacemaker's commands only wait, and after a stop on request other resources are expected to stop too. */
    private Stream<Problem> outages(Snapshot snapshot) {
        boolean stops =
                session.words().operands().stream().limit(2).anyMatch(word -> word.matches("disable|stop|drain"));
        return session.program().equals("systole") && !snapshot.source().isRefused()
                ? snapshot.status().health().problems().stream()
                        .filter(problem -> problem.code() == ProblemCode.RESOURCE_FAILED
                                || problem.code() == ProblemCode.RESOURCE_UNREACHABLE
                                || (!stops && problem.code() == ProblemCode.RESOURCE_STOPPED))
                : Stream.empty();
    }

    /** Waits until no actions are pending, or until they need an operator. */
    public void await(Duration timeout) throws Refusal {
        await(timeout, _ -> false);
    }

    /** @param unrelated whether actions that need an operator deserve only a warning */
    private void await(Duration timeout, Predicate<PendingActions> unrelated) throws Refusal {
        long begun = session.nanoTime();
        long end = begun + timeout.toNanos();
        long idleSince = begun;
        long stalledSince = begun;
        int firstRounds = 0;
        Progress progress = new Progress(session);
        while (!hasDrainedThisNode()) {
            long lookBegun = session.nanoTime();
            Duration left = Duration.ofNanos(Math.max(end - lookBegun, QUIET_TIME.toNanos()));
            Optional<PendingActions> told =
                    session.cluster().pendingActions(left).join();
            PendingActions pending = told.orElseGet(() -> PendingWork.withoutCoordinator(session));
            long time = session.nanoTime();
            if (!pending.isEmpty()) {
                idleSince = time;
            } else if (told.isPresent() || time - idleSince >= QUIET_TIME.toNanos()) {
                pending.stall().ifPresent(stall -> session.warn("Warning: " + stall.reason()));
                return;
            }
            int rounds = pending.stall().map(Stall::failedRounds).orElse(0);
            firstRounds = firstRounds == 0 ? rounds : firstRounds;
            // The device may just have been repaired, so a whole round of attempts must fail during this wait.
            if (pending.stall().isEmpty()) {
                stalledSince = time;
            } else if (rounds == 0 ? time - stalledSince >= STALL_TIME.toNanos() : rounds > firstRounds + 1) {
                if (unrelated.test(pending)) {
                    session.warn("Warning: " + pending.stall().get().reason());
                    return;
                }
                throw new Refusal(
                        ExitCode.ERROR,
                        "The pending actions need an operator: "
                                + pending.stall().get().reason());
            }
            if (!pending.next().isEmpty()) {
                progress.waitingFor(pending.next());
            }
            if (time - end >= 0) {
                throw new Refusal(
                        ExitCode.TIMEOUT,
                        "Timed out after " + timeout.toSeconds() + "s with actions still pending; see systole status.");
            }
            pause(time - begun, time - lookBegun, pending.resources().size());
        }
    }

    /**
     * Looks less often the longer the wait has lasted, and the more is left: a resource takes at least a millisecond.
     * In a large cluster, the looks take a third of a core at most.
     */
    private void pause(long waitedNanos, long lookNanos, int resourcesLeft) throws Refusal {
        long millis =
                Math.max(MIN_PAUSE_MILLIS, Math.min(MAX_PAUSE_MILLIS, TimeUnit.NANOSECONDS.toMillis(waitedNanos) / 10));
        long rest = Math.max(resourcesLeft, 2 * TimeUnit.NANOSECONDS.toMillis(lookNanos));
        session.pause(Math.max(millis, Math.min(MAX_REST_MILLIS, rest)));
    }

    /** The node that runs this command then exits, and does not see the remaining actions. */
    private boolean hasDrainedThisNode() {
        List<String> operands = session.words().operands();
        if (operands.indexOf("drain") != 0) {
            return false;
        }
        Snapshot snapshot = session.snapshot();
        String self = snapshot.self().value();
        return (operands.size() == 1
                        ? snapshot.report().nodes().stream().allMatch(node -> node.running() == 0)
                        : operands.get(1).equals(self))
                && snapshot.report()
                        .node(self)
                        .filter(node -> node.running() == 0 && (node.shutdown() || !node.online()))
                        .isPresent();
    }
}
