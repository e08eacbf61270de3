package org.systole.cib.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport.Clone;
import org.systole.cib.report.ClusterReport.Group;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.ClusterReport.Place;
import org.systole.cib.view.AttributeLookup;
import org.systole.cib.view.CloneSet;

/** Reads resources and where they are. */
final class ResourceReader {
    private static final Predicate<String> ANY_NODE = node -> true;

    private final Element configuration;
    private final AttributeLookup attributes;
    private final boolean fencing;
    private final boolean maintenance;
    private final NodeReader nodes;
    private final UnaryOperator<String> notes;
    private final TreeSet<String> known = new TreeSet<>();
    /** By resource the node that was shut down and that it waits for. */
    private final Map<String, String> locks = new TreeMap<>();

    ResourceReader(
            Element configuration,
            AttributeLookup attributes,
            Map<String, String> options,
            NodeReader nodes,
            UnaryOperator<String> notes) {
        this.configuration = configuration;
        this.attributes = attributes;
        this.fencing = Booleans.isTrue(options.get("stonith-enabled"));
        this.maintenance = Booleans.isTrue(options.get("maintenance-mode"));
        this.nodes = nodes;
        this.notes = notes;
        if (Booleans.isTrue(options.getOrDefault("shutdown-lock", "false"))) {
            nodes.names().forEach(node -> nodes.resources(node).stream()
                    .filter(r -> !r.attribute("shutdown-lock", "0").equals("0"))
                    .forEach(r -> locks.put(r.id(), node)));
        }
    }

    List<Item> read() {
        List<Item> out = new ArrayList<>();
        for (Element resource : configuration.childOrEmpty("resources").children()) {
            switch (resource.name()) {
                case "primitive" -> out.add(primitive(List.of(resource), resource.id(), ANY_NODE));
                case "group" -> out.add(group(List.of(resource), ANY_NODE, ""));
                case "clone", "master" -> out.add(cloned(resource));
                case "bundle" -> {
                    if (!notes.apply("bundle").isEmpty()) { // else nothing is known of it
                        out.add(primitive(List.of(resource), resource.id(), ANY_NODE));
                    }
                }
                default -> {
                    // templates are not shown
                }
            }
        }
        out.addAll(orphans());
        return out;
    }

    private Group group(List<Element> path, Predicate<String> where, String number) {
        Element group = path.get(path.size() - 1);
        Meta meta = Meta.of(attributes, path);
        List<Instance> members = group.children("primitive")
                .map(m -> primitive(append(path, m), m.id() + number, where))
                .toList();
        return new Group(group.id(), managed(meta), disabled(meta), members);
    }

    private static List<Element> append(List<Element> path, Element last) {
        return Stream.concat(path.stream(), Stream.of(last)).toList();
    }

    private Item cloned(Element clone) {
        Element child = Stream.concat(clone.children("group"), clone.children("primitive"))
                .findFirst()
                .orElse(Element.of("primitive", "id", clone.id()));
        Meta meta = Meta.of(attributes, List.of(clone));
        boolean unique = CloneSet.isUnique(
                meta::get,
                Stream.concat(Stream.of(child), child.children("primitive"))
                        .map(member -> agent(member).split(":", 2)[0]));
        int max = number(meta.get("clone-max", ""), nodes.names().size());
        List<Group> copies = unique ? uniqueCopies(clone, child, max) : anonymousCopies(clone, child, max);
        boolean promotable = promotable(clone);
        String role = Meta.of(attributes, List.of(clone, child)).get("target-role", "");
        return new Clone(
                clone.id(),
                child.id(),
                child.name().equals("group"),
                promotable,
                unique,
                managed(meta),
                disabled(meta),
                promotable && role.matches("(?i)unpromoted|slave"),
                promotable
                        && !role.matches("(?i)unpromoted|slave|stopped")
                        && number(meta.get("promoted-max", meta.get("master-max", "")), 1) > 0,
                copies);
    }

    private boolean promotable(Element clone) {
        return clone.name().equals("master")
                || Meta.of(attributes, List.of(clone)).isTrue("promotable", false);
    }

    private static int number(String value, int otherwise) {
        return value.matches("[0-9]{1,6}") ? Integer.parseInt(value) : otherwise;
    }

