package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.systole.itests.chaos.ChaosSettings.Fencing;
import org.systole.itests.fixture.BackgroundTasks;
import org.systole.itests.fixture.NodeMachine;
import org.systole.itests.fixture.SbdDisks;
import org.systole.itests.fixture.StartLock;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.fixture.WorkerSetup;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;
import org.systole.testbed.story.PowerUnit;
import org.systole.testbed.story.StoryCluster;
import org.systole.testkit.PrivatePodman;

/** The example's four server groups and a flag resource, on machines that start Systole whenever they boot. */
final class ChaosCluster implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(20);

    /** Podman needs systemd's control groups. {@link NodeClocks} makes the usual place of its locks read-only. */
    private static final String PREPARE_PODMAN = "busybox=/bin/busybox\n"
            + PrivatePodman.CONFIGURE.replace("[engine]", "[engine]\nlock_type = \"file\"")
            + "if podman image exists " + PrivatePodman.FULL_IMAGE + "; then exit; fi\n"
            + PrivatePodman.IMPORT_IMAGES;

    private final ChaosSettings settings;
    private final StoryCluster story;
    private final Bed bed;
    private final LogDisks disks;
    private final FlagResource flag;
    private final SbdDisks sbd;
    private final SortedMap<String, NodeMachine> machines = new TreeMap<>();
    private final BackgroundTasks tasks = new BackgroundTasks();
    private int journalRead;

    private ChaosCluster(ChaosSettings settings, StoryCluster story) {
        this.settings = settings;
        this.story = story;
        this.bed = story.bed();
        this.disks = new LogDisks(bed);
        this.flag = new FlagResource(bed);
        this.sbd = bed.adopt(new SbdDisks(bed));
    }

    /** Returns when the servers respond. */
    static ChaosCluster start(String name, ChaosSettings settings) throws IOException {
        return StartLock.OF_CHECKOUT.call(() -> {
            ChaosCluster cluster = launch(name, settings);
            try {
                await("all servers respond")
                        .atMost(TestCluster.LONG_LIMIT)
                        .failFast(cluster.tasks::check)
                        .until(() -> cluster.story.served().size() == cluster.story.groups());
                return cluster;
            } catch (RuntimeException e) {
                cluster.close();
                throw e;
            }
        });
    }

    private static ChaosCluster launch(String name, ChaosSettings settings) throws IOException {
        List<String> directives = new ArrayList<>(settings.directives());
        if (settings.fencing() != Fencing.POWER) {
            directives.add("watchdog " + NodeMachine.WATCHDOG + " " + NodeMachine.WATCHDOG_TIMEOUT.toSeconds());
        }
        StoryCluster story = StoryCluster.create(name + "-" + settings, settings.nodes(), directives);
        try {
            ChaosCluster cluster = new ChaosCluster(settings, story);
            cluster.boot();
            return cluster;
        } catch (IOException | RuntimeException | AssertionError e) {
            story.close();
            throw e;
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the tasks end with the cluster
    private void boot() throws IOException {
        if (settings.fencing() == Fencing.SBD) {
            sbd.create();
        }
        for (String node : bed.nodes()) {
            Path cib = bed.inside(node, "/var/lib/systole/cib.xml");
            Files.writeString(cib, configuration(Files.readString(cib)));
            settings.network().configure(bed, node);
            workers().configure(node, settings.network());
            flag.deploy(node);
            NodeClocks.setOffset(bed, node, 0);
            machines.put(
                    node, new NodeMachine(bed, node, new SystoleStack(bed, NodeClocks.ENVIRONMENT), new BootHooks()));
        }
        machines.values().forEach(machine -> tasks.repeat(POLL, machine::initialize));
        tasks.repeat(POLL, this::thawSwitchedOff);
    }

    private WorkerSetup workers() {
        return new WorkerSetup(bed, ChaosSettings.workers(settings.nodes()));
    }

    private String withWorkers(String cib) {
        String scopes = IntStream.range(0, story.groups())
                .mapToObj(group -> WorkerSetup.pair("server" + group, "node" + (group + 1), "node" + ((group ^ 1) + 1)))
                .collect(Collectors.joining());
        return cib.replace(";node5:5", ";node5:5;node6:6;node7:7")
                .replace("</resources>", workers().declarations() + "</resources>")
                .replace("</constraints>", scopes + "</constraints>");
    }

    private String configuration(String example) {
        String cib = workers().count() == 0 ? example : withWorkers(example);
        String options = option("cluster-delay", "30s");
        if (settings.fencing() == Fencing.WATCHDOG) {
            cib = cib.replaceFirst("(?s)<primitive id=\"power_strip\".*?</primitive>", "");
            options += option("stonith-watchdog-timeout", "-1");
        }
        if (settings.fencing() == Fencing.SBD) {
            cib = cib.replaceFirst("(?s)<primitive id=\"power_strip\".*?</primitive>", SbdDisks.XML);
        }
        String attributes = "<instance_attributes id=\"a\">" + RegisterClients.ATTRIBUTE + "</instance_attributes>";
        return cib.replace("</cluster_property_set>", options + "</cluster_property_set>")
                .replace("uname=\"node1\"/>", "uname=\"node1\">" + attributes + "</node>")
                .replace("</resources>", FlagResource.XML + "</resources>");
    }

    private static String option(String name, String value) {
        return "<nvpair id=\"%1$s\" name=\"%1$s\" value=\"%2$s\"/>".formatted(name, value);
    }

    private final class BootHooks implements NodeMachine.Hooks {
        @Override
        public void afterBoot(String node, long pid1) throws IOException {
            disks.afterBoot(node, pid1);
            settings.network().afterBoot(bed, node, pid1);
            if (settings.systemd()) {
                SystemdUnits.afterBoot(bed, node, pid1);
            }
            if (settings.containers()) {
                Programs.Ended prepared = bed.exec(TestCluster.LIMIT, node, "sh", "-ec", PREPARE_PODMAN);
                assertThat(prepared.exit()).as(prepared.text()).isZero();
            }
            if (workers().count() > 0) {
                // A size filter must see single TCP segments, as a switch does.
                Programs.require(List.of(
                        "nsenter", "--net", "--target=" + pid1, "ip", "link", "set", "eth0", "gso_max_segs", "1"));
            }
        }

        @Override
        public void beforePowerCut(String node) {
            disks.beforePowerCut(node);
        }
    }

    /** The kernel cannot kill a process that waits for a frozen file system, so the outlet would never report off. */
    private void thawSwitchedOff() {
        List<PowerUnit.Entry> journal = story.power().journal();
        for (PowerUnit.Entry entry : journal.subList(journalRead, journal.size())) {
            bed.nodes().stream()
                    .filter(node -> entry.text().startsWith("set " + bed.number(node) + " OFF"))
                    .forEach(disks::thaw);
        }
        journalRead = journal.size();
    }

    ChaosSettings settings() {
        return settings;
    }

    StoryCluster story() {
        return story;
    }

    Bed bed() {
        return bed;
    }

    LogDisks disks() {
        return disks;
    }

    SbdDisks sbd() {
        return sbd;
    }

    FlagResource flag() {
        return flag;
    }

    BackgroundTasks tasks() {
        return tasks;
    }

    NodeMachine machine(String node) {
        return machines.get(node);
    }

    /** Runs a command line without quoting on a node. */
    Programs.Ended command(String node, String line) {
        return bed.command(COMMAND_LIMIT, node, List.of(line.split(" ")));
    }

    String status(String node) {
        return command(node, "systole status").text();
    }

    /** Runs a command that must succeed, and returns its output. */
    String succeed(String node, String line) {
        Programs.Ended ended = command(node, line);
        assertThat(ended.exit()).as(ended.text()).isZero();
        return ended.text();
    }

    void awaitStatus(String node, String text) {
        eventually(() -> assertThat(status(node)).contains(text));
    }

    void awaitHealthy() {
        eventually(() -> {
            assertThat(bed.nodes().stream().map(this::status)).allMatch(StatusMonitor::isHealthy);
            assertThat(story.served()).hasSize(story.groups());
        });
    }

    void awaitServedBy(String... nodes) {
        eventually(() ->
                assertThat(story.served().values()).hasSize(story.groups()).isSubsetOf(nodes));
    }

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(assertion);
    }

    /** The status on every node, for a failure message. */
    String statuses() {
        return bed.nodes().parallelStream()
                .map(node -> "--- " + node + "\n" + status(node))
                .collect(Collectors.joining("\n"));
    }

    /** How often the node was switched off by the power strip or reset by its watchdog. */
    long fencings(String node) {
        return machine(node).resets()
                + bed.powerEvents().stream()
                        .filter(event -> !event.on() && event.node().equals(node))
                        .count();
    }

    @Override
    public void close() {
        try (story;
                disks;
                tasks) {
            machines.values().forEach(NodeMachine::close);
        }
    }
}
