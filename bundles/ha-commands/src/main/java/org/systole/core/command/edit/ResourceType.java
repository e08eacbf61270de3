package org.systole.core.command.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.check.AgentNames;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.words.UsageError;
import org.systole.policy.Action;

/** {@code systole resource} and {@code systole stonith}: resources, or fence devices. */
record ResourceType(AgentCatalog agents, boolean fenceDevices) implements ObjectType {
    private static final String CLAUSES = "[PARAMETER=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...]";

    @Override
    public String noun() {
        return fenceDevices ? "fence device" : "resource";
    }

    @Override
    public List<Element> objects(Draft draft) {
        return draft.resourcesNamed("primitive", "group", "clone", "master", "bundle").stream()
                .filter(resource -> agentOf(draft, resource).startsWith(AgentCatalog.STONITH) == fenceDevices)
                .toList();
    }

    /** Empty for a group, a clone or a bundle. */
    static String agentOf(Draft draft, Element resource) {
        return AgentNames.of(resource.attribute("template")
                .flatMap(id -> draft.section("resources")
                        .children("template")
                        .filter(template -> template.id().equals(id))
                        .findFirst())
                .orElse(resource));
    }

    @Override
    public List<Subcommand> subcommands() {
        String placement = fenceDevices
                ? ""
                : "\n[clone|promotable [OPTION=VALUE...]] [--group GROUP [--before|--after RESOURCE]]";
        List<Subcommand> common = List.of(
                new Subcommand(
                        "create NAME AGENT " + CLAUSES + placement
                                + "\n[--disabled] [--no-default-ops] [--store-secrets]",
                        "create one",
                        this::create),
                new Subcommand(
                        "update NAME " + CLAUSES + "\n[--store-secrets]",
                        "change it; an empty VALUE removes a setting",
                        this::update),
                new Subcommand(
                        "remove-op NAME ACTION [interval=TIME] [role=ROLE]",
                        "remove an operation",
                        this::removeOperation),
                new Subcommand("enable NAME...", "let it run", each(this::enable)),
                new Subcommand("disable NAME...", "stop it", each(this::disable)),
                new Subcommand("manage NAME...", "let the cluster start and stop it again", each(this::manage)),
                new Subcommand(
                        "unmanage NAME...",
                        "leave it as it is",
                        each((draft, arguments) ->
                                draft.update(withMeta(draft, nextOrDevice(draft, arguments), "is-managed", "false")))),
                new Subcommand(
                        "meta NAME OPTION=VALUE...",
                        "change its meta attributes",
                        (draft, arguments) ->
                                draft.update(Containers.readOptions(draft, next(draft, arguments), arguments))),
                new Subcommand("delete NAME", "delete it, with its constraints", this::delete));
        return Stream.concat(
                        common.stream(),
                        fenceDevices
                                ? FencingLevels.subcommands()
                                : Stream.of(
                                        new Subcommand(
                                                "defaults [OPTION=VALUE...]",
                                                "show or set the defaults of resources",
                                                defaults("rsc_defaults")),
                                        new Subcommand(
                                                "op defaults [OPTION=VALUE...]",
                                                "show or set the defaults of operations",
                                                defaults("op_defaults"))))
                .toList();
    }

    /** The status lists fence devices among the resources, so they can be started and stopped as such. */
    private Element nextOrDevice(Draft draft, Arguments arguments) throws Refusal, UsageError {
        ResourceType devices = new ResourceType(agents, true);
        return (devices.ids(draft).contains(arguments.peek().orElse("")) ? devices : this).next(draft, arguments);
    }

    private static Action each(Action action) {
        return (draft, arguments) -> {
            do {
                action.run(draft, arguments);
            } while (arguments.hasName());
        };
    }

    private static Action defaults(String section) {
        return (draft, arguments) -> {
            if (arguments.peek().isEmpty()) {
                arguments.show(draft.section(section).children());
            } else {
                draft.setSection(NameValueSets.META.write(draft, draft.section(section), arguments.assignments()));
            }
        };
    }

    private void manage(Draft draft, Arguments arguments) throws Refusal, UsageError {
        Element resource = nextOrDevice(draft, arguments);
        boolean inherits = Stream.concat(
                        draft.resources().need(resource.id()).stream(), Stream.of(draft.section("rsc_defaults")))
                .anyMatch(other -> !other.equals(resource)
                        && NameValueSets.META.read(other).containsKey("is-managed"));
        draft.update(withMeta(draft, resource, "is-managed", inherits ? "true" : ""));
    }

