package org.systole.core.command.monitoring;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Progress;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.DeviceReports;
import org.systole.support.Json;

/** {@code systole fencing drill}: has the nodes check the fence devices now, and waits for the results. */
public final class FencingDrill {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Session session;
    private final Optional<String> named;

    /** @param result empty until the node has checked the device after the request */
    private record Check(String device, NodeId node, Optional<DeviceReport> result) {
        boolean hasFailed() {
            return result.filter(report -> !report.ok()).isPresent();
        }

        String reason() {
            return result.map(report -> report.ok() ? report.warning().orElse("") : report.said())
                    .orElse("no result within --timeout");
        }
    }

    private FencingDrill(Session session, Optional<String> named) {
        this.session = session;
        this.named = named;
    }

    public static ExitCode run(Session session) throws Refusal, UsageError {
        Optional<String> named = session.words().operands().stream().skip(2).findFirst();
        if (named.isPresent()) {
            named = Optional.of(new FencingQueries(session).device(named.get()).id());
        }
        return new FencingDrill(session, named).run(session.patience(PATIENCE));
    }

    private ExitCode run(Duration patience) throws Refusal {
        session.data("checks", List.of());
        session.submit(new Verb.ProveDevices(session.origin()));
        if (session.isDryRun()) {
            return ExitCode.OK;
        }
        long asked = session.cluster().fencing().reports().asked();
        session.endWithCaller();
        Progress progress = new Progress(session);
        session.await(session.nanoTime() + patience.toNanos(), () -> {
            progress.waitingFor("the nodes to check their fence devices");
            return checks(asked).stream().allMatch(check -> check.result().isPresent());
        });
        List<Check> checks = checks(asked);
        session.data(
                "checks",
                checks,
                "device node passed reason",
                check -> List.of(
                        check.device(),
                        check.node().value(),
                        check.result().<Object>map(DeviceReport::ok).orElse(new Json.Raw("null")),
                        check.reason()));
        boolean covered = named.isPresent() ? printDevice(checks) : FencingCoverage.print(session) == ExitCode.OK;
        List<Check> open = checks.stream().filter(c -> c.result().isEmpty()).toList();
        checks.stream()
                .filter(Check::hasFailed)
                .forEach(c -> session.warn(c.device() + " failed the check on " + c.node() + ": " + c.reason()));
        open.forEach(c -> session.warn(c.node() + " has not checked " + c.device() + " within --timeout."));
        if (!covered || checks.stream().anyMatch(Check::hasFailed)) {
            return ExitCode.ERROR;
        }
        return open.isEmpty() ? ExitCode.OK : ExitCode.TIMEOUT;
    }

    /** Returns whether any node can check it. */
    private boolean printDevice(List<Check> checks) {
        checks.stream()
                .filter(check -> check.result().isPresent() && !check.hasFailed())
                .forEach(check -> session.println(check.device() + " passed the check on " + check.node() + "."));
        if (checks.isEmpty()) {
            session.warn(named.orElseThrow() + " was not checked: no online node has its driver and may use it.");
        }
        return !checks.isEmpty();
    }

    /**
     * A device counts on the nodes that would fence with it, which a node's own BMC does not. One that is not known to
     * fence anybody, perhaps because it cannot be asked, counts on all nodes that can use it.
     */
    private List<Check> checks(long asked) {
        Map<String, SortedSet<String>> executors = new TreeMap<>();
        FencingCoverage.report(session).nodes().stream()
                .flatMap(target -> target.devices().stream())
                .forEach(use -> executors
                        .computeIfAbsent(use.device(), _ -> new TreeSet<>())
                        .addAll(use.executors()));
        Snapshot now = session.snapshot();
        ClusterState state = now.status().readiness().state();
        DeviceReports reports = session.cluster().fencing().reports();
        List<NodeId> voters = now.presentWithoutWorkers();
        List<Check> checks = new ArrayList<>();
        for (Device device : devices(state)) {
            SortedSet<String> users = executors.getOrDefault(device.id(), new TreeSet<>());
            String digest = device.digest();
            voters.stream()
                    .filter(node -> users.isEmpty() || users.contains(node.value()))
                    .filter(node -> device.canBeOperatedBy(state.node(node)))
                    .forEach(node -> checks.add(new Check(
                            device.id(),
                            node,
                            reports.of(device.id(), digest, node).filter(report -> report.at() >= asked))));
        }
        return checks;
    }

    private List<Device> devices(ClusterState state) {
        return FencingDevices.of(state).all().stream()
                .filter(device -> named.orElse(device.id()).equals(device.id()))
                .toList();
    }
}
