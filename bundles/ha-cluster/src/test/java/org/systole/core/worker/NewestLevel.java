package org.systole.core.worker;

import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.systole.core.state.LogLevel;

/** A node that publishes no level would put its cluster under the rules of the first release. */
final class NewestLevel {
    private NewestLevel() {}

    static NavigableSet<String> with(List<String> words) {
        TreeSet<String> all = new TreeSet<>(words);
        all.add(LogLevel.WORD + LogLevel.NEWEST);
        return all;
    }
}
