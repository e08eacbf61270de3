package org.systole.itests.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.systole.itests.cluster.CorosyncConfiguration;

/** Debian 13's Pacemaker on Corosync. */
final class PacemakerProduct implements Product {
    static final String NAME = "pacemaker";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String commandDirectory() {
        return "/usr/sbin";
    }

    @Override
    public void start(LiveCluster cluster, String node) throws IOException {
        Path directory = Files.createDirectories(cluster.bed().inside(node, "/etc/corosync"));
        Files.writeString(
                directory.resolve("corosync.conf"), CorosyncConfiguration.of(cluster.bed(), Duration.ofSeconds(3)));
        cluster.require(node, "/usr/local/sbin/start-pacemaker");
    }

    @Override
    public void shutDown(LiveCluster cluster, String node) {
        cluster.require(node, """
                for pid in $(cat /run/pacemakerd.pid /run/corosync.pid); do
                    kill $pid
                    while [ -e /proc/$pid/exe ]; do sleep 0.1; done
                done
                """);
    }

    @Override
    public boolean isIdle(LiveCluster cluster) {
        return cluster.run("node1", "crmadmin -t 2s -S $(crmadmin -t 2s -qD)")
                .text()
                .contains("S_IDLE");
    }

    @Override
    public String cleanUpScript() {
        return "crm_resource --refresh";
    }
}
