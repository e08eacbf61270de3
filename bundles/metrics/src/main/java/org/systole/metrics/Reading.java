package org.systole.metrics;

import java.util.ArrayList;
import java.util.List;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Clone;
import org.systole.cib.report.ClusterReport.Group;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.view.ClusterOptions;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.TimedConfiguration;
import org.systole.core.command.ClusterAccess.Snapshot;

/**
 * The cluster at one moment, read once for everything that tells of it.
 *
 * @param copies every instance of every primitive, with what it is in
 */
record Reading(
        Snapshot snapshot,
        ClusterReport report,
        TimedConfiguration timed,
        Configuration configuration,
        List<Copy> copies) {
    /**
     * An instance and its place in the configuration.
     *
     * @param group id of the group it is in; empty for none
     * @param copyOf id of the clone it is a copy of; empty for none
     */
    record Copy(Instance instance, String group, String copyOf) {
        /** Whether it does its work on that node; what an unclean node does, nobody knows. */
        boolean runsOn(String node) {
            return instance.places().stream().anyMatch(p -> p.node().equals(node) && p.serves());
        }

        String primitive() {
            return instance.primitive();
        }
    }

    static Reading of(Snapshot snapshot) {
        return of(snapshot, new TimedConfiguration(configuration(snapshot)));
    }

    /** The next one: what is configured is read again only if it has changed. */
    Reading next(Snapshot newest) {
        return configuration(newest) == configuration(snapshot) ? of(newest, timed) : of(newest);
    }

    private static Reading of(Snapshot snapshot, TimedConfiguration timed) {
        ClusterReport report = snapshot.status().report();
        List<Copy> copies = new ArrayList<>();
        report.resources().forEach(item -> add(item, copies));
        return new Reading(snapshot, report, timed, timed.view(snapshot.evaluationTime()), List.copyOf(copies));
    }

    private static Element configuration(Snapshot snapshot) {
        return snapshot.cib().childOrEmpty("configuration");
    }

    private static void add(Item item, List<Copy> out) {
        String group =
                item instanceof Group ? item.id() : item instanceof Clone clone && clone.ofGroup() ? clone.child() : "";
        item.instances()
                .forEach(instance -> out.add(new Copy(instance, group, item instanceof Clone ? item.id() : "")));
    }

    boolean aclEnabled() {
        return ClusterOptions.aclEnabled(configuration(snapshot));
    }

    String self() {
        return snapshot.self().value();
    }
}
