/*
 * The two-node protocol of docs/internals/pairs.md, on top of Raft. TwoNodeModelTest checks it, and checks that each
 * planted error gives a counterexample. The search is exhaustive within the bounds below.
 *
 * Any enabled step can be delayed indefinitely, which covers broken links, lost messages and late fencing results.
 * The controllers are arbitrary: a leader may propose any voter change at any time, and a node that may take over may
 * do so although its peer is healthy. A delay also covers a paused node that keeps its right to take over.
 * An operator's confirmation on such a node is the takeover step if it is true, and the planted error FABRIC_FENCING if
 * it is false. Restored disks are not modelled.
 *
 * With CONFIRMATIONS, an operator also confirms truthfully on a restarted node, so that the logs diverge, and the nodes
 * compare them as PairLog does. Passports arrive late, but not after a restart of either node, and the clocks are
 * arbitrary. Nodes neither rejoin nor hand over, and a log that has lost is not replaced; the simulator covers that.
 *
 * With LIVENESS, one node of a working pair fails for good in any reachable state. After that nothing else fails and
 * nobody helps, and the survivor must commit its log as the only voter.
 */
#ifndef ENTRIES
#define ENTRIES 5
#endif
#ifdef LIVENESS
#define LENGTH 8 /* the recovery needs up to three more entries */
#else
#define LENGTH ENTRIES
#endif
#define ELECTIONS 2
#ifndef BOOTS
#define BOOTS 1
#endif

#define WRITE 1
#define JOINED 2
#define HELD 3
#define RELEASED 4
#define VOTERS 5
/* The argument is an incarnation, or for VOTERS a bit set of nodes. */
#define ENTRY(kind, argument) ((kind) * 16 + (argument))
#define BOTH 3
#define ONLY(n) (1 << (n))
#define INCARNATION(n) (2 * node[n].boot + (n))

typedef Node {
    byte entry[LENGTH + 1]; /* the log, from index 1 */
    byte entryTerm[LENGTH + 1];
    byte last;
    byte votersAt; /* the index of the newest VOTERS entry */
    byte commit;
    byte term = 1;
    byte boot;
    byte sent = HELD; /* the latest of JOINED, HELD and RELEASED that this incarnation has submitted */
    bool up = true;
    bool leads;
    bool mayTakeOver = true;
#ifdef LIVENESS
    bool working = true; /* it has had its vote in this boot and is not shutting down; the protocol never reads this */
#endif
#ifdef CONFIRMATIONS
    bool claims; /* it has continued without the peer's log */
    byte forkIndex; /* its last entry at that time */
    bool serving;
    bool lost; /* it sets its log aside */
    byte heard; /* the precedence in the peer's latest passport; 0 for none */
#endif
    bool peerIsOff; /* confirmed by a device, and the peer has not been heard since */
};

Node node[2];
byte elections;
byte acknowledged[LENGTH + 1];
byte acknowledgedTerm[LENGTH + 1];
hidden byte k, found, voters;

#define me node[self]
#define peer node[1 - self]
#define VOTERS_OF(n) (n.votersAt -> n.entry[n.votersAt] % 16 : BOTH)
#define LAST_TERM(n) n.entryTerm[n.last]
#define HAS_ROOM (me.last < (failed -> LENGTH : ENTRIES))
#define CAN_APPEND (me.leads && HAS_ROOM)
#define CAN_CHANGE_VOTERS (CAN_APPEND && me.entryTerm[me.commit] == me.term && me.votersAt <= me.commit)
#define IF(condition, action) if :: (condition) -> action :: else fi

#ifdef LIVENESS
#define SET_WORKING(n, value) n.working = value
#else
#define SET_WORKING(n, value) skip
#endif

#ifdef CONFIRMATIONS
bit laterClock;
#define SOLE(n) (VOTERS_OF(node[n]) == ONLY(n))
#define FORKED (node[0].claims || node[1].claims)
#define PRECEDENCE(n) (1 + 4 * node[n].serving + 2 * SOLE(n) + (laterClock == (n)))
#define USABLE (!me.lost)
#else
#define FORKED false
#define USABLE true
#endif

bool failed, recovered;

inline append(value, inTerm) {
    me.last++;
    me.entry[me.last] = value;
    me.entryTerm[me.last] = inTerm;
    IF((value) / 16 == VOTERS, me.votersAt = me.last);
    /* Never two active sides. */
    assert(FORKED || !(VOTERS_OF(node[0]) == ONLY(0) && VOTERS_OF(node[1]) == ONLY(1)))
}

/* No acknowledged change is lost. After a fork, setAside checks that. */
inline checkComplete() {
    for (k : 1 .. LENGTH) {
        assert(FORKED || !acknowledged[k] || acknowledged[k] == me.entry[k] && acknowledgedTerm[k] == me.entryTerm[k])
    }
    skip
}

inline lead() {
    elections++; me.leads = true; checkComplete()
}

