package org.systole.core.state.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.model.SharedFileReport;
import org.systole.core.state.ClusterState;

/** Whether a failover would start a resource without its shared file, or with another version. Immutable. */
public final class SharedFileRisks {
    /** The nodes' reports of each file that has a problem. */
    private final SortedMap<String, SortedMap<String, SharedFileReport>> files;
    /** The top-level resource of each running resource that reads one of these files. */
    private final Map<String, String> services = new TreeMap<>();

    private record Start(String resource, String node, SharedFileReport report) {}

    public SharedFileRisks(ClusterState state) {
        files = SharedFileProblems.reports(state);
        files.replaceAll(
                (file, nodes) -> SharedFileProblems.atStart(nodes, SharedFileProblems.storedVersion(state, file)));
        files.entrySet()
                .removeIf(file -> SharedFileProblems.of(file.getKey(), file.getValue(), Optional.empty())
                        .isEmpty());
        state.view().resources().stream()
                .filter(service -> !files.isEmpty())
                .forEach(service -> service.primitives()
                        .forEach(primitive -> services.put(
                                primitive.id().value(), service.id().value())));
    }

    /** Takes the affected top-level resources with their nodes afterwards. */
    public Optional<String> ifLost(String lost, Map<String, List<String>> destinations) {
        return files.keySet().stream()
                .flatMap(file -> risk(file, lost, destinations).stream())
                .findFirst();
    }

    /** The same if only these resources moved to the node. */
    public Optional<String> ifMoved(List<Primitive> primitives, NodeId target) {
        Map<String, List<String>> destinations = new TreeMap<>();
        primitives.forEach(primitive -> destinations.put(
                services.getOrDefault(primitive.id().value(), primitive.id().value()), List.of(target.value())));
        return ifLost("", destinations);
    }

    /** The same for a move that is not needed. It must not change the version of a file's only reader either. */
    public Optional<String> ifMovedByChoice(List<Primitive> primitives, NodeId target) {
        return ifMoved(primitives, target)
                .or(() -> files.keySet().stream()
                        .flatMap(file -> primitives.stream()
                                .map(primitive -> primitive.id().value())
                                .filter(resource -> changesVersion(files.get(file), resource, target.value()))
                                .map(resource -> withAnotherVersion(resource, target.value(), file)))
                        .findFirst());
    }

    /** Whether the target has neither the version that the resource has read, nor the one that a restart would. */
    private static boolean changesVersion(SortedMap<String, SharedFileReport> nodes, String resource, String target) {
        SharedFileReport there = nodes.get(target);
        return there != null
                && there.needed()
                && nodes.values().stream()
                        .filter(here -> here.loaded().containsKey(resource) && here.isReadable())
                        .anyMatch(here -> !there.installed().equals(here.installed())
                                && !there.installed().equals(here.loaded().get(resource)));
    }

    private static String withAnotherVersion(String resource, String node, String file) {
        return resource + " would start on " + node + " with another version of " + file;
    }

    private Optional<String> risk(String file, String lost, Map<String, List<String>> destinations) {
        SortedMap<String, SharedFileReport> nodes = files.get(file);
        Set<String> remaining = new TreeSet<>();
        List<Start> starts = new ArrayList<>();
        nodes.forEach((node, report) -> report.loaded().forEach((resource, version) -> {
            List<String> targets = destinations.getOrDefault(services.getOrDefault(resource, resource), List.of(node));
            if (!node.equals(lost) && targets.contains(node)) {
                remaining.add(version);
                return;
            }
            for (String target : targets) {
                SharedFileReport there = nodes.get(target);
                if (there != null && there.needed() && !there.loaded().containsKey(resource)) {
                    starts.add(new Start(resource, target, there));
                }
            }
        }));
        remaining.remove(SharedFileReport.UNKNOWN);
        for (Start start : starts) {
            if (!start.report().isReadable()) {
                return Optional.of(
                        start.resource() + " needs " + file + ", which is missing or unreadable on " + start.node());
            }
            if (remaining.isEmpty()) {
                remaining.add(start.report().installed());
            } else if (!remaining.contains(start.report().installed())) {
                return Optional.of(withAnotherVersion(start.resource(), start.node(), file));
            }
        }
        return Optional.empty();
    }
}
