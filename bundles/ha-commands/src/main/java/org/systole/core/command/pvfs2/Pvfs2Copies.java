package org.systole.core.command.pvfs2;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.verify.Verifier;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Pvfs2Server;
import org.systole.core.command.ExitCode;
import org.systole.core.command.SharedFiles;
import org.systole.core.command.pvfs2.file.Pvfs2File;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.SharedFileReport;
import org.systole.support.CommandLines;

/** The versions of a PVFS2 configuration file on the nodes that are up, and in its running servers, at one moment. */
final class Pvfs2Copies {
    private static final int MAX_VERSIONS = 8;

    private final Session session;
    private final SharedFiles files;
    private final String path;
    private final SortedMap<NodeId, SharedFileReport> reports = new TreeMap<>();
    private final SortedMap<NodeId, String> failures = new TreeMap<>();

    Pvfs2Copies(Session session, SharedFiles files, String path) {
        this.session = session;
        this.files = files;
        this.path = path;
        files.inspect(session.snapshot().present(), path)
                .forEach((node, reply) -> reply.report()
                        .ifPresentOrElse(
                                report -> reports.put(node, report), () -> failures.put(node, reply.failure())));
    }

    Pvfs2Copies refreshed() {
        return new Pvfs2Copies(session, files, path);
    }

    /** The same for steps that must complete even if the caller has gone, whose output would end the command. */
    Pvfs2Copies refreshedQuietly() {
        return new Pvfs2Copies(quiet(session), files, path);
    }

    static Session quiet(Session session) {
        return session.with(session.words().with("quiet", ""));
    }

    void warnOfOfflineNodes() {
        List<String> witnesses = Verifier.witnessesIn(session.cib());
        List<String> offline = session.snapshot().report().nodes().stream()
                .filter(node -> !node.online() && !witnesses.contains(node.name()))
                .map(ClusterReport.NodeLine::name)
                .toList();
        if (!offline.isEmpty()) {
            session.warn("Warning: nodes that are down do not get this version: " + NodeRanges.list(offline, ", ")
                    + ". When they are back, run systole pvfs2 apply " + CommandLines.quote(path)
                    + " here before a server moves there.");
        }
    }

    /** Names the nodes whose copies are unknown. */
    Optional<String> unreachable() {
        return failures.values().stream()
                .findFirst()
                .map(reason -> "cannot compare " + path + " on " + list(failures.keySet()) + " (" + reason + ")");
    }

    /** The nodes on which a configured server runs or could run. */
    SortedSet<NodeId> users() {
        return nodes(report -> report.needed() || !report.loaded().isEmpty());
    }

    SortedSet<NodeId> nodes(Predicate<SharedFileReport> condition) {
        return reports.entrySet().stream()
                .filter(node -> condition.test(node.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The IDs of the running servers whose version meets the condition. */
    List<String> servers(Predicate<String> version) {
        return reports.values().stream()
                .flatMap(report -> report.loaded().entrySet().stream())
                .filter(server -> version.test(server.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /**
     * The other versions that servers are running with, as far as they are known. The most common is first. While all
     * servers are stopped, the other nodes' files are the best evidence of what their storage was last used with.
     */
    List<Pvfs2File> runningVersionsExcept(Pvfs2File file) throws Refusal {
        SortedMap<String, NodeId> holders = new TreeMap<>();
        reports.forEach((node, report) -> report.loaded().values().forEach(version -> holders.put(version, node)));
        boolean hasRun = Pvfs2Server.allOf(Configuration.of(session.cib()), path).stream()
                .anyMatch(server -> !server.awaitsFirstStart());
        if (holders.isEmpty() && hasRun) {
            nodes(report -> report.needed() && report.isReadable())
                    .forEach(node -> holders.put(reports.get(node).installed(), node));
        }
        holders.keySet().removeAll(List.of(file.version(), SharedFileReport.UNKNOWN));
        List<Pvfs2File> versions = new ArrayList<>();
        for (String version : holders.keySet().stream().limit(MAX_VERSIONS).toList()) {
            NodeId node = holders.get(version);
            versions.add(new Pvfs2File(
                    path,
                    files.loaded(node, path, version)
                            .orElseThrow(() -> new Refusal(
                                    ExitCode.UNAVAILABLE,
                                    "Nothing was changed: " + node + " did not send its version of " + path
                                            + ". Try again."))));
        }
        versions.sort((a, b) -> servers(b.version()::equals).size()
                - servers(a.version()::equals).size());
        return versions;
    }

    /** Copies the file to those of these nodes that have another version. Returns whether there are any. */
    boolean install(Pvfs2File file, Collection<NodeId> targets) throws Refusal {
        SortedSet<NodeId> outdated = nodes(report -> !report.installed().equals(file.version()));
        outdated.retainAll(targets);
        if (outdated.isEmpty()) {
            return false;
        }
        boolean replaces = outdated.stream().anyMatch(node -> reports.get(node).isReadable());
        String action = path + " to " + list(outdated)
                + (replaces ? ", keeping the replaced version as " + SharedFiles.backup(path) : "");
        session.effect().announce(List.of("copy " + action, file.version()));
        session.data("changed", true);
        if (session.isDryRun()) {
            session.println("Would copy " + action + ".");
            return true;
        }
        String refused = files.install(outdated, path, file.content()).entrySet().stream()
                .filter(node -> node.getValue().report().isEmpty())
                .limit(3)
                .map(node -> node.getKey() + ": " + node.getValue().failure())
                .collect(Collectors.joining("; "));
        session.record(refused.isEmpty() ? "done: copied " + action : "partly failed: copying " + action);
        if (!refused.isEmpty()) {
            throw new Refusal(
                    ExitCode.CANNOT_CREATE,
                    "Cannot write " + path + " on every node (" + refused
                            + "), so no server was restarted. Fix that, and run this command again.");
        }
        if (!session.isQuiet()) {
            session.println("Copied " + action + ".");
        }
        return true;
    }

    static String list(Collection<NodeId> nodes) {
        return NodeRanges.list(nodes.stream().map(NodeId::value).toList(), ", ");
    }
}
