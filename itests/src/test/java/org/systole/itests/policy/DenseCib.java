package org.systole.itests.policy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;

/**
 * A small CIB with many interacting constraints, which also name group members. Even seeds have colocations and
 * stickiness; odd seeds have orders, live migration and unmanaged resources.
 */
final class DenseCib {
    private final Draw draw;
    private final boolean ordering;
    private final Histories histories = new Histories();
    private final List<String> nodes;

    /** For each top-level resource, the ids that a constraint may use. The first is its own. */
    private final List<List<String>> ids = new ArrayList<>();

    private DenseCib(long seed) {
        draw = new Draw(seed, EnumSet.allOf(Feature.class));
        ordering = seed % 2 == 1;
        nodes = List.of("node1", "node2", "node3").subList(0, 2 + draw.below(2));
    }

    static Tag of(long seed) {
        return new DenseCib(seed).build();
    }

    private Tag build() {
        Tag cib = new Tag("cib", "validate-with", "pacemaker-3.7", "crm_feature_set", "3.16.1", "have-quorum", "1");
        cib.with("admin_epoch", "0").with("epoch", "1").with("num_updates", "0").with("execution-date", "1700000000");
        Tag configuration = cib.add("configuration");
        RandomCib.pair(
                configuration.add("crm_config").add("cluster_property_set", "id", "options"),
                "stonith-enabled",
                "false");
        for (String node : nodes) {
            configuration.child("nodes").add("node", "id", node, "uname", node);
            Tag state = cib.child("status").add("node_state", "id", node, "uname", node, "in_ccm", "true");
            histories.open(
                    node, state.with("crmd", "online").with("join", "member").with("expected", "member"));
        }
        List.of("a", "b", "c", "d")
                .subList(0, 2 + draw.below(3))
                .forEach(id -> configuration.child("resources").add(resource(id)));
        Collections.rotate(ids, draw.below(ids.size()));
        Tag constraints = configuration.add("constraints");
        for (int i = 0; i < ids.size(); i++) {
            constrain(constraints, i);
        }
        return cib;
    }

    private Tag resource(String id) {
        String kind = draw.any("primitive", "primitive", "primitive", "group", "group", "clone");
        List<String> names = new ArrayList<>(List.of(id));
        ids.add(names);
        List<String> active = draw.chance(75) ? List.of(draw.any(nodes)) : List.of();
        if (kind.equals("primitive")) {
            return primitive(id, active);
        }
        Tag parent = new Tag(kind, "id", id);
        if (kind.equals("clone")) {
            parent.add(primitive(id + 1, draw.chance(50) ? nodes : active));
            return parent;
        }
        int size = 2 + draw.below(2);
        for (int i = 1; i <= size; i++) {
            parent.add(primitive(id + i, draw.chance(90) ? active : List.of()));
            names.add(id + i);
        }
        return parent;
    }

    private Tag primitive(String id, List<String> active) {
        Tag primitive = new Tag("primitive", "id", id, "class", "ocf", "provider", "test", "type", "Dummy");
        Tag meta = primitive.add("meta_attributes", "id", id + "-meta");
        sometimes(meta, ordering ? 10 : 50, "resource-stickiness", draw.any("1", "30", "100", "INFINITY"));
        sometimes(meta, ordering ? 40 : 0, "allow-migrate", "true");
        sometimes(meta, ordering ? 8 : 4, "is-managed", "false");
        sometimes(meta, 6, "target-role", "Stopped");
        for (String node : nodes) {
            Histories.Subject subject = new Histories.Subject(id, "ocf:test:Dummy", node, "");
            histories.ended(new Histories.Done(subject, active.contains(node) ? "start" : "stop", 0, 0, 0));
            if (active.contains(node) && draw.chance(5)) {
                histories.ended(new Histories.Done(subject, "monitor", 10_000, 1, 0));
            }
        }
        return primitive;
    }

    private void sometimes(Tag set, int percent, String name, String value) {
        if (draw.chance(percent)) {
            RandomCib.pair(set, name, value);
        }
    }

    private String id(int resource) {
        return draw.chance(70) ? ids.get(resource).get(0) : draw.any(ids.get(resource));
    }

    /** A resource depends only on earlier ones, so there are no loops. */
    private void constrain(Tag constraints, int resource) {
        if (draw.chance(45)) {
            constraints
                    .add("rsc_location", "id", "location" + resource, "rsc", id(resource), "node", draw.any(nodes))
                    .with("score", draw.any("INFINITY", "-INFINITY", "-INFINITY", "50", "200"));
        }
        if (ordering && resource > 1 && draw.chance(25)) {
            anyOf(constraints.add("rsc_order", "id", "any" + resource), resource);
            return;
        }
        for (int earlier = 0; earlier < resource; earlier++) {
            if (draw.chance(120 / (resource + 1) + 10)) {
                relate(constraints, id(earlier), id(resource));
            }
        }
    }

    private void anyOf(Tag order, int resource) {
        Tag first = order.add("resource_set", "id", "first" + resource, "sequential", "false", "require-all", "false");
        ids.subList(0, resource).forEach(names -> first.add("resource_ref", "id", names.get(0)));
        order.add("resource_set", "id", "then" + resource).add("resource_ref", "id", id(resource));
    }

    private void relate(Tag constraints, String first, String then) {
        if (ordering) {
            constraints
                    .add("rsc_order", "id", first + "-then-" + then, "first", first, "then", then)
                    .with("kind", draw.chance(85) ? "Mandatory" : "Optional")
                    .with("symmetrical", Boolean.toString(draw.chance(80)));
        }
        if (!ordering || draw.chance(40)) {
            constraints
                    .add("rsc_colocation", "id", then + "-with-" + first, "rsc", then, "with-rsc", first)
                    .with(
                            "score",
                            ordering ? "INFINITY" : draw.any("INFINITY", "INFINITY", "-INFINITY", "100", "-100"));
        }
    }
}
