package org.systole.core.command.edit;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.cib.settings.Scope;
import org.systole.cib.settings.SettingsTable;
import org.systole.core.command.check.AgentNames;
import org.systole.core.command.session.Refusal;

/** What a shell can offer as the next argument of a configuration command. */
public record Completion(AgentCatalog agents, Draft draft) {
    private static final Set<String> KEYWORDS = Set.of("op", "meta", "clone", "promotable");

    /** What can follow these arguments of {@code systole}. Their assignments need no values. */
    public Collection<String> candidates(List<String> typed) throws Refusal {
        if (typed.equals(List.of("agent"))) {
            return concat(List.of("list", "describe"), agents.names(false));
        }
        if (typed.equals(List.of("agent", "describe"))) {
            return agentNames(false);
        }
        String keywords = String.join(" ", typed);
        if (keywords.matches("fence( (reboot|off|on|confirm|history|forget))?|attribute (list|set|delete)")) {
            return draft.resources().nodes();
        }
        if (keywords.matches("maintenance (on|off)")) {
            return concat(draft.resources().nodes(), draft.resources().ids());
        }
        ObjectType type = typed.isEmpty() ? null : ObjectType.all(agents).get(typed.get(0));
        if (type == null || typed.size() == 1) {
            return List.of();
        }
        String subcommand = typed.get(1);
        if (typed.size() == 2
                && subcommand.matches(
                        "update|delete|show|enable|disable|unset|remove.*|add|meta|(un)?manage|move|ban|clear|cleanup|refresh|restart")) {
            return type.ids(draft);
        }
        if (typed.get(typed.size() - 1).equals("--group")) {
            return new GroupType().ids(draft);
        }
        return switch (typed.get(0) + " " + subcommand) {
            case "resource create", "resource update", "stonith create", "stonith update" -> forResource(typed);
            case "property set" -> assignments(SettingsTable.names(Scope.CLUSTER));
            case "group create", "group update" ->
                typed.size() == 2 ? List.of() : draft.resources().primitives();
            case "clone create", "clone update" ->
                typed.size() == 2 ? draft.resources().ids() : assignments(SettingsTable.names(Scope.RESOURCE));
            case "constraint create" ->
                typed.size() == 2 ? ConstraintType.KINDS : forConstraint(typed.subList(2, typed.size()));
            case "constraint location", "constraint colocation", "constraint order" ->
                forConstraint(typed.subList(1, typed.size()));
            default -> List.of();
        };
    }

    private Collection<String> forConstraint(List<String> typed) {
        if (typed.get(0).equals("location") && typed.size() > 1) {
            return typed.size() == 2
                    ? List.of("prefers", "avoids")
                    : draft.resources().nodes();
        }
        String keyword = typed.get(0).equals("order") ? "then" : "with";
        List<String> resources = draft.resources().ids();
        return resources.contains(typed.get(typed.size() - 1)) && !typed.contains(keyword)
                ? List.of(keyword)
                : resources;
    }

    private Collection<String> forResource(List<String> typed) throws Refusal {
        boolean fenceDevice = typed.get(0).equals("stonith");
        boolean creates = typed.get(1).equals("create");
        if (creates && typed.size() < 4) {
            return typed.size() == 3 ? agentNames(fenceDevice) : List.of();
        }
        if (typed.get(typed.size() - 1).equals("op")) {
            return List.of("monitor", "start", "stop", "promote", "demote");
        }
        String clause = typed.stream().skip(3).filter(KEYWORDS::contains).reduce("", (earlier, later) -> later);
        if (!clause.isEmpty()) {
            return assignments(SettingsTable.names(clause.equals("op") ? Scope.OPERATION : Scope.RESOURCE));
        }
        String name = creates
                ? typed.get(3)
                : ResourceType.agentOf(draft, draft.resources().resource(typed.get(2)));
        SortedSet<String> parameters = new TreeSet<>(fenceDevice ? SettingsTable.names(Scope.DEVICE) : Set.of());
        for (String agent : AgentNames.matching(name, agents.names(fenceDevice))) {
            agents.describe(agent).ifPresent(description -> parameters.addAll(description.parameterNames()));
        }
        typed.stream()
                .filter(argument -> argument.contains("="))
                .forEach(argument -> parameters.remove(argument.split("=", 2)[0]));
        return concat(assignments(parameters), List.of("op", "meta"));
    }

    private Collection<String> agentNames(boolean fenceDevices) {
        SortedSet<String> full = agents.names(fenceDevices);
        List<String> brief = full.stream()
                .filter(agent -> fenceDevices || agent.startsWith("ocf:"))
                .map(AgentNames::shortName)
                .toList();
        return fenceDevices ? brief : concat(full, brief);
    }

    private static List<String> assignments(Collection<String> names) {
        return names.stream().map(name -> name + "=").toList();
    }

    private static List<String> concat(Collection<String> first, Collection<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
