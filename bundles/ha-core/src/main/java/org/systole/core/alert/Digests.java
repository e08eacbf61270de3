package org.systole.core.alert;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.systole.api.notify.ClusterEvent;
import org.systole.core.alert.Selection.Severity;

/** Joins events into one message, for recipients who want it so. */
final class Digests {
    private Digests() {}

    /** One event that tells them all; a single one as it is. */
    static ClusterEvent joined(List<ClusterEvent> events) {
        ClusterEvent last = events.get(events.size() - 1);
        if (events.size() == 1) {
            return last;
        }
        ClusterEvent worst = events.stream()
                .reduce((a, b) -> Severity.of(b).compareTo(Severity.of(a)) > 0 ? b : a)
                .orElse(last);
        int all = events.size();
        String text = events.stream().map(Digests::lines).collect(Collectors.joining("\n"));
        return new ClusterEvent(
                last.id() + ".digest",
                last.time(),
                worst.kind(),
                common(events, ClusterEvent::node),
                common(events, ClusterEvent::resource),
                worst.title() + ", and " + (all - 1) + " more",
                text,
                Map.of("events", String.valueOf(all)));
    }

    private static String lines(ClusterEvent event) {
        return Instant.ofEpochSecond(event.time().getEpochSecond()) + "  "
                + event.message().replace("\n", "\n    ");
    }

    private static String common(List<ClusterEvent> events, Function<ClusterEvent, String> part) {
        List<String> all = events.stream().map(part).distinct().toList();
        return all.size() == 1 ? all.get(0) : "";
    }
}
