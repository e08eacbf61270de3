package org.systole.itests.policy;

import static org.systole.itests.policy.SmallCluster.NODES;
import static org.systole.itests.policy.SmallCluster.meta;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.systole.itests.policy.SmallCluster.Kind;
import org.systole.itests.policy.SmallCluster.Resource;

/**
 * Variations of situations that need several coinciding conditions, which the other generators almost never produce.
 * Consecutive seeds take the situations in turn.
 */
final class SituationCib {
    private enum Situation {
        ANY_OF_SET,
        OLD_MIGRATION_FAILURE,
        ORDERED_MIGRATIONS,
        RELOAD_AFTER_MIGRATION,
        IGNORED_FAILURE,
        CROWDED_CLONE,
        ORDERED_STOPS
    }

    private final Draw draw;
    private final SmallCluster cluster;

    private SituationCib(int seed) {
        draw = new Draw(seed, EnumSet.allOf(Feature.class));
        cluster = new SmallCluster(situation(seed) == Situation.ORDERED_STOPS);
    }

    private static Situation situation(int seed) {
        return Situation.values()[seed % Situation.values().length];
    }

    static String name(int seed) {
        return situation(seed).name().toLowerCase(Locale.ROOT).replace('_', '-') + "-" + seed;
    }

    static Tag of(int seed) {
        SituationCib generator = new SituationCib(seed);
        Consumer<SituationCib> builder = switch (situation(seed)) {
            case ANY_OF_SET -> SituationCib::anyOfSet;
            case OLD_MIGRATION_FAILURE -> SituationCib::oldMigrationFailure;
            case ORDERED_MIGRATIONS -> SituationCib::orderedMigrations;
            case RELOAD_AFTER_MIGRATION -> SituationCib::reloadAfterMigration;
            case IGNORED_FAILURE -> SituationCib::ignoredFailure;
            case CROWDED_CLONE -> SituationCib::crowdedClone;
            case ORDERED_STOPS -> SituationCib::orderedStops;
        };
        builder.accept(generator);
        return generator.cluster.cib();
    }

    private Kind anyKind() {
        return draw.any(List.of(Kind.PRIMITIVE, Kind.PRIMITIVE, Kind.GROUP, Kind.GROUP, Kind.CLONE, Kind.PROMOTABLE));
    }

    /** Adds a resource that runs on one node and prefers it. */
    private Resource running(String id, Kind kind, String node) {
        Resource resource = cluster.add(id, kind, List.of(node));
        cluster.locate(resource, node, "100");
        return resource;
    }

    private void anyOfSet() {
        Tag order = cluster.constraint("rsc_order", "symmetrical", draw.any("false", "false", "true"));
        Tag set = order.add("resource_set", "id", "any", "require-all", "false");
        set.with("sequential", draw.any("true", "true", "false"));
        for (String id : List.of("b", "c")) {
            Resource member = running(id, anyKind(), "node1");
            set.add("resource_ref", "id", id);
            if (draw.chance(id.equals("c") ? 80 : 25)) {
                meta(member.element(), "target-role", "Stopped");
            } else if (draw.chance(30)) {
                cluster.locate(member, "node1", "-INFINITY");
            }
        }
        cluster.add("a", anyKind(), draw.chance(80) ? List.of("node2") : List.of());
        order.add("resource_set", "id", "then").add("resource_ref", "id", "a");
    }

