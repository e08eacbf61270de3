package org.systole.core.command.program;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.console.Insight.Covered;
import org.systole.core.console.Insight.Fencing;
import org.systole.core.console.Insight.Guard;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.FencingTopology;
import org.systole.core.fencing.config.FencingTopology.Levels;
import org.systole.core.request.Verb;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.DeviceReports;
import org.systole.core.state.NodeRecord;

/**
 * {@code systole fencing}: for each node which devices can fence it, which nodes can drive them, and whether that was
 * proved: the device let the node in, and the outlets could be read. Nothing is switched.
 */
final class FencingCoverage {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long LOOK_EVERY_MILLIS = 200;

    private final Snapshot snapshot;
    private final FencingDevices devices;
    private final DeviceReports reports;
    private final FencingTopology topology;
    private final SortedMap<NodeId, SortedSet<String>> agents;
    private final long now;
    private final List<String> wrong = new ArrayList<>();
    private final List<String> unproved = new ArrayList<>();

    /** @param now in seconds since the epoch */
    FencingCoverage(Snapshot snapshot, DeviceReports reports, long now) {
        this.snapshot = snapshot;
        this.devices = FencingDevices.of(
                snapshot.cib(),
                Instant.ofEpochSecond(now),
                snapshot.evaluationTime().zone().dates());
        this.reports = reports;
        this.topology = FencingTopology.of(devices, reports);
        this.agents = snapshot.agents();
        this.now = now;
    }

    private static FencingCoverage of(Session session) {
        return new FencingCoverage(
                session.snapshot(),
                session.fencing().reports(),
                session.clock().instant().getEpochSecond());
    }

    static ExitCode run(Session session) throws Refusal, UsageError {
        String verb = session.words().operand(1, "the subcommand (check or drill)");
        return switch (verb) {
            case "check" -> of(session).print(session);
            case "drill" -> drill(session);
            default -> throw new UsageError("unknown subcommand 'systole fencing " + verb + "'; use check or drill");
        };
    }

    /** Has every node look now, and waits for what they find. */
    private static ExitCode drill(Session session) throws Refusal, UsageError {
        Duration patience = session.patience(PATIENCE);
        session.submit(new Verb.ProveDevices(session.origin()));
        if (session.words().has("dry-run")) {
            return ExitCode.OK;
        }
        long until = System.nanoTime() + patience.toNanos();
        while (System.nanoTime() < until && of(session).isOutstanding()) {
            pause();
        }
        return of(session).print(session);
    }

