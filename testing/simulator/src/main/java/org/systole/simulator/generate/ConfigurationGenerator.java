package org.systole.simulator.generate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.simulator.cluster.Setup;
import org.systole.simulator.cluster.SimulatedAgent;

/** Draws resources, constraints and options. Each feature is used by some seeds, independently of the others. */
final class ConfigurationGenerator {
    static final String TICKET = "site";

    private enum Feature {
        GROUPS,
        CLONES,
        PROMOTABLE,
        CONNECTIVITY,
        CAPACITY,
        TICKETS,
        ON_FAIL,
        MIGRATION,
        LOCATIONS,
        RULES,
        LOOSE_CONSTRAINTS,
        SETS,
        CLONE_OPTIONS,
        INSTANCE_LIMITS,
        THRESHOLDS
    }

    private final Setup setup;
    private final Dice dice;
    private final Set<Feature> features = EnumSet.allOf(Feature.class);

    /** These are used almost wherever they can be. */
    private final Set<Feature> dominant = EnumSet.allOf(Feature.class);

    private final List<String> lines = new ArrayList<>();
    private final List<String> primitives = new ArrayList<>();
    private final List<Top> tops = new ArrayList<>();

    private record Top(String id, boolean cloned, boolean promotable) {}

    ConfigurationGenerator(Setup setup, Dice dice) {
        this.setup = setup;
        this.dice = dice;
        features.removeIf(feature -> dice.chance(
                feature == Feature.CAPACITY || feature == Feature.TICKETS || feature == Feature.CONNECTIVITY
                        ? 0.75
                        : 0.4));
        dominant.removeIf(feature -> dice.chance(feature == Feature.ON_FAIL ? 0.9 : 0.6));
        if (setup.isReal()) {
            features.removeAll(EnumSet.of(
                    Feature.PROMOTABLE,
                    Feature.CONNECTIVITY,
                    Feature.ON_FAIL,
                    Feature.MIGRATION,
                    Feature.CLONE_OPTIONS));
            tops.add(new Top("server0", false, false));
        }
    }

    List<String> draw() {
        options();
        if (features.contains(Feature.CONNECTIVITY)) {
            primitive("ping", SimulatedAgent.PING, " clone");
        }
        for (int index = 0, count = dice.pick(List.of(1, 2, 2, 2, 3, 3, 4, 5)); index < count; index++) {
            Top top = resource("r" + index);
            if (!tops.isEmpty() && dice.chance(0.8)) {
                relate(top, dice.pick(tops));
            }
            place(top);
            lines.addAll(MembershipEvents.scope(setup, dice, top.id()));
            tops.add(top);
        }
        if (features.contains(Feature.CAPACITY)) {
            capacities();
        }
        if (features.contains(Feature.TICKETS)) {
            lines.add("systole ticket grant " + TICKET + " --force");
        }
        if (dice.chance(0.15)) {
            lines.add(dice.oneOf("systole maintenance on ", "systole maintenance on ", "systole standby ")
                    + dice.pick(setup.founders()));
        }
        return lines;
    }

    private boolean uses(Feature feature, double probability) {
        return features.contains(feature) && dice.chance(dominant.contains(feature) ? 0.85 : probability);
    }

    private void option(double probability, String name, String... values) {
        if (dice.chance(probability)) {
            lines.add("property set " + name + "=" + dice.oneOf(values));
        }
    }

    private void options() {
        option(0.4, "no-quorum-policy", "freeze", "freeze", "demote", setup.isReal() ? "stop" : "suicide");
        option(0.3, "no-quorum-grace", "0");
        option(0.15, "failure-retry", "false");
        if (dice.chance(0.15)) {
            // Without a threshold, a start that always fails would be repeated without end.
            lines.add("property set start-failure-is-fatal=false");
            lines.add("resource defaults migration-threshold=4");
        }
        option(0.1, "batch-limit", "1", "2");
        option(0.05, "migration-limit", "1");
        option(0.03, "shutdown-lock", "true");
        option(setup.founders().size() > 3 ? 0.3 : 0, "auto-tie-breaker", "true");
        option(setup.founders().size() > 3 ? 0.3 : 0, "last-man-standing", "true");
        if (dice.chance(0.6)) {
            lines.add("resource defaults resource-stickiness=" + dice.oneOf("1", "200", "200", "INFINITY"));
        }
    }

    private Top resource(String id) {
        Feature shape = dice.pick(Stream.of(Feature.GROUPS, Feature.CLONES, Feature.PROMOTABLE)
                .flatMap(one ->
                        Collections.nCopies(features.contains(one) && dominant.contains(one) ? 4 : 1, one).stream())
                .toList());
        if (!uses(shape, 0.6)) {
            primitive(id, SimulatedAgent.SERVICE, "");
            return new Top(id, false, false);
        }
        if (shape == Feature.GROUPS) {
            for (char member = 'a', last = (char) ('a' + dice.between(1, 2)); member <= last; member++) {
                primitive(id + member, SimulatedAgent.SERVICE, " --group " + id);
            }
            if (!features.contains(Feature.CLONES) || dice.chance(0.8) || setup.isReal()) {
                return new Top(id, false, false);
            }
            lines.add("clone create " + id + cloneOptions());
            return new Top(id + "-clone", true, false);
        }
        if (shape == Feature.CLONES) {
            primitive(id, SimulatedAgent.SERVICE, " clone" + cloneOptions());
            return new Top(id + "-clone", true, false);
        }
        boolean writesScores = dice.chance(0.6);
        primitive(id, writesScores ? SimulatedAgent.STATEFUL : SimulatedAgent.SERVICE, " promotable" + cloneOptions());
        if (!writesScores) {
            setup.members()
                    .forEach(node ->
                            lines.add("systole attribute set " + node + " master-" + id + "=" + dice.between(1, 100)));
        }
        return new Top(id + "-clone", true, true);
    }

