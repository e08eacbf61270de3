package org.systole.metrics;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodeProcess;
import org.systole.core.command.ClusterAccess;
import org.systole.core.console.Patience;
import org.systole.management.login.BindAddress;
import org.systole.management.login.Logins;
import org.systole.support.DaemonThreads;

/**
 * Serves metrics and health of this node, with or without a cluster around it. The port is opened when the node has
 * nothing more urgent to do, or after a few seconds. A component nobody asks for, hence immediate.
 */
@Component(
        service = {},
        immediate = true)
public final class Metrics {
    private static final Logger log = LoggerFactory.getLogger(Metrics.class);

    /** Before the port is open: a cluster that starts needs its processors for that. */
    private static final Duration FIRST_LOOKS = Duration.ofSeconds(1);

    /** However busy the cluster is, the port is open after so many looks. */
    private static final int LONGEST_WAIT = 8;

    /** For a port that stays taken. */
    private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

    private final MetricsSettings settings;
    private final Watch watch;
    private final Thread thread;
    private final ClusterAccess cluster;
    private volatile Endpoint endpoint;

    /** Comes later than the metrics, which need it only where guests may not read. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile Logins logins;

    @Activate
    public Metrics(@Reference ClusterAccess cluster, @Reference NodeProcess process, @Reference PluginMetrics plugins) {
        this(cluster, MetricsSettings.of(process.base().resolve("management.conf")));
        watch.include(plugins::families);
    }

    Metrics(ClusterAccess cluster, MetricsSettings settings) {
        this.settings = settings;
        this.cluster = cluster;
        this.watch = new Watch(cluster, Clock.systemUTC());
        this.thread = DaemonThreads.create(this::run, "systole-metrics");
        settings.problems().forEach(p -> log.warn("SY-1817 {}", p));
        if (settings.port() != 0) {
            thread.start();
        }
    }

    private void run() {
        Patience patience = Patience.of(LONGEST_WAIT);
        try {
            int looks = 0;
            do {
                Thread.sleep(FIRST_LOOKS);
                looks++;
            } while (cluster.isStarting() && !patience.isOver(looks));
            watch.refresh(); // the counters begin here
            for (int tries = 0; !open(tries > 0); tries++) {
                Thread.sleep(tries < LONGEST_WAIT ? FIRST_LOOKS : RETRY_AFTER);
            }
        } catch (InterruptedException e) {
            log.debug("Stopping the metrics endpoint: the node is shutting down.");
        }
    }

    private boolean open(boolean told) {
        try {
            endpoint = Endpoint.open(
                    BindAddress.of(
                            settings.address(),
                            settings.port(),
                            settings.listener().base()),
                    settings.listener()
                            .tls(
                                    settings.asksForLogin(),
                                    () -> cluster.snapshot().self().value()),
                    settings.guests(),
                    () -> logins,
                    watch);
            log.info(
                    "Serving metrics on port {} of {}.",
                    settings.port(),
                    settings.address().getHostAddress());
            return true;
        } catch (IOException e) {
            if (!told) {
                log.error(
                        "SY-1818 Metrics are unavailable: cannot listen on port {} of {} ({}). Retrying; stop the process"
                                + " that uses the port, such as ha_cluster_exporter, or set metrics.port and"
                                + " metrics.address in management.conf.",
                        settings.port(),
                        settings.address().getHostAddress(),
                        e.getMessage());
            }
            return false;
        }
    }

    @Deactivate
    void end() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (endpoint != null) {
            endpoint.close();
        }
        watch.close();
    }
}
