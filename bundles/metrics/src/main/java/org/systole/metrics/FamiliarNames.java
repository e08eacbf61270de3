package org.systole.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.cib.report.ClusterReport.Place;
import org.systole.cib.view.rule.Score;
import org.systole.core.model.Votes;
import org.systole.metrics.Reading.Copy;

/**
 * What {@code ha_cluster_exporter} tells of Pacemaker and Corosync, by its names and labels, so that boards and alert
 * rules made for it go on.
 */
final class FamiliarNames {
    private static final String PACEMAKER = "ha_cluster_pacemaker_";
    private static final String COROSYNC = "ha_cluster_corosync_";

    /** As the CIB has it; a file of Pacemaker's names no zone. */
    private static final DateTimeFormatter WRITTEN =
            DateTimeFormatter.ofPattern("EEE MMM d HH:mm:ss yyyy[ 'UTC']", Locale.ROOT);

    private final Reading reading;

    private FamiliarNames(Reading reading) {
        this.reading = reading;
    }

    static List<MetricSnapshot> of(Reading reading) {
        FamiliarNames names = new FamiliarNames(reading);
        return List.of(
                names.quorate(),
                names.votes(),
                names.memberVotes(),
                names.lastChange(),
                names.constraints(),
                names.attributes(),
                names.nodes(),
                names.resources(),
                names.fencingEnabled());
    }

    private MetricSnapshot quorate() {
        return new Family(COROSYNC + "quorate", "Whether or not the cluster is quorate")
                .with(reading.snapshot().quorate())
                .gauge();
    }

    private MetricSnapshot votes() {
        Votes votes = reading.snapshot().votes();
        return new Family(COROSYNC + "quorum_votes", "Cluster quorum votes; one line per type", "type")
                .with(votes.expected(), "expected_votes")
                .with(votes.expected(), "highest_expected")
                .with(votes.needed(), "quorum")
                .with(votes.present(), "total_votes")
                .gauge();
    }

    private MetricSnapshot memberVotes() {
        Family votes = new Family(
                COROSYNC + "member_votes",
                "The vote of each node; 0 while the node is unreachable",
                "local",
                "node",
                "node_id");
        for (NodeLine node : reading.report().nodes()) {
            boolean present = reading.snapshot().present().contains(new NodeId(node.name()))
                    && !node.type().equals("remote");
            votes.with(present, String.valueOf(node.name().equals(reading.self())), node.name(), node.id());
        }
        return votes.gauge();
    }

    private MetricSnapshot lastChange() {
        return new Family(
                        PACEMAKER + "config_last_change", "Time of the last configuration change, as a Unix timestamp")
                .with(lastChange(reading))
                .gauge();
    }

    /** When the configuration was changed last, in seconds since the epoch; 0 if nobody knows. */
    static long lastChange(Reading reading) {
        String written = reading.report().summary().lastChange().time();
        if (written.isEmpty()) {
            return 0;
        }
        try {
            return LocalDateTime.parse(written.replaceAll(" +", " "), WRITTEN).toEpochSecond(ZoneOffset.UTC);
        } catch (DateTimeException e) {
            return 0;
        }
    }

    private MetricSnapshot constraints() {
        Family family = new Family(
                PACEMAKER + "location_constraints",
                "Resource location constraints. The value indicates the score.",
                "constraint",
                "node",
                "resource",
                "role");
        reading.snapshot()
                .cib()
                .childOrEmpty("configuration")
                .childOrEmpty("constraints")
                .children("rsc_location")
                .forEach(c -> family.with(
                        score(c),
                        c.id(),
                        c.attribute("node", ""),
                        c.attribute("rsc", ""),
                        lower(c.attribute("role", ""))));
        return family.gauge();
    }

    private static double score(Element constraint) {
        return number(Score.of(constraint.attribute("score", "0"), 0));
    }

    /** The field's million is without end. */
    static double number(long score) {
        return Math.abs(score) < Score.INFINITY ? score : Math.copySign(Double.POSITIVE_INFINITY, score);
    }

    private static String lower(String role) {
        return role.toLowerCase(Locale.ROOT);
    }

    private MetricSnapshot attributes() {
        Family family = new Family(
                PACEMAKER + "node_attributes",
                "Metadata attributes of each node; value is always 1",
                "name",
                "node",
                "value");
        reading.report()
                .nodes()
                .forEach(n -> n.attributes().forEach((name, value) -> family.with(1, name, n.name(), value)));
        return family.gauge();
    }

    private MetricSnapshot nodes() {
        Family family = new Family(
                PACEMAKER + "nodes",
                "The status of each node in the cluster; 1 means the node is in that status, 0 otherwise",
                "node",
                "status",
                "type");
        for (NodeLine n : reading.report().nodes()) {
            family.with(n.online(), n.name(), "online", n.type())
                    .with(n.standby(), n.name(), "standby", n.type())
                    .with(false, n.name(), "standby_onfail", n.type())
                    .with(n.maintenance(), n.name(), "maintenance", n.type())
                    .with(n.pending(), n.name(), "pending", n.type())
                    .with(n.unclean(), n.name(), "unclean", n.type())
                    .with(n.shutdown(), n.name(), "shutdown", n.type())
                    .with(n.expectedUp(), n.name(), "expected_up", n.type())
                    .with(n.coordinator(), n.name(), "dc", n.type());
        }
        return family.gauge();
    }

    private MetricSnapshot resources() {
        Family family = new Family(
                PACEMAKER + "resources",
                "The status of each resource in the cluster; 1 means the resource is in that status, 0 otherwise",
                "agent",
                "clone",
                "group",
                "managed",
                "node",
                "resource",
                "role",
                "status");
        for (Copy copy : reading.copies()) {
            if (copy.instance().places().isEmpty()) {
                states(family, copy, "");
            }
            copy.instance().places().stream().map(Place::node).forEach(node -> states(family, copy, node));
        }
        return family.gauge();
    }

    private static void states(Family family, Copy copy, String node) {
        Instance i = copy.instance();
        state(family, copy, node, "active", i.active());
        state(family, copy, node, "orphaned", i.orphaned());
        state(family, copy, node, "blocked", i.blocked());
        state(family, copy, node, "failed", i.failed());
        state(family, copy, node, "failure_ignored", false);
    }

    private static void state(Family family, Copy copy, String node, String status, boolean value) {
        Instance i = copy.instance();
        family.with(
                value,
                i.agent(),
                copy.copyOf(),
                copy.group(),
                String.valueOf(i.managed()),
                node,
                i.id(),
                lower(i.role()),
                status);
    }

    private MetricSnapshot fencingEnabled() {
        return new Family(PACEMAKER + "stonith_enabled", "Whether or not stonith is enabled")
                .with(reading.configuration().options().fencingEnabled())
                .gauge();
    }
}
