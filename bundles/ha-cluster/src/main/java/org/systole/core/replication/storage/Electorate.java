package org.systole.core.replication.storage;

import java.util.List;
import org.systole.core.model.Position;
import org.systole.core.model.Votes;

/**
 * Whose votes count in Raft. This list changes when an entry is appended, that of the state only when it is applied.
 *
 * @param since which entry of the log says so; {@link Position#NONE} where the settings do
 */
public record Electorate(Position since, List<String> names) {
    public Electorate {
        names = List.copyOf(names);
    }

    public int majority() {
        return Votes.majorityOf(names.size());
    }

    /** Whether an entry of the log says so. */
    public boolean logged() {
        return since.index() > 0;
    }

    /** Whether this list stands in a newer log than the other: later terms go before longer logs. */
    public boolean isNewerThan(Electorate other) {
        return since.term() != other.since.term()
                ? since.term() > other.since.term()
                : since.index() > other.since.index();
    }
}
