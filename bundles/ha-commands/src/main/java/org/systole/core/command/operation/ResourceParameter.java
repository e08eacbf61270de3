package org.systole.core.command.operation;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.view.AttributeLookup;
import org.systole.cib.view.Colocation;
import org.systole.cib.view.Configuration;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.support.Booleans;

/**
 * Reads, sets and deletes a parameter, meta attribute or utilization attribute of a resource. The name of a meta
 * attribute may have underscores and any case, as in Heartbeat's {@code target_role}.
 */
public final class ResourceParameter {
    /** Options for the cluster, and the words some of them allow. */
    private static final Map<String, List<String>> META = new TreeMap<>();

    static {
        META.put("target-role", List.of("Stopped", "Started", "Unpromoted", "Promoted"));
        META.put("is-managed", List.of("true", "false"));
        META.put("failure-retry", List.of("true", "false"));
        META.put("maintenance", List.of("true", "false"));
        META.put("multiple-active", List.of("block", "stop_only", "stop_start", "stop_unexpected"));
        META.put("requires", List.of("nothing", "quorum", "fencing", "unfencing"));
        for (String name : List.of(
                "resource-stickiness",
                "priority",
                "migration-threshold",
                "failure-timeout",
                "allow-migrate",
                "clone-max",
                "clone-node-max",
                "promoted-max",
                "promoted-node-max",
                "globally-unique",
                "interleave",
                "ordered",
                "notify",
                "promotable",
                "restart-type",
                "critical",
                "allow-unhealthy-nodes")) {
            META.put(name, List.of());
        }
    }

    private final Session session;
    private final List<Element> path;
    private final String set;
    private final String name;
    private final PairFilter filter;

    public enum Kind {
        META,
        UTILIZATION,
        /** A meta attribute if it has the name of one, unless the resource has a parameter of exactly that name. */
        BY_NAME
    }

    public ResourceParameter(Session session, String id, Kind kind, String given, PairFilter filter) throws Refusal {
        this.session = session;
        this.filter = filter;
        this.path = new ResourceTree(session.cib()).need(id);
        String modern = given.replace('_', '-').toLowerCase(Locale.ROOT);
        boolean isMeta =
                kind == Kind.META || (kind == Kind.BY_NAME && META.containsKey(modern) && !ownParameter(given));
        this.set = kind == Kind.UTILIZATION ? "utilization" : isMeta ? "meta_attributes" : "instance_attributes";
        this.name = isMeta && META.containsKey(modern) ? modern : given;
    }

    private boolean ownParameter(String given) throws Refusal {
        return PairSelection.ofResource(session, resource(), "instance_attributes", given, PairFilter.NONE)
                .withinGeneralSets()
                .pair()
                .isPresent();
    }

    private Element resource() {
        return ResourceTree.last(path);
    }

    private PairSelection in(Element owner) {
        return PairSelection.ofResource(session, owner, set, name, filter);
    }

    private boolean reachesRelatives() {
        return set.equals("meta_attributes") && !session.isForced();
    }

    /** A clone and its only member are one service, so the attribute is changed where it is, or else on the clone. */
    private Element owner() {
        Element own = resource();
        if (!reachesRelatives()) {
            return own;
        }
        if (path.size() == 2 && path.get(0).name().matches("clone|master")) {
            return in(own).matches().isEmpty() ? path.get(0) : own;
        }
        return members(own)
                .filter(member -> own.name().matches("clone|master")
                        && member.name().equals("primitive")
                        && !in(member).matches().isEmpty())
                .findFirst()
                .orElse(own);
    }

    private static Stream<Element> members(Element parent) {
        return parent.children().stream().filter(child -> child.name().matches("primitive|group"));
    }

    /** A member's own value would override that of its group or clone, so it is changed too. */
    private List<Element> memberChanges(Element parent, String value) throws Refusal {
        List<Element> changes = new ArrayList<>();
        for (Element member : members(parent).toList()) {
            List<Element> parts = memberChanges(member, value);
            if (in(member).pair().isPresent()) {
                parts.add(in(member).setter().apply(value));
            }
            if (!parts.isEmpty()) {
                changes.add(Element.of(member.name(), "id", member.id()).withChildren(parts));
            }
        }
        return changes;
    }

