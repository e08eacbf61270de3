package org.systole.core.replication;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.membership.LogComparison;
import org.systole.core.membership.Passport;
import org.systole.core.model.Position;
import org.systole.core.state.PairLog;

/**
 * Decides which of two diverged logs continues, when this node sees the passport of a node outside its view. The loser
 * records that and exits. Thread-safe; the lock is never held while the disk is written.
 */
final class LogConflicts {
    private static final Logger log = LoggerFactory.getLogger(LogConflicts.class);

    private final GivenUpLogs givenUp;
    private final Supplier<PairLog> current;
    private final Consumer<String> abandon;
    private final String removalRemedy;

    /** What this node was when it lost. It never shows more, or the winner could yield as well. */
    private Optional<PairLog> lostAs = Optional.empty();

    private boolean claimsEarlierVersion;
    private String lastRival = "";

    /** @param abandon ends this node's use of its log, for the given reason */
    LogConflicts(GivenUpLogs givenUp, Supplier<PairLog> current, Consumer<String> abandon, String removalRemedy) {
        this.givenUp = givenUp;
        this.current = current;
        this.abandon = abandon;
        this.removalRemedy = removalRemedy;
    }

    /** What a comparison has decided, and what must be recorded before it is returned. */
    private record Decision(LogComparison.Result result, UnaryOperator<GivenUpList> change, String lossReason) {
        static Decision of(LogComparison.Result result) {
            return new Decision(result, list -> list, "");
        }
    }

    /** Version 0.2.0 yields to every claim that it sees, so it sees one only when this node will not yield. */
    synchronized Passport complete(Passport passport) {
        PairLog own = lostAs.orElseGet(current);
        boolean showsClaims = lostAs.isEmpty() && (own.serving() || claimsEarlierVersion);
        GivenUpList list = showsClaims ? givenUp.list() : givenUp.list().withoutClaims();
        return passport.withLog(list.lines(), own);
    }

    LogComparison.Result compare(String sender, String senderLog, Passport shown) {
        Decision decision = decide(sender, senderLog, shown);
        String failure = "";
        try {
            if (!decision.change().apply(givenUp.list()).equals(givenUp.list())) {
                givenUp.update(decision.change());
            }
        } catch (IOException e) {
            log.debug("The comparison with the Raft log of {} cannot be recorded", sender, e);
            failure = ". This could not be recorded, so start the node only while it can reach " + sender + ": " + e;
        }
        if (!decision.lossReason().isEmpty()) {
            abandon.accept(decision.lossReason() + failure);
        }
        return decision.result();
    }

    private synchronized Decision decide(String sender, String senderLog, Passport shown) {
        if (lostAs.isPresent()) {
            return Decision.of(LogComparison.Result.LOST);
        }
        PairLog own = current.get();
        GivenUpList ours = givenUp.list();
        GivenUpList theirs = new GivenUpList(shown.givenUp());
        if (theirs.removes(own.id())) {
            // After a quorum recovery on each side, a sender of an earlier version stops in any case.
            return ours.removes(senderLog) && (shown.log().isEmpty() || ours.isLaterThan(theirs))
                    ? win(sender, senderLog, list -> list)
                    : lose(own, list -> theirs.withoutClaims(), sender + " reports that " + removalRemedy);
        }
        if (ours.removes(senderLog) && hasDiverged(own, theirs, shown)) {
            // The sender stops when it sees that it was given up, whatever precedence its log has.
            return win(sender, senderLog, list -> list);
        }
        if (shown.log().isEmpty()) {
            // That version keeps its claims when it replaces its log, but an empty log has nothing to defend.
            boolean claimed =
                    theirs.claims().containsKey(own.id()) && !shown.cluster().isEmpty();
            return withEarlierVersion(sender, senderLog, own, claimed);
        }
        PairLog other = shown.log().get();
        if (own.yieldsTo(other)) {
            return setAside(sender, own, own.forkFrom(other));
        }
        return own.hasDivergedFrom(other)
                ? win(sender, senderLog, list -> list)
                : Decision.of(LogComparison.Result.COMPATIBLE);
    }

    private static boolean hasDiverged(PairLog own, GivenUpList theirs, Passport shown) {
        return shown.log().map(own::hasDivergedFrom).orElseGet(() -> theirs.claims()
                .containsKey(own.id()));
    }

    private Decision withEarlierVersion(String sender, String senderLog, PairLog own, boolean claimed) {
        if (!claimed && !own.claims().containsKey(senderLog)) {
            return Decision.of(LogComparison.Result.COMPATIBLE);
        }
        if (claimed && !own.serving() && !claimsEarlierVersion) {
            return setAside(sender, own, Position.NONE);
        }
        claimsEarlierVersion = true;
        return win(sender, senderLog, list -> list.withClaim(senderLog, Position.NONE));
    }

    private Decision win(String sender, String senderLog, UnaryOperator<GivenUpList> change) {
        if (!lastRival.equals(senderLog)) {
            lastRival = senderLog;
            log.warn("SY-1223 The Raft log of {} has diverged from this node's. This node keeps its log", sender);
        }
        return new Decision(LogComparison.Result.WON, change, "");
    }

    private Decision setAside(String sender, PairLog own, Position fork) {
        return lose(
                own,
                list -> list.withClaim(own.id(), fork),
                sender + " has continued without this node, which sets its Raft log aside when it restarts");
    }

    private Decision lose(PairLog own, UnaryOperator<GivenUpList> change, String reason) {
        lostAs = Optional.of(own);
        return new Decision(LogComparison.Result.LOST, change, reason);
    }
}
