package org.systole.core.settings;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.core.model.Times;

/** Keeps the lines of an {@code ha.cf} true that say how nodes watch each other. All others stay as they are. */
public final class TimeLines {
    private TimeLines() {}

    /** The lines with these times. */
    public static List<String> of(List<String> lines, Pace pace) {
        return with(with(lines, "keepalive", pace.keepaliveMillis()), "deadtime", pace.deadtimeMillis());
    }

    /** Where the line is given more than once the last counts, so all are changed. */
    private static List<String> with(List<String> lines, String name, long millis) {
        String line = name + " " + Times.format(Duration.ofMillis(millis));
        List<String> next = new ArrayList<>();
        boolean found = false;
        for (String old : lines) {
            List<String> words = NodeLines.words(old);
            boolean isIt = !words.isEmpty() && words.get(0).equals(name);
            boolean same = isIt
                    && words.size() == 2
                    && Times.parse(words.get(1))
                            .filter(Duration.ofMillis(millis)::equals)
                            .isPresent();
            next.add(isIt && !same ? line : old);
            found |= isIt;
        }
        if (!found) {
            next.add(line);
        }
        return next;
    }
}
