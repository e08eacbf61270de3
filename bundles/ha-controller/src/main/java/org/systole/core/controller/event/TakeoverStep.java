package org.systole.core.controller.event;

import org.systole.core.state.Entry;
import org.systole.core.state.FencingOrder;

/** What one of two nodes does without quorum in order to continue alone. */
public sealed interface TakeoverStep {
    /** Succeeds if all devices of the order respond. Switches nothing. */
    record CheckDevices(FencingOrder order) implements TakeoverStep {}

    /** Succeeds if all devices of the order confirm that the peer is off. Never switches it on. */
    record PowerOff(FencingOrder order) implements TakeoverStep {}

    /** Keeps the latest {@link PowerOff} from sending any further command. */
    record Cancel() implements TakeoverStep {}

    /**
     * Succeeds when the local Raft log durably names this node as the only voter.
     *
     * @param view the number of the view in which the peer was found to be off; in any other view the step fails
     * @param giveUpPeerLog whether the peer's log may hold later changes, so that Raft must not merge the two
     */
    record BecomeSoleVoter(Entry.Voters entry, long view, boolean giveUpPeerLog) implements TakeoverStep {}
}
