package org.systole.core.node.crash;

import java.util.List;
import org.systole.core.status.PluginCrash;

/**
 * What a node reports to the voters, and to its own next process.
 *
 * @param calls those in progress, as they would be recorded if the process ended now
 * @param crashes those that the node knows of and that are not in the configuration yet
 */
record CallReport(List<PluginCrash> calls, boolean heapNearlyFull, List<PluginCrash> crashes) {
    static final CallReport EMPTY = new CallReport(List.of(), false, List.of());

    /** Three lines. */
    String format() {
        return PluginCrash.format(calls) + "\n" + heapNearlyFull + "\n" + PluginCrash.format(crashes) + "\n";
    }

    static CallReport parse(String text) {
        String[] lines = text.split("\n", -1);
        return lines.length < 3
                ? EMPTY
                : new CallReport(
                        PluginCrash.parse(lines[0]), Boolean.parseBoolean(lines[1]), PluginCrash.parse(lines[2]));
    }
}
