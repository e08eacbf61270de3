package org.systole.core.command.file;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.command.ExitCode;
import org.systole.core.command.SharedFiles;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.SharedFileReport;
import org.systole.core.state.StoredFile;

/** The versions of a shared file in the cluster, on the nodes that are up and in running resources, at one moment. */
public final class FileCopies {
    private static final int MAX_VERSIONS = 8;

    private final SharedFiles files;
    private final String path;
    private final Optional<StoredFile> stored;
    private final NavigableMap<NodeId, SharedFileReport> reports = new TreeMap<>();
    private final NavigableMap<NodeId, String> failures = new TreeMap<>();

    public FileCopies(Session session, SharedFiles files, String path) {
        this.files = files;
        this.path = path;
        this.stored = files.stored().of(path);
        files.inspect(session.snapshot().present(), path)
                .forEach((node, reply) -> reply.report()
                        .ifPresentOrElse(
                                report -> reports.put(node, report), () -> failures.put(node, reply.failure())));
    }

    /** The access to shared files, for a command that cannot do without. */
    public static SharedFiles require(Session session) throws Refusal {
        if (!session.terminal().caller().administrator()) {
            throw new Refusal(
                    ExitCode.NOT_ALLOWED,
                    "Permission denied: only an administrator may read or replace a shared file.");
        }
        return session.cluster()
                .sharedFiles()
                .orElseThrow(() -> new Refusal(ExitCode.NOT_CONNECTED, "This command needs a running cluster."));
    }

    FileCopies refreshed(Session session) {
        return new FileCopies(session, files, path);
    }

    String path() {
        return path;
    }

    Optional<StoredFile> stored() {
        return stored;
    }

    List<ResourceId> readers() {
        return files.readers(path);
    }

    /** The command with which the agent wants the file to be applied. */
    Optional<String> applyCommand() {
        return reports.values().stream()
                .filter(report -> !report.command().isEmpty())
                .findFirst()
                .map(report -> report.applyCommand(path));
    }

    /** Names the nodes whose copies are unknown. */
    public Optional<String> unreachable() {
        return failures.values().stream()
                .findFirst()
                .map(reason -> "cannot compare " + path + " on " + list(failures.keySet()) + " (" + reason + ")");
    }

    /** The versions of the copies that differ from this one, by node. */
    public NavigableMap<NodeId, String> differing(String version) {
        NavigableMap<NodeId, String> found = new TreeMap<>();
        reports.forEach((node, report) -> {
            if (report.isReadable() && !report.installed().equals(version)) {
                found.put(node, report.installed());
            }
        });
        return found;
    }

    /** Whether a resource that reads the file runs or could run on the node. */
    public boolean isUsedOn(NodeId node) {
        SharedFileReport report = reports.get(node);
        return report != null && (report.needed() || !report.loaded().isEmpty());
    }

    /** The IDs of the running resources whose version meets the condition. */
    public List<String> running(Predicate<String> version) {
        return reports.values().stream()
                .flatMap(report -> report.loaded().entrySet().stream())
                .filter(resource -> version.test(resource.getValue()))
                .map(Map.Entry::getKey)
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * The other versions that resources are running with, as far as they are known. The most common is first. While all
     * are stopped, it is the stored one, or else those of the nodes.
     */
    public List<byte[]> versionsInUseExcept(String version) throws Refusal {
        NavigableMap<String, NodeId> holders = new TreeMap<>();
        reports.forEach((node, report) -> report.loaded().values().forEach(loaded -> holders.put(loaded, node)));
        if (holders.isEmpty() && stored.isPresent()) {
            return stored
                    .map(StoredFile::current)
                    .filter(current -> !current.digest().equals(version))
                    .flatMap(StoredFile.Version::content)
                    .stream()
                    .toList();
        }
        if (holders.isEmpty()) {
            differing(version).forEach((node, installed) -> {
                if (isUsedOn(node)) {
                    holders.put(installed, node);
                }
            });
        }
        holders.keySet().removeAll(List.of(version, SharedFileReport.UNKNOWN));
        List<byte[]> contents = new ArrayList<>();
        for (String other : holders.keySet().stream()
                .sorted(Comparator.comparingInt(
                        digest -> -running(digest::equals).size()))
                .limit(MAX_VERSIONS)
                .toList()) {
            NodeId node = holders.get(other);
            contents.add(stored.flatMap(file -> file.content(other))
                    .or(() -> files.loaded(node, path, other))
                    .orElseThrow(() -> new Refusal(
                            ExitCode.UNAVAILABLE,
                            "Nothing was changed: " + node + " did not send its version of " + path + ". Try again.")));
        }
        return List.copyOf(contents);
    }

    public static String list(Collection<NodeId> nodes) {
        return NodeRanges.list(nodes.stream().map(NodeId::value).toList(), ", ");
    }
}