    private void oldMigrationFailure() {
        Resource guest = cluster.add("vm", draw.any(List.of(Kind.PRIMITIVE, Kind.GROUP, Kind.CLONE)), List.of("node1"));
        meta(guest.element(), "allow-migrate", "true");
        meta(guest.element(), "resource-stickiness", "100");
        String id = guest.primitives().get(0).get("id");
        String task = draw.any("migrate_to", "migrate_to", "migrate_from", "monitor", "start");
        if (task.equals("migrate_to")) {
            cluster.recordMigration(id, task, "node1", draw.any("node2", "node3"), 1);
        } else if (task.equals("migrate_from")) {
            cluster.recordMigration(id, task, "node2", "node1", 1);
        } else {
            cluster.record(id, "node1", task, 1);
        }
        cluster.record(id, "node1", "stop", 0);
        cluster.record(id, "node2", "stop", 0);
        cluster.record(id, "node3", "stop", 0);
        cluster.record(id, "node2", "start", 0);
        cluster.migrate(id, "node2", "node1");
        if (draw.chance(25)) {
            cluster.countFailure(id, "node1", task, task.equals("monitor") ? 10_000 : 0);
        }
        if (draw.chance(30)) {
            cluster.locate(guest, "node1", "-INFINITY");
        }
    }

    private void orderedMigrations() {
        List<String> ids = List.of("a", "b", "c").subList(0, draw.chance(75) ? 2 : 3);
        for (String id : ids) {
            Resource resource = running(id, draw.chance(80) ? Kind.GROUP : Kind.PRIMITIVE, "node1");
            resource.primitives().forEach(p -> meta(p, "allow-migrate", Boolean.toString(draw.chance(95))));
            if (draw.chance(95)) {
                cluster.locate(resource, "node1", "-INFINITY");
            }
        }
        for (int i = 1; i < ids.size(); i++) {
            order(ids.get(i - 1), ids.get(i))
                    .with("kind", draw.chance(85) ? "Mandatory" : "Optional")
                    .with("symmetrical", Boolean.toString(draw.chance(85)));
            if (draw.chance(50)) {
                cluster.constraint("rsc_colocation", "rsc", ids.get(i), "with-rsc", ids.get(i - 1))
                        .with("score", draw.any("INFINITY", "INFINITY", "-INFINITY"));
            }
        }
    }

    /** One of the ways to say that one resource starts before, or stops after, another. */
    private Tag order(String first, String then) {
        if (draw.chance(25)) {
            return cluster.constraint("rsc_order", "first", then, "then", first, "first-action", "stop");
        }
        if (draw.chance(70)) {
            return cluster.constraint("rsc_order", "first", first, "then", then);
        }
        Tag order = cluster.constraint("rsc_order");
        order.add("resource_set", "id", "before-" + then, "require-all", draw.any("true", "false"))
                .add("resource_ref", "id", first);
        order.add("resource_set", "id", "after-" + first).add("resource_ref", "id", then);
        return order;
    }

    private void reloadAfterMigration() {
        Resource guest = cluster.add("vm", draw.any(List.of(Kind.PRIMITIVE, Kind.GROUP, Kind.CLONE)), List.of("node1"));
        meta(guest.element(), "allow-migrate", "true");
        meta(guest.element(), "resource-stickiness", "100");
        Tag primitive = guest.primitives().get(0);
        String id = primitive.get("id");
        if (draw.chance(50)) {
            reloadable(earlierEntry(id, "node2"), 70);
        }
        List<Tag> arrivals = guest.primitives().stream()
                .map(p -> cluster.migrate(p.get("id"), "node1", "node2"))
                .toList();
        reloadable(arrivals.get(0), 70);
        if (draw.chance(60)) {
            primitive.child("operations").add("op", "id", "monitor", "name", "monitor", "interval", "10s");
            cluster.record(id, "node2", "monitor", 0);
        }
        RandomCib.pair(
                primitive.add("instance_attributes", "id", "parameters"), draw.chance(90) ? "fake" : "state", "1");
        if (draw.chance(15)) {
            Tag operation =
                    primitive.child("operations").add("op", "id", "operation", "interval", "0", "timeout", "60s");
            operation.with("name", draw.any("start", "migrate_from", "migrate_from"));
            RandomCib.pair(operation.add("instance_attributes", "id", "own"), draw.any("fake", "state", "other"), "2");
        }
        if (draw.chance(10)) {
            cluster.locate(guest, "node2", "-INFINITY");
        }
    }

