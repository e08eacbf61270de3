package org.systole.core.node.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.Wait;
import org.systole.core.node.health.RecentReports.Report;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.thread.EssentialThread;
import org.systole.support.PeriodicExecutor;

/**
 * Each member regularly reports its progress and its problems to the leader, which answers with the problems of all.
 * So the leader learns who does not keep up, and every node shows the problems of every other. An answer also
 * confirms that the member is not lost, which its watchdog depends on. Thread-safe.
 */
public final class StatusExchange implements NodeServices.Service, AutoCloseable {
    static final Duration INTERVAL = Duration.ofSeconds(2);

    /** With the interval and the time for the log's answer, this stays within the watchdog's margin. */
    private static final Duration CONFIRM_WITHIN = Duration.ofMillis(800);

    /** A node that lacks a report asks again this soon, so that a join degrades the status only briefly. */
    private static final Duration RETRY_AFTER = Duration.ofMillis(400);

    private static final Logger log = LoggerFactory.getLogger(StatusExchange.class);

    private final Supplier<NodeSnapshot> now;
    private final LongSupplier appliedIndex;
    private final Supplier<List<Problem>> ownProblems;
    private final BiFunction<NodeId, byte[], CompletableFuture<byte[]>> ask;
    private final Consumer<Event> controller;
    private final ScheduledExecutorService timer = new PeriodicExecutor(EssentialThread.factory("systole-status"));
    private final List<Runnable> afterRound = new CopyOnWriteArrayList<>();
    private final RecentReports reports;
    private final ReplicationLag lag = new ReplicationLag();
    private final LongSupplier nanoTime;
    private MemberProgress progress = new MemberProgress();
    private ReportAges ages = new ReportAges();
    private volatile CompletableFuture<?> lastAnswer = CompletableFuture.completedFuture(null);
    private Leadership leadership = Leadership.NONE;
    private NodeSnapshot previous;
    private volatile int roundsWithoutStep;
    private int roundsWithoutAnswer;
    private boolean anyBehind;
    private final Object sharedAnswerLock = new Object();
    private byte[] sharedAnswer;
    private long sharedAnswerNanos;

    /**
     * @param ownProblems those of this node that its controller does not know of
     * @param ask sends a report to the leader
     */
    public StatusExchange(
            Supplier<NodeSnapshot> now,
            LongSupplier appliedIndex,
            Supplier<List<Problem>> ownProblems,
            BiFunction<NodeId, byte[], CompletableFuture<byte[]>> ask,
            Consumer<Event> controller) {
        this(now, appliedIndex, ownProblems, ask, controller, System::nanoTime);
    }

