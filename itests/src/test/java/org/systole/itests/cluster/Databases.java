package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.itests.fixture.TestCluster;

/**
 * PostgreSQL on two of three nodes, kept by {@code ocf:heartbeat:pgsql}: one copy is promoted, the other receives every
 * transaction before it is acknowledged. A client never stops committing at the address that follows the promoted one.
 */
final class Databases implements AutoCloseable {
    static final Path PROGRAMS = Path.of("/usr/lib/postgresql/15/bin");

    private static final Duration SOON = Duration.ofSeconds(150);
    private static final Pattern PROMOTED = Pattern.compile("Promoted: \\[ (node\\d) ]");
    private static final String HOME = "/var/lib/postgresql";

    /** Two servers that differ in nothing but their node; the kernel below them is never cut, so nothing is flushed. */
    private static final String SETTINGS =
            """
            listen_addresses = '*'
            unix_socket_directories = '/tmp'
            fsync = off
            max_connections = 20
            shared_buffers = 16MB
            wal_keep_size = 256MB
            restart_after_crash = off
            wal_receiver_status_interval = 1s
            wal_retrieve_retry_interval = 1s
            wal_sender_timeout = 10s
            wal_receiver_timeout = 10s
            """;

    private final TestCluster cluster;
    private final String address;
    private final Path committed;
    private final Process client;