inline commitTo(index) {
    checkComplete();
    me.commit = index;
    for (k : 1 .. index) {
        IF(!FORKED, acknowledged[k] = me.entry[k]; acknowledgedTerm[k] = me.entryTerm[k])
    }
    skip
}

inline powerOff(n) {
#ifdef CONFIRMATIONS
    n.serving = false; node[0].heard = 0; node[1].heard = 0;
#endif
    n.up = false; n.leads = false; n.mayTakeOver = false; n.peerIsOff = false; n.sent = 0; SET_WORKING(n, false)
}

inline meet() {
#ifndef STALE_CONFIRMATION
    me.peerIsOff = false; peer.peerIsOff = false;
#endif
    peer.term = me.term; peer.leads = false
}

/* Sends the first entry that the peer lacks, if any. Leaves the index up to which both logs match in `found`. */
inline replicate() {
    meet();
    found = 0;
    do
    :: found < me.last && peer.entryTerm[found + 1] == me.entryTerm[found + 1] -> found++
    :: else -> break
    od;
    if
    :: found < me.last ->
        found++;
        peer.last = found;
        peer.votersAt = 0;
        for (k : 1 .. LENGTH) {
            peer.entry[k] = (k <= found -> me.entry[k] : 0);
            peer.entryTerm[k] = (k <= found -> me.entryTerm[k] : 0);
            IF(peer.entry[k] / 16 == VOTERS, peer.votersAt = k)
        }
    :: else
    fi;
    k = (me.commit < found -> me.commit : found);
    IF(k > peer.commit, peer.commit = k)
}

/* What n has applied: the latest entry about a node in `found`, and the voters in `voters`. */
inline readState(n, about) {
    found = 0;
    voters = BOTH;
    for (k : 1 .. n.commit) {
        if
        :: n.entry[k] / 16 == VOTERS -> voters = n.entry[k] % 16
        :: n.entry[k] / 16 >= JOINED && n.entry[k] / 16 <= RELEASED && n.entry[k] % 2 == about -> found = n.entry[k]
        :: else
        fi
    }
    skip
}

/* The leader admits a new incarnation, which publishes that it holds its vote once it has seen that. */
inline admit(who) {
    readState(node[who], who);
    IF(!node[who].sent || found == ENTRY(JOINED, INCARNATION(who)),
        node[who].sent = (node[who].sent -> HELD : JOINED); append(ENTRY(node[who].sent, INCARNATION(who)), me.term))
}

inline release(who) {
#ifndef TAKEOVER_AFTER_RELEASE
    node[who].mayTakeOver = false; node[who].peerIsOff = false;
#endif
    node[who].sent = RELEASED; SET_WORKING(node[who], false);
    append(ENTRY(RELEASED, INCARNATION(who)), me.term)
}

inline removeVoter(who) {
    readState(me, who);
#ifdef REMOVAL_WITHOUT_RELEASE
    found = ENTRY(RELEASED, 0);
#endif
    IF(found / 16 == RELEASED, append(ENTRY(VOTERS, ONLY(1 - who)), me.term))
}

#ifdef TAKEOVER_AFTER_JOINING
#define PROOF JOINED
#else
#define PROOF HELD
#endif

inline electAlone() {
    d_step { me.up && !me.leads && elections < ELECTIONS && VOTERS_OF(me) == ONLY(self) ->
        me.term++; lead() }
}

inline commitAlone() {
    d_step { me.leads && VOTERS_OF(me) == ONLY(self) && LAST_TERM(me) == me.term ->
        commitTo(me.last); recovered = failed }
}

inline openTerm() {
    d_step { CAN_APPEND && LAST_TERM(me) != me.term -> append(ENTRY(WRITE, 0), me.term) }
}

inline switchPeerOff() {
    d_step { me.mayTakeOver && !(failed && me.peerIsOff) ->
#ifndef FABRIC_FENCING
        powerOff(peer);
#endif
        me.peerIsOff = true }
}

inline becomeSoleVoter() {
    d_step { me.mayTakeOver && me.peerIsOff && VOTERS_OF(me) != ONLY(self) && HAS_ROOM ->
        append(ENTRY(VOTERS, ONLY(self)), me.term + 1);
        me.term = me.term + 2; me.leads = false; me.peerIsOff = false; checkComplete() }
}

#ifdef CONFIRMATIONS
inline confirm() {
    IF(!me.mayTakeOver && !me.claims, me.claims = true; me.forkIndex = me.last);
    append(ENTRY(VOTERS, ONLY(self)), me.term + 1);
    me.term = me.term + 2; me.leads = false; me.peerIsOff = false
}

