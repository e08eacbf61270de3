package org.systole.core.replay;

import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.EntryStamp;
import org.systole.core.state.LogLevel;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.outage.OutageRecorder;

/** Applies a committed entry by the rules of the state's feature level. */
public final class Replay {
    private Replay() {}

    public static Applier.Applied apply(ClusterState state, Position position, Entry entry) {
        boolean lowersLevel =
                entry instanceof Entry.Agents agents && LogLevel.said(agents.offered()) < LogLevel.OLDEST_PEER;
        return state.level() < LogLevel.OLDEST_PEER || lowersLevel
                ? LegacyApplier.replay(state, position, entry)
                : Applier.apply(state, position, entry);
    }

    /** See {@link OutageRecorder#record}. */
    public static ClusterState recordOutages(
            ClusterState before, ClusterState after, Position position, Entry entry, EntryStamp stamp) {
        return RuleChange.OUTAGES.isIn(after)
                ? OutageRecorder.record(before, after, position, entry, stamp)
                : after.withOutages(OutageHistory.NONE);
    }
}
