package org.systole.core.controller.local;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.XmlCharacters;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.fencing.Proofs;
import org.systole.core.controller.fencing.RebootCompletion;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.NodesChanges;
import org.systole.core.state.machine.UnpublishedJoins;
import org.systole.core.state.machine.UnrecordedActivity;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;

/**
 * Carries out on this node what the log decided for it, and reports back until the log has the report. Works on the
 * applied state, never on messages: what it has to do can be read off the state at any time.
 */
public final class Participant {
    private static final long RESEND_MILLIS = 1000;

    /** The time in which the nodes that stay learn that a change of the voters is committed. */
    private static final long HANDOVER_MILLIS = 1000;

    /** For how long the last nodes of a cluster keep the majority, so that all of them apply the last entries. */
    private static final long LEARN_MILLIS = 1000;

    private static final long PROOF_RETRY_MILLIS = 200;

    /** With so many operations under way, or resources watched, results are gathered, for so long. */
    public static final int MANY = 16;

    public static final long GATHER_MILLIS = 300;

    private static final Event.Execution NOT_RUN =
            new Event.Execution(true, OperationRecord.Ended.CANCELLED, 0, "not started: no quorum", 0);

    private final Knowledge known;
    private final Proofs proofs;
    private final RebootCompletion reboots;
    private final Watching watching;
    private final StartDelays delays;
    private final WatchdogPromise promise;
    private final ResultSubmitter submitter;
    private final ResendDelay agentsResend;
    private final SortedMap<IntentId, ResourceId> begun = new TreeMap<>();
    private final SortedSet<IntentId> executing = new TreeSet<>();
    private final SortedMap<IntentId, Entry.Result> unsettled = new TreeMap<>();
    private final SortedMap<IntentId, Entry.FenceResult> fenced = new TreeMap<>();
    private final SortedSet<IntentId> driving = new TreeSet<>();
    private final SortedSet<IntentId> fencingReports = new TreeSet<>();
    private NodeRecord settledIn;
    private NodeRecord begunIn;
    private SortedSet<String> offered = new TreeSet<>();
    private List<String> activityWords = List.of();
    private SortedSet<String> agreedOn;
    private boolean agentsUnderWay;
    private boolean drainUnderWay;
    private boolean draining;
    private boolean suspended;
    private boolean proofNeeded;
    private boolean membershipDoubted;
    private OptionalLong questionedAt = OptionalLong.empty();
    private OptionalLong proofTerm = OptionalLong.empty();
    private long quietUntil;
    private long nextProof = Long.MIN_VALUE;
    private long gatherUntil = Long.MIN_VALUE;
    private long drainedSince = -1;
    private OptionalLong lastDrainedAt = OptionalLong.empty();
    private long handsOverUntil = Long.MIN_VALUE;

    public Participant(Knowledge known) {
        this.known = known;
        this.agentsResend = new ResendDelay(known);
        this.proofs = new Proofs(known);
        this.reboots = new RebootCompletion(known);
        this.watching = new Watching(known);
        this.delays = new StartDelays(known);
        this.promise = new WatchdogPromise(known);
        this.submitter = new ResultSubmitter(known, this::pauseUnlessAccepted);
        this.settledIn = NodeRecord.unseen(known.self());
        this.begunIn = settledIn;
    }

    public void offered(SortedSet<String> now) {
        offered = new TreeSet<>(now);
        // The log separates them by spaces. What it cannot store unchanged would be submitted again and again.
        offered.removeIf(word -> word.isBlank() || word.contains(" ") || !XmlCharacters.areLegal(word));
        offered.add(Capabilities.SPOKEN);
        offered.add(LogLevel.WORD + LogLevel.NEWEST);
        offered.addAll(activityWords);
        agreedOn = null;
    }

    /** What this node would publish; empty until it knows its agents. */
    SortedSet<String> offered() {
        return offered;
    }

    /** Replaces the words about resources that may be active here. */
    public void reportActivity(List<String> words) {
        activityWords.forEach(offered::remove);
        activityWords = words;
        if (!offered.isEmpty()) {
            offered(offered);
        }
    }

    /** Everything about to be begun is dropped until a commit after the pause proves that this node still counts. */
    public void paused(long millis) {
        proofNeeded = true;
        known.warn("SY-1106 this node was paused for " + millis
                + " ms; it starts no operations until the cluster responds again");
    }

    /** Whether the log took an entry of this node as a clean member since it last slept, or had no majority. */
    public boolean isProved() {
        return !proofNeeded && !membershipDoubted;
    }

    /** Whether others may count on it that this node's watchdog is not fed without a majority. */
    boolean hasPromised() {
        return promise.binds();
    }

    /** It may have been given up meanwhile, and its own state may not say so yet. */
    void doubtMembership() {
        membershipDoubted = true;
    }

