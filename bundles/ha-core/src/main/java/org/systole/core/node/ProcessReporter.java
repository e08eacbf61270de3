package org.systole.core.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.process.Command;
import org.systole.core.model.Incarnation;
import org.systole.core.node.SystemdStatus.Phase;
import org.systole.core.node.service.BackgroundTask;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.NodeRecord;

/** Reports on the node's process: its state to systemd, and a due restart to the cluster. */
final class ProcessReporter implements NodeServices.Service {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessReporter.class);
    private static final Duration NOTIFY_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration NOTIFY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SOFTWARE_INTERVAL = Duration.ofSeconds(10);

    private final Optional<String> socket = Optional.ofNullable(System.getenv("SYSTOLE_NOTIFY_SOCKET"));
    private final long startedAt = System.nanoTime();
    private final RunningNode node;
    private final InstalledSoftware software;
    private final SystemdStatus status;
    private volatile List<String> updated = List.of();
    private boolean failureLogged;

    ProcessReporter(RunningNode node, Path home, Duration deadtime) {
        this.node = node;
        this.software = InstalledSoftware.of(home);
        this.status = new SystemdStatus(deadtime.multipliedBy(2).plusSeconds(10));
    }

    @Override
    public void register(NodeServices services) {
        services.repeat("systole-software", SOFTWARE_INTERVAL, this::checkSoftware);
        socket.ifPresent(address -> {
            BackgroundTask task = services.repeatWhile("systole-notify", NOTIFY_INTERVAL, () -> notifySystemd(address));
            services.onChange(
                    () -> List.of(phase(node.now()), node.now().view().members().size(), updated), task::request);
        });
    }

    private void checkSoftware() {
        List<String> found = software.updated();
        if (!found.equals(updated)) {
            updated = found;
            node.restartDue(found);
        }
    }

    private static Phase phase(NodeSnapshot now) {
        if (!now.quorate()) {
            return Phase.NO_QUORUM;
        }
        NodeRecord self = now.state().node(now.self());
        Incarnation incarnation = now.view().members().get(now.self());
        if (incarnation == null || !self.isLiving(incarnation)) {
            return Phase.JOINING;
        }
        return self.draining() ? Phase.LEAVING : Phase.ONLINE;
    }

    /** Returns whether to check again without a change: after an attempt, and while the start may time out. */
    private boolean notifySystemd(String address) {
        NodeSnapshot now = node.now();
        String detail = "reachable nodes: " + now.view().members().size()
                + (updated.isEmpty() ? "" : "; restart due for " + String.join(" and ", updated));
        List<String> assignments = status.pending(phase(now), detail, Duration.ofNanos(System.nanoTime() - startedAt));
        if (assignments.isEmpty()) {
            return !status.isReady();
        }
        try {
            // Java has no Unix datagram sockets. The sender must stay in the unit's control group.
            Command.Completed sent = Command.of("systemd-notify", assignments.toArray(String[]::new))
                    .environment(Map.of("NOTIFY_SOCKET", address, "SYSTOLE_RESOURCE_CGROUP", ""))
                    .run(NOTIFY_TIMEOUT);
            if (sent.ok()) {
                status.delivered(assignments);
            } else {
                logFailure(sent.summary());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (OutOfMemoryError noThread) {
            logFailure(noThread.toString());
        }
        return true;
    }

    private void logFailure(String reason) {
        if (!failureLogged) {
            failureLogged = true;
            LOG.warn("SY-1023 Cannot notify systemd; retrying: {}", reason);
        }
    }
}
