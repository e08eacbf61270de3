package org.systole.core.command.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.settings.Scope;
import org.systole.cib.settings.SettingsTable;
import org.systole.core.command.check.Mistake.Certainty;
import org.systole.core.command.check.Mistake.Kind;
import org.systole.core.console.PluginView;
import org.systole.support.Nearest;

/** Finds the names of settings, operations, nodes and notifiers that do not exist. */
final class NameCheck {
    private static final String NOTIFIER = "notifier ";
    private static final List<String> OPERATIONS = List.of(
            ("demote meta-data methods migrate_from migrate_to monitor notify promote reload reload-agent start status"
                            + " stop validate-all")
                    .split(" "));

    /** The scope of the settings in each section, except for those of operations. */
    private static final Map<String, Scope> SCOPES = Map.of(
            "crm_config", Scope.CLUSTER,
            "resources", Scope.RESOURCE,
            "rsc_defaults", Scope.RESOURCE,
            "op_defaults", Scope.OPERATION,
            "alerts", Scope.ALERT);

    private final Element configuration;
    private final PluginView plugins;
    private final List<Mistake> found = new ArrayList<>();

    private NameCheck(Element configuration, PluginView plugins) {
        this.configuration = configuration;
        this.plugins = plugins;
    }

    static List<Mistake> of(ProposedChange change, PluginView plugins) {
        return change.introduced(objects -> {
            NameCheck check = new NameCheck(change.after().childOrEmpty("configuration"), plugins);
            objects.children().forEach(section -> check.visit(section, "", SCOPES.get(section.name())));
            return check.found;
        });
    }

    private void visit(Element element, String owner, Scope scope) {
        switch (element.name()) {
            case "cluster_property_set", "meta_attributes" -> element.children("nvpair")
                    .filter(pair -> scope != null)
                    .forEach(pair -> setting(pair, owner, scope));
            case "op" -> {
                element.attribute("name")
                        .filter(name -> !OPERATIONS.contains(name))
                        .ifPresent(name -> unknown(
                                Kind.OPERATION,
                                element,
                                owner,
                                "operation",
                                name,
                                OPERATIONS,
                                "use one of " + String.join(", ", OPERATIONS) + "."));
                element.children().forEach(child -> visit(child, owner, Scope.OPERATION));
            }
            case "rsc_location", "fencing-level" -> nodesIn(element).forEach(name -> node(element, name));
            default -> {
                if (element.name().equals("alert")) {
                    notifier(element);
                }
                String next =
                        element.name().equals("operations") || element.id().isEmpty() ? owner : element.id();
                element.children().forEach(child -> visit(child, next, scope));
            }
        }
    }

    private void setting(Element pair, String owner, Scope scope) {
        pair.attribute("name")
                .filter(name -> SettingsTable.find(scope, name).isEmpty())
                .ifPresent(name -> unknown(
                        Kind.SETTING,
                        pair,
                        owner,
                        scope.noun(),
                        name,
                        SettingsTable.names(scope),
                        "see docs/reference/options.md."));
    }

    private static Stream<String> nodesIn(Element object) {
        return Stream.concat(
                Stream.of("node", "target").flatMap(name -> object.attribute(name).stream()),
                object.descendants()
                        .filter(part -> part.attribute("attribute", "").equals("#uname")
                                && part.attribute("operation", "").matches("eq|ne")
                                && part.attribute("value-source", "literal").equals("literal"))
                        .flatMap(expression -> expression.attribute("value").stream()));
    }

    /** A file is often applied before all of its nodes have joined, and the names of nodes resemble each other. */
    private void node(Element object, String name) {
        SortedSet<String> nodes = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        configuration.childOrEmpty("nodes").children("node").forEach(n -> nodes.add(n.attribute("uname", n.id())));
        if (!nodes.contains(name)) {
            configuration
                    .childOrEmpty("resources")
                    .children("primitive")
                    .filter(primitive -> AgentNames.of(primitive).equals(AgentCheck.REMOTE))
                    .forEach(primitive -> nodes.add(primitive.id()));
        }
        if (!nodes.contains(name)) {
            boolean misspelled = Nearest.to(name, nodes).isPresent() && !NameSeries.continues(name, nodes);
            boolean inRule = object.attribute("node").isEmpty()
                    && object.attribute("target").isEmpty();
            found.add(new Mistake(
                    Kind.NODE,
                    misspelled ? Certainty.HIGH : inRule ? Certainty.LOW : Certainty.MEDIUM,
                    object.id(),
                    object.location(),
                    "There is no node '" + name + "'; " + Nearest.hint(name, nodes, "see systole status.")));
        }
    }

    private void notifier(Element alert) {
        String path = alert.attribute("path", "");
        String type = path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf(':')) + 1);
        SortedSet<String> types = plugins.plugins().stream()
                .flatMap(plugin -> plugin.copies().stream())
                .flatMap(copy -> copy.services().stream())
                .filter(service -> service.startsWith(NOTIFIER))
                .map(service -> service.substring(NOTIFIER.length()))
                .collect(Collectors.toCollection(TreeSet::new));
        if (!path.startsWith("/") && !types.isEmpty() && !types.contains(type)) {
            found.add(new Mistake(
                    Kind.NOTIFIER,
                    Nearest.to(type, types).isPresent() ? Certainty.HIGH : Certainty.LOW,
                    alert.id(),
                    alert.location(),
                    "No node has the notifier '" + type + "'; "
                            + Nearest.hint(
                                    type,
                                    types,
                                    "use " + String.join(", ", types) + ", or the absolute path of a program.")));
        }
    }

    private void unknown(
            Kind kind, Element at, String owner, String noun, String name, Collection<String> known, String remedy) {
        found.add(new Mistake(
                kind,
                Nearest.to(name, known).isPresent() ? Certainty.HIGH : Certainty.MEDIUM,
                owner,
                at.location(),
                "There is no " + noun + " '" + name + "'; " + Nearest.hint(name, known, remedy)));
    }
}