    private Databases(TestCluster cluster, Path directory) throws IOException {
        this.cluster = cluster;
        this.address = cluster.bed().addresses().virtual(0);
        this.committed = Files.createFile(directory.resolve("committed"));
        prepare();
        configure();
        awaitBoth();
        this.client = new ProcessBuilder(cluster.bed().onClient(List.of("setsid", "bash", "-c", commitsForEver())))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("client.log").toFile())
                .start();
    }

    /** Prepares and starts them on a cluster that runs nothing yet. */
    static Databases start(TestCluster cluster, Path directory) throws IOException {
        return new Databases(cluster, directory);
    }

    private void prepare() throws IOException {
        for (String node : List.of("node1", "node2")) {
            cluster.require(node, "rm -rf " + HOME + "; install -d -o postgres -m 700 " + HOME + " " + HOME + "/tmp");
        }
        cluster.require("node1", postgres("initdb -A trust --no-sync -D " + HOME + "/data"));
        Path data = cluster.bed().inside("node1", HOME + "/data");
        append(data.resolve("postgresql.conf"), SETTINGS);
        append(data.resolve("pg_hba.conf"), "host all,replication all 10.0.0.0/8 trust\n");
        cluster.require("node1", postgres("pg_ctl -w -D " + HOME + "/data -l " + HOME + "/log start"));
        cluster.require("node1", "psql -h /tmp -U postgres -c 'create table committed (number int primary key)'");
        copy("node2", cluster.bed().addresses().node(1));
        cluster.require("node1", postgres("pg_ctl -w -D " + HOME + "/data stop"));
    }

    private static void append(Path file, String text) throws IOException {
        Files.writeString(file, Files.readString(file) + text);
    }

    private static String postgres(String command) {
        return "cd / && runuser -u postgres -- " + PROGRAMS + "/" + command;
    }

    /** What an operator does before a copy that fell behind may take part again. */
    private void copy(String node, String from) {
        cluster.require(node, "rm -rf " + HOME + "/data " + HOME + "/tmp/PGSQL.lock");
        cluster.require(
                node,
                postgres("pg_basebackup --no-sync -c fast -X stream -U postgres -h " + from + " -D " + HOME + "/data"));
    }

    private void configure() throws IOException {
        cluster.configure(
                "resources",
                """
                <clone id="databases"><meta_attributes id="d"><nvpair id="d-p" name="promotable" value="true"/>
                <nvpair id="d-n" name="notify" value="true"/><nvpair id="d-x" name="clone-max" value="2"/>
                <nvpair id="d-t" name="target-role" value="Stopped"/>
                </meta_attributes><primitive id="db" class="ocf" provider="heartbeat" type="pgsql">
                <instance_attributes id="i"><nvpair id="i-c" name="pgctl" value="%1$s/pg_ctl"/>
                <nvpair id="i-p" name="psql" value="%1$s/psql"/><nvpair id="i-d" name="pgdata" value="%2$s/data"/>
                <nvpair id="i-f" name="config" value="%2$s/data/postgresql.conf"/>
                <nvpair id="i-s" name="socketdir" value="/tmp"/><nvpair id="i-t" name="tmpdir" value="%2$s/tmp"/>
                <nvpair id="i-l" name="logfile" value="%2$s/log"/><nvpair id="i-r" name="rep_mode" value="sync"/>
                <nvpair id="i-n" name="node_list" value="node1 node2"/>
                <nvpair id="i-m" name="master_ip" value="%3$s"/>
                <nvpair id="i-o" name="restore_command" value="false"/>
                <nvpair id="i-e" name="stop_escalate" value="10"/></instance_attributes><operations>
                <op id="o-s" name="start" interval="0" timeout="120s"/>
                <op id="o-p" name="promote" interval="0" timeout="120s"/>
                <op id="o-d" name="demote" interval="0" timeout="120s"/>
                <op id="o-e" name="stop" interval="0" timeout="120s"/>
                <op id="o-1" name="monitor" interval="2s" timeout="60s" role="Promoted"/>
                <op id="o-2" name="monitor" interval="3s" timeout="60s" role="Unpromoted"/>
                </operations></primitive></clone>
                <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
                <instance_attributes id="a"><nvpair id="a-i" name="ip" value="%3$s"/>
                <nvpair id="a-n" name="cidr_netmask" value="24"/></instance_attributes></primitive>
                """
                        .formatted(PROGRAMS, HOME, address));
        cluster.configure(
                "constraints",
                """
                <rsc_location id="not3" rsc="databases" node="node3" score="-INFINITY"/>
                <rsc_colocation id="with" rsc="address" with-rsc="databases" with-rsc-role="Promoted" score="INFINITY"/>
                <rsc_order id="after" first="databases" first-action="promote" then="address" then-action="start"
                  symmetrical="false" score="INFINITY"/>
                <rsc_order id="before" first="databases" first-action="demote" then="address" then-action="stop"
                  symmetrical="false" score="0"/>
                """);
        cluster.require("node1", "crm_resource -r databases --meta -d target-role");
    }

    /** Each number is written down once its commit is acknowledged. */
    private String commitsForEver() {
        return "export PGCONNECT_TIMEOUT=2; for ((n = 1; ; n++)); do timeout 10 psql -q -h " + address
                + " -U postgres -c \"insert into committed values ($n)\" && echo $n >> " + committed
                + " || sleep 0.1; done";
    }

    private String promoted(String seenFrom) {
        Matcher found = PROMOTED.matcher(cluster.status().text(seenFrom));
        return found.find() ? found.group(1) : "";
    }

    private static String other(String node) {
        return node.equals("node1") ? "node2" : "node1";
    }

    /** Waits until one is promoted, and the other has every transaction. */
    private void awaitBoth() {
        await().atMost(SOON).untilAsserted(() -> {
            String primary = promoted("node3");
            assertThat(primary).as(cluster.status().text("node3")).isNotEmpty();
            assertThat(cluster.bed()
                            .exec("node3", "crm_attribute", "-N", other(primary), "-n", "db-data-status", "-Gq")
                            .output())
                    .isEqualTo("STREAMING|SYNC\n");
        });
    }

    private Set<Integer> committed() {
        try {
            return new TreeSet<>(
                    Files.readAllLines(committed).stream().map(Integer::valueOf).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitCommits(int more) {
        int before = committed().size();
        await().atMost(SOON).untilAsserted(() -> assertThat(committed())
                .as(cluster.status().text("node3"))
                .hasSizeGreaterThanOrEqualTo(before + more));
    }

    /** Cuts the power of the promoted copy, sees the other take over without a loss, and takes the old one back. */
    void cut() throws IOException {
        awaitCommits(10);
        String old = promoted("node3");
        cluster.bed().powerCut(old);
        await().atMost(SOON).untilAsserted(() -> assertThat(promoted("node3"))
                .as(cluster.status().text("node3"))
                .isEqualTo(other(old)));
        awaitCommits(10);
        assertNothingIsLost(other(old));

        cluster.bed().boot(old);
        copy(old, address);
        cluster.bed().startNode(old);
        awaitBoth();
        assertThat(promoted("node3")).isEqualTo(other(old));
    }

    private void assertNothingIsLost(String node) {
        Set<Integer> acknowledged = committed();
        Set<Integer> there =
                new TreeSet<>(cluster.require(node, "psql -At -h /tmp -U postgres -c 'select number from committed'")
                        .lines()
                        .map(Integer::valueOf)
                        .toList());
        acknowledged.removeAll(there);
        assertThat(acknowledged).as("acknowledged, and not on " + node).isEmpty();
    }

    @Override
    public void close() {
        client.descendants().forEach(ProcessHandle::destroyForcibly);
        client.destroyForcibly();
    }
}
