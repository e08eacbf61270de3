package org.systole.itests.conformance;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.systole.itests.cluster.Debian13;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testbed.BedOptions;
import org.systole.testbed.Programs;
import org.systole.testbed.story.StoryCluster;
import org.systole.testbed.story.Workspace;

/** Three Debian 13 nodes that run one product, with the recording agents installed. */
final class LiveCluster implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(2);

    private final Debian13 debian = Debian13.build();
    private final ScheduledExecutorService powerSwitch = Executors.newSingleThreadScheduledExecutor();
    private final Product product;
    private final SharedDirectory shared;
    private final Bed bed;

    /** The nodes are off at first. The directory is replaced; the nodes see it as /usr/local/sbin. */
    LiveCluster(Product product, Path directory) throws IOException {
        this.product = product;
        Programs.require(List.of("rm", "-rf", directory.toString()));
        Programs.require(
                List.of("cp", "-r", Scenario.resources().resolve("programs").toString(), directory.toString()));
        shared = new SharedDirectory(directory.resolve("shared"));
        shared.clear();
        Workspace workspace = Workspace.find();
        bed = Bed.create(new BedOptions(
                3,
                0,
                workspace.distribution().orElseThrow(),
                directory,
                workspace.logs("conformance-" + product.name())));
        bed.nodes().forEach(bed::powerCut);
        var _ = powerSwitch.scheduleWithFixedDelay(this::servePowerRequests, 0, 50, TimeUnit.MILLISECONDS);
    }

    Bed bed() {
        return bed;
    }

    Product product() {
        return product;
    }

    SharedDirectory shared() {
        return shared;
    }

    List<String> runningNodes() {
        return bed.nodes().stream().filter(node -> bed.pid1(node).isPresent()).toList();
    }

    /** Starts those of the nodes that are off, and waits until they have joined. */
    void start(List<String> nodes) throws IOException {
        List<String> off =
                nodes.stream().filter(node -> bed.pid1(node).isEmpty()).toList();
        for (String node : off) {
            bed.boot(node);
            bed.plug(node);
            debian.install(bed, node);
            require(node, "/usr/local/sbin/install-recorders");
            Files.writeString(
                    bed.inside(node, "/var/tmp/cib.xml"),
                    "<cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0'>"
                            + new CibBuilder().xml() + "<status/></cib>");
            product.start(this, node);
        }
        for (String node : off) {
            await(node + " joins")
                    .atMost(LIMIT)
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> StoryCluster.online(run("node1", "crm_mon -1").output())
                            .contains(node));
        }
    }

    void shutDown(String node) throws IOException {
        product.shutDown(this, node);
        powerOff(node);
    }

    void powerOff(String node) throws IOException {
        bed.powerCut(node);
        shared.delete("active", ".*\\." + node);
    }

    private void servePowerRequests() {
        try {
            for (String node : shared.list("power-requests")) {
                if (bed.nodes().contains(node)) {
                    powerOff(node);
                }
                shared.delete("power-requests", node);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void configure(String configuration) throws IOException {
        shared.write("configuration.xml", configuration);
        String file = "/usr/local/sbin/shared/configuration.xml";
        require(
                "node1",
                product instanceof SystoleProduct
                        ? TestCluster.replacement("configuration", "cat " + file)
                        : "cibadmin --replace -o configuration -x " + file);
    }

    Programs.Ended run(String node, String script) {
        return bed.exec(
                LIMIT, node, "sh", "-ec", "PATH=" + product.commandDirectory() + ":/usr/sbin:/usr/bin\n" + script);
    }

    void require(String node, String script) {
        Programs.Ended ended = run(node, script);
        if (ended.exit() != 0) {
            throw new BedException(script + " exited with " + ended.exit() + " on " + node + ": " + ended.text());
        }
    }

    @Override
    public void close() {
        powerSwitch.shutdown();
        bed.close();
    }
}