    private void create(Draft draft, Arguments arguments) throws Refusal, UsageError {
        String id = draft.claimId(arguments.next("the name"));
        String agent = agents.next(arguments, fenceDevices);
        Element primitive = AgentNames.primitive(id, agent);
        primitive = NameValueSets.PARAMETERS.write(draft, primitive, arguments.parameters(primitive));
        OperationEditor operations = new OperationEditor(draft, primitive);
        if (!arguments.hasOption("no-default-ops")) {
            agents.describe(agent).ifPresent(operations::addRecommended);
        }
        primitive = readClauses(draft, primitive, operations, arguments);
        if (arguments.hasOption("disabled")) {
            primitive = NameValueSets.META.write(draft, primitive, Map.of("target-role", "Stopped"));
        }
        operations.ensureMonitor(arguments.peek().equals(Optional.of("promotable")));
        place(draft, operations.applyTo(primitive), arguments);
    }

    private static Element readClauses(Draft draft, Element resource, OperationEditor operations, Arguments arguments)
            throws Refusal, UsageError {
        Element result = resource;
        while (true) {
            if (arguments.accept("meta")) {
                result = NameValueSets.META.write(draft, result, arguments.assignments());
            } else if (resource.name().equals("primitive") && arguments.accept("op")) {
                do {
                    operations.set(arguments);
                } while (arguments.hasName("op", "meta", "clone", "promotable"));
            } else {
                return result;
            }
        }
    }

    private static void place(Draft draft, Element primitive, Arguments arguments) throws Refusal, UsageError {
        boolean promotable = arguments.accept("promotable");
        boolean cloned = promotable || arguments.accept("clone");
        if (arguments.hasOption("group")) {
            if (cloned) {
                throw new UsageError("a group cannot contain a clone; clone the group with systole clone create");
            }
            GroupType.insert(draft, arguments.option("group").orElseThrow(), primitive, arguments);
        } else if (arguments.hasOption("before") || arguments.hasOption("after")) {
            throw new UsageError("--before and --after require --group");
        } else {
            draft.append("resources", cloned ? CloneType.wrap(draft, primitive, promotable, arguments) : primitive);
        }
    }

    private void update(Draft draft, Arguments arguments) throws Refusal, UsageError {
        Element resource = next(draft, arguments);
        Map<String, String> parameters = arguments.parameters(resource);
        Element changed = NameValueSets.PARAMETERS.write(draft, resource, parameters);
        OperationEditor operations = new OperationEditor(draft, resource);
        draft.update(operations.applyTo(readClauses(draft, changed, operations, arguments)));
        arguments.end();
        if (!parameters.isEmpty() && !resource.name().equals("primitive")) {
            arguments.refuseUnlessForced(
                    resource.id() + " is a " + resource.name() + " and has no agent; write 'meta' before its options.");
        }
    }

    private void removeOperation(Draft draft, Arguments arguments) throws Refusal, UsageError {
        Element resource = next(draft, arguments);
        OperationEditor operations = new OperationEditor(draft, resource);
        operations.remove(arguments);
        draft.update(operations.applyTo(resource));
    }

    private void disable(Draft draft, Arguments arguments) throws Refusal, UsageError {
        draft.update(withMeta(draft, nextOrDevice(draft, arguments), "target-role", "Stopped"));
    }

    private void enable(Draft draft, Arguments arguments) throws Refusal, UsageError {
        Element resource = nextOrDevice(draft, arguments);
        List<Element> path = draft.resources().need(resource.id());
        for (Element parent : path.subList(0, path.size() - 1)) {
            if (isDisabled(parent)) {
                throw new Refusal(
                        ExitCode.CONFIGURATION,
                        resource.id() + " is part of " + parent.id() + ", which is disabled; enable that instead.");
            }
        }
        draft.update(
                withMeta(draft, resource, "target-role", isDisabled(draft.section("rsc_defaults")) ? "Started" : ""));
    }

    private static boolean isDisabled(Element resource) {
        return "stopped".equalsIgnoreCase(NameValueSets.META.read(resource).get("target-role"));
    }

    /** A member's own value would override that of its parent, so it is removed. */
    private static Element withMeta(Draft draft, Element resource, String name, String value) throws Refusal {
        List<Element> children = new ArrayList<>();
        for (Element child : resource.children()) {
            children.add(Containers.isMember(child) ? withMeta(draft, child, name, "") : child);
        }
        return NameValueSets.META.write(draft, resource.withChildren(children), Map.of(name, value));
    }

    /** A group or a clone cannot be empty, so it is deleted with its last member. */
    private void delete(Draft draft, Arguments arguments) throws Refusal, UsageError {
        List<Element> path = draft.resources().need(next(draft, arguments).id());
        int index = path.size() - 1;
        while (index > 0
                && !path.get(index - 1).name().equals("bundle")
                && Containers.members(path.get(index - 1)).size() == 1) {
            index--;
        }
        draft.delete(path.get(index));
        References.remove(
                draft,
                path.get(index)
                        .descendants()
                        .map(Element::id)
                        .filter(id -> !id.isEmpty())
                        .collect(Collectors.toSet()));
    }
}
