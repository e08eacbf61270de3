package org.systole.cib.report;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.cib.report.ClusterReport.Bundle;
import org.systole.cib.report.ClusterReport.Clone;
import org.systole.cib.report.ClusterReport.Group;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.ClusterReport.Place;

/** The lines of resources in the text of {@code crm_mon}, {@code crm_resource} and {@code crm_simulate}. */
public final class ResourceText {
    private static final List<String> SETTLED = List.of("Promoted", "Started", "Unpromoted");

    private final Style style;
    private final Set<Show.Part> parts;

    /** The programs word the same states differently. */
    public enum Style {
        /** As Pacemaker 2.1. */
        CRM_MON,
        /** The same without the node of an instance. */
        CRM_RESOURCE,
        /** As Pacemaker 3, which names maintenance, and capitalizes the error of a probe. */
        CRM_SIMULATE
    }

    public ResourceText(Style style, Set<Show.Part> parts) {
        this.style = style;
        this.parts = Set.copyOf(parts);
    }

    /** The lines for a resource, the first at level 0. */
    public List<String> lines(Item item, boolean withInactive) {
        return item.accept(new Item.Visitor<>() {
            @Override
            public List<String> instance(Instance instance) {
                return List.of(line(instance));
            }

            @Override
            public List<String> group(Group group) {
                return ResourceText.this.group(group, withInactive);
            }

            @Override
            public List<String> clone(Clone clone) {
                return ResourceText.this.clone(clone, withInactive);
            }

            @Override
            public List<String> bundle(Bundle bundle) {
                return ResourceText.this.bundle(bundle);
            }
        });
    }

    private List<String> group(Group group, boolean withInactive) {
        List<String> lines = new ArrayList<>();
        long hidden = withInactive
                ? 0
                : group.members().stream().filter(m -> !m.active()).count();
        List<String> words = new ArrayList<>();
        if (hidden > 0) {
            words.add(hidden + (hidden == 1 ? " member" : " members") + " inactive");
        }
        words.addAll(service(group, group.disabled()));
        lines.add("* Resource Group: " + group.id() + group.number() + bracketed(words) + ":");
        if (parts.contains(Show.Part.BRIEF)) {
            lines.addAll(indented(counted(group.members(), true)));
            return lines;
        }
        group.members().stream().filter(m -> withInactive || m.active()).forEach(m -> lines.add("  " + line(m)));
        return lines;
    }

    /** A line for each type of resource and node: how many are active there, and of how many. */
    List<String> counted(List<Instance> instances, boolean withAll) {
        Map<String, Integer> all = new TreeMap<>();
        Map<String, TreeMap<String, Integer>> active = new TreeMap<>();
        for (Instance instance : instances) {
            all.merge(instance.agent(), 1, Integer::sum);
            Map<String, Integer> nodes = active.computeIfAbsent(instance.agent(), a -> new TreeMap<>());
            instance.places().forEach(p -> nodes.merge(p.node(), 1, Integer::sum));
        }
        List<String> lines = new ArrayList<>();
        active.forEach((agent, nodes) -> {
            String of = withAll ? "/" + all.get(agent) : "";
            nodes.forEach((node, count) -> lines.add("* " + count + of + "\t(" + agent + "):\tActive " + node));
            if (nodes.isEmpty() && withAll) {
                lines.add("* 0" + of + "\t(" + agent + "):\tActive");
            }
        });
        return lines;
    }

    private List<String> service(Item item, boolean disabled) {
        List<String> words = new ArrayList<>();
        if (disabled) {
            words.add("disabled");
        }
        if (!item.managed()) {
            words.add(unmanaged(item));
        }
        return words;
    }

    private String unmanaged(Item item) {
        return style == Style.CRM_SIMULATE && item.maintenance() ? "maintenance" : "unmanaged";
    }

    private static String bracketed(List<String> words) {
        return words.isEmpty() ? "" : " (" + String.join(", ", words) + ")";
    }

    private String kind(Clone clone) {
        List<String> words = new ArrayList<>();
        if (clone.promotable()) {
            words.add("promotable");
        }
        if (clone.unique()) {
            words.add("unique");
        }
        words.addAll(service(clone, clone.disabled() || clone.restrained()));
        return bracketed(words);
    }

    private List<String> bundle(Bundle bundle) {
        List<String> lines = new ArrayList<>();
        lines.add("* Container bundle" + (bundle.replicas().size() > 1 ? " set" : "") + ": " + bundle.id() + " ["
                + bundle.image() + "]" + bracketed(service(bundle, false)) + ":");
        bundle.replicas().forEach(replica -> lines.add("  " + line(replica.summary())));
        return lines;
    }

