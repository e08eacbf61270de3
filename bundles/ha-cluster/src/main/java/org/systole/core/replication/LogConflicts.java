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
import org.systole.core.state.report.PairLog;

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

    /** The claims travel in the {@link PairLog}, so the list has only the removals. */
    synchronized Passport complete(Passport passport) {
        return passport.withLog(givenUp.list().withoutClaims().lines(), lostAs.orElseGet(current));
    }

    LogComparison.Result compare(String sender, String senderLog, Passport shown) {
        Decision decision = shown.log()
                .map(other -> decide(sender, senderLog, other, new GivenUpList(shown.givenUp())))
                .orElse(Decision.of(LogComparison.Result.COMPATIBLE));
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

    private synchronized Decision decide(String sender, String senderLog, PairLog other, GivenUpList theirs) {
        if (lostAs.isPresent()) {
            return Decision.of(LogComparison.Result.LOST);
        }
        PairLog own = current.get();
        GivenUpList ours = givenUp.list();
        if (theirs.removes(own.id())) {
            return ours.removes(senderLog) && ours.isLaterThan(theirs)
                    ? win(sender, senderLog)
                    : lose(own, list -> theirs.withoutClaims(), sender + " reports that " + removalRemedy);
        }
        if (ours.removes(senderLog) && own.hasDivergedFrom(other)) {
            // The sender stops when it sees that it was given up, whatever precedence its log has.
            return win(sender, senderLog);
        }
        if (own.yieldsTo(other)) {
            return setAside(sender, own, own.forkFrom(other));
        }
        return own.hasDivergedFrom(other) ? win(sender, senderLog) : Decision.of(LogComparison.Result.COMPATIBLE);
    }

    private Decision win(String sender, String senderLog) {
        if (!lastRival.equals(senderLog)) {
            lastRival = senderLog;
            log.warn("SY-1223 The Raft log of {} has diverged from this node's. This node keeps its log", sender);
        }
        return Decision.of(LogComparison.Result.WON);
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