    /** Has the log asked whether this node is a member still; it counts as one meanwhile. */
    void questionMembership() {
        if (questionedAt.isEmpty()) {
            questionedAt = OptionalLong.of(known.nowMillis);
        }
    }

    /** For how long that question has been without a yes; 0 if none is open. */
    long questionedMillis() {
        return known.nowMillis - questionedAt.orElse(known.nowMillis);
    }

    public List<String> problems() {
        return Stream.concat(submitter.problems().stream(), watching.problem().stream())
                .toList();
    }

    public void drainSelf() {
        draining = true;
    }

    Watching monitors() {
        return watching;
    }

    public RebootCompletion reboots() {
        return reboots;
    }

    public void lifeBegan() {
        fenced.clear();
        proofs.lifeBegan();
        forgetOperations();
    }

    /** The state has dropped this node's pending operations. */
    void forgetOperations() {
        begun.clear();
        begunIn = NodeRecord.unseen(known.self());
        unsettled.clear();
        watching.lifeBegan();
    }

    /** Nothing that the log decided is begun while this node has acted alone. */
    void suspend(boolean now) {
        suspended = now;
    }

    /** Whether an operation that this process began, in this life or an earlier one, has not ended yet. */
    boolean executes() {
        return !executing.isEmpty();
    }

    public void ended(Event.OperationEnded e) {
        executing.remove(e.id());
        resultOf(e.id(), e.execution()).ifPresent(r -> {
            unsettled.put(e.id(), r);
            if (r.operation().equals("start")) {
                proofs.operationEnded(r.resource(), "start", e.execution());
            }
        });
    }

    /** The result of an intent that the state shows under way here. */
    Optional<Entry.Result> resultOf(IntentId id, Event.Execution execution) {
        return Optional.ofNullable(pendingOf(id)).map(p -> result(p, execution));
    }

    /** Intents for this node that it has not begun, each as certainly not run. */
    List<Entry.Result> notBegun() {
        return known.me().resources().values().stream()
                .flatMap(r -> r.pending().stream())
                .filter(p -> !begun.containsKey(p.id()))
                .map(p -> result(p, NOT_RUN))
                .toList();
    }

    /** What ended here and is not in the log yet. */
    List<Entry.Result> unsettled() {
        return List.copyOf(unsettled.values());
    }

    public static Entry.Result result(ResourceRecord.Pending pending, Event.Execution x) {
        return new Entry.Result(
                pending.intent().resource(),
                pending.intent().operation(),
                0,
                pending.id(),
                x.notRun(),
                x.ended(),
                x.rc(),
                x.reason(),
                pending.intent().digest(),
                x.tookMillis(),
                x.restart());
    }

    private ResourceRecord.Pending pendingOf(IntentId id) {
        // What an earlier life began has to be searched for.
        Stream<ResourceId> among =
                begun.containsKey(id) ? Stream.of(begun.get(id)) : known.me().resources().keySet().stream();
        return among.flatMap(resource -> pending(known.me(), resource).stream())
                .filter(p -> p.id().equals(id))
                .findFirst()
                .orElse(null);
    }

    private static Optional<ResourceRecord.Pending> pending(NodeRecord node, ResourceId resource) {
        return Optional.ofNullable(node.resources().get(resource)).flatMap(ResourceRecord::pending);
    }

    public void ended(Event.MonitorEnded e) {
        watching.ended(e);
        proofs.operationEnded(e.key().resource(), "monitor", e.execution());
    }

    public void ended(Event.FencingEnded e) {
        proofs.attemptEnded(e);
        fenced.put(
                e.attempt().id(),
                new Entry.FenceResult(
                        e.attempt().target(), e.attempt().id(), known.self(), e.outcome(), e.said(), known.at()));
    }

    public void proved(Event.DeviceProved e) {
        proofs.proved(e);
    }

    public void deviceChanged(String device) {
        proofs.deviceChanged(device);
    }

    public void decide() {
        if (promise.word(offered)) {
            agreedOn = null;
        }
        prove();
        if (known.me().isLiving(known.incarnation)) {
            speak();
            forgetSettled();
            if (known.quorate() && !proofNeeded && !suspended) {
                operate();
                fence();
                proofs.decide();
                reboots.notes().decide();
            }
            watching.follow();
            report();
        } else if (known.me().mayFence(known.incarnation) && known.quorate() && !proofNeeded && !suspended) {
            // To be fenced itself, and nothing else is asked of it: others may wait for what only it can do.
            forgetSettled();
            fence();
            if (known.nowMillis >= quietUntil) {
                fenced.values().forEach(this::reportFencing);
            }
        }
    }

