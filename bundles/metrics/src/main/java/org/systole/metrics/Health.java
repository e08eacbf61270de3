package org.systole.metrics;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.cib.view.ClusterOptions.QuorumPolicy;
import org.systole.core.model.ClusterHealth;
import org.systole.metrics.Reading.Copy;

/**
 * An answer to a load balancer.
 *
 * @param status of HTTP: 200 for yes, 503 for no, 404 for what is not there, 400 for a question that makes no sense
 * @param text why, in one sentence
 */
record Health(int status, String text) {
    private static final int YES = 200;
    private static final int NO = 503;
    private static final int UNKNOWN = 404;
    private static final int NONSENSE = 400;
    private static final Set<String> ROLES = Set.of("started", "promoted", "unpromoted");

    /** The verdict, with a line for each problem. Causes are left out, because guests may ask. */
    static Health cluster(Reading reading) {
        ClusterHealth health = reading.snapshot().status().health();
        return new Health(
                health.problems().isEmpty() ? YES : NO,
                health.verdict()
                        + health.problems().stream()
                                .map(problem -> "\n" + problem.code().severity() + " " + problem.id())
                                .collect(Collectors.joining()));
    }

    /** As {@link #cluster}, without the names of nodes and resources. */
    static Health verdict(Reading reading) {
        Health health = cluster(reading);
        return new Health(health.status(), health.text().lines().findFirst().orElse(""));
    }

    /** The same without a reason that can name a node or a resource. */
    Health withoutReason() {
        return status == YES || status == NO ? new Health(status, status == YES ? "yes" : "no") : this;
    }

    /** Whether this node takes part and may run services. */
    static Health ready(Reading reading) {
        String self = reading.self();
        NodeLine node = reading.report().node(self).orElse(null);
        if (!reading.snapshot().quorate()) {
            return new Health(NO, self + " has no quorum");
        }
        if (node == null || !node.state().equals("online") && !node.state().equals("maintenance")) {
            return new Health(NO, self + " is " + (node == null ? "not in the configuration" : node.state()));
        }
        return new Health(YES, self + " is " + node.state());
    }

    /**
     * Whether all of a group, clone or primitive runs here.
     *
     * @param role such as {@code promoted}; empty for any
     */
    static Health of(Reading reading, String name, String role) {
        String wanted = role.toLowerCase(Locale.ROOT);
        if (!wanted.isEmpty() && !ROLES.contains(wanted)) {
            return new Health(NONSENSE, "invalid role '" + role + "'; valid roles: " + new TreeSet<>(ROLES));
        }
        List<Copy> copies = reading.copies().stream()
                .filter(c -> c.copyOf().equals(name)
                        || c.group().equals(name)
                        || c.instance().id().equals(name)
                        || c.primitive().equals(name))
                .toList();
        if (copies.isEmpty()) {
            return new Health(UNKNOWN, "resource " + name + " not found");
        }
        if (isGivenUp(reading, wanted)) {
            return new Health(NO, reading.self() + " has no quorum and stops its resources");
        }
        Set<String> missing = new TreeSet<>();
        copies.forEach(c -> missing.add(c.primitive()));
        copies.stream().filter(c -> runs(c, reading.self(), wanted)).forEach(c -> missing.remove(c.primitive()));
        String as = wanted.isEmpty() ? "" : " as " + wanted;
        return missing.isEmpty()
                ? new Health(YES, name + " runs on " + reading.self() + as)
                : new Health(NO, "not running on " + reading.self() + as + ": " + String.join(", ", missing));
    }

    private static boolean runs(Copy copy, String node, String role) {
        return copy.runsOn(node)
                && (role.isEmpty()
                        || copy.instance().places().stream()
                                .anyMatch(p -> p.node().equals(node)
                                        && p.role().toLowerCase(Locale.ROOT).equals(role)));
    }

    /** Without quorum the log tells nothing new, so the policy says what has become of the services here. */
    private static boolean isGivenUp(Reading reading, String role) {
        QuorumPolicy policy = reading.configuration().options().quorumPolicy();
        return !reading.snapshot().quorate()
                && !reading.snapshot().keepsResources()
                && switch (policy) {
                    case STOP, FENCE -> true;
                    case DEMOTE -> role.equals("promoted");
                    case FREEZE, IGNORE -> false;
                };
    }
}
