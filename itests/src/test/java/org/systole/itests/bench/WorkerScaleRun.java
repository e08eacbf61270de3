package org.systole.itests.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.itests.browser.Browser;
import org.systole.itests.browser.ConsoleUser;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.RelayedFenceDevice;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.fixture.WorkerSetup;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Scheduler;
import org.systole.policy.SnapshotInput;
import org.systole.testbed.Bed;

/**
 * {@code benchmarks/scale --workers}: a cluster of 256 workers, against five nodes and against a quarter of its size.
 */
public final class WorkerScaleRun {
    private static final int REAL_WORKERS = 8;
    private static final int WORKERS = 256;
    private static final String VOTER = "node9";
    private static final List<String> VOTERS = List.of(VOTER, "node10", "node11");
    private static final Pattern SLOW_STEP = Pattern.compile("A step of the controller took (\\d+) ms: (\\w+)");
    private static final String DUMMY = "provider='heartbeat' type='Dummy'";
    private static final int SAMPLES = 9;
    private static final Duration SETTLING = Duration.ofMinutes(10);

    /** Three times the defaults, because two cores cannot serve the heartbeats of 259 machines at the default rate. */
    private static final String TIMINGS = "systole timings keepalive=1500ms deadtime=9s";

    private final TestCluster cluster;
    private int workers = REAL_WORKERS;

    private boolean passed = true;

    private WorkerScaleRun(TestCluster cluster) {
        this.cluster = cluster;
    }

    /** Takes the class path of the load generator. Exits with 1 if a ratio exceeds its limit. */
    public static void main(String[] arguments) throws Exception {
        ClusterSpec spec = ClusterSpec.ofNodes(REAL_WORKERS + 3).withWorkers();
        double reference;
        try (TestCluster cluster = TestCluster.start("scale-5", ClusterSpec.ofNodes(5), WorkerScaleRun::stack)) {
            cluster.require("node1", TIMINGS + "; systole constraint location service prefers node1=10");
            reference = new WorkerScaleRun(cluster).failover("node5");
        }
        WorkerScaleRun large;
        try (TestCluster cluster = TestCluster.start("scale-workers", spec, WorkerScaleRun::stack)) {
            large = new WorkerScaleRun(cluster);
            large.measure(arguments[0], reference);
        }
        System.exit(large.passed ? 0 : 1);
    }

    private static SystoleStack stack(Bed bed) {
        return new SystoleStack(bed, Map.of("SYSTOLE_LOG", "INFO,org.systole.core.node.NodeLoop=DEBUG"));
    }

    private void measure(String classPath, double smallFailover) throws Exception {
        Bed bed = cluster.bed();
        // Hundreds of machines that boot and start resources would saturate the cores that they share here.
        cluster.require(VOTER, "systole timings keepalive=5s deadtime=30s");

        VOTERS.forEach(voter -> cluster.require(voter, "echo -7 > /proc/$(pgrep -x java)/autogroup"));

        Process load = new ProcessBuilder(bed.onClient(List.of(
                        // Linux shares the CPU between sessions. Each node has one, and this one represents 248 nodes.
                        "setsid",
                        "sh",
                        "-c",
                        "echo -5 > /proc/self/autogroup; exec nice -n -15 \"$@\"",
                        "sh",
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:+UseTransparentHugePages",
                        "-XX:+UseSerialGC",
                        "-Xmn400m",
                        "-Xms2g",
                        "-Xss256k",
                        "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                        "-Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider",
                        "-cp",
                        classPath,
                        "org.systole.core.node.InMemoryWorker",
                        bed.inside("node1", "/var/lib/systole").toString())))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (PrintStream toStart = new PrintStream(load.getOutputStream(), true, StandardCharsets.UTF_8)) {
            addClone();
            grow(WORKERS / 4, toStart);
            double[] quarter = {planning(), status()};
            grow(WORKERS, toStart);
            report("plan after a loss, against 64 workers", planning(), quarter[0], 6);
            report("systole status, against 64 workers", status(), quarter[1], 6);
            shortenTimings();
            report("failover, against five nodes", failover(VOTER), smallFailover, 1.5);
            for (String voter : VOTERS) {
                String histogram =
                        cluster.require(voter, "$JAVA_HOME/bin/jcmd $(pgrep -x java) GC.class_histogram | tail -n 1");
                System.out.printf(
                        "live heap of %s: %d MiB%n",
                        voter, Long.parseLong(histogram.strip().replaceFirst(".* ", "")) >> 20);
            }
            screenshot();
            cluster.require(VOTER, "systole online io100");
            loseVoters();
            reportLongestStep();
        } finally {
            load.destroyForcibly();
        }
    }