    private static void pause() throws Refusal {
        try {
            new CountDownLatch(1).await(LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Refusal(ExitCode.TIMEOUT, "The node is stopping.");
        }
    }

    /** Whether a present node has not looked at a device it can drive since that was asked for. */
    private boolean isOutstanding() {
        return nodes().stream().flatMap(n -> devices(n).stream()).anyMatch(d -> drivers(d).stream()
                .filter(snapshot.present()::contains)
                .anyMatch(n -> reports.of(d.id(), d.digest(), n)
                        .filter(r -> r.at() >= reports.asked())
                        .isEmpty()));
    }

    /** Nodes that some device covers, although nobody has proved it; none where nobody has looked at anything. */
    static List<String> unproved(Session session) {
        FencingCoverage coverage = of(session);
        if (!coverage.isEnabled() || coverage.reports.all().isEmpty()) {
            return List.of();
        }
        coverage.nodes().forEach(coverage::lines);
        return List.copyOf(coverage.unproved);
    }

    private ExitCode print(Session session) {
        if (!isEnabled()) {
            session.warn(
                    "fencing is disabled (stonith-enabled=false): no node is fenced, even if devices are configured");
        }
        nodes().forEach(n -> lines(n).forEach(session::println));
        if (wrong.isEmpty()) {
            session.println("Every node can be fenced, as verified by device checks.");
            return ExitCode.OK;
        }
        wrong.forEach(session::warn);
        return ExitCode.ERROR;
    }

    private boolean isEnabled() {
        return devices.view().options().fencingEnabled();
    }

    /** Witnesses run nothing and are never fenced. */
    private List<NodeId> nodes() {
        TreeSet<NodeId> all = new TreeSet<>(agents.keySet());
        snapshot.cib()
                .childOrEmpty("status")
                .children("node_state")
                .forEach(n -> all.add(new NodeId(n.attribute("uname", n.id()))));
        all.removeIf(n -> agents.getOrDefault(n, new TreeSet<>()).contains(NodeRecord.WITNESS));
        return List.copyOf(all);
    }

    private Levels levels(NodeId node) {
        return topology.of(node);
    }

    private List<Device> devices(NodeId node) {
        return levels(node).levels().stream().flatMap(l -> l.devices().stream()).toList();
    }

    private List<NodeId> drivers(Device device) {
        return agents.entrySet().stream()
                .filter(a -> a.getValue().contains("stonith:" + device.type()))
                .map(a -> a.getKey())
                .filter(n -> !device.banned().contains(n))
                .toList();
    }

    /** The same for those who do not read lines. */
    Fencing told() {
        List<Covered> covered = nodes().stream()
                .map(n -> {
                    lines(n); // which says what is wrong
                    return new Covered(n.value(), isProved(n), guards(n));
                })
                .toList();
        return new Fencing(isEnabled(), covered, wrong);
    }

    private List<Guard> guards(NodeId node) {
        List<Guard> guards = new ArrayList<>();
        List<FencingTopology.Level> levels = levels(node).levels();
        for (int i = 0; i < levels.size(); i++) {
            for (Device device : levels.get(i).devices()) {
                List<DeviceReport> found = reports.on(device.id(), device.digest());
                List<DeviceReport> proofs =
                        found.stream().filter(r -> isProof(r, node)).toList();
                guards.add(new Guard(
                        i + 1,
                        device.id(),
                        device.type(),
                        others(device, node).stream().map(NodeId::value).toList(),
                        proofs.stream().map(r -> r.node().value()).toList(),
                        proofs.stream().mapToLong(DeviceReport::at).max().orElse(0),
                        found.stream()
                                .filter(r -> !r.ok() && !r.node().equals(node))
                                .map(r -> r.node() + ": " + r.said())
                                .toList()));
            }
        }
        return guards;
    }

    private boolean isProved(NodeId node) {
        List<FencingTopology.Level> levels = levels(node).levels();
        return levels.isEmpty()
                ? reliesOnWatchdog(node)
                : levels.stream().anyMatch(l -> l.devices().stream().allMatch(d -> isProved(node, d)));
    }

    /** What follows this prefix among the capabilities that the node has published. */
    private List<String> published(NodeId node, String prefix) {
        return agents.getOrDefault(node, new TreeSet<>()).stream()
                .filter(word -> word.startsWith(prefix))
                .map(word -> word.substring(prefix.length()))
                .toList();
    }

    private boolean reliesOnWatchdog(NodeId node) {
        long waited = devices.view()
                .options()
                .watchdogTimeout()
                .map(Duration::toMillis)
                .orElse(Long.MAX_VALUE);
        return published(node, NodeRecord.FEEDS_ALONE).isEmpty()
                && published(node, NodeRecord.WATCHDOG).stream().anyMatch(needed -> Long.parseLong(needed) <= waited);
    }

    /** A readable SBD disk shows nothing unless the node watches it. */
    private boolean isUnwatched(NodeId node, Device device) {
        return FencingDevices.isSbd(device.type())
                && published(node, NodeRecord.SBD).isEmpty()
                && (published(node, NodeRecord.MAILBOX).isEmpty()
                        || published(node, NodeRecord.WATCHDOG).isEmpty());
    }

    private List<NodeId> others(Device device, NodeId node) {
        return drivers(device).stream().filter(n -> !n.equals(node)).toList();
    }

    private List<String> lines(NodeId node) {
        List<String> lines = new ArrayList<>();
        Levels levels = levels(node);
        wrong.addAll(levels.unusable());
        if (levels.levels().isEmpty() && reliesOnWatchdog(node)) {
            lines.add(node + "\twatchdog");
        } else if (levels.levels().isEmpty()) {
            lines.add(node + "\tNO DEVICE");
            wrong.add(node
                    + " has no fence device: if it fails, its resources cannot be recovered. Add it to pcmk_host_map or"
                    + " pcmk_host_list of a device");
        }
        for (int i = 0; i < levels.levels().size(); i++) {
            for (Device device : levels.levels().get(i).devices()) {
                lines.add(node + "\tlevel " + (i + 1) + "\t" + line(node, device));
            }
        }
        if (!levels.levels().isEmpty() && !isProved(node)) {
            unproved.add("no device check has verified that " + node + " can be fenced"
                    + devices(node).stream()
                            .flatMap(d -> reports.on(d.id(), d.digest()).stream())
                            .filter(r -> !r.ok())
                            .findFirst()
                            .map(r -> ": " + r.device() + " failed from " + r.node() + ": " + r.said())
                            .orElse(
                                    devices(node).stream().anyMatch(d -> isUnwatched(node, d))
                                            ? ": it does not watch its SBD slot; see: systole status"
                                            : "; run: systole fencing drill"));
            wrong.add(unproved.get(unproved.size() - 1));
        }
        return lines;
    }

    /** Some other node was let in, and read the node's outlets; a device that names none can at least be reached. */
    private boolean isProved(NodeId node, Device device) {
        return !isUnwatched(node, device)
                && reports.on(device.id(), device.digest()).stream().anyMatch(r -> isProof(r, node));
    }

    private static boolean isProof(DeviceReport report, NodeId node) {
        return report.ok()
                && !report.node().equals(node)
                && (report.nodes().isEmpty() || report.nodes().contains(node));
    }

    private String line(NodeId node, Device device) {
        List<NodeId> able = others(device, node);
        List<DeviceReport> found = reports.on(device.id(), device.digest());
        String proved = found.stream()
                .filter(r -> isProof(r, node))
                .sorted(Comparator.comparing(DeviceReport::node))
                .map(r -> r.node() + " " + age(r) + " ago")
                .collect(Collectors.joining(", "));
        String failed = found.stream()
                .filter(r -> !r.ok() && !r.node().equals(node))
                .map(r -> r.node() + " " + age(r) + " ago: " + r.said())
                .collect(Collectors.joining("; "));
        return device + "\tfrom "
                + (able.isEmpty() ? "NO NODE" : able.stream().map(NodeId::value).collect(Collectors.joining(" ")))
                + (proved.isEmpty() ? "\tnot verified" : "\tverified by " + proved)
                + (failed.isEmpty() ? "" : "\tFAILED from " + failed);
    }

    private String age(DeviceReport report) {
        long seconds = Math.max(0, now - report.at());
        return seconds < 120 ? seconds + " s" : seconds / 60 + " min";
    }
}