    StatusExchange(
            Supplier<NodeSnapshot> now,
            LongSupplier appliedIndex,
            Supplier<List<Problem>> ownProblems,
            BiFunction<NodeId, byte[], CompletableFuture<byte[]>> ask,
            Consumer<Event> controller,
            LongSupplier nanoTime) {
        this.reports = new RecentReports(nanoTime);
        this.nanoTime = nanoTime;
        this.now = now;
        this.appliedIndex = appliedIndex;
        this.ownProblems = ownProblems;
        this.ask = ask;
        this.controller = controller;
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    public // it ends with the executor
    void start() {
        timer.scheduleWithFixedDelay(
                this::guardedRound, INTERVAL.toMillis(), INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it ends with the executor
    private void guardedRound() {
        try {
            timer.schedule(this::endRound, CONFIRM_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
            // Retries by hundreds of workers would overload a leader that is already late.
            if (!now.get().state().isWorker(now.get().self()) && lacksReports(now.get())) {
                for (long retry = 1; retry < INTERVAL.dividedBy(RETRY_AFTER); retry++) {
                    timer.schedule(this::retry, retry * RETRY_AFTER.toMillis(), TimeUnit.MILLISECONDS);
                }
            }
            round();
        } catch (RejectedExecutionException e) {
            log.debug("The status exchange is closed.");
        } catch (RuntimeException e) {
            logFailure(e);
        }
    }

    /** Adds a task that does not block. It needs no wake-up of its own, and sees the answer of the round. */
    public void afterEachRound(Runnable task) {
        afterRound.add(task);
    }

    private void endRound() {
        checkContact();
        try {
            afterRound.forEach(Runnable::run);
        } catch (RuntimeException e) {
            logFailure(e);
        }
    }

    private static void logFailure(RuntimeException e) {
        log.error("SY-1306 Cannot exchange the status with the other nodes; retrying.", e);
    }

    void round() {
        NodeSnapshot snapshot = now.get();
        follow(snapshot);
        lastAnswer = CompletableFuture.completedFuture(null);
        if (snapshot.leadership().self()) {
            checkMembers(snapshot).ifPresent(controller);
        } else {
            leaderToReportTo(snapshot).ifPresent(leader -> {
                countUnanswered();
                lastAnswer = reportTo(leader, snapshot);
            });
        }
    }

    /** An additional exchange between two rounds. It does not count as a round, so its failure has no effect. */
    @SuppressWarnings("FutureReturnValueIgnored")
    void retry() {
        NodeSnapshot snapshot = now.get();
        if (!snapshot.leadership().self() && lacksReports(snapshot)) {
            leaderToReportTo(snapshot).ifPresent(leader -> reportTo(leader, snapshot));
        }
    }

    private static Optional<NodeId> leaderToReportTo(NodeSnapshot snapshot) {
        return snapshot.leadership()
                .leader()
                .filter(leader -> exchangesStatus(snapshot.state().node(leader)));
    }

    private boolean lacksReports(NodeSnapshot snapshot) {
        return !hasJoined(snapshot, snapshot.self()) || !withoutReport(snapshot).isEmpty();
    }

    /** The online members of which no recent report is known.  */
    private synchronized List<String> withoutReport(NodeSnapshot snapshot) {
        Set<NodeId> reported = reports.all(snapshot.view().members()).keySet();
        return (snapshot.leadership().self() ? snapshot.view().members() : snapshot.fullMembers())
                .keySet().stream()
                        .filter(node -> !node.equals(snapshot.self()) && !reported.contains(node))
                        .filter(node -> snapshot.state().node(node).life() == Life.ONLINE)
                        .map(NodeId::value)
                        .toList();
    }

    /** Tells the controller of the members with which this round has not confirmed a contact. */
    void checkContact() {
        NodeSnapshot snapshot = now.get();
        SortedSet<NodeId> unconfirmed = silentMembers();
        if (!lastAnswer.isDone() || lastAnswer.isCompletedExceptionally()) {
            unconfirmed.addAll(snapshot.view().members().keySet());
            unconfirmed.remove(snapshot.self());
        }
        if (!unconfirmed.isEmpty()) {
            controller.accept(new Event.OutOfTouch(unconfirmed));
        }
    }

    private synchronized SortedSet<NodeId> silentMembers() {
        return ages.silent();
    }

    @SuppressWarnings("ReferenceEquality") // each step of the controller, even a tick, makes a new snapshot
    private synchronized void follow(NodeSnapshot snapshot) {
        roundsWithoutStep = snapshot == previous ? roundsWithoutStep + 1 : 0;
        previous = snapshot;
        reports.retain(snapshot.view().members().keySet());
        if (!snapshot.leadership().equals(leadership)) {
            leadership = snapshot.leadership();
            progress = new MemberProgress();
            ages = new ReportAges();
            roundsWithoutAnswer = 0;
        }
    }

    private static boolean exchangesStatus(NodeRecord node) {
        return !node.agents().isEmpty();
    }

    private synchronized Optional<Event> checkMembers(NodeSnapshot snapshot) {
        SortedMap<NodeId, Incarnation> expected = new TreeMap<>(snapshot.view().members());
        expected.remove(snapshot.self());
        expected.keySet().removeIf(node -> !exchangesStatus(snapshot.state().node(node)));
        ages.nextRound(new TreeSet<>(expected.keySet().stream()
                .filter(node -> !snapshot.state().isWorker(node))
                .toList()));
        SortedSet<NodeId> behind = progress.nextRound(expected);
        boolean news = anyBehind || !behind.isEmpty();
        anyBehind = !behind.isEmpty();
        return news ? Optional.of(new Event.MembersBehind(behind)) : Optional.empty();
    }

    private synchronized void countUnanswered() {
        roundsWithoutAnswer++;
    }

    private CompletableFuture<Void> reportTo(NodeId leader, NodeSnapshot snapshot) {
        StatusReport report =
                new StatusReport(appliedIndex.getAsLong(), new TreeMap<>(Map.of(snapshot.self(), ownReport(snapshot))));
        long askedNanos = nanoTime.getAsLong();
        return ask.apply(leader, report.encode())
                .thenAccept(answer -> answered(snapshot, askedNanos, StatusReport.decode(answer)));
    }

    private Report ownReport(NodeSnapshot snapshot) {
        return new Report(
                Duration.ZERO,
                Stream.concat(localProblems(snapshot).stream(), snapshot.problems().stream())
                        .toList(),
                snapshot.waits());
    }

    private List<Problem> localProblems(NodeSnapshot snapshot) {
        List<Problem> all = new ArrayList<>(ownProblems.get());
        if (roundsWithoutStep >= MemberProgress.MAX_ROUNDS) {
            all.add(ProblemCode.NODE_STALLED.of(
                    snapshot.self(), "the controller has been blocked for several seconds, so this node does nothing"));
        } else if (snapshot.quorate() && !snapshot.leadership().self() && isLagging()) {
            all.add(
                    ProblemCode.NODE_STALLED.of(
                            snapshot.self(),
                            snapshot.self() + " is more than " + ReplicationLag.LIMIT.toSeconds()
                                    + " s behind the coordinator in applying the Raft log; check its CPU load, disk and network"));
        }
        return all;
    }

    private synchronized boolean isLagging() {
        return lag.exceedsLimit(appliedIndex.getAsLong(), nanoTime.getAsLong());
    }

    private synchronized void answered(NodeSnapshot asked, long askedNanos, StatusReport answer) {
        if (asked.leadership().equals(leadership)) {
            roundsWithoutAnswer = 0;
            lag.leaderApplied(answer.appliedIndex(), nanoTime.getAsLong());
        }
        // The answer can have been on its way for the whole round trip, for example while this node was paused.
        Duration roundTrip = Duration.ofNanos(nanoTime.getAsLong() - askedNanos);
        answer.nodes().forEach((node, report) -> store(asked, node, report.olderBy(roundTrip)));
    }

    private synchronized void store(NodeSnapshot snapshot, NodeId node, Report report) {
        Incarnation incarnation = snapshot.view().members().get(node);
        if (incarnation != null) {
            reports.add(node, incarnation, report);
        }
    }

    /** Takes a member's report and answers it. Refuses if this node does not lead, or cannot confirm the member. */
    public CompletableFuture<byte[]> answer(NodeId member, byte[] question) {
        NodeSnapshot snapshot = now.get();
        if (!snapshot.leadership().self()) {
            return CompletableFuture.failedFuture(new IllegalStateException(snapshot.self() + " is not the leader"));
        }
        StatusReport report = StatusReport.decode(question);
        long leaderIndex = appliedIndex.getAsLong();
        synchronized (this) {
            if (!snapshot.state().isWorker(member)) {
                ages.reported(member);
            }
            progress.reported(member, report.appliedIndex(), leaderIndex);
            Optional.ofNullable(report.nodes().get(member)).ifPresent(own -> store(snapshot, member, own));
        }
        if (snapshot.state().node(member).life() == Life.UNCLEAN || !hearsMajority(snapshot)) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException(snapshot.self() + " cannot confirm that " + member + " is a member"));
        }
        if (snapshot.state().isWorker(member)) {
            return CompletableFuture.completedFuture(answerForWorkers(snapshot, leaderIndex));
        }
        SortedMap<NodeId, Report> all = summary(snapshot);
        all.remove(member);
        return CompletableFuture.completedFuture(new StatusReport(leaderIndex, all).encode());
    }

    private byte[] answerForWorkers(NodeSnapshot snapshot, long leaderIndex) {
        synchronized (sharedAnswerLock) {
            if (sharedAnswer == null || nanoTime.getAsLong() - sharedAnswerNanos > RETRY_AFTER.toNanos()) {
                sharedAnswer = new StatusReport(leaderIndex, summary(snapshot)).encode();
                sharedAnswerNanos = nanoTime.getAsLong();
            }
            return sharedAnswer;
        }
    }

    /** The leader passes on the workers' problems within its own report, so that an answer does not grow with them. */
    private SortedMap<NodeId, Report> summary(NodeSnapshot snapshot) {
        Set<Problem> own = new LinkedHashSet<>(ownReport(snapshot).problems());
        SortedMap<NodeId, Report> all;
        synchronized (this) {
            all = reports.all(snapshot.view().members());
        }
        List<String> silent = new ArrayList<>();
        for (NodeId worker : snapshot.state().roll().workers()) {
            Report report = all.remove(worker);
            if (report != null) {
                report.problems().forEach(problem -> own.add(fromAnotherNode(worker, problem)));
            } else if (snapshot.state().node(worker).online()) {
                silent.add(worker.value());
            }
        }
        if (!silent.isEmpty()) {
            own.add(outdated(snapshot.self() + " has no recent status report of " + NodeRanges.list(silent, ", ")));
        }
        all.put(snapshot.self(), new Report(Duration.ZERO, List.copyOf(own), snapshot.waits()));
        return all;
    }

    /** Otherwise the rest may have elected another leader, which this one has not learned of. */
    private boolean hearsMajority(NodeSnapshot snapshot) {
        return snapshot.votes().hasMajorityWithout(silentMembers());
    }

    /** The waits of the coordinator, as it has last reported them. */
    public synchronized List<Wait> waits(NodeSnapshot snapshot) {
        return snapshot.leadership()
                .leader()
                .filter(leader -> !leader.equals(snapshot.self()))
                .map(leader -> reports.all(snapshot.view().members()).get(leader))
                .map(Report::waits)
                .orElse(snapshot.waits());
    }

    /** This node's own problems, followed by those of other nodes that it does not have itself. */
    public List<Problem> problems(NodeSnapshot snapshot) {
        List<Problem> all = localProblems(snapshot);
        if (snapshot.quorate() && !hasJoined(snapshot, snapshot.self())) {
            all.add(notJoined(snapshot.self()));
        }
        List<Problem> own =
                Stream.concat(all.stream(), snapshot.problems().stream()).toList();
        synchronized (this) {
            if (snapshot.leadership().equals(leadership) && roundsWithoutAnswer >= MemberProgress.MAX_ROUNDS) {
                all.add(outdated("the coordinator " + leadership.leader().orElseThrow() + " does not respond to "
                        + snapshot.self()));
            }
            reports.all(snapshot.view().members()).entrySet().stream()
                    .flatMap(report -> report.getValue().problems().stream()
                            .filter(problem -> !isAmong(own, problem)
                                    && !problem.cause().startsWith("reported by " + snapshot.self() + ": "))
                            .map(problem -> fromAnotherNode(report.getKey(), problem)))
                    .distinct()
                    .forEach(all::add);
        }
        if (snapshot.quorate() && all.stream().noneMatch(problem -> problem.code() == ProblemCode.STATUS_INCOMPLETE)) {
            List<String> missing = Stream.concat(withoutReport(snapshot).stream(), absentMembers(snapshot))
                    .toList();
            if (!missing.isEmpty()) {
                all.add(outdated(
                        snapshot.self() + " has no recent status report of " + NodeRanges.list(missing, ", ")));
            } else {
                snapshot.view().members().keySet().stream()
                        .filter(node -> snapshot.state().node(node).online() && !hasJoined(snapshot, node))
                        .forEach(node -> all.add(notJoined(node)));
            }
        }
        return all;
    }

    private static boolean isAmong(List<Problem> own, Problem problem) {
        return own.stream()
                .anyMatch(mine -> mine.id().equals(problem.id()) && mine.cause().equals(problem.cause()));
    }

    /** A node's problem with itself may call it "this node". */
    private static Problem fromAnotherNode(NodeId node, Problem problem) {
        return problem.subject().equals(node.value())
                ? problem.withCause("reported by " + node + ": " + problem.cause())
                : problem;
    }

    private static Problem notJoined(NodeId node) {
        return outdated(node + " has not joined the cluster yet");
    }

    private static Problem outdated(String reason) {
        return ProblemCode.STATUS_INCOMPLETE.of("", reason + ", so this status may be out of date");
    }

    /** The coordinator declares these lost only after an election, or at the end of a cold start. */
    private static Stream<String> absentMembers(NodeSnapshot snapshot) {
        return snapshot.state().nodes().values().stream()
                .filter(node -> node.online() && !snapshot.view().members().containsKey(node.node()))
                .map(node -> node.node().value());
    }

    /** Until then the state describes what the node did before it restarted. */
    private static boolean hasJoined(NodeSnapshot snapshot, NodeId node) {
        Incarnation present = snapshot.view().members().get(node);
        return snapshot.state().node(node).incarnation().equals(Optional.ofNullable(present));
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    @Override
    public void register(NodeServices services) {
        services.onStart(this::start);
        services.onRequest(Dispatch.STATUS, this::answer);
        services.onClose(this::close);
    }
}