    private List<Group> uniqueCopies(Element clone, Element child, int max) {
        List<Group> copies = new ArrayList<>();
        for (int i = 0; i < max; i++) {
            copies.add(copy(clone, child, ANY_NODE, ":" + i));
        }
        return copies;
    }

    /** An anonymous instance has no name of its own: there is one per node that runs it. */
    private List<Group> anonymousCopies(Element clone, Element child, int max) {
        List<Group> copies = new ArrayList<>();
        for (String node : nodes.names()) {
            Group copy = copy(clone, child, node::equals, "");
            if (copy.members().stream().anyMatch(Instance::active)) {
                copies.add(copy);
            }
        }
        while (copies.size() < max) {
            copies.add(copy(clone, child, node -> false, ""));
        }
        return copies;
    }

    private Group copy(Element clone, Element child, Predicate<String> where, String number) {
        if (child.name().equals("group")) {
            return group(List.of(clone, child), where, number);
        }
        Instance only =
                primitive(List.of(clone, child), child.id() + number, where).asCopy(promotable(clone));
        return new Group(child.id(), only.managed(), only.disabled(), List.of(only));
    }

    private Instance primitive(List<Element> path, String id, Predicate<String> where) {
        known.add(id);
        Element primitive = path.get(path.size() - 1);
        Meta meta = Meta.of(attributes, path);
        return instance(id, agent(primitive), meta, where, false);
    }

    private Instance instance(String id, String agent, Meta meta, Predicate<String> where, boolean orphaned) {
        List<Place> places = new ArrayList<>();
        boolean blocked = false;
        boolean unmanagedThere = false;
        String note = notes.apply(agent);
        if (agent.equals("ocf:pacemaker:remote") && !disabled(meta)) {
            nodes.connectionHost(id).ifPresent(host -> places.add(new Place(host, "Started", false, false, "")));
        }
        for (String node : nodes.withHistoryOf(id)) {
            if (!where.test(node) || !nodes.counts(node)) {
                continue;
            }
            Optional<FailureEffect> effect = nodes.failureEffect(node, id);
            Activity recorded = Activity.of(nodes.history(node, id));
            Activity activity = effect.map(recorded::correctedBy).orElse(recorded);
            if (activity.active()) {
                places.add(new Place(node, activity.role(), activity.failed(), nodes.unclean(node), activity.task()));
                blocked |= (activity.stopFailed() && !fencing)
                        || effect.filter(FailureEffect::blocked).isPresent();
                unmanagedThere |= nodes.inMaintenance(node);
            } else if (note.isEmpty()) {
                note = activity.note();
            }
        }
        blocked |= places.size() > 1 && meta.get("multiple-active", "").equals("block");
        return new Instance(
                id,
                agent,
                managed(meta) && !unmanagedThere,
                disabled(meta),
                orphaned,
                blocked,
                places,
                places.isEmpty() ? note : "",
                places.isEmpty() ? locks.getOrDefault(id, "") : "");
    }

    private boolean managed(Meta meta) {
        return !maintenance && meta.isTrue("is-managed", true) && !meta.isTrue("maintenance", false);
    }

    private static boolean disabled(Meta meta) {
        return meta.get("target-role", "").equalsIgnoreCase("stopped");
    }

    private String agent(Element resource) {
        if (resource.name().equals("bundle")) {
            return "bundle";
        }
        Element primitive =
                resource.attribute("template").flatMap(this::template).orElse(resource);
        String provider = primitive.attribute("provider", "");
        return primitive.attribute("class", "") + ":" + (provider.isEmpty() ? "" : provider + ":")
                + primitive.attribute("type", "");
    }

    private Optional<Element> template(String id) {
        return configuration
                .childOrEmpty("resources")
                .children("template")
                .filter(t -> t.id().equals(id))
                .findFirst();
    }

    /** Resources that are active although the configuration no longer has them. */
    private List<Item> orphans() {
        Map<String, String> agents = new TreeMap<>();
        for (String node : nodes.names()) {
            nodes.resources(node).stream()
                    .filter(r -> !known.contains(r.id()))
                    .forEach(r -> agents.put(r.id(), agent(r)));
        }
        Meta meta = Meta.none();
        return agents.entrySet().stream()
                .map(e -> instance(e.getKey(), e.getValue(), meta, ANY_NODE, true))
                .filter(Instance::active)
                .map(Item.class::cast)
                .toList();
    }
}