    private List<String> clone(Clone clone, boolean withInactive) {
        List<String> lines = new ArrayList<>();
        lines.add("* Clone Set: " + clone.id() + " [" + clone.child() + "]" + kind(clone) + ":");
        boolean each = clone.unique() || parts.contains(Show.Part.DETAIL);
        Map<String, Set<String>> byRole = new TreeMap<>();
        boolean incomplete = false;
        for (Group copy : clone.copies()) {
            List<Place> places =
                    copy.members().stream().flatMap(m -> m.places().stream()).toList();
            if (!each && uneventful(copy)) {
                boolean promoted = places.stream().allMatch(p -> p.role().equals("Promoted"));
                byRole.computeIfAbsent(
                                promoted ? "Promoted" : runningRole(clone),
                                role -> new TreeSet<>(clone.idleNodes().comparator()))
                        .add(places.get(0).node());
                continue;
            }
            incomplete |= copy.members().stream().noneMatch(Instance::orphaned);
            if (each
                    ? withInactive || !places.isEmpty()
                    : places.stream().anyMatch(p -> p.contact() != Place.Contact.LOST_GUEST)) {
                lines.addAll(indented(clone.ofGroup() ? group(copy, withInactive) : plain(copy)));
            }
        }
        byRole.forEach((role, nodes) -> lines.add(nodeList(role, nodes)));
        if (incomplete && withInactive && !each) {
            lines.addAll(stopped(clone));
        }
        return lines;
    }

    private static String runningRole(Clone clone) {
        return !clone.promotable() ? "Started" : clone.restrained() ? "Unpromoted (target-role)" : "Unpromoted";
    }

    private List<String> stopped(Clone clone) {
        boolean disabled = clone.disabled() || clone.copies().stream().allMatch(Group::disabled);
        Map<String, List<String>> byNote = new TreeMap<>();
        clone.idleNodes()
                .forEach((node, note) ->
                        byNote.computeIfAbsent(note, n -> new ArrayList<>()).add(node));
        List<String> lines = new ArrayList<>();
        byNote.forEach((note, nodes) ->
                lines.add(nodeList("Stopped" + (note.isEmpty() && disabled ? " (disabled)" : note(note)), nodes)));
        return lines;
    }

    private String note(String note) {
        if (note.isEmpty()) {
            return "";
        }
        return " (" + (style == Style.CRM_SIMULATE ? Character.toUpperCase(note.charAt(0)) + note.substring(1) : note)
                + ")";
    }

    private static String nodeList(String title, Collection<String> nodes) {
        return "  * " + title + ": [ " + String.join(" ", nodes) + " ]";
    }

    private static List<String> indented(List<String> lines) {
        return lines.stream().map(l -> "  " + l).toList();
    }

    private List<String> plain(Group copy) {
        return copy.members().stream().map(this::line).toList();
    }

    /** Whether a copy can be summed up with others because there is nothing to say about it. */
    private static boolean uneventful(Group copy) {
        return copy.nodes().size() == 1
                && copy.members().stream()
                        .allMatch(m -> m.managed()
                                && !m.blocked()
                                && !m.orphaned()
                                && !m.failed()
                                && m.places().size() == 1
                                && SETTLED.contains(m.role())
                                && m.places().get(0).contact() == Place.Contact.ONLINE);
    }

    /** The line for a primitive's instance. */
    private String line(Instance instance) {
        List<String> nodes = instance.nodes();
        String where = nodes.size() == 1 ? nodes.get(0) : instance.lockedTo();
        return head(instance)
                + state(instance)
                + (style == Style.CRM_MON ? "" : note(instance.note()))
                + (where.isEmpty() || style == Style.CRM_RESOURCE ? "" : " " + where)
                + flags(instance)
                + (nodes.size() > 1 && style != Style.CRM_RESOURCE ? " [ " + String.join(" ", nodes) + " ]" : "");
    }

    /** The line under a node. */
    static String onNode(Instance instance, Place place) {
        return head(instance) + (place.failed() ? "FAILED" : place.role());
    }

    private static String head(Instance instance) {
        return "* " + instance.id() + "\t(" + instance.agent() + "):\t " + (instance.orphaned() ? "ORPHANED " : "");
    }

    private static String state(Instance instance) {
        if (!instance.failed()) {
            return instance.role();
        }
        boolean promoted = instance.role().equals("Promoted");
        return "FAILED" + (promoted ? " Promoted" : "");
    }

    private String flags(Instance instance) {
        List<String> words = new ArrayList<>();
        if (style != Style.CRM_RESOURCE
                && instance.places().size() == 1
                && instance.places().get(0).unclean()) {
            words.add("UNCLEAN");
        }
        if (style != Style.CRM_RESOURCE && !instance.lockedTo().isEmpty()) {
            words.add("LOCKED");
        }
        instance.places().stream()
                .map(Place::task)
                .filter(t -> !t.isEmpty())
                .findFirst()
                .ifPresent(words::add);
        if (instance.disabled()) {
            words.add("disabled");
        } else if (instance.flags().contains(Instance.Flag.KEPT_UNPROMOTED)) {
            words.add("target-role:Unpromoted");
        }
        if (instance.blocked()) {
            words.add("blocked");
        } else if (!instance.managed()) {
            words.add(unmanaged(instance));
        }
        if (instance.flags().contains(Instance.Flag.FAILURE_IGNORED)) {
            words.add("failure ignored");
        }
        if (style == Style.CRM_MON && !instance.note().isEmpty()) {
            words.add(instance.note());
        }
        return bracketed(words);
    }
}