    /** The resource, and all that is to be where it is, on and on. */
    public static List<String> withDependents(Session session, String id) throws Refusal {
        Set<String> all = new LinkedHashSet<>(List.of(
                ResourceTree.last(new ResourceTree(session.cib()).need(id)).id()));
        List<Colocation> links = Configuration.of(session.cib()).colocations();
        while (all.addAll(links.stream()
                .filter(c -> all.contains(c.primary().value()))
                .map(c -> c.dependent().value())
                .toList())) {
            // until nothing new is found
        }
        return List.copyOf(all);
    }

    public ExitCode set(String asked) throws Refusal, UsageError {
        String value = checked(asked);
        Element resource = owner();
        Element payload = in(resource).payload(value);
        if (reachesRelatives()) {
            payload = memberChanges(resource, value).stream().reduce(payload, Element::and);
        }
        ExitCode code =
                in(resource).updateAsAgent(value) ? ExitCode.OK : session.change(Operation.MODIFY_OR_CREATE, payload);
        Element pair = payload.children().get(0).children().get(0);
        session.done("Set '" + resource.id() + "' option: id=" + pair.id() + " name=" + name + " value=" + value);
        return code;
    }

    /** The value as the configuration spells it. */
    private String checked(String value) throws UsageError {
        List<String> allowed = set.equals("meta_attributes") ? META.getOrDefault(name, List.of()) : List.of();
        if (allowed.isEmpty()) {
            return value;
        }
        String meant = modern(value);
        Optional<String> found =
                allowed.stream().filter(a -> a.equalsIgnoreCase(meant)).findFirst();
        return found.orElseThrow(
                () -> new UsageError(name + " cannot be '" + value + "'; valid values: " + String.join(", ", allowed)));
    }

    /** Roles had other names once, and truth has many. */
    private static String modern(String value) {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "master" -> "Promoted";
            case "slave" -> "Unpromoted";
            default -> Booleans.parse(value).map(String::valueOf).orElse(value);
        };
    }

    /** The value in effect: an option may come from the group or clone around, or from the defaults. */
    public String effective() throws Refusal {
        AttributeLookup lookup = new AttributeLookup(
                session.cib().childOrEmpty("configuration"), session.snapshot().evaluationTime());
        return Optional.ofNullable(
                        (set.equals("meta_attributes") ? lookup.meta(path) : lookup.inherited(path, set)).get(name))
                .or(() -> in(resource()).matches().stream()
                        .filter(match ->
                                match.descendants().anyMatch(part -> part.name().equals("expression")))
                        .findFirst()
                        .flatMap(match -> match.childOrEmpty("nvpair").attribute("value")))
                .orElseThrow(() -> new Refusal(
                        ExitCode.NO_SUCH_OBJECT,
                        "'" + resource().id() + "' has no "
                                + set.replace('_', ' ').replaceFirst("s$", "") + " '" + name + "'." + there()));
    }

    private String there() {
        List<String> names = in(resource()).generalSets().stream()
                .flatMap(one -> one.children("nvpair"))
                .map(p -> p.attribute("name", ""))
                .toList();
        return names.isEmpty() ? "" : " Available: " + String.join(", ", names) + ".";
    }

    public ExitCode delete() throws Refusal {
        Element owner = owner();
        List<Element> pairs = new ArrayList<>();
        boolean withMembers = reachesRelatives() && path.get(0).name().equals("group");
        for (Element resource :
                withMembers ? Stream.concat(Stream.of(owner), members(owner)).toList() : List.of(owner)) {
            in(resource).pair().ifPresent(pairs::add);
        }
        if (pairs.isEmpty()) {
            return session.unchanged("'" + resource().id() + "' has no '" + name + "'; nothing to do." + there());
        }
        Element before = session.cib();
        ExitCode code = pairs.size() == 1
                ? session.delete("nvpair", pairs.get(0).id())
                : session.change(Operation.PATCH, ConfigurationEdit.patch(before, without(before, pairs)));
        pairs.forEach(pair -> session.done("Deleted '" + owner.id() + "' option: id=" + pair.id() + " name=" + name));
        return code;
    }

    private static Element without(Element parent, List<Element> pairs) {
        return parent.mapChildren(child -> pairs.contains(child) ? null : without(child, pairs));
    }
}