    /** Covers all real nodes since their first start. Steps under 50 ms are not logged. */
    private void reportLongestStep() {
        double longest = 0.05;
        String where = "none was longer";
        for (String node : cluster.bed().nodes()) {
            for (String line : cluster.console(node)) {
                Matcher step = SLOW_STEP.matcher(line);
                if (step.find() && Long.parseLong(step.group(1)) / 1000.0 > longest) {
                    longest = Long.parseLong(step.group(1)) / 1000.0;
                    where = step.group(2) + " on " + node;
                }
            }
        }
        report("longest step of a controller (" + where + "), against one second", longest, 1, 1);
    }

    /** Neither the loss of the leader nor that of all voters may restart a resource or fence a worker. */
    private void loseVoters() throws Exception {
        awaitHealthy(VOTER);
        String before = startsOnWorkers();
        String leader = leader();
        for (List<String> lost : List.of(List.of(leader), VOTERS)) {
            lost.forEach(cluster::cutPower);
            await().atMost(SETTLING)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> !command("node3", "crm_node -p").contains(leader));
            lost.forEach(cluster::restorePower);
            awaitHealthy(leader);
            assertThat(startsOnWorkers()).isEqualTo(before);
            assertThat(cluster.fencings().stream().filter(node -> !VOTERS.contains(node)))
                    .hasSize(3);
            System.out.println("loss of " + lost + ": no resource was restarted, and no worker was fenced");
        }
    }

    private String leader() {
        return command(VOTER, "systole status").replaceFirst("(?s).*? coordinator (\\S+).*", "$1");
    }

    private String startsOnWorkers() throws Xml.Malformed {
        return Xml.parse("the live CIB", command(VOTER, "cibadmin -Q"))
                .descendants()
                .filter(line -> line.attribute("operation", "").equals("start")
                        && !VOTERS.contains(line.attribute("on_node", "")))
                .map(line -> line.attribute("call-id", ""))
                .collect(Collectors.joining(" "));
    }

    /** Saves the console of a worker, with one node in standby, in {@code target/console}. */
    private void screenshot() throws Exception {
        awaitHealthy(VOTER);
        cluster.require(VOTER, "systole standby io100 --wait");
        System.out.println(command("node3", "systole status"));
        Path profile = Files.createDirectory(cluster.bed().directory().resolve("browser"));
        List<String> enter = List.of(
                "nsenter", "--net", "--target=" + cluster.bed().pid1("node3").orElseThrow());
        try (ConsoleUser user = ConsoleUser.of(Browser.start(
                profile,
                command -> Stream.concat(enter.stream(), command.stream()).toList(),
                Map.of()))) {
            user.open("http://127.0.0.1:7630/")
                    .sees("Show all 259 nodes")
                    .sees("standby")
                    .inspect("workers");
        }
    }

    private void report(String what, double seconds, double reference, double limit) {
        System.out.printf(
                Locale.ROOT,
                "%s: %.3f s / %.3f s = %.2f (limit %.1f)%n",
                what,
                seconds,
                reference,
                seconds / reference,
                limit);
        passed &= seconds <= limit * reference;
    }

    private static String name(int index) {
        return index < REAL_WORKERS ? "node" + (index + 1) : "io%03d".formatted(index + 1);
    }

    private static List<String> names(int from, int to) {
        return IntStream.range(from, to).mapToObj(WorkerScaleRun::name).toList();
    }

    /** The clone stands for a storage network. The shared fence device keeps only the voters. */
    private void addClone() throws IOException {
        String voters = VOTERS.stream()
                .map(voter -> voter + ":" + RelayedFenceDevice.plug(voter))
                .collect(Collectors.joining(";"));
        cluster.require(VOTER, "crm_resource -r power -p pcmk_host_map -v '" + voters + "'");
        add(
                "<clone id='storage'><meta_attributes id='storage-meta'>"
                        + "<nvpair id='storage-interleave' name='interleave' value='true'/></meta_attributes>"
                        + primitive("network", DUMMY) + "</clone>",
                afterClone("service"));
    }

    private static String afterClone(String group) {
        return ("<rsc_order id='%1$s-after' first='storage' then='%1$s'/>"
                        + "<rsc_colocation id='%1$s-with' rsc='%1$s' with-rsc='storage' score='INFINITY'/>")
                .formatted(group);
    }

    /** A device for one machine, as IPMI is. */
    private static String fenceDevice(String worker) {
        return """
            <primitive id='fence-%1$s' class='stonith' type='fence_relay'>
              <instance_attributes id='fence-%1$s-p'>
                <nvpair id='fence-%1$s-host' name='pcmk_host_list' value='%1$s'/>
                <nvpair id='fence-%1$s-plug' name='plug' value='%2$s'/>
              </instance_attributes>
              <meta_attributes id='fence-%1$s-meta'>
                <nvpair id='fence-%1$s-kind' name='fencing-kind' value='power'/>
              </meta_attributes>
              <operations><op id='fence-%1$s-m' name='monitor' interval='60s'/></operations>
            </primitive>""".formatted(worker, RelayedFenceDevice.plug(worker));
    }

    private void add(CharSequence resources, CharSequence constraints) throws IOException {
        Files.writeString(
                cluster.bed().inside(VOTER, "/var/tmp/added.xml"),
                "<configuration><resources>" + resources + "</resources><constraints>" + constraints
                        + "</constraints></configuration>");
        cluster.require(VOTER, "cibadmin --modify --timeout 200 --xml-file /var/tmp/added.xml");
    }

    /** Each worker gets a fence device, and two groups of two resources, which may also run on its partner. */
    private void grow(int size, PrintStream toStart) throws IOException {
        int first = workers == REAL_WORKERS ? 0 : workers;
        String added = String.join(",", names(workers, size));
        cluster.require(VOTER, "systole worker add --new " + added);
        add(names(first, size).stream().map(WorkerScaleRun::fenceDevice).collect(Collectors.joining()), "");
        toStart.println(added);
        awaitHealthy(VOTER);
        StringBuilder resources = new StringBuilder();
        StringBuilder constraints = new StringBuilder();
        for (int index = first; index < size; index++) {
            for (String group : List.of(name(index) + "-a", name(index) + "-b")) {
                String agent = index < REAL_WORKERS ? DUMMY : "provider='memory' type='Service'";
                resources.append("<group id='" + group + "'>" + primitive(group + "1", agent)
                        + primitive(group + "2", agent) + "</group>");
                constraints
                        .append(WorkerSetup.pair(group, name(index), name(index ^ 1)))
                        .append(afterClone(group));
            }
        }
        long start = System.nanoTime();
        add(resources, constraints);
        awaitHealthy(VOTER);
        assertThat(command(VOTER, "crm_resource --locate -r " + name(size - 1) + "-b2"))
                .contains("is running on");
        System.out.printf(
                "%d workers: HEALTHY %d s after the resources were added%n",
                size, Duration.ofNanos(System.nanoTime() - start).toSeconds());
        workers = size;
    }

    private void shortenTimings() {
        cluster.require(VOTER, TIMINGS);
        awaitHealthy(VOTER);
    }

    private static String primitive(String id, String agent) {
        return "<primitive id='%1$s' class='ocf' %2$s><operations><op id='%1$s-m' name='monitor' interval='30s'/></operations></primitive>"
                .formatted(id, agent);
    }

    private String command(String node, String line) {
        return cluster.bed().command(SETTLING, node, List.of(line.split(" "))).text();
    }

    private void awaitHealthy(String node) {
        await().atMost(SETTLING)
                .pollInterval(Duration.ofSeconds(4))
                .during(Duration.ofSeconds(5))
                .untilAsserted(() -> assertThat(command(node, "systole status")).contains(" HEALTHY"));
    }

    /** A whole plan for the live CIB with node2 lost, in this JVM. */
    private double planning() throws Exception {
        Element cib = Xml.parse("the live CIB", command(VOTER, "cibadmin -Q"));
        Element lost = cib.replacing(cib.childOrEmpty("status")
                .mapChildren(node -> node.attribute("uname", "").equals("node2")
                        ? node.with("in_ccm", "false").with("crmd", "offline").with("join", "down")
                        : node));
        ClusterSnapshot snapshot = ClusterSnapshot.of(new SnapshotInput(lost, true, Instant.now()));
        return median(
                5 * SAMPLES,
                sample -> seconds(
                        () -> assertThat(new Scheduler().plan(snapshot).steps()).isNotEmpty()));
    }

    /** Each sample follows a change, so that no cached status is used. */
    private double status() throws Exception {
        String follower = leader().equals(VOTER) ? VOTERS.get(1) : VOTER;
        return median(SAMPLES, sample -> {
            command(follower, "crm_attribute -l reboot -n sample -v " + sample);
            return seconds(() -> assertThat(command(follower, "systole status")).contains("LOSS"));
        });
    }

    /** The outage that a client sees after a power cut. */
    private double failover(String observer) throws Exception {
        return median(3, sample -> {
            awaitHealthy(observer);
            String victim = sample % 2 == 0 ? "node2" : "node1";
            cluster.awaitService(victim);
            long start = System.nanoTime();
            cluster.cutPower(victim);
            cluster.awaitService("(?!" + victim + ").*");
            double seconds = cluster.longestOutage(start).toMillis() / 1000.0;
            cluster.restorePower(victim);
            assertThat(cluster.ranTwice()).isFalse();
            System.out.printf(Locale.ROOT, "power cut of %s: outage %.2f s%n", victim, seconds);
            return seconds;
        });
    }

    private interface Sample {
        double take(int number) throws Exception;
    }

    private static double median(int count, Sample sample) throws Exception {
        double[] values = new double[count];
        for (int number = 0; number < count; number++) {
            values[number] = sample.take(number);
        }
        Arrays.sort(values);
        return values[count / 2];
    }

    private static double seconds(Runnable work) {
        long start = System.nanoTime();
        work.run();
        return (System.nanoTime() - start) / 1e9;
    }
}
