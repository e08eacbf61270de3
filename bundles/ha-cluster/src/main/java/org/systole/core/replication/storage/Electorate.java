package org.systole.core.replication.storage;

import java.util.List;
import org.systole.core.model.Position;

/**
 * Whose votes count.
 *
 * @param since which entry of the log says so; {@link Position#NONE} where the settings do
 */
public record Electorate(Position since, List<String> names) {
    public Electorate {
        names = List.copyOf(names);
    }

    public int majority() {
        return names.size() / 2 + 1;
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
