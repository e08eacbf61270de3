package org.systole.simulator.check;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.systole.core.state.NodeRecord;
import org.systole.simulator.cluster.Machine;
import org.systole.simulator.cluster.Observation;

/** Compares the steps that a forecast prints with what then happens on the machines. */
final class PredictedSteps {
    private static final Pattern PLANNED = Pattern.compile(
            "(?m)^  (start|stop|promote|demote|migrate_to|migrate_from) ([\\w-]+?)(?::\\d+)? on (\\w+)");
    private static final Pattern PLACE = Pattern.compile("(?m)^([\\w-]+?)(?::\\d+)?: .* -> (node\\d+)$");

    private static final Pattern MARKED = Pattern.compile("(?m)^([\\w-]+)(?::\\d+)? would be marked as failed");
    private static final String STARTED = "started";
    private static final String PROMOTED = "promoted";
    static final String NOT_KNOWN = "is not known";
    private static final String RACE = NOT_KNOWN + ": the choice of a node";

    private final Facts facts;
    private final SortedMap<String, String> initialRoles;
    private final long madeAt;

    /** Whether a service has ended that no monitor has looked at since, as in maintenance. */
    private final boolean outdated;

    /** Takes the machines as they are at the time of the forecast. */
    PredictedSteps(Facts facts) {
        this.facts = facts;
        this.initialRoles = roles();
        this.madeAt = facts.cluster.agenda.now();
        this.outdated = facts.cluster.log.committed().nodes().values().stream()
                .filter(NodeRecord::online)
                .anyMatch(node -> node.resources().entrySet().stream()
                        .filter(entry ->
                                entry.getValue().runs() && !entry.getValue().isFenceDevice())
                        .anyMatch(entry ->
                                !initialRoles.containsKey(key(entry.getKey().value(), node.node()))));
    }

    /** The role of each service on each machine that runs it. */
    private SortedMap<String, String> roles() {
        SortedMap<String, String> roles = new TreeMap<>();
        for (Machine machine : facts.cluster.machines()) {
            machine.services
                    .keySet()
                    .forEach(id -> roles.put(key(id, machine.node), machine.isPromoted(id) ? PROMOTED : STARTED));
        }
        return roles;
    }

    private static String key(String resource, Object node) {
        return resource + " on " + node;
    }

    /** The virtual time at which the failure that the forecast is about can expire. */
    private long expiry(String text) {
        return MARKED.matcher(text)
                .results()
                .flatMap(marked -> facts.configured().resource(marked.group(1)).stream())
                .flatMap(resource -> resource.metaValues("failure-timeout").stream())
                .mapToLong(timeout -> madeAt + 1000 * (Long.parseLong(timeout.replace("s", "")) - 1))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** A forecast ends before a fenced node returns, or a failure expires. */
    void compare(String kind, String text) {
        if (outdated || text.replace(RACE, "").contains(NOT_KNOWN) || text.contains(" is invalid")) {
            return;
        }
        long expiry = expiry(text);
        List<Observation> seen = facts.episode().observations.stream()
                .takeWhile(observation -> observation.at() < expiry)
                .takeWhile(observation -> observation.kind() != Observation.Kind.PROCESS_STARTED)
                .toList();
        boolean whole = seen.size() == facts.episode().observations.size();
        SortedMap<String, String> predicted = new TreeMap<>(initialRoles);
        Set<String> stops = new TreeSet<>();
        PLANNED.matcher(text).results().filter(step -> isService(step.group(2))).forEach(step -> {
            String key = key(step.group(2), step.group(3));
            if (step.group(1).matches("stop|migrate_to")) {
                stops.add(key);
                predicted.remove(key);
            } else {
                predicted.put(key, step.group(1).equals("promote") ? PROMOTED : STARTED);
            }
        });
        seen.stream()
                .filter(observation -> observation.kind() == Observation.Kind.DIED)
                .forEach(death -> predicted.remove(key(death.resource(), death.node())));
        SortedMap<String, String> actual = roles();
        boolean raced = text.contains(RACE);
        Optional<String> unannounced = seen.stream()
                .filter(stop -> stop.kind() == Observation.Kind.STOPPED)
                .filter(stop -> initialRoles.containsKey(key(stop.resource(), stop.node())))
                .filter(stop -> !stops.contains(key(stop.resource(), stop.node())))
                .findFirst()
                .map(stop -> stop + " unannounced");
        if (unannounced.isPresent()) {
            report(kind, unannounced.get(), text);
        } else if (whole
                && !(raced ? withoutNodes(predicted).equals(withoutNodes(actual)) : predicted.equals(actual))) {
            report(kind, "its steps lead to " + predicted + ", but the machines have " + actual, text);
        } else if (whole && !raced) {
            PLACE.matcher(text)
                    .results()
                    .filter(place ->
                            isService(place.group(1)) && !actual.containsKey(key(place.group(1), place.group(2))))
                    .findFirst()
                    .ifPresent(place -> report(kind, "'" + place.group() + "' is not so", text));
        }
    }

    private static List<String> withoutNodes(SortedMap<String, String> roles) {
        return roles.entrySet().stream()
                .map(role -> role.getKey().replaceFirst(" on .*", " ") + role.getValue())
                .sorted()
                .toList();
    }

    private void report(String kind, String difference, String text) {
        facts.cluster.report(kind + Circumstances.of(facts), difference + "; the forecast was:\n" + text);
    }

    /** A deleted one can still run, as on a node in maintenance. */
    private boolean isService(String id) {
        return initialRoles.keySet().stream().anyMatch(key -> key.startsWith(key(id, "")))
                || facts.episode().configurations.stream()
                        .flatMap(configured -> configured.resource(id).stream())
                        .anyMatch(resource -> resource.isPrimitive() && !resource.isDevice());
    }
}