    /** A start, or a probe that found the resource, whose entry later operations have not replaced. */
    private Tag earlierEntry(String id, String node) {
        Tag entry = cluster.record(id, node, "start", 0).get(0).with("id", id + "_start_0");
        if (draw.chance(50)) {
            entry.with("id", id + "_last_failure_0").with("operation_key", id + "_monitor_0");
            entry.with("operation", "monitor")
                    .with("transition-key", entry.get("transition-key").replace(":1:0:", ":1:7:"));
        }
        return entry;
    }

    /** May record that only a change of the parameter "state" needs a restart. */
    private void reloadable(Tag entry, int percent) {
        if (draw.chance(percent)) {
            entry.with("op-force-restart", " state ").with("op-restart-digest", Histories.digest(new TreeMap<>()));
        }
    }

    private void ignoredFailure() {
        Resource resource = running("a", anyKind(), "node1");
        Tag primitive = draw.any(resource.primitives());
        String task = draw.any("monitor", "monitor", "monitor", "start");
        int interval = task.equals("monitor") ? 10_000 : 0;
        primitive
                .add("operations")
                .add("op", "id", "operation", "name", task, "interval", interval + "ms")
                .with("on-fail", "ignore");
        // The executor's status and the exit code: done, timed out, hard error, fatal error, agent missing.
        Map.Entry<String, Integer> result = draw.any(List.of(
                Map.entry("0", 1),
                Map.entry("0", 2),
                Map.entry("0", 5),
                Map.entry("0", 6),
                Map.entry("2", 1),
                Map.entry("5", 4),
                Map.entry("6", 6),
                Map.entry("7", 5),
                Map.entry("7", 5),
                Map.entry("7", 5)));
        cluster.record(primitive.get("id"), "node1", task, result.getValue())
                .forEach(entry -> entry.with("op-status", result.getKey()));
        if (draw.chance(60)) {
            cluster.countFailure(primitive.get("id"), "node1", task, interval);
        }
    }

    private void crowdedClone() {
        Resource clone = cluster.define("a", draw.any(List.of(Kind.CLONE, Kind.CLONED_GROUP, Kind.PROMOTABLE)));
        int instances = 2 + draw.below(3);
        meta(clone.element(), "globally-unique", "true");
        meta(clone.element(), "clone-max", Integer.toString(instances));
        meta(clone.element(), "clone-node-max", Integer.toString(instances));
        if (draw.chance(80)) {
            meta(clone.element(), "resource-stickiness", draw.any("0", "0", "0", "1", "100"));
        }
        for (int i = 0; i < instances; i++) {
            String home = draw.chance(85) ? "node1" : "node2";
            for (Tag primitive : clone.primitives()) {
                String id = primitive.get("id") + ":" + i;
                NODES.forEach(node -> cluster.record(id, node, node.equals(home) ? "start" : "stop", 0));
            }
        }
        for (String node : NODES) {
            if (draw.chance(node.equals("node3") ? 50 : 85)) {
                cluster.locate(
                        clone,
                        node,
                        node.equals("node3") ? draw.any("100", "-INFINITY") : draw.any("100", "100", "100", "50"));
            }
        }
    }

    private void orderedStops() {
        Resource first = running("a", anyKind(), "node1");
        Resource then = running("r", anyKind(), "node2");
        cluster.constraint("rsc_order", "first", first.id(), "first-action", "stop", "then", then.id())
                .with("then-action", draw.any("stop", "stop", "stop", "start"))
                .with("kind", draw.chance(85) ? "Mandatory" : "Optional")
                .with("symmetrical", draw.any("true", "false"));
        switch (draw.below(5)) {
            case 0 -> cluster.locate(first, "node1", "-INFINITY");
            case 1 -> meta(first.element(), "target-role", "Stopped");
            case 2 -> cluster.lose("node2");
            default -> cluster.lose("node1");
        }
    }
}
