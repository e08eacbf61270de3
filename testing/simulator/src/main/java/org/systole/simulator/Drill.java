package org.systole.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;

/**
 * One service of a calm cluster ends by itself, and the operations are counted that mend it. L7: each is stopped and
 * started once, and only the failed one and what depends on it.
 */
final class Drill {
    private final Simulation simulation;
    private final World world;
    private Element configuration = Element.of("configuration");
    private String failed = "";

    Drill(Simulation simulation) {
        this.simulation = simulation;
        this.world = simulation.world;
    }

    void begin() {
        configuration = simulation.log.committed().configuration();
        // Where a copy was that has stopped is not remembered if all are alike: it may start on another node.
        List<Element> services = Changes.services(configuration).stream()
                .filter(s -> !s.id().equals(Configurations.ROAMER))
                .toList();
        failed = services.get(simulation.agenda.pick(services.size())).id();
        for (SimulatedNode process : simulation.processes().values()) {
            Identity here =
                    process.watched(new ResourceId(failed)).orElseThrow().identity();
            if (world.machine(process.node).running.containsKey(here)) {
                simulation.tale("---- " + failed + " ends by itself on " + process.node);
                world.stop(process.node, here);
                world.beginCount();
                process.monitorAt(failed);
                return;
            }
        }
    }

    /** Somebody starts a service beside the cluster, where it does not run; it is to run once again. */
    void startByHand() {
        ResourceId service = new ResourceId(Configurations.guests().get(0));
        for (SimulatedNode process : simulation.processes().values()) {
            if (simulation.log.committed().roll().witnesses().contains(process.node)) {
                continue; // nothing is looked for there
            }
            Given given = process.watched(service).orElseThrow();
            if (!world.machine(process.node).running.containsKey(given.identity())) {
                simulation.tale("---- somebody starts " + service + " on " + process.node);
                world.startByHand(process.node, given);
                process.monitorAt(service.value());
                return;
            }
        }
    }

    void judge() {
        if (mayMoveAnyway()) {
            return;
        }
        List<String> all = new ArrayList<>();
        SortedMap<String, Integer> counts = new TreeMap<>();
        world.counted().stream()
                .filter(o -> !Configurations.isDevice(o.substring(o.indexOf(' ') + 1)))
                .forEach(o -> counts.merge(o, 1, Integer::sum));
        counts.forEach((operation, times) -> {
            String service = operation.substring(operation.indexOf(' ') + 1);
            if (times > 1 || !dependants().contains(service)) {
                all.add(times + " times " + operation);
            }
        });
        if (!all.isEmpty()) {
            world.violation("L7 after " + failed + " ended once: " + all + " in " + world.counted());
        }
    }

    /** Whether something has happened that has nothing to do with the failure: a change, or the end of a ban. */
    private boolean mayMoveAnyway() {
        return !simulation.log.committed().configuration().equals(configuration)
                || configuration.childOrEmpty("constraints").children().stream()
                        .anyMatch(c -> c.id().startsWith("ban-"));
    }

    /** The service, those after it in its group, and what is ordered after it. */
    private List<String> dependants() {
        List<String> group = configuration
                .childOrEmpty("resources")
                .children("group")
                .map(g -> g.children("primitive").map(Element::id).toList())
                .filter(g -> g.contains(failed))
                .findFirst()
                .orElse(List.of(failed));
        Stream<String> ordered = configuration
                .childOrEmpty("constraints")
                .children("rsc_order")
                .filter(o -> o.attribute("first", "").equals(failed))
                .map(o -> o.attribute("then", ""));
        return Stream.concat(group.subList(group.indexOf(failed), group.size()).stream(), ordered)
                .toList();
    }
}
