package org.systole.itests.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * A configuration with its status, changed at random in one or two places as operators, failures and time change one.
 * The same document and seed give the same change.
 */
final class ChangedCib {
    private static final Set<String> RESOURCES = Set.of("primitive", "group", "clone", "master");

    private final Random random;
    private final Tag cib;

    private ChangedCib(Tag document, long seed) {
        this.random = new Random(seed * 7919 + document.xml().hashCode()); // other changes for other documents
        this.cib = document.without(t -> false); // a copy
    }

    /** The changed document; the given one stays as it is. */
    static Tag of(Tag document, long seed) {
        ChangedCib changed = new ChangedCib(document, seed);
        int left = 1 + changed.random.nextInt(2);
        for (int tries = 0; left > 0 && tries < 20; tries++) {
            left -= changed.change() ? 1 : 0;
        }
        return changed.cib;
    }

    /** Changes one thing; returns whether there was anything to change. */
    private boolean change() {
        return switch (random.nextInt(15)) {
            case 0 -> set("node", "instance_attributes", any("standby", "maintenance"), "true");
            case 1 -> vanishes();
            case 2 -> scores();
            case 3 -> forgets("constraints");
            case 4 -> option();
            case 5, 9, 10 -> meta();
            case 6 -> result();
            case 7 -> forgets("lrm_resources");
            case 8 -> failed();
            case 11 -> set("primitive", "instance_attributes", "changed", "yes");
            case 12 -> onFail();
            default -> constraint();
        };
    }

    private String any(String... values) {
        return values[random.nextInt(values.length)];
    }

    private Optional<Tag> any(List<Tag> tags) {
        return tags.isEmpty() ? Optional.empty() : Optional.of(tags.get(random.nextInt(tags.size())));
    }

    private List<Tag> all(String name) {
        return cib.descendants().stream().filter(t -> t.name().equals(name)).toList();
    }

    private List<Tag> resources() {
        return cib.descendants().stream()
                .filter(t -> RESOURCES.contains(t.name()))
                .toList();
    }

    private boolean set(String element, String set, String name, String value) {
        Optional<Tag> found = any(all(element));
        found.ifPresent(t -> set(t, set, name, value));
        return found.isPresent();
    }

    /** Gives a name in a set of the element another value, or adds it. */
    private static void set(Tag owner, String kind, String name, String value) {
        Optional<Tag> known = owner.children().stream()
                .filter(s -> s.name().equals(kind))
                .flatMap(s -> s.children().stream())
                .filter(p -> p.get("name").equals(name))
                .findFirst();
        if (known.isPresent()) {
            known.get().with("value", value);
            return;
        }
        Optional<Tag> present =
                owner.children().stream().filter(s -> s.name().equals(kind)).findFirst();
        Tag set = present.orElseGet(() -> new Tag(kind, "id", "changed-" + owner.get("id")));
        if (present.isEmpty()) {
            owner.children().add(0, set); // attributes come before what a resource is made of
        }
        set.add("nvpair", "id", "changed-" + owner.get("id") + "-" + name.replace('#', '.'), "name", name)
                .with("value", value);
    }

    /** A member is gone, and left cleanly or not. */
    private boolean vanishes() {
        Optional<Tag> state = any(all("node_state").stream()
                .filter(s -> !s.get("remote_node").equals("true"))
                .toList());
        boolean clean = random.nextBoolean();
        state.ifPresent(s -> {
            s.with("in_ccm", "false").with("crmd", "offline");
            s.with("join", clean ? "down" : "member").with("expected", clean ? "down" : "member");
            if (clean) {
                s.children().clear();
            }
        });
        return state.isPresent();
    }

    private boolean scores() {
        Optional<Tag> constraint = any(all("constraints").stream()
                .flatMap(c -> c.children().stream())
                .filter(c -> !c.get("score").isEmpty())
                .toList());
        constraint.ifPresent(c -> c.with("score", any("INFINITY", "-INFINITY", "100", "-100", "1", "0")));
        return constraint.isPresent();
    }

    private boolean forgets(String whole) {
        List<Tag> wholes =
                all(whole).stream().filter(w -> !w.children().isEmpty()).toList();
        Optional<Tag> some = any(wholes);
        some.ifPresent(w -> w.children().remove(random.nextInt(w.children().size())));
        return some.isPresent();
    }

