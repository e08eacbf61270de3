package org.systole.metrics;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import org.systole.management.login.Listener;
import org.systole.management.login.ManagementConfig;
import org.systole.support.Booleans;

/**
 * Settings of the bundle, from {@code BASE/management.conf}; the file may be missing. What does not begin with
 * {@code metrics.} is for other bundles.
 *
 * @param port {@code metrics.port}, 9664 unless set; 0 for no metrics
 * @param guests {@code metrics.guests}, whether they are given without a login while ACLs are off
 * @param asksForLogin whether guests are excluded explicitly. Only then does the port switch to TLS by itself, because
 *     load balancers that check the health over plain HTTP share it.
 * @param problems what in the file makes no sense, in sentences; the usual values are used instead
 */
record MetricsSettings(int port, Listener listener, boolean guests, boolean asksForLogin, List<String> problems) {
    /** That of {@code ha_cluster_exporter}, so that what scrapes it goes on. */
    static final int PORT = 9664;

    private static final List<String> KNOWN =
            List.of("metrics.port", "metrics.address", "metrics.guests", "metrics.certificate", "metrics.key");

    MetricsSettings {
        problems = List.copyOf(problems);
    }

    static MetricsSettings of(Path file) {
        ManagementConfig config = ManagementConfig.read(file);
        config.checkNames(name -> name.startsWith("metrics."), KNOWN);
        int port = config.port("metrics.port", PORT);
        Listener listener = config.listener("metrics");
        boolean guests = config.admitsGuests("metrics", listener.address().isLoopbackAddress());
        boolean asksForLogin = !Booleans.isTrue(config.text("metrics.guests", "yes"));
        return new MetricsSettings(port, listener, guests, asksForLogin, config.problems());
    }

    InetAddress address() {
        return listener.address();
    }
}