inline setAside() {
    assert(!me.serving && !peer.lost);
    /* The changes after the fork are reported. The peer must have every acknowledged one before it. */
    found = (peer.claims -> peer.forkIndex : me.forkIndex);
    voters = (peer.claims -> peer.entryTerm[found] : me.entryTerm[found]); /* the fork's term */
#ifndef FORK_AFTER_OWN_CLAIM
    IF(me.claims && me.forkIndex < found, found = me.forkIndex);
#endif
#ifndef FORK_WITHOUT_TERM
    do
    :: found > 0 && me.entryTerm[found] != voters -> found--
    :: else -> break
    od;
#endif
    for (k : 1 .. found) {
        assert(!(peer.claims && k <= me.commit) && !(acknowledged[k] && acknowledgedTerm[k] == me.entryTerm[k]) ||
            peer.entry[k] == me.entry[k] && peer.entryTerm[k] == me.entryTerm[k])
    }
    me.lost = true; me.up = false; me.leads = false; me.mayTakeOver = false; me.heard = 0
}
#endif

proctype member(bit self) provided (!failed || me.up) {
end:
    do
    :: d_step { me.up -> powerOff(me) }
    :: d_step { !me.up && USABLE && me.boot + peer.boot < BOOTS ->
        me.up = true;
#ifdef TAKEOVER_AFTER_BOOT
        me.mayTakeOver = true;
#endif
        me.boot++ }

    /* Raft: elections, and replication with and without its acknowledgement. */
    :: electAlone()
    :: d_step { me.up && peer.up && !FORKED && !me.leads && elections < ELECTIONS &&
            (LAST_TERM(me) > LAST_TERM(peer) || LAST_TERM(me) == LAST_TERM(peer) && me.last >= peer.last) ->
        me.term = 1 + (me.term > peer.term -> me.term : peer.term); meet(); lead() }
    :: d_step { me.leads && peer.up && !FORKED && peer.term <= me.term -> replicate() }
    :: d_step { me.leads && peer.up && !FORKED && peer.term <= me.term ->
        replicate(); IF(found > me.commit && me.entryTerm[found] == me.term, commitTo(found)) }
    :: commitAlone()
    :: openTerm()

#ifdef CONFIRMATIONS
    :: d_step { me.up && !peer.up && !SOLE(self) && HAS_ROOM -> confirm() }
    /* The only voter starts resources when its peer is confirmed to be off, or has been fenced. */
    :: d_step { me.leads && SOLE(self) && !me.serving -> powerOff(peer); me.serving = true }
    :: d_step { me.up && peer.up && FORKED -> me.heard = PRECEDENCE(1 - self) }
#ifdef EVERY_CLAIM_WINS
    :: d_step { me.heard && peer.claims -> setAside() }
#else
    :: d_step { me.heard > PRECEDENCE(self) -> setAside() }
#endif
    :: d_step { CAN_CHANGE_VOTERS && !FORKED && VOTERS_OF(me) != BOTH -> append(ENTRY(VOTERS, BOTH), me.term) }
#else
    /* Joining and leaving. */
    :: d_step { CAN_APPEND && me.sent < HELD -> admit(self) }
    :: d_step { CAN_APPEND && peer.up && peer.sent < HELD -> admit((1 - self)) }
    :: d_step { CAN_APPEND && me.sent == HELD -> release(self) }
    :: d_step { CAN_APPEND && peer.sent == HELD -> release((1 - self)) }
    :: d_step { CAN_CHANGE_VOTERS && VOTERS_OF(me) == BOTH -> removeVoter(self) }
    :: d_step { CAN_CHANGE_VOTERS && VOTERS_OF(me) == BOTH -> removeVoter((1 - self)) }
    :: d_step { CAN_CHANGE_VOTERS && VOTERS_OF(me) != BOTH -> append(ENTRY(VOTERS, BOTH), me.term) }
    :: d_step { me.sent == PROOF && !me.mayTakeOver ->
        readState(me, self);
#ifdef TAKEOVER_WITHOUT_VOTE
        voters = BOTH;
#endif
        me.mayTakeOver = found == ENTRY(PROOF, INCARNATION(self)) && (voters & ONLY(self));
        SET_WORKING(me, me.mayTakeOver) }
#endif

    /* The takeover. An order without a confirmation is the same as a power failure. */
    :: switchPeerOff()
    :: becomeSoleVoter()
#ifdef PAUSE_ENDS_TAKEOVER
    :: me.mayTakeOver = false
#endif
#ifdef LIVENESS
    :: d_step { me.working -> powerOff(peer); elections = 0; failed = true };
        do
        :: switchPeerOff()
        :: becomeSoleVoter()
        :: electAlone()
        :: openTerm()
        :: commitAlone()
#ifdef WATCHDOG_WITHOUT_QUORUM
        :: d_step { VOTERS_OF(me) == BOTH -> powerOff(me) }
#endif
        od
#endif
    od
}

init {
#ifdef CONFIRMATIONS
    select (laterClock : 0 .. 1);
#endif
    atomic { node[0].leads = true; run member(0); run member(1) }
}

#ifdef LIVENESS
ltl survivorContinues { [] (failed -> <> recovered) }
#endif