    /** After a pause: one harmless entry through the log shows that the log still takes this life's entries. */
    private void prove() {
        boolean questioned = questionedAt.isPresent();
        boolean wanted = proofNeeded || membershipDoubted || questioned;
        // A replaced leader may not respond before the watchdog expires, so each new one is asked at once.
        OptionalLong term = OptionalLong.of(known.leadership.term());
        boolean due = known.nowMillis >= Math.max(quietUntil, nextProof);
        if (wanted && !proofTerm.equals(term) && known.quorate() && due) {
            proofTerm = term;
            offer(s -> {
                if (!proofTerm.equals(term)) {
                    return;
                }
                proofTerm = OptionalLong.empty();
                if (s.how() == Event.Submission.How.UNKNOWN) {
                    // The same as no response. The question stays open, and its time limit still ends the feeding.
                    quietUntil = known.nowMillis + PROOF_RETRY_MILLIS;
                    return;
                }
                proofNeeded = s.how() != Event.Submission.How.ACCEPTED;
                membershipDoubted = proofNeeded || !s.text().isEmpty();
                if (questioned && !membershipDoubted) {
                    questionedAt = OptionalLong.empty();
                }
                nextProof = known.nowMillis + RESEND_MILLIS;
                if (membershipDoubted) {
                    quietUntil = nextProof; // the log would refuse this node's results too
                }
            });
        }
    }

    private void offer(Knowledge.TicketHolder then) {
        known.submit(
                new Entry.Agents(known.self(), known.incarnation, offered, known.at()),
                promise.offering(offered, then));
    }

    /** A node that leaves its services alone during a maintenance stops its watchdog: nobody may count on it. */
    private void withdrawWatchdog() {
        if (draining && known.inMaintenance() && offered.removeIf(word -> word.startsWith(Capabilities.WATCHDOG))) {
            agreedOn = null;
        }
    }

    /** Resources start once the agents are published. A node that is lost then can only be fenced by what is known. */
    boolean awaitsWatchdog() {
        return offered.contains(Capabilities.WATCHDOG_UNTRIED);
    }

    private void speak() {
        withdrawWatchdog();
        boolean calm = known.nowMillis >= quietUntil && known.quorate();
        if (calm
                && !agentsUnderWay
                && !offered.isEmpty()
                && !awaitsWatchdog()
                && ((!agreed() && !agentsResend.delays(offered)) || promise.isTakenBackBy(offered))) {
            agentsUnderWay = true;
            offer(agentsResend.sending(new TreeSet<>(offered), s -> {
                agentsUnderWay = false;
                pauseUnlessAccepted(s);
            }));
        }
        if (calm && draining && !drainUnderWay && !known.me().draining() && !known.inMaintenance()) {
            drainUnderWay = true;
            Entry entry = new Entry.SetAttribute(
                    known.self(), NodeRecord.SHUTDOWN, Optional.of(String.valueOf(known.at())), known.at());
            known.submit(entry, s -> {
                drainUnderWay = false;
                pauseUnlessAccepted(s);
            });
        }
    }

    /** Whether the state says what this node offers; two sets of hundreds are compared once, not each time. */
    private boolean agreed() {
        if (known.me().agents() != agreedOn
                && known.me().agents().equals(NodesChanges.counting(known.state, known.self(), offered))) {
            agreedOn = known.me().agents();
        }
        return known.me().agents() == agreedOn
                && !UnpublishedJoins.isMarked(known.me())
                && !UnrecordedActivity.isReportDue(known.state, known.self());
    }

    private void pauseUnlessAccepted(Event.Submission submission) {
        if (submission.how() != Event.Submission.How.ACCEPTED) {
            quietUntil = known.nowMillis + RESEND_MILLIS;
        }
    }

    private void forgetSettled() {
        NodeRecord me = known.me();
        for (ResourceId resource : me.changedSince(settledIn)) {
            Optional<IntentId> was = pending(settledIn, resource).map(ResourceRecord.Pending::id);
            if (was.isPresent() && !was.equals(pending(me, resource).map(ResourceRecord.Pending::id))) {
                begun.remove(was.get());
                unsettled.remove(was.get());
            }
        }
        settledIn = me;
        SortedSet<IntentId> attempts = new TreeSet<>();
        known.state.fencings().values().forEach(f -> attempts.add(f.id()));
        fenced.keySet().retainAll(attempts);
    }

    /** What is to be begun follows from the state; each record is looked at once. */
    private void operate() {
        NodeRecord me = known.me();
        me.changedSince(begunIn).forEach(resource -> pending(me, resource).ifPresent(delays::add));
        begunIn = me;
        for (ResourceRecord.Pending due : delays.takeDue()) {
            pending(me, due.intent().resource())
                    .filter(p -> p.id().equals(due.id()))
                    .ifPresent(this::begin);
        }
    }

