package org.systole.testbed.operator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testbed.BedOptions;
import org.systole.testbed.story.PowerUnit;
import org.systole.testbed.story.Preparation;
import org.systole.testbed.story.StoryCluster;
import org.systole.testbed.story.Workspace;
import org.systole.testbed.watch.Watcher;

/** Five nodes for the operator, with free disks and addresses, two servers, and somebody who watches for doubles. */
final class OperatedCluster implements AutoCloseable {
    private static final List<String> SETTINGS = List.of("deadtime 10");

    private final Bed bed;
    private final Supplies supplies;
    private final Watcher watcher;

    private OperatedCluster(Bed bed, Supplies supplies) {
        this.bed = bed;
        this.supplies = supplies;
        Set<String> servers = IntStream.range(0, Supplies.SERVERS)
                .mapToObj(supplies::serverAddress)
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> addresses = new TreeSet<>(supplies.freeAddresses());
        addresses.addAll(servers);
        this.watcher = Watcher.start(
                bed,
                addresses,
                servers.stream()
                        .map(address -> address + ":" + StoryCluster.PORT)
                        .collect(Collectors.toSet()),
                doubling -> System.err.println("double: " + doubling));
    }

    /**
     * Makes it; Systole runs on no node yet.
     *
     * @param logs where the nodes' logs are kept in the end
     */
    static OperatedCluster create(Workspace workspace, Path logs) {
        Path distribution = workspace
                .distribution()
                .orElseThrow(() -> new BedException("the distribution is not built; run mvn package"));
        Bed bed = Bed.create(new BedOptions(5, Supplies.DISKS, distribution, workspace.tools(), logs));
        try {
            String network = bed.addresses().virtual(0).replaceFirst("\\d+$", "");
            Supplies supplies = new Supplies(network, bed.addresses().strip());
            new Preparation(bed, workspace, "cib-pvfs2.xml", SETTINGS).prepareAll();
            for (String node : bed.nodes()) {
                prepare(bed, node, supplies);
            }
            bed.adopt(PowerUnit.start(bed, workspace));
            return new OperatedCluster(bed, supplies);
        } catch (IOException e) {
            bed.close();
            throw new UncheckedIOException(e);
        } catch (RuntimeException e) {
            bed.close();
            throw e;
        }
    }

    private static void prepare(Bed bed, String node, Supplies supplies) throws IOException {
        Files.writeString(bed.inside(node, "/var/lib/systole/cib.xml"), new Elements(supplies).firstCib(bed.nodes()));
        for (int disk : Supplies.freeDisks()) {
            for (String directory : Supplies.directories(disk)) {
                if (directory.startsWith("/var/")) {
                    Files.createDirectories(bed.inside(node, directory));
                }
            }
        }
    }

    Bed bed() {
        return bed;
    }

    Supplies supplies() {
        return supplies;
    }

    Watcher watcher() {
        return watcher;
    }

    @Override
    public void close() {
        watcher.close();
        bed.close();
    }
}