    private boolean option() {
        if (random.nextInt(4) == 0) {
            cib.with("have-quorum", cib.get("have-quorum").equals("0") ? "1" : "0");
            return true;
        }
        String[] option = any(
                        "no-quorum-policy=freeze",
                        "no-quorum-policy=stop",
                        "no-quorum-policy=demote",
                        "no-quorum-policy=ignore",
                        "stonith-enabled=false",
                        "stonith-enabled=true",
                        "symmetric-cluster=false",
                        "maintenance-mode=true",
                        "placement-strategy=balanced",
                        "placement-strategy=utilization",
                        "stop-all-resources=true",
                        "start-failure-is-fatal=false")
                .split("=");
        return set("crm_config", "cluster_property_set", option[0], option[1]);
    }

    private boolean meta() {
        String[] meta = any(
                        "target-role=Stopped",
                        "target-role=Started",
                        "is-managed=false",
                        "resource-stickiness=0",
                        "resource-stickiness=100",
                        "resource-stickiness=INFINITY",
                        "migration-threshold=1",
                        "priority=10",
                        "allow-migrate=true",
                        "globally-unique=true",
                        "interleave=true",
                        "ordered=true",
                        "clone-max=2",
                        "clone-node-max=2")
                .split("=");
        boolean ofClones = Set.of("interleave", "globally-unique", "ordered", "clone-max", "clone-node-max")
                .contains(meta[0]);
        Optional<Tag> resource = any(resources().stream()
                .filter(r -> !ofClones || r.name().equals("clone") || r.name().equals("master"))
                .toList());
        resource.ifPresent(r -> set(r, "meta_attributes", meta[0], meta[1]));
        return resource.isPresent();
    }

    /** An operation ended otherwise, or has not ended. */
    private boolean result() {
        Optional<Tag> operation = any(all("lrm_rsc_op"));
        boolean last = operation.stream().anyMatch(o -> o.get("id").endsWith("_last_0"));
        boolean pending = last && random.nextInt(4) == 0; // of older histories nothing replaces the entry afterwards
        operation.ifPresent(o -> {
            String status = pending ? "-1" : o.get("op-status").isEmpty() ? "0" : o.get("op-status");
            String code = pending ? "193" : any("0", "1", "5", "6", "7", "8", "9");
            o.with("op-status", status).with("rc-code", code);
            if (pending) {
                o.with("call-id", "-1");
            }
            String magic = o.get("transition-magic");
            if (magic.contains(";")) {
                o.with("transition-magic", status + ":" + code + magic.substring(magic.indexOf(';')));
            }
        });
        return operation.isPresent();
    }

    private boolean onFail() {
        Optional<Tag> operation = any(
                all("op").stream().filter(o -> !o.get("name").equals("stop")).toList());
        operation.ifPresent(o -> o.with("on-fail", any("ignore", "block", "stop", "restart", "standby")));
        return operation.isPresent();
    }

    private boolean failed() {
        Optional<Tag> resource = any(all("primitive"));
        Optional<Tag> attributes = any(all("transient_attributes"));
        if (resource.isEmpty() || attributes.isEmpty()) {
            return false;
        }
        String operation = any("monitor_10000", "start_0", "stop_0");
        String count = "fail-count-" + resource.get().get("id") + "#" + operation;
        set(attributes.get(), "instance_attributes", count, any("1", "2", "INFINITY"));
        return true;
    }

    private boolean constraint() {
        List<Tag> tops = new ArrayList<>(all("resources").stream()
                .flatMap(r -> r.children().stream())
                .filter(r -> RESOURCES.contains(r.name()))
                .toList());
        Optional<Tag> constraints = any(all("constraints"));
        Optional<Tag> node = any(all("node"));
        if (constraints.isEmpty() || tops.isEmpty() || node.isEmpty()) {
            return false;
        }
        String one = tops.remove(random.nextInt(tops.size())).get("id");
        String id = "changed-" + random.nextInt(1_000_000);
        String other = tops.isEmpty() ? "" : any(tops).orElseThrow().get("id");
        Tag all = constraints.get();
        int kind = other.isEmpty() ? 0 : random.nextInt(3);
        if (kind == 0) {
            all.add("rsc_location", "id", id, "rsc", one, "node", node.get().get("uname"))
                    .with("score", any("INFINITY", "-INFINITY", "100", "-50"));
        } else if (kind == 1) {
            all.add("rsc_colocation", "id", id, "rsc", one, "with-rsc", other)
                    .with("score", any("INFINITY", "-INFINITY", "100", "-100"));
        } else {
            all.add("rsc_order", "id", id, "first", one, "then", other)
                    .with("kind", any("Mandatory", "Mandatory", "Optional", "Serialize"));
        }
        return true;
    }
}
