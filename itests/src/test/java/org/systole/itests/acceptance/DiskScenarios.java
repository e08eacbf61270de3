package org.systole.itests.acceptance;

import java.util.stream.Stream;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.FullDisk;

/** Another process fills the disk of the cluster's state, and takes every block that is freed. */
final class DiskScenarios {
    /** These 20 MB exceed the space that Systole's Raft log reserves, and cause several snapshots. */
    private static final int CHANGES = 200;

    private DiskScenarios() {}

    static Stream<Scenario> all() {
        return Stream.of(
                        new Scenario("active-disk-full", DiskScenarios::activeDiskFull),
                        new Scenario("disks-full-and-cleaned", DiskScenarios::disksFullAndCleaned).alsoOnOneNode())
                .map(scenario -> scenario.with(ClusterSpec::withSmallDisks).uninterrupted());
    }

    private static void activeDiskFull(Incident incident) {
        FullDisk disk = new FullDisk(incident.cluster);
        disk.fill(incident.active());
        disk.makeLargeChanges(incident.active(), CHANGES);
        incident.lastFor(10);
        incident.cluster.awaitSettled();
    }

    private static void disksFullAndCleaned(Incident incident) {
        FullDisk disk = new FullDisk(incident.cluster);
        incident.cluster.onEachNode(disk::fill);
        disk.makeLargeChanges(incident.active(), CHANGES);
        incident.lastFor(10);
        incident.cluster.onEachNode(disk::clean);
        incident.cluster.awaitSettled();
    }
}