    private void begin(ResourceRecord.Pending p) {
        ResourceId resource = p.intent().resource();
        if (p.intent().incarnation().equals(known.incarnation) && begun.putIfAbsent(p.id(), resource) == null) {
            executing.add(p.id());
            watching.end(resource);
            known.effect(new Effect.Operate(p.id(), p.intent(), p.definition()));
        }
    }

    private void fence() {
        for (Fencing attempt : known.state.fencings().values()) {
            boolean mine = attempt.executor().equals(known.self())
                    && attempt.executorLife().equals(known.incarnation);
            if (mine && driving.add(attempt.id())) {
                reboots.execute(attempt);
            }
        }
    }

    private void report() {
        if (submitter.isBusy() || known.nowMillis < quietUntil || !known.quorate()) {
            return;
        }
        List<Entry.Result> news = watching.usesFork() ? List.of() : watching.news();
        if (unsettled.isEmpty() && news.isEmpty()) {
            submitter.clear();
        } else if (!waitsForMore(news)) {
            List<Entry.Result> results = new ArrayList<>(unsettled.values());
            results.addAll(news);
            gatherUntil = known.nowMillis + known.stretched(GATHER_MILLIS);
            submitter.submit(results);
        }
        fenced.values().forEach(this::reportFencing);
    }

    /** Where many results are about to follow, as of probes, they share an entry. A failed monitor never waits. */
    private boolean waitsForMore(List<Entry.Result> news) {
        boolean probing = !executing.isEmpty()
                && !unsettled.isEmpty()
                && unsettled.values().stream().allMatch(r -> r.operation().equals("monitor"));
        boolean many = probing || executing.size() >= MANY || unsettled.isEmpty() && watching.count() >= MANY;
        return many && known.nowMillis < gatherUntil && news.stream().allMatch(watching::isAsExpected);
    }

    private void reportFencing(Entry.FenceResult result) {
        if (fencingReports.add(result.attempt())) {
            known.submit(result, s -> {
                fencingReports.remove(result.attempt());
                pauseUnlessAccepted(s);
            });
        }
    }

    /** Why this node may leave now: it is drained and not needed for others to be, or may leave its services alone. */
    public Optional<String> mayLeave() {
        NodeRecord me = known.me();
        if (draining
                && known.quorate()
                && known.inMaintenance()
                && me.isLiving(known.incarnation)
                && unsettled.isEmpty()
                && isCalm(me)
                && me.certainlyOffMillis().isEmpty()) {
            return Optional.of("shut down in maintenance mode; its resources keep running");
        }
        // Without quorum a watchdog cannot be withdrawn, and the others might wait for a reset that never comes.
        if (draining && !known.inMajority() && known.inMaintenance() && !executes() && !promise.mayBePublished()) {
            return Optional.of("shut down in maintenance mode without quorum; its resources keep running");
        }
        return me.drained(known.incarnation) && !isNeeded() ? Optional.of("drained") : Optional.empty();
    }

    /**
     * Whether others that are being drained would be left without a majority: they need one to stop their services in
     * order, and to leave as nodes that nobody has to fence; and one of them may be lost meanwhile. One that does not
     * get on is not waited for. The nodes that stay may also need this vote in order to change the voters.
     */
    private boolean isNeeded() {
        List<NodeRecord> draining = known.state.nodes().values().stream()
                .filter(n -> n.online() && n.draining())
                .filter(n -> known.view.members().containsKey(n.node()))
                .toList();
        int staying = known.layout()
                .countVoters(n -> known.view.members().containsKey(n)
                        && known.state.node(n).online());
        boolean forOthers = !draining.isEmpty() && staying <= known.layout().majority();
        if (known.layout().needsVotesHandedOver(known.present())) {
            handsOverUntil = known.nowMillis + HANDOVER_MILLIS;
        }
        if (!draining.isEmpty()) {
            lastDrainedAt = OptionalLong.empty();
        } else if (lastDrainedAt.isEmpty()) {
            lastDrainedAt = OptionalLong.of(known.nowMillis);
        }
        // A node that loses quorum before it has learned that it is drained is reset by its watchdog.
        forOthers |= staying < known.layout().majority()
                && known.state.options().reliesOnWatchdogs()
                && known.view.members().size() > 1
                && lastDrainedAt.stream().anyMatch(at -> known.nowMillis - at < LEARN_MILLIS);
        if (known.isWorker() || !(forOthers || known.nowMillis < handsOverUntil)) {
            return false;
        }
        boolean getsOn = draining.stream().anyMatch(n -> !isCalm(n));
        drainedSince = getsOn || drainedSince < 0 ? known.nowMillis : drainedSince;
        return known.nowMillis - drainedSince < known.settings.leaveTogether().toMillis();
    }

    /** Whether no operation is under way there whose end nobody would hear of. */
    private static boolean isCalm(NodeRecord me) {
        return me.resources().values().stream().allMatch(r -> r.pending().isEmpty());
    }
}
