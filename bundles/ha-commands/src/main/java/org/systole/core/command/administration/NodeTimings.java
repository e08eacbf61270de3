package org.systole.core.command.administration;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.Times;
import org.systole.core.state.Capabilities;

/** {@code systole timings [keepalive=TIME] [deadtime=TIME]}: how nodes watch each other, for all of them at once. */
public final class NodeTimings {
    private NodeTimings() {}

    public static ExitCode run(Session session) throws Refusal, UsageError {
        List<String> given = session.words().operands().stream().skip(1).toList();
        SortedMap<NodeId, Pace> used = new TreeMap<>();
        session.snapshot()
                .agents()
                .forEach((node, said) -> Capabilities.of(said).pace().ifPresent(p -> used.put(node, p)));
        if (given.isEmpty()) {
            session.data(
                    "nodes",
                    used.entrySet(),
                    "name keepalive_ms deadtime_ms",
                    n -> List.of(
                            n.getKey(),
                            n.getValue().keepaliveMillis(),
                            n.getValue().deadtimeMillis()));
            used.forEach((node, pace) -> session.println(node + ": " + words(pace)));
            return ExitCode.OK;
        }
        Pace before = Optional.ofNullable(used.get(session.snapshot().self()))
                .orElseThrow(() -> new Refusal(
                        ExitCode.NOT_CONNECTED, "This node has not published its timings yet; try again shortly."));
        long keepalive = before.keepaliveMillis();
        long deadtime = before.deadtimeMillis();
        for (String word : given) {
            if (word.startsWith("keepalive=")) {
                keepalive = millis(word);
            } else if (word.startsWith("deadtime=")) {
                deadtime = millis(word);
            } else {
                throw new UsageError("'" + word
                        + "' is not a timing that can be changed; use keepalive=TIME"
                        + " or deadtime=TIME, such as deadtime=5s");
            }
        }
        if (deadtime < 2 * keepalive) {
            throw new UsageError("deadtime " + deadtime + " ms is less than twice keepalive " + keepalive
                    + " ms, so one lost packet would get a healthy node fenced; use deadtime=" + 4 * keepalive
                    + "ms or more");
        }
        return session.submit(new Pace(keepalive, deadtime));
    }

    private static String words(Pace pace) {
        return "keepalive=" + Times.format(Duration.ofMillis(pace.keepaliveMillis())) + " deadtime="
                + Times.format(Duration.ofMillis(pace.deadtimeMillis()));
    }

    private static long millis(String word) throws UsageError {
        String text = word.substring(word.indexOf('=') + 1);
        return Times.parse(text)
                .map(Duration::toMillis)
                .filter(millis -> millis > 0 && millis <= Duration.ofHours(1).toMillis())
                .orElseThrow(() -> new UsageError("'" + word
                        + "' is not a duration of up to one hour; use seconds (2 or 1.5) or milliseconds (1500ms)"));
    }
}
