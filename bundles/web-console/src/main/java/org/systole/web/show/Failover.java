package org.systole.web.show;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.systole.core.console.ClusterView;
import org.systole.core.console.ClusterView.ResourceView;
import org.systole.management.event.Event;
import org.systole.support.Json;

/**
 * The last time that services were lost with their node, phase by phase, as the events tell it. Times are in
 * milliseconds since the epoch.
 *
 * @param phases what happened to the node, in order
 * @param services when all of each service ran again; 0 while some of it does not
 */
public record Failover(String node, long noticed, List<Phase> phases, Map<String, Long> services) {
    /** What starts so much later than everything before it has nothing to do with the loss. */
    private static final long GAP_MILLIS = 120_000;

    private static final int RECENT = 10;
    private static final String PREFIX = "org.systole.";

    public Failover {
        phases = List.copyOf(phases);
    }

    /** A step on the way. */
    public record Phase(String name, long at) {}

    /** The newest in the events, which come oldest first; empty if there was none. */
    public static Optional<Failover> last(List<Event> events, ClusterView view) {
        for (int i = events.size() - 1; i >= 0; i--) {
            if (is(events.get(i), "node.lost")) {
                return Optional.of(of(events.get(i), belonging(events.subList(i, events.size())), view));
            }
        }
        return Optional.empty();
    }

    /** The last ten, newest first. */
    public static List<Failover> recent(List<Event> events, ClusterView view) {
        List<Failover> found = new ArrayList<>();
        for (int i = events.size() - 1; i >= 0 && found.size() < RECENT; i--) {
            if (is(events.get(i), "node.lost")) {
                found.add(untilNextLoss(events.subList(i, events.size()), view));
            }
        }
        return found;
    }

    /** A later loss ends a failover, unless another node is lost while it is still in progress. */
    private static Failover untilNextLoss(List<Event> events, ClusterView view) {
        for (int end = 1; end < events.size(); end++) {
            if (is(events.get(end), "node.lost")) {
                Failover failover = of(events.get(0), belonging(events.subList(0, end)), view);
                boolean complete = !failover.services.containsValue(0L)
                        && failover.phases.stream()
                                .anyMatch(phase -> phase.name().matches("fenced|started"));
                if (complete || events.get(end).object().equals(failover.node)) {
                    return failover;
                }
            }
        }
        return of(events.get(0), belonging(events), view);
    }

    private static boolean is(Event event, String type) {
        return event.type().equals(PREFIX + type);
    }

    /** The events of the node and of resources, until nothing happens for a while. */
    private static List<Event> belonging(List<Event> events) {
        List<Event> out = new ArrayList<>();
        String node = events.get(0).object();
        long last = events.get(0).at();
        for (Event event : events) {
            boolean fencing = event.type().startsWith(PREFIX + "fencing.")
                    && event.object().equals(node);
            boolean resource = event.type().startsWith(PREFIX + "resource.");
            // A fencing may take its time, and the services wait for it.
            if (fencing || resource && event.at() - last < GAP_MILLIS) {
                out.add(event);
                last = event.at();
            }
        }
        return out;
    }

    private static Failover of(Event lost, List<Event> events, ClusterView view) {
        List<Phase> phases = new ArrayList<>();
        phases.add(new Phase("noticed", lost.at()));
        first(events, e -> true).ifPresent(at -> phases.add(new Phase("decided", at)));
        first(events, e -> is(e, "fencing.confirmed")).ifPresent(at -> phases.add(new Phase("fenced", at)));
        Map<String, Long> services = services(events, view);
        if (!services.isEmpty() && !services.containsValue(0L)) {
            long all =
                    services.values().stream().mapToLong(Long::longValue).max().orElseThrow();
            phases.add(new Phase("started", all));
        }
        return new Failover(lost.object(), lost.at(), phases, services);
    }

    private static Optional<Long> first(List<Event> events, Predicate<Event> wanted) {
        return events.stream().filter(wanted).map(Event::at).findFirst();
    }

    /** By what stands outermost, in the order of the configuration. */
    private static Map<String, Long> services(List<Event> events, ClusterView view) {
        Map<String, Long> parts = new HashMap<>();
        for (Event event : events) {
            if (is(event, "resource.started") || is(event, "resource.moved")) {
                parts.put(event.object(), event.at());
            } else if (is(event, "resource.stopped")) {
                parts.put(event.object(), 0L);
            }
        }
        Map<String, ResourceView> all = new TreeMap<>();
        view.resources().forEach(r -> all.putIfAbsent(r.id(), r));
        Map<String, Long> services = new LinkedHashMap<>();
        view.resources().stream()
                .filter(r -> parts.containsKey(r.id()) && !r.disabled())
                // A copy of a clone has no other place to go to, and a device serves nobody.
                .filter(r ->
                        !outermost(r, all).kind().equals("clone") && !r.agent().startsWith("stonith:"))
                .forEach(r -> services.merge(
                        outermost(r, all).id(), parts.get(r.id()), (a, b) -> a == 0 || b == 0 ? 0 : Math.max(a, b)));
        return services;
    }

    private static ResourceView outermost(ResourceView resource, Map<String, ResourceView> all) {
        ResourceView outer = resource;
        while (all.containsKey(outer.parent())) {
            outer = all.get(outer.parent());
        }
        return outer;
    }

    public String json() {
        return Json.HTML_SAFE.write(Json.object(
                "node",
                node,
                "noticed",
                noticed,
                "phases",
                phases.stream()
                        .map(p -> Json.object("name", p.name(), "at", p.at()))
                        .toList(),
                "services",
                services.entrySet().stream()
                        .map(s -> Json.object("id", s.getKey(), "at", s.getValue()))
                        .toList()));
    }
}