    private String cloneOptions() {
        return dice.maybe(0.6, " interleave=true")
                + (uses(Feature.CLONE_OPTIONS, 0.6) ? " ordered=true" : "")
                + (uses(Feature.CLONE_OPTIONS, 0.3) ? dice.maybe(0.25, " notify=true") : "")
                + (uses(Feature.INSTANCE_LIMITS, 0.5) ? " clone-max=" + dice.oneOf("1", "1", "2") : "");
    }

    private void primitive(String id, String agent, String placement) {
        StringBuilder line = new StringBuilder("resource create " + id + " "
                + (setup.isReal() ? RealEvents.agent(setup, id, placement.startsWith(" clone")) : agent));
        line.append(" op monitor interval=4s").append(onFail("restart", "ignore", "block", "stop", "standby", "fence"));
        if (placement.startsWith(" promotable")) {
            line.append(" op monitor interval=3s role=Promoted").append(onFail("demote", "demote", "restart", "block"));
        }
        if (uses(Feature.ON_FAIL, 0.3)) {
            line.append(" op stop on-fail=block");
        }
        if (uses(Feature.ON_FAIL, 0.15)) {
            line.append(" op start on-fail=").append(dice.oneOf("block", "stop", "standby", "fence"));
        }
        String meta =
                (agent.equals(SimulatedAgent.SERVICE) && uses(Feature.MIGRATION, 0.6) ? " allow-migrate=true" : "")
                        + (uses(Feature.THRESHOLDS, 0.4) ? " migration-threshold=" + dice.between(1, 3) : "")
                        + (uses(Feature.THRESHOLDS, 0.15) ? " failure-timeout=30s" : "")
                        + (uses(Feature.CAPACITY, 0.2) ? " priority=" + dice.between(1, 9) : "");
        lines.add(line + (meta.isEmpty() ? "" : " meta" + meta) + placement);
        primitives.add(id);
    }

    private String onFail(String... responses) {
        return uses(Feature.ON_FAIL, 0.35) ? " on-fail=" + dice.oneOf(responses) : "";
    }

    /** A resource depends only on earlier ones, so there is no cycle. */
    private void relate(Top dependent, Top primary) {
        boolean promoted = primary.promotable() && !dependent.cloned() && dice.chance(0.8);
        boolean mayColocate = !dependent.cloned() || primary.cloned();
        boolean ordered = !mayColocate || !uses(Feature.LOOSE_CONSTRAINTS, 0.35);
        boolean set = !promoted && uses(Feature.SETS, 0.3);
        if (ordered) {
            String options =
                    uses(Feature.LOOSE_CONSTRAINTS, 0.3) ? dice.oneOf(" symmetrical=false", " kind=Optional") : "";
            lines.add(
                    set && options.isEmpty()
                            ? "constraint order set " + primary.id() + " " + dependent.id()
                            : "constraint order " + (promoted ? "promote " : "") + primary.id() + " then "
                                    + dependent.id() + options);
        }
        if (mayColocate && !(ordered && dice.chance(0.3))) {
            String score = ordered ? "INFINITY" : dice.oneOf("INFINITY", "100", "-100", "-INFINITY");
            boolean unpromoted = primary.promotable() && !dependent.cloned() && score.endsWith("100");
            String role = promoted ? "Promoted " : unpromoted ? "Unpromoted " : "";
            lines.add(
                    set && score.equals("INFINITY")
                            ? "constraint colocation set " + primary.id() + " " + dependent.id()
                            : "constraint colocation " + dependent.id() + " with " + role + primary.id() + " " + score);
        }
    }

    private void place(Top top) {
        String location = "constraint location " + top.id();
        if (uses(Feature.LOCATIONS, 0.5)) {
            lines.add(location + " prefers " + dice.pick(setup.members()) + "="
                    + dice.oneOf("50", "500", "500", "INFINITY", "-INFINITY"));
        }
        if (uses(Feature.CONNECTIVITY, 0.6)) {
            lines.add(location + " rule score=-INFINITY" + (top.promotable() ? dice.maybe(0.5, " role=Promoted") : "")
                    + " not_defined pingd or pingd lt 1");
        } else if (uses(Feature.RULES, 0.3)) {
            lines.add(location + " rule score=" + dice.oneOf("-INFINITY", "300") + " rack eq b");
        }
        if (uses(Feature.TICKETS, 0.5)) {
            String fence = setup.isReal() ? "stop" : "fence";
            lines.add("constraint ticket " + TICKET + " " + top.id() + " loss-policy="
                    + dice.oneOf("stop", "stop", "stop", "freeze", fence, top.promotable() ? "demote" : "stop"));
        }
    }

    private void capacities() {
        // A check of the network that loses its room to its own dependents would never come to rest.
        primitives.stream()
                .filter(id -> !id.equals("ping") && dice.chance(0.7))
                .forEach(id -> lines.add("crm_resource -r " + id + " --utilization -p cpu -v " + dice.between(1, 2)));
        setup.members().forEach(node -> lines.add("crm_attribute -N " + node + " -z -n cpu -v " + dice.between(2, 6)));
        lines.add("systole property set placement-strategy=" + dice.oneOf("utilization", "balanced", "minimal"));
    }
}
