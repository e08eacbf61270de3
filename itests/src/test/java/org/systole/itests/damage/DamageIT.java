package org.systole.itests.damage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.systole.itests.damage.DamagedCluster.ACTIVE;
import static org.systole.itests.damage.DamagedCluster.STANDBY;
import static org.systole.itests.damage.DamagedCluster.THIRD;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.itests.damage.Damage.Cause;
import org.systole.itests.damage.Damage.Repair;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.watch.Watcher;

/**
 * For each damage to a HEALTHY cluster, either the status names it within a minute, or the client is served again after
 * a power cut of the active node. With a third node, the service must also go there without trying the damaged one.
 *
 * <p>A hanging shared disk is applied only to the standby node, because all nodes share the kernel's mount of it.
 *
 * <p>{@code -Ddamage.rows=REGEX} selects rows by their full names, such as {@code pair-standby-clock}.
 */
@Tag("cluster")
@Timeout(value = 12, unit = TimeUnit.MINUTES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DamageIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration FAILOVER = Duration.ofSeconds(45);
    private static final Map<String, Layout> LAYOUTS =
            Map.of("pair", Layout.PAIR, "voters", Layout.THREE_VOTERS, "workers", Layout.TWO_WORKERS);

    private final List<String> failures = new ArrayList<>();
    private Optional<DamagedCluster> running = Optional.empty();
    private int starts;

    /** Rows that are applied in the same minute. Each has a problem and a service that the others do not affect. */
    record Round(String layout, List<Damage> rows) {
        String name(Damage row) {
            return layout + "-" + row.name();
        }

        Round selected() {
            String pattern = System.getProperty("damage.rows", ".*");
            return new Round(
                    layout,
                    rows.stream().filter(row -> name(row).matches(pattern)).toList());
        }

        @Override
        public String toString() {
            return String.join(", ", rows.stream().map(this::name).toList());
        }
    }

    private static Stream<Round> pair() {
        String fencing = "failover-no-fencing:node2";
        return Stream.of(
                pair(
                        target("disk-fails", "service", Causes.DISK_FAILS),
                        target("agent-removed", "api", Causes.agentRemoved("Api")),
                        target("file-removed", "web", Causes.FILE_REMOVED),
                        standby("clock", "clock", Causes.CLOCK)),
                pair(
                        target("disk-hangs", "service", Causes.DISK_HANGS),
                        target("interpreter-missing", "mail", Causes.interpreterMissing("Mail")),
                        target("program-removed", "web", Causes.PROGRAM_REMOVED),
                        standby("cluster-link", "network", Causes.CLUSTER_LINK)),
                pair(
                        target("agent-not-executable", "api", Causes.agentNotExecutable("Api")),
                        target("file-invalid", "web", Causes.FILE_INVALID),
                        target("plug-in-removed", "flag", Causes.PLUG_IN_REMOVED),
                        standby("key-readable", "settings", Causes.KEY_READABLE)),
                pair(
                        target("paths-lost", "service", Causes.PATHS_LOST),
                        new Damage("secret-deleted", ACTIVE, "mail", "secret-missing", Causes.SECRET_DELETED)),
                pair(target("disk-gone", "service", Causes.DISK_GONE)),
                pair(target("mount-point-is-file", "service", Causes.MOUNT_POINT_IS_FILE)),
                pair(standby("client-cable", "network", Causes.CLIENT_CABLE)),
                pair(standby("system-disk-full", "disk", Causes.SYSTEM_DISK_FULL)),
                pair(standby("system-disk-hangs", "disk-failed:node1", Causes.SYSTEM_DISK_HANGS)),
                pair(standby("system-disk-read-only", "disk-failed:node1", Causes.SYSTEM_DISK_READ_ONLY)),
                pair(active("device-dead", fencing, Causes.DEVICE_DEAD)),
                pair(active("device-password", fencing, Causes.DEVICE_PASSWORD)),
                pair(active("outlet-unused", fencing, Causes.OUTLET_UNUSED)),
                pair(active("outlet-unknown", fencing, Causes.OUTLET_UNKNOWN)),
                pair(
                        active("clock", "clock", Causes.CLOCK),
                        active("cluster-link", "network", Causes.CLUSTER_LINK),
                        active("system-disk-full", "disk", Causes.SYSTEM_DISK_FULL)),
                pair(active("client-cable", "resource-unreachable", Causes.CLIENT_CABLE)),
                pair(active("file-system-shut-down", "resource-failed:disk", Causes.FILE_SYSTEM_SHUT_DOWN)),
                pair(active("system-disk-hangs", "disk-failed:node2", Causes.SYSTEM_DISK_HANGS)),
                pair(active("system-disk-read-only", "disk-failed:node2", Causes.SYSTEM_DISK_READ_ONLY)),
                pair(running("agent-removed", "api", Causes.agentRemoved("Api"))),
                pair(running("file-removed", "web", Causes.FILE_REMOVED)),
                pair(new Damage("plug-in-removed", ACTIVE, "flag", "plugin", Causes.PLUG_IN_REMOVED)));
    }

    private static Stream<Round> withThirdNode() {
        return Stream.of(
                voters(target("disk-hangs", "service", Causes.DISK_HANGS)),
                voters(target("agent-removed", "service", Causes.agentRemoved("Daemon"))),
                voters(standby("client-cable", "network", Causes.CLIENT_CABLE)),
                voters(active("system-disk-read-only", "disk-failed:node2", Causes.SYSTEM_DISK_READ_ONLY)),
                workers(target("disk-fails", "service", Causes.DISK_FAILS)),
                workers(target("interpreter-missing", "service", Causes.interpreterMissing("Daemon"))),
                workers(standby("client-cable", "network", Causes.CLIENT_CABLE)),
                workers(active("device-password", "failover-no-fencing:node2", Causes.DEVICE_PASSWORD)));
    }

    static Stream<Round> rounds() {
        return Stream.concat(pair(), withThirdNode())
                .map(Round::selected)
                .filter(round -> !round.rows().isEmpty());
    }

    private static Round pair(Damage... rows) {
        return new Round("pair", List.of(rows));
    }

    private static Round voters(Damage row) {
        return new Round("voters", List.of(row));
    }

    private static Round workers(Damage row) {
        return new Round("workers", List.of(row));
    }

    private static Damage standby(String kind, String problem, Cause cause) {
        return new Damage(kind, STANDBY, "service", problem, cause);
    }

    private static Damage active(String kind, String problem, Cause cause) {
        return new Damage(kind, ACTIVE, "service", problem, cause);
    }

    /** The standby node lacks something that this service needs. */
    private static Damage target(String kind, String service, Cause cause) {
        return new Damage(kind, STANDBY, service, "failover-(check-failed|no-target):" + service, cause);
    }

    /** The active node lacks something that this service needs. */
    private static Damage running(String kind, String service, Cause cause) {
        return new Damage(kind, ACTIVE, service, "resource-failed:" + service, cause);
    }

    @BeforeAll
    void requirePrograms() {
        assumeTrue(
                Stream.of("sbin/nginx", "sbin/xfs_io", "bin/faketime", "lib/ocf/resource.d/heartbeat/nginx")
                        .allMatch(program -> Files.isExecutable(Path.of("/usr", program))),
                "skipped: apt-get install nginx-light xfsprogs faketime resource-agents");
    }

    @AfterAll
    void stopCluster() {
        running.ifPresent(DamagedCluster::close);
        running = Optional.empty();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rounds")
    void isNamedOrSurvived(Round round, @TempDir Path scratch) throws IOException {
        failures.clear();
        try {
            play(round, clusterFor(round, scratch));
        } catch (IOException | RuntimeException | AssertionError e) {
            System.out.println(round + ": abandoned: " + e);
            failures.forEach(failure -> e.addSuppressed(new AssertionError(failure)));
            stopCluster();
            throw e;
        }
        assertThat(failures).isEmpty();
    }

    private DamagedCluster clusterFor(Round round, Path scratch) throws IOException {
        Layout layout = LAYOUTS.get(round.layout());
        if (running.filter(site -> site.cluster.layout().equals(layout)).isEmpty()) {
            stopCluster();
            running = Optional.of(DamagedCluster.start("damage-" + round.layout() + "-" + ++starts, layout, scratch));
        }
        return running.orElseThrow();
    }

    private void play(Round round, DamagedCluster site) throws IOException {
        site.awaitHealthy();
        site.cluster.awaitService(ACTIVE);
        Map<Damage, Repair> unrepaired = new LinkedHashMap<>();
        long since = System.nanoTime();
        try {
            for (Damage row : round.rows()) {
                unrepaired.put(row, row.cause().apply(site, row.node()));
            }
            List<Damage> unnamed = awaitProblems(round, site, since);
            if (mustAvoidStandby(round)) {
                cutPower(round, site, round.rows());
            } else if (!unnamed.isEmpty()) {
                List<Damage> named = round.rows().stream()
                        .filter(row -> !unnamed.contains(row))
                        .toList();
                for (Damage row : named) {
                    unrepaired.remove(row).run();
                }
                awaitCleared(round, site, named);
                cutPower(round, site, unnamed);
            }
        } finally {
            for (Repair repair : unrepaired.values()) {
                repair.run();
            }
        }
        site.restore();
        assertThat(site.cluster.ranTwice()).as("the service ran twice").isFalse();
        System.out.printf("%s: HEALTHY again after %d s%n", round, secondsSince(since));
    }

    private static boolean mustAvoidStandby(Round round) {
        return !round.layout().equals("pair") && round.rows().getFirst().node().equals(STANDBY);
    }

    /** A node that the round does not damage. */
    private static String observer(Round round) {
        if (!round.layout().equals("pair")) {
            return THIRD;
        }
        return round.rows().getFirst().node().equals(STANDBY) ? ACTIVE : STANDBY;
    }

    /** Returns the rows that the status has not named within a minute. */
    private static List<Damage> awaitProblems(Round round, DamagedCluster site, long since) {
        List<Damage> unnamed = new ArrayList<>(round.rows());
        pollUntil(MINUTE.minusNanos(System.nanoTime() - since), () -> {
            String status = site.ask(observer(round), "status");
            for (Damage row : List.copyOf(unnamed)) {
                Optional<String> line = row.lineIn(status);
                if (line.isPresent() && !DamagedCluster.isHealthy(status)) {
                    unnamed.remove(row);
                    System.out.printf("%s: named after %d s: %s%n", round.name(row), secondsSince(since), line.get());
                }
            }
            return unnamed.isEmpty() || (mustAvoidStandby(round) && hasFailedEvidence(round, site, since));
        });
        return unnamed;
    }

    /** While a sound target remains, a damaged one need not be a problem. The power is cut as soon as it is known. */
    private static boolean hasFailedEvidence(Round round, DamagedCluster site, long since) {
        Optional<String> line = site.ask(THIRD, "why service")
                .lines()
                .map(String::strip)
                .filter(text -> text.startsWith("failed "))
                .findFirst();
        line.ifPresent(text -> System.out.printf("%s: known after %d s: %s%n", round, secondsSince(since), text));
        return line.isPresent();
    }

    /** Leaves only the unnamed damage to decide about the power cut. */
    private static void awaitCleared(Round round, DamagedCluster site, List<Damage> repaired) {
        if (repaired.isEmpty()) {
            return;
        }
        site.cluster.run(observer(round), "systole failover check");
        await().atMost(TestCluster.LIMIT).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            String status = site.ask(observer(round), "status");
            assertThat(repaired)
                    .allSatisfy(row -> assertThat(row.lineIn(status)).isEmpty());
        });
    }

    private void cutPower(Round round, DamagedCluster site, List<Damage> rows) {
        String before = site.ask(observer(round), "status")
                + "\n"
                + site.ask(observer(round), "why " + rows.getFirst().service());
        String victim = site.server("service").orElse(ACTIVE);
        String address = site.bed().addresses().virtual(0);
        try (Watcher watcher = Watcher.start(site.bed(), Set.of(address), Set.of(), _ -> {})) {
            long since = System.nanoTime();
            site.cluster.cutPower(victim);
            List<Damage> down = new ArrayList<>(rows);
            pollUntil(FAILOVER, () -> {
                for (Damage row : List.copyOf(down)) {
                    site.server(row.service()).ifPresent(node -> {
                        down.remove(row);
                        System.out.printf(
                                "%s: served by %s %d s after a power cut%n",
                                round.name(row), node, secondsSince(since));
                    });
                }
                return down.isEmpty();
            });
            String survivor = round.layout().equals("pair") ? (victim.equals(ACTIVE) ? STANDBY : ACTIVE) : THIRD;
            String report = "\nBefore the power cut:\n" + before + "\nAfter it:\n" + site.ask(survivor, "status");
            if (!down.isEmpty()) {
                fail(new Round(round.layout(), down) + ": the power cut is not survived." + report);
            }
            if (mustAvoidStandby(round)
                    && (watcher.gained(address, STANDBY, since).isPresent() || site.hasFailures(THIRD))) {
                fail(round + ": the service was first tried on the damaged node." + report);
            }
        } finally {
            site.cluster.restorePower(victim);
        }
    }

    private void fail(String text) {
        System.out.println("FAILED " + text);
        failures.add(text);
    }

    private static void pollUntil(Duration limit, Callable<Boolean> condition) {
        try {
            await().atMost(limit)
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(500))
                    .until(condition);
        } catch (ConditionTimeoutException e) {
            return; // the caller judges what is left
        }
    }

    private static long secondsSince(long nanos) {
        return Math.round((System.nanoTime() - nanos) / 1e9);
    }
}
