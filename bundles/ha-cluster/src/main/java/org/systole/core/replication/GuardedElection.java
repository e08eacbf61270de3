package org.systole.core.replication;

import static org.jgroups.Message.Flag.OOB;
import static org.jgroups.Message.TransientFlag.DONT_LOOPBACK;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.raft.RaftHeader;
import org.jgroups.protocols.raft.election.BaseElection;
import org.jgroups.protocols.raft.election.LeaderElected;
import org.jgroups.protocols.raft.election.VoteRequest;
import org.jgroups.protocols.raft.election.VoteResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.replication.ElectionNotice.Kind;
import org.systole.core.replication.ElectionNotice.Standing;
import org.systole.core.replication.storage.LogStore;
import org.systole.core.transport.protocol.MemberAddress;
import org.systole.core.transport.protocol.Ticks;

/**
 * jgroups-raft's election: the coordinator of the view collects votes and names the voter with the newest log. Added
 * here: before it asks for votes the coordinator asks how things stand, so that a leader that is alive is not deposed
 * after a merge, and a cluster is founded only on a majority of empty disks when no other can be seen; who misses a
 * leader says so; answers to an earlier round are not counted; and a node whose disk is not admitted, or full, has no
 * vote. A member whose log is blocked ({@link StallMonitor}) neither leads nor counts votes.
 */
