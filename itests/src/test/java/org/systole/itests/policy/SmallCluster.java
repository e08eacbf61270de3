package org.systole.itests.policy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the CIB of a cluster of three online nodes, whose operations are recorded in chronological order. */
final class SmallCluster {
    static final List<String> NODES = List.of("node1", "node2", "node3");

    /** The kinds of top-level resource. */
    enum Kind {
        PRIMITIVE,
        GROUP,
        CLONE,
        CLONED_GROUP,
        PROMOTABLE
    }

    /** A top-level resource and its primitives. */
    record Resource(Tag element, Kind kind, List<Tag> primitives) {
        String id() {
            return element.get("id");
        }
    }

    private final Tag cib = new Tag("cib", "validate-with", "pacemaker-3.7", "crm_feature_set", "3.16.1");
    private final Tag configuration = cib.add("configuration");
    private final Histories histories = new Histories();
    private final Map<String, Tag> states = new LinkedHashMap<>();
    private long time = Histories.LONG_AGO;

    SmallCluster(boolean fencing) {
        cib.with("admin_epoch", "0").with("epoch", "1").with("num_updates", "0");
        cib.with("have-quorum", "1").with("execution-date", "1700000000");
        Tag options = configuration.add("crm_config").add("cluster_property_set", "id", "options");
        RandomCib.pair(options, "stonith-enabled", Boolean.toString(fencing));
        for (String node : NODES) {
            configuration.child("nodes").add("node", "id", node, "uname", node);
            Tag state = cib.child("status").add("node_state", "id", node, "uname", node, "in_ccm", "true");
            states.put(node, state.with("crmd", "online").with("join", "member").with("expected", "member"));
            histories.open(node, state);
        }
        configuration.add("resources");
        configuration.add("constraints");
        if (fencing) {
            Tag device = configuration.child("resources").add("primitive", "id", "power", "class", "stonith");
            meta(device.with("type", "fence_test"), "target-role", "Stopped");
        }
    }

    Tag cib() {
        return cib;
    }

    /** Adds a resource that runs on the given nodes. A promotable clone is promoted on the first of them. */
    Resource add(String id, Kind kind, List<String> active) {
        Resource resource = define(id, kind);
        for (Tag primitive : resource.primitives()) {
            for (String node : NODES) {
                record(primitive.get("id"), node, active.contains(node) ? "start" : "stop", 0);
                if (kind == Kind.PROMOTABLE && active.indexOf(node) == 0) {
                    record(primitive.get("id"), node, "promote", 0);
                    histories.attribute(node, "master-" + primitive.get("id"), "10");
                }
            }
        }
        if (resource.element().name().equals("clone")) {
            meta(resource.element(), "clone-max", Integer.toString(Math.max(1, active.size())));
        }
        return resource;
    }

    /** Adds a resource without any history. */
    Resource define(String id, Kind kind) {
        Tag parent = configuration.child("resources");
        if (kind != Kind.PRIMITIVE && kind != Kind.GROUP) {
            parent = parent.add("clone", "id", id);
            meta(parent, "promotable", Boolean.toString(kind == Kind.PROMOTABLE));
        }
        boolean grouped = kind == Kind.GROUP || kind == Kind.CLONED_GROUP;
        if (grouped) {
            parent = parent.add("group", "id", kind == Kind.GROUP ? id : id + "-group");
        }
        List<Tag> primitives = new ArrayList<>();
        for (int i = 1; i <= (grouped ? 2 : 1); i++) {
            Tag primitive = parent.add("primitive", "id", kind == Kind.PRIMITIVE ? id : id + i);
            primitives.add(
                    primitive.with("class", "ocf").with("provider", "test").with("type", "Dummy"));
        }
        List<Tag> all = configuration.child("resources").children();
        return new Resource(all.get(all.size() - 1), kind, primitives);
    }

    static void meta(Tag resource, String name, String value) {
        RandomCib.pair(resource.child("meta_attributes").with("id", resource.get("id") + "-meta"), name, value);
    }

    Tag constraint(String element, String... attributes) {
        Tag constraints = configuration.child("constraints");
        return constraints
                .add(element, attributes)
                .with("id", "constraint" + constraints.children().size());
    }

    void locate(Resource resource, String node, String score) {
        constraint("rsc_location", "rsc", resource.id(), "node", node, "score", score);
    }

    /** Makes the node unclean. */
    void lose(String node) {
        states.get(node).with("in_ccm", "false").with("crmd", "offline").with("join", "down");
    }

    void countFailure(String resource, String node, String task, int interval) {
        histories.failed(node, resource, task, interval, "1");
    }

    /** Records a finished operation, and returns its entries. A monitor is a recurring one. */
    List<Tag> record(String resource, String node, String task, int exitCode) {
        Histories.Subject subject = new Histories.Subject(resource, "ocf:test:Dummy", node, "");
        List<Tag> entries =
                histories.ended(new Histories.Done(subject, task, task.equals("monitor") ? 10_000 : 0, exitCode, 0));
        time += 10;
        entries.forEach(entry -> entry.with("last-rc-change", Long.toString(time)));
        return entries;
    }

    /** Records one half of a live migration, on the node that executes it. */
    List<Tag> recordMigration(String resource, String task, String source, String target, int exitCode) {
        List<Tag> entries = record(resource, task.equals("migrate_to") ? source : target, task, exitCode);
        entries.forEach(entry -> entry.with("migrate_source", source).with("migrate_target", target));
        return entries;
    }

    /** Records a complete live migration, and returns the entry of its {@code migrate_from}. */
    Tag migrate(String resource, String source, String target) {
        recordMigration(resource, "migrate_to", source, target, 0);
        Tag arrival =
                recordMigration(resource, "migrate_from", source, target, 0).get(0);
        record(resource, source, "stop", 0);
        return arrival;
    }
}
