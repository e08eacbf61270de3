package org.systole.core.command.program;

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
import org.systole.core.command.session.Pairs;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.support.Booleans;

/**
 * Parameters of resources. An option for the cluster is recognised by its name even without {@code --meta}, and with
 * underscores and in any case, as Heartbeat's commands took it: {@code -p target_role -v stopped}.
 */
final class ResourceParameters {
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

    private ResourceParameters(Session session, String id, String given) throws Refusal {
        this.session = session;
        Parsed words = session.words();
        this.path = new ResourceTree(session.cib()).need(id);
        String modern = given.replace('_', '-').toLowerCase(Locale.ROOT);
        boolean isMeta =
                words.has("meta") || !words.has("utilization") && META.containsKey(modern) && !ownParameter(given);
        this.set = words.has("utilization") ? "utilization" : isMeta ? "meta_attributes" : "instance_attributes";
        this.name = isMeta && META.containsKey(modern) ? modern : given;
    }

    /** Whether the resource has a parameter of exactly that name already; then that one is meant. */
    private boolean ownParameter(String given) {
        return new Pairs(resource(), "instance_attributes", "").pair(given).isPresent();
    }

    private Element resource() {
        return ResourceTree.last(path);
    }

    private PairSelection in(Element owner) {
        return new PairSelection(session, owner, set, owner.id() + "-" + set, name);
    }

    private boolean reachesRelatives() {
        return set.equals("meta_attributes") && !session.words().has("force");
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

    static ExitCode set(Session session) throws Refusal, UsageError {
        if (session.words().has("nvpair") && !session.words().has("resource")) {
            return new PairById(session, session.words().need("nvpair"))
                    .set(session.words().need("parameter-value"));
        }
        ExitCode code = ExitCode.OK;
        String named = session.words().need("resource");
        for (String id : session.words().has("recursive") ? withDependents(session, named) : List.of(named)) {
            code = set(session, id);
        }
        return code;
    }

    /** The resource, and all that is to be where it is, on and on. */
    private static List<String> withDependents(Session session, String id) throws Refusal {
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

    private static ExitCode set(Session session, String id) throws Refusal, UsageError {
        ResourceParameters parameter =
                new ResourceParameters(session, id, session.words().need("set-parameter"));
        String value = parameter.checked(session.words()
                .value("parameter-value")
                .orElseThrow(() -> new UsageError("--set-parameter needs a value: add -v VALUE")));
        Element resource = parameter.owner();
        Element payload = Element.of(resource.name(), "id", resource.id())
                .and(parameter.in(resource).setter().apply(value));
        if (parameter.reachesRelatives()) {
            payload = parameter.memberChanges(resource, value).stream().reduce(payload, Element::and);
        }
        ExitCode code = parameter.in(resource).updateAsAgent(value)
                ? ExitCode.OK
                : session.change(Operation.MODIFY_OR_CREATE, payload);
        Element pair = payload.children().get(0).children().get(0);
        session.done(
                "Set '" + resource.id() + "' option: id=" + pair.id() + " name=" + parameter.name + " value=" + value);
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

    static ExitCode get(Session session) throws Refusal, UsageError {
        ResourceParameters parameter = new ResourceParameters(
                session, session.words().need("resource"), session.words().need("get-parameter"));
        session.println(parameter.effective());
        return ExitCode.OK;
    }

    /** The value in effect: an option may come from the group or clone around, or from the defaults. */
    private String effective() throws Refusal {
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
        List<String> names = new Pairs(resource(), set, "")
                .all().stream().map(p -> p.attribute("name", "")).toList();
        return names.isEmpty() ? "" : " Available: " + String.join(", ", names) + ".";
    }

    static ExitCode delete(Session session) throws Refusal, UsageError {
        if (session.words().has("nvpair") && !session.words().has("resource")) {
            return new PairById(session, session.words().need("nvpair")).delete();
        }
        ResourceParameters parameter = new ResourceParameters(
                session, session.words().need("resource"), session.words().need("delete-parameter"));
        Element owner = parameter.owner();
        List<Element> pairs = new ArrayList<>();
        boolean withMembers =
                parameter.reachesRelatives() && parameter.path.get(0).name().equals("group");
        for (Element resource :
                withMembers ? Stream.concat(Stream.of(owner), members(owner)).toList() : List.of(owner)) {
            parameter.in(resource).pair().ifPresent(pairs::add);
        }
        if (pairs.isEmpty()) {
            return session.unchanged("'" + parameter.resource().id() + "' has no '" + parameter.name
                    + "'; nothing to do." + parameter.there());
        }
        Element before = session.cib();
        ExitCode code = pairs.size() == 1
                ? session.change(
                        Operation.DELETE,
                        Element.of("nvpair", "id", pairs.get(0).id()))
                : session.change(Operation.PATCH, ConfigurationEdit.patch(before, without(before, pairs)));
        pairs.forEach(pair ->
                session.done("Deleted '" + owner.id() + "' option: id=" + pair.id() + " name=" + parameter.name));
        return code;
    }

    private static Element without(Element parent, List<Element> pairs) {
        return parent.mapChildren(child -> pairs.contains(child) ? null : without(child, pairs));
    }
}