final class GuardedElection extends BaseElection {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedElection.class);
    private static final short ID = 2403;
    private static final long TICK_MILLIS = 50;
    private static final long SURVEY_NANOS = 250_000_000L;
    private static final long STRAGGLERS_NANOS = 100_000_000L;
    /** A leader that is in view may be slow; if it were gone, it would leave the view. */
    private static final long LEADER_NANOS = 5_000_000_000L;
    /** A cluster is founded once, so it is worth waiting for nodes that start a little later. */
    private static final long FOUNDING_NANOS = 4_000_000_000L;

    private static final int TICKS_WITHOUT_LEADER = 8;
    private static final int ROUNDS_PER_SURVEY = 3;

    static {
        ClassConfigurator.addProtocol(ID, GuardedElection.class);
        ClassConfigurator.add(ElectionNotice.MAGIC, ElectionNotice.class);
        ClassConfigurator.add(VoterList.MAGIC, VoterList.class);
    }

    private final GuardedRaft engine;
    private final VoterListExchange voterLists;
    private final RestoredVoters restored;
    private final StallMonitor stalls;
    private final Object lock = new Object();
    private final Map<Address, ElectionNotice> standings = new HashMap<>();
    private final ElectionPace pace = new ElectionPace(System.nanoTime());
    private final Ticks ticks = new Ticks(TICK_MILLIS, () -> !isSettled(), this::tick);
    private volatile long survey;
    private long surveyed;
    private long surveyedTerm;
    private long firstMajority;
    private volatile boolean missed;
    private volatile int ticksWithoutLeader;
    private volatile boolean founding;
    private volatile int rounds;
    private volatile boolean closed;

    /** @param onHang called when the engine has been blocked for so long that the node must leave; must not wait */
    GuardedElection(GuardedRaft engine, RestoredVoters restored, Runnable onHang) {
        this.restored = restored;
        this.engine = engine;
        this.stalls = new StallMonitor(engine, this, this::isMajority, onHang);
        this.voterLists = new VoterListExchange(engine);
        setId(ID);
        voteTimeout(500);
    }

    @Override
    public void start() throws Exception {
        super.start();
        ticks.start(getTransport().getTimer());
        stalls.start(getTransport().getTimer());
    }

    @Override
    public void stop() {
        closed = true;
        ticks.stop();
        stalls.stop();
        super.stop();
    }

    /** Null before the first view. */
    View currentView() {
        return view;
    }

    /** The leader may be gone, or unable to lead. Never waits. */
    void wake() {
        ticks.wake();
    }

    List<String> stalledNames() {
        return stalls.stalledNames();
    }

    /** The first member of the view that is able to count votes stands in for its coordinator. */
    @Override
    protected boolean isViewCoordinator() {
        View present = view;
        return present != null && stalls.eligible(present).get(0).equals(local_addr);
    }

    // ---------------------------------------------------------------- when

    /** Must not wait for the engine; see {@link GuardedRaft#handleView}. */
    @Override
    protected void handleView(View next) {
        if (next.equals(view)) {
            return;
        }
        List<Address> joined = View.newMembers(view, next);
        if (view == null || !majorityOfNames(view)) {
            synchronized (lock) {
                firstMajority = System.nanoTime();
            }
        }
        view = next;
        voterLists.retainAll(next.getMembers());
        restored.retainAll(next.getMembers());
        boolean majority = majorityOfNames(next);
        if (!majority) {
            stopVotingThread();
        }
        engine.runOrDefer(() -> {
            if (!majority || (engine.leader() != null && !next.containsMember(engine.leader()))) {
                engine.setLeaderAndTerm(null);
            }
        });
        if (majority) {
            // Unlike execute, schedule cannot fail here for lack of a thread.
            var unused = getTransport()
                    .getTimer()
                    .schedule(() -> announceOrElect(!joined.isEmpty()), 0, TimeUnit.MILLISECONDS);
            ticks.wake();
        }
    }

    /** After a view with a majority: the leader announces itself to new members, or the search for one begins. */
    private void announceOrElect(boolean newMembers) {
        OptionalLong ownTerm =
                engine.alone(() -> engine.isLeader() ? OptionalLong.of(engine.currentTerm()) : OptionalLong.empty());
        if (closed || engine.halted()) {
            return;
        }
        if (ownTerm.isPresent() && newMembers) {
            sendLeaderElectedMessage(local_addr, ownTerm.getAsLong());
        } else if (engine.leader() == null && isViewCoordinator()) {
            beginSurvey();
        }
    }

    private boolean majorityOfNames(View of) {
        return isMajority(of.getMembers());
    }

    private boolean isMajority(List<Address> members) {
        Set<String> names = new HashSet<>();
        members.stream()
                .flatMap(address -> MemberAddress.of(address).stream())
                .map(member -> member.node().value())
                .filter(engine.members()::contains)
                .forEach(names::add);
        return names.size() >= engine.majority();
    }

    private void tick() {
        forgetIneligibleLeader();
        View present = view;
        if (closed || engine.halted() || present == null || isSettled() || !majorityOfNames(present)) {
            return;
        }
        if (isVotingThreadRunning()) {
            return;
        }
        boolean leaderless = engine.leader() == null;
        ticksWithoutLeader = leaderless ? ticksWithoutLeader + 1 : 0;
        int crowd = Math.max(1, present.size() / 5); // so many take longer to answer, and to be answered
        if (!isViewCoordinator()) {
            if (ticksWithoutLeader >= TICKS_WITHOUT_LEADER * crowd) {
                ticksWithoutLeader = 0;
                tellCoordinator();
            }
            return;
        }
        boolean due;
        synchronized (lock) {
            due = survey != 0 || leaderless || missed && pace.mayDoubt(System.nanoTime());
        }
        if (due && !decide()) {
            boolean over;
            synchronized (lock) {
                long since = System.nanoTime() - surveyed;
                over = survey == 0 || since > SURVEY_NANOS * crowd && !awaitsLeader(since);
            }
            if (over) {
                beginSurvey();
            }
        }
    }

    /** The leader has stalled, or a message that was queued before a view change named one that has left. */
    private void forgetIneligibleLeader() {
        engine.alone(() -> engine.leader() == null || hasEligibleLeader() ? null : engine.setLeaderAndTerm(null));
    }

    private boolean hasEligibleLeader() {
        Address leader = engine.leader();
        View present = view;
        if (leader == null || present == null) {
            return leader != null;
        }
        // A leader loses its majority without a view change if it adds a voter that has just left.
        return stalls.eligible(present).contains(leader) && (!leader.equals(local_addr) || majorityOfNames(present));
    }

    /**
     * Somebody leads, and nobody doubts it: as nearly always. A node that has ceased to coordinate, as in a merge,
     * leaves its survey and the doubts it has heard until it coordinates again.
     */
    private boolean isSettled() {
        boolean led = hasEligibleLeader();
        ticksWithoutLeader = led ? 0 : ticksWithoutLeader;
        return led && ((survey == 0 && !missed) || !isViewCoordinator());
    }

    /** Tells the coordinator that this node misses a leader, or has ceased to lead. */
    void tellCoordinator() {
        View present = view;
        if (present != null && !closed) {
            tell(stalls.eligible(present).get(0), Kind.NO_LEADER, 0);
        }
    }

    // ---------------------------------------------------------------- survey

    private void beginSurvey() {
        if (isVotingThreadRunning()) {
            return;
        }
        long number;
        synchronized (lock) {
            standings.clear();
            survey = Math.max(survey + 1, System.nanoTime());
            surveyed = System.nanoTime();
            surveyedTerm = engine.currentTerm();
            missed = false;
            number = survey;
        }
        tell(null, Kind.SURVEY, number);
    }

    /** Starts an election if the survey allows it; false when that cannot be said yet. */
    private boolean decide() {
        View present = view;
        Verdict verdict;
        long highestTerm;
        synchronized (lock) {
            if (survey == 0 || present == null) {
                return false;
            }
            if (engine.currentTerm() != surveyedTerm || isVotingThreadRunning() || !isViewCoordinator()) {
                // The answers may be older than an election, or than a merge that made another node the coordinator.
                survey = 0;
                return false;
            }
            Map<Address, ElectionNotice> known = new HashMap<>(standings);
            known.keySet().retainAll(present.getMembers());
            highestTerm = known.values().stream()
                    .mapToLong(ElectionNotice::currTerm)
                    .max()
                    .orElse(0);
            verdict = verdict(known, highestTerm, present.size(), System.nanoTime() - surveyed);
            if (verdict == Verdict.WAIT) {
                return false;
            }
            survey = 0;
        }
        if (verdict != Verdict.LEADER_LIVES) {
            engine.currentTerm(highestTerm); // so that every member accepts the next one
            founding = verdict == Verdict.FOUND;
            rounds = 0;
            pace.begins(System.nanoTime());
            startVotingThread();
        }
        return true;
    }

    private enum Verdict {
        WAIT,
        /** It announced itself to everybody when it was asked. */
        LEADER_LIVES,
        ELECT,
        FOUND
    }

    private Verdict verdict(Map<Address, ElectionNotice> known, long highestTerm, int members, long since) {
        // A member with a higher term ignores the leader permanently, and only an election reunites them.
        if (known.values().stream().anyMatch(notice -> notice.leads() && notice.currTerm() >= highestTerm)) {
            return Verdict.LEADER_LIVES;
        }
        boolean all = known.size() == members;
        if (!all && since < STRAGGLERS_NANOS || awaitsLeader(since)) {
            return Verdict.WAIT;
        }
        if (count(known, Standing.VOTER) >= engine.majority()) {
            return Verdict.ELECT;
        }
        boolean allEmpty = all && count(known, Standing.EMPTY) == known.size();
        boolean complete = known.size() == engine.members().size();
        boolean patient = System.nanoTime() - firstMajority < FOUNDING_NANOS;
        return allEmpty && known.size() >= engine.majority() && (complete || !patient) ? Verdict.FOUND : Verdict.WAIT;
    }

    /** Whether who leads, as far as is known here, has yet to answer the survey. */
    private boolean awaitsLeader(long since) {
        Address leader = engine.leader();
        return leader != null && !standings.containsKey(leader) && since < LEADER_NANOS;
    }

    private long count(Map<Address, ElectionNotice> known, Standing standing) {
        return known.entrySet().stream()
                .filter(entry -> engine.members().contains(MemberAddress.nameOf(entry.getKey())))
                .filter(entry -> entry.getValue().standing() == standing)
                .count();
    }

    private Standing standing() {
        return engine.alone(() -> {
            MemberAddress own = MemberAddress.of(local_addr).orElseThrow();
            if (engine.full() || twice(own)) {
                return Standing.OUT;
            }
            if (engine.admissions().own() > 0) {
                return Standing.VOTER;
            }
            LogStore store = engine.store();
            return store.isEmpty() && !store.replacesDamaged() ? Standing.EMPTY : Standing.CATCHING_UP;
        });
    }

    private boolean twice(MemberAddress own) {
        View present = view;
        return present != null
                && present.getMembers().stream()
                                .flatMap(address -> MemberAddress.of(address).stream())
                                .filter(member -> member.node().equals(own.node()))
                                .count()
                        > 1;
    }

    private void tell(Address to, Kind kind, long number) {
        boolean leads = local_addr.equals(engine.leader());
        ElectionNotice notice = new ElectionNotice(kind, standing(), leads, number, engine.currentTerm());
        engine.send(
                this,
                voterLists.attach(new EmptyMessage(to).putHeader(id, notice).setFlag(OOB), local_addr));
    }

    // ---------------------------------------------------------------- messages

    @Override
    protected void handleMessage(Message message, RaftHeader header) {
        // While the engine is blocked, each message would tie up another thread.
        if (closed || engine.halted() || stalls.receive(message.getSrc(), header) || stalls.isStalled()) {
            return;
        }
        voterLists.receive(message, header);
        if (header instanceof VoteResponse) {
            restored.voteReceived(message);
        }
        if (header instanceof ElectionNotice notice) {
            noticed(message, notice);
        } else if (header instanceof VoteRequest) {
            vote(message.getSrc(), header.currTerm(), Standing.VOTER);
        } else if (!(header instanceof VoteResponse) || header.currTerm() == engine.currentTerm()) {
            super.handleMessage(message, header);
        }
        ticks.wake();
    }

    private void noticed(Message message, ElectionNotice notice) {
        switch (notice.kind()) {
            case SURVEY -> {
                Address leader = engine.leader();
                if (leader != null && leader.equals(local_addr)) {
                    sendLeaderElectedMessage(leader, engine.currentTerm());
                }
                tell(message.getSrc(), Kind.STANDING, notice.survey());
            }
            case STANDING -> {
                boolean current;
                synchronized (lock) {
                    current = notice.survey() == survey;
                    if (current) {
                        standings.put(message.getSrc(), notice);
                    }
                }
                if (current && !isVotingThreadRunning()) {
                    decide();
                }
            }
            case NO_LEADER -> {
                View present = view;
                if (present != null && !majorityOfNames(present)) {
                    // It sees a majority: what is counted here has perhaps fallen with its entry.
                    engine.hear(voterLists.of(message.getSrc()), true);
                }
                synchronized (lock) {
                    missed = true;
                }
            }
            case FOUNDING_VOTE -> vote(message.getSrc(), notice.currTerm(), Standing.EMPTY);
        }
    }

    private void vote(Address coordinator, long term, Standing needed) {
        VoteResponse response = engine.alone(() -> {
            if (standing() != needed || engine.currentTerm(term) < 0) {
                return null;
            }
            Address votedFor = engine.votedFor();
            if (votedFor != null && !votedFor.equals(coordinator)) {
                return null;
            }
            engine.votedFor(coordinator);
            long last = engine.store().last();
            return new VoteResponse(term, engine.termAt(last), last);
        });
        if (response != null) {
            View present = view;
            Message vote = restored.voteMessage(coordinator, present == null ? List.of() : present.getMembers());
            engine.send(this, voterLists.attach(vote.putHeader(id, response).setFlag(OOB), local_addr));
        }
    }

    // ---------------------------------------------------------------- voting

    @Override
    protected void sendVoteRequest(long term) {
        if (founding) {
            ElectionNotice request = new ElectionNotice(Kind.FOUNDING_VOTE, Standing.EMPTY, false, 0, term);
            engine.send(this, new EmptyMessage(null).putHeader(id, request).setFlag(OOB));
        } else {
            super.sendVoteRequest(term);
        }
    }

    /** One round; after a few without a result the survey decides anew whether an election makes sense. */
    @Override
    protected void runVotingProcess() {
        if (closed || engine.halted() || rounds++ >= ROUNDS_PER_SURVEY) {
            // The process looks at the flag first and ends.
            Thread.currentThread().interrupt();
        }
        super.runVotingProcess();
    }

    @Override
    protected void sendLeaderElectedMessage(Address leader, long term) {
        if (leader != null) {
            Message told = new EmptyMessage(null)
                    .putHeader(id, new LeaderElected(leader).currTerm(term))
                    .setFlag(DONT_LOOPBACK);
            engine.send(this, voterLists.attach(told, leader));
        }
    }

    @Override
    protected Address determineLeader() {
        Map<Address, VoteResponse> votes = getVotes().getResults();
        if (!founding) {
            return voterLists.confirmWinner(restored.counting(votes, engine.members()), super.determineLeader());
        }
        Map<String, String> disks = new TreeMap<>();
        votes.forEach((address, vote) -> {
            if (vote != null) {
                MemberAddress.of(address)
                        .ifPresent(member -> disks.put(member.node().value(), member.disk()));
            }
        });
        LOG.info("{} is bootstrapping a new cluster with the empty Raft logs of {}", engine.self(), disks.keySet());
        engine.founding(disks);
        return local_addr;
    }
}
