package org.systole.core.controller.local;

import java.util.OptionalLong;
import java.util.Set;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Knowledge;

/**
 * Feeds the machine's watchdog as long as this node is healthy: its controller handles events, and, where others count
 * on the watchdog ({@link WatchdogPromise}), it is in a majority. After a pause, or a time without one, the
 * log has to take an entry of it as a clean member first: else it could feed on while the others wait for its end.
 * A node that never was in a majority does not touch the watchdog: what an earlier process of this boot left running
 * must not be kept alive by one that knows nothing.
 *
 * <p>The view alone is not relied on, as it may be late, or stand still on a node that nobody hears. At each sign that
 * its majority is not there, or was not, the log has to take such an entry soon.
 */
public final class SelfFencing {
    /** Less than the margin of {@link org.systole.core.settings.WatchdogSettings#certainlyOff}. */
    static final long ANSWER_MILLIS = 3000;

    /** An election interrupts the feeding for a moment, which is nothing to tell. */
    static final long TELL_AFTER_MILLIS = 2000;

    private final Knowledge known;
    private final Participant participant;
    private boolean fed;
    private OptionalLong starvedAt = OptionalLong.empty();
    private boolean told;

    public SelfFencing(Knowledge known, Participant participant) {
        this.known = known;
        this.participant = participant;
    }

    /** These members of the view may not be with this node any more. */
    public void outOfTouch(Set<NodeId> members) {
        if (fed && participant.hasPromised() && !known.inMajorityWithout(members)) {
            participant.questionMembership();
        }
    }

    /** The view may be one that takes this node back, who never noticed that it was given up. */
    public void viewChanged() {
        if (fed && participant.hasPromised() && known.me().isLiving(known.incarnation)) {
            participant.questionMembership();
        }
    }

    /** Opens the watchdog as soon as this node has joined, because its publication waits for that. */
    public void decide() {
        if (participant.awaitsWatchdog()) {
            tick();
        }
    }

    /** Time passed. */
    public void tick() {
        boolean member = known.me().isLiving(known.incarnation)
                && known.quorate()
                && participant.isProved()
                && participant.questionedMillis() < ANSWER_MILLIS;
        if (member || fed && !mayBeAwaited()) {
            fed = true;
            starvedAt = OptionalLong.empty();
            if (told) {
                known.info("SY-1509 feeding the watchdog again");
            }
            told = false;
            known.effect(new Effect.FeedWatchdog());
        } else if (fed && starvedAt.isEmpty()) {
            starvedAt = OptionalLong.of(known.nowMillis);
            participant.doubtMembership();
        } else if (fed && !told && known.nowMillis - starvedAt.getAsLong() >= TELL_AFTER_MILLIS) {
            told = true;
            known.effect(new Effect.Say(
                    Effect.Say.Level.ERROR,
                    "SY-1508 " + reasonNotToFeed() + ": no longer feeding the watchdog; this node will be reset when"
                            + " the watchdog expires"));
        }
    }

    /** Whether a node that leaves without the agreement of a majority may stop its watchdog. Logs it if not. */
    public boolean releaseWatchdog() {
        boolean keeps = fed && mayBeAwaited();
        if (keeps && known.me().certainlyOffMillis().isPresent()) {
            known.warn("SY-1508 shut down without quorum: no longer feeding the watchdog; this node will be reset when"
                    + " the watchdog expires");
        }
        return !keeps;
    }

    /** Whether others may wait for the reset of this node. Of a drained node they need only the vote. */
    private boolean mayBeAwaited() {
        return participant.hasPromised() && !known.me().drained(known.incarnation);
    }

    private String reasonNotToFeed() {
        if (!known.me().isLiving(known.incarnation)) {
            return "this node is to be fenced";
        }
        return known.quorate() ? "the cluster does not confirm this node's membership" : "quorum lost";
    }
}
