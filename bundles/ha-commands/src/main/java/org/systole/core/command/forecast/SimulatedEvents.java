package org.systole.core.command.forecast;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.OperationLine;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.words.Parsed;
import org.systole.policy.simulate.Modification;
import org.systole.policy.simulate.OperationSpec;

/** Reads the events of {@code systole simulate}, which unlike {@code crm_simulate} refuses those without a meaning. */
record SimulatedEvents(Element cib, ClusterReport report) {
    private static final List<String> OPERATIONS = List.of(
            "start", "stop", "monitor", "promote", "demote", "reload", "reload-agent", "migrate_to", "migrate_from");

    private static final long DEFAULT_INTERVAL_MILLIS = 10_000;

    /** A node can also be put in standby, whatever else happens to it. */
    private static final List<String> EXCLUSIVE = List.of("node-up", "node-down", "node-fail");

    /** The arguments, with each {@code --resource-fail} as the {@code --op-inject} that it stands for. */
    Parsed resolve(Parsed words, Instant now) throws Refusal {
        for (Modification event : SimulateInput.modifications(cib, words, now)) {
            if (event.kind() == Modification.Kind.INJECT) {
                requireEffect(OperationSpec.parse(event.value()).orElseThrow());
            }
        }
        refuseContradictions(words);
        List<String> results = new ArrayList<>(words.values("op-inject"));
        for (String resource : words.values("resource-fail")) {
            results.add(failure(resource));
        }
        Map<String, List<String>> options = new TreeMap<>(words.options());
        options.put("op-inject", results.stream().distinct().toList());
        return new Parsed(options, words.operands());
    }

    private static void refuseContradictions(Parsed words) throws Refusal {
        Map<String, String> byNode = new TreeMap<>();
        for (String option : EXCLUSIVE) {
            for (String node : words.values(option)) {
                String first = byNode.computeIfAbsent(node, _ -> option);
                if (!first.equals(option)) {
                    throw new Refusal(
                            ExitCode.INVALID,
                            "--" + first + " and --" + option + " contradict each other for " + node + "; omit one.");
                }
            }
        }
    }

    private void requireEffect(OperationSpec result) throws Refusal {
        if (!OPERATIONS.contains(result.operation())) {
            throw new Refusal(
                    ExitCode.INVALID,
                    "--op-inject: there is no operation '" + result.operation() + "'; use one of "
                            + String.join(", ", OPERATIONS) + ".");
        }
        String primitive = ResourceTree.primitiveId(result.resource());
        if (!result.interval().isZero()
                && places(primitive).noneMatch(place -> place.node().equals(result.node()))) {
            throw new Refusal(
                    ExitCode.INVALID,
                    "--op-inject: " + primitive + " is not running on " + result.node()
                            + ", so no monitor fails there. Use --resource-fail " + primitive + ".");
        }
    }

    /** A failed monitor of the first member that runs; of a clone, where it is promoted. */
    private String failure(String id) throws Refusal {
        Element resource = ResourceTree.last(new ResourceTree(cib).needAny(id));
        return ResourceTree.primitivesIn(resource).stream()
                .flatMap(this::places)
                .min(Comparator.comparing(place -> !place.promoted()))
                .map(place -> place.instance() + "_monitor_" + interval(place) + "@" + place.node() + "=1")
                .orElseThrow(() -> new Refusal(
                        ExitCode.INVALID,
                        "--resource-fail: " + id + " is not running, so it cannot fail; see systole why " + id + "."));
    }

    /** In milliseconds: that of its recurring monitor there. Any other one fails it too. */
    private long interval(Location place) {
        String primitive = ResourceTree.primitiveId(place.instance());
        return report.node(place.node()).stream()
                .flatMap(node -> node.history().stream())
                .filter(history -> ResourceTree.primitiveId(history.resource()).equals(primitive))
                .flatMap(history -> history.operations().stream())
                .map(OperationLine::interval)
                .filter(millis -> millis > 0)
                .findFirst()
                .orElse(DEFAULT_INTERVAL_MILLIS);
    }

    private record Location(String instance, String node, boolean promoted) {}

    private Stream<Location> places(String primitive) {
        return report.instances().stream()
                .filter(instance -> instance.primitive().equals(primitive))
                .flatMap(instance -> instance.places().stream()
                        .map(place -> new Location(
                                instance.id(), place.node(), place.role().equals("Promoted"))));
    }
}
