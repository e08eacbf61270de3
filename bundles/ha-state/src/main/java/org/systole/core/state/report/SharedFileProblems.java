package org.systole.core.state.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.SharedFileReport;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;

/** Compares what the nodes report of a file that must be identical on all of them. */
public final class SharedFileProblems {
    /** A node publishes each report in the attribute with this name, followed by the file's path. */
    public static final String ATTRIBUTE = NodeRecord.PRIVATE + "shared-file:";

    private final String file;
    private final SortedMap<String, SharedFileReport> nodes;
    private final SortedMap<String, List<String>> resourcesByVersion = new TreeMap<>();
    private final List<Problem> found = new ArrayList<>();

    private SharedFileProblems(String file, SortedMap<String, SharedFileReport> nodes) {
        this.file = file;
        this.nodes = nodes;
        nodes.values()
                .forEach(report -> report.loaded()
                        .forEach((resource, version) -> resourcesByVersion
                                .computeIfAbsent(version, any -> new ArrayList<>())
                                .add(resource)));
    }

    public static List<Problem> of(ClusterState state) {
        return reports(state).entrySet().stream()
                .flatMap(file -> of(file.getKey(), file.getValue(), storedVersion(state, file.getKey())).stream())
                .toList();
    }

    /** The files that nodes report and that the cluster does not store, for a message. */
    public static String unstored(ClusterState state) {
        return reports(state).keySet().stream()
                .filter(file -> state.files().of(file).isEmpty())
                .collect(Collectors.joining(", "));
    }

    static Optional<String> storedVersion(ClusterState state, String file) {
        return state.files().of(file).map(stored -> stored.current().digest());
    }

    /** The reports with the version that a start on each node would find. */
    static SortedMap<String, SharedFileReport> atStart(
            SortedMap<String, SharedFileReport> nodes, Optional<String> stored) {
        SortedMap<String, SharedFileReport> replaced = new TreeMap<>(nodes);
        stored.ifPresent(version -> replaced.replaceAll((_, report) ->
                report.installed().equals(SharedFileReport.UNKNOWN) ? report : report.withInstalled(version)));
        return replaced;
    }

    /** The reports of the online nodes, by file and node. */
    public static SortedMap<String, SortedMap<String, SharedFileReport>> reports(ClusterState state) {
        SortedMap<String, SortedMap<String, SharedFileReport>> files = new TreeMap<>();
        state.nodes().values().stream()
                .filter(NodeRecord::online)
                .forEach(node -> published(node)
                        .forEach((name, value) -> SharedFileReport.decode(value)
                                .ifPresent(report -> files.computeIfAbsent(
                                                name.substring(ATTRIBUTE.length()), any -> new TreeMap<>())
                                        .put(node.node().value(), report))));
        return files;
    }

    /** The node's attributes that hold reports. */
    public static SortedMap<String, String> published(NodeRecord node) {
        return node.attributes().subMap(ATTRIBUTE, ATTRIBUTE + Character.MAX_VALUE);
    }

    /** @param stored the version that the cluster has, if any */
    static List<Problem> of(String file, SortedMap<String, SharedFileReport> nodes, Optional<String> stored) {
        SharedFileProblems problems = new SharedFileProblems(file, nodes);
        problems.compareResources();
        stored.ifPresentOrElse(problems::compareWith, problems::compareNodes);
        return problems.found;
    }

    private void compareWith(String stored) {
        List<String> failed = needing(report -> report.installed().equals(SharedFileReport.UNKNOWN));
        if (!failed.isEmpty()) {
            found.add(ProblemCode.SHARED_FILE
                    .of(
                            file,
                            file + " cannot be read or replaced on " + list(failed)
                                    + ", so a failover to there would fail")
                    .withRemedy("Make it a regular file that root can write; that node's log names the cause."));
        }
        if (resourcesByVersion.size() == 1 && !resourcesByVersion.containsKey(stored)) {
            add(
                    ProblemCode.SHARED_FILE,
                    "the resources are running with another version of " + file + " than the cluster's, so a restart or"
                            + " failover would mix versions");
        }
        List<String> edited = nodes.keySet().stream()
                .filter(node -> nodes.get(node).isReadable()
                        && !nodes.get(node).installed().equals(stored))
                .toList();
        if (!edited.isEmpty()) {
            found.add(ProblemCode.SHARED_FILE
                    .of(file, file + " was edited on " + list(edited) + ", which has no effect yet")
                    .withRemedy("There, delete the file to get the cluster's version back, or run: " + command()));
        }
    }

    private void compareResources() {
        List<String> unknown = resourcesByVersion.remove(SharedFileReport.UNKNOWN);
        if (unknown != null) {
            add(ProblemCode.SHARED_FILE, list(unknown) + " may be running with an earlier version of " + file);
        }
        if (resourcesByVersion.size() > 1) {
            add(
                    ProblemCode.SHARED_FILE_CONFLICT,
                    "resources are running with different versions of " + file + ", which clients may refuse: "
                            + groups(resourcesByVersion, " with one", " with another"));
        }
    }

    private void compareNodes() {
        List<String> lacking = needing(report -> !report.isReadable());
        if (!lacking.isEmpty()) {
            add(
                    ProblemCode.SHARED_FILE,
                    file + " is missing or unreadable on " + list(lacking) + ", so a failover to there would fail");
        }
        SortedMap<String, List<String>> nodesByVersion = needing(SharedFileReport::isReadable).stream()
                .collect(Collectors.groupingBy(node -> nodes.get(node).installed(), TreeMap::new, Collectors.toList()));
        if (resourcesByVersion.size() == 1) {
            List<String> changed =
                    needing(report -> report.isReadable() && !resourcesByVersion.containsKey(report.installed()));
            if (!changed.isEmpty()) {
                add(
                        ProblemCode.SHARED_FILE,
                        file + " on " + list(changed) + " differs from the version that its resources are running"
                                + " with, so a restart or failover there would mix versions");
            }
        } else if (nodesByVersion.size() > 1) {
            add(
                    ProblemCode.SHARED_FILE,
                    file + " differs between nodes: " + groups(nodesByVersion, " with one version", " with another"));
        }
    }

    private List<String> needing(Predicate<SharedFileReport> condition) {
        return nodes.entrySet().stream()
                .filter(node -> node.getValue().needed() && condition.test(node.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The largest group comes first. */
    private static String groups(SortedMap<String, List<String>> byVersion, String first, String other) {
        List<List<String>> groups = byVersion.values().stream()
                .sorted(Comparator.<List<String>>comparingInt(group -> -group.size())
                        .thenComparing(group -> group.get(0)))
                .limit(4)
                .toList();
        return list(groups.get(0))
                + first
                + groups.stream()
                        .skip(1)
                        .map(group -> "; " + list(group) + other)
                        .collect(Collectors.joining());
    }

    private static String list(List<String> names) {
        return NodeRanges.list(names.stream().sorted().toList(), ", ");
    }

    private void add(ProblemCode code, String cause) {
        found.add(code.of(file, cause).withRemedy("On a node with the right version, run: " + command()));
    }

    private String command() {
        return nodes.get(nodes.firstKey()).applyCommand(file);
    }
}
