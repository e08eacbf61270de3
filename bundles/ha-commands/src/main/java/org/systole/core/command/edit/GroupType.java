package org.systole.core.command.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.UsageError;

/** {@code systole group}. Its subcommands never delete a member. */
final class GroupType implements ObjectType {
    @Override
    public String noun() {
        return "group";
    }

    @Override
    public List<Element> objects(Draft draft) {
        return draft.resourcesNamed("group");
    }

    @Override
    public List<Subcommand> subcommands() {
        return List.of(
                new Subcommand("create NAME RESOURCE... [meta OPTION=VALUE...]", GroupType::create),
                new Subcommand("update NAME [RESOURCE...] [meta OPTION=VALUE...]", this::update),
                new Subcommand("delete NAME", this::delete));
    }

    private static Element addEmpty(Draft draft, String id) throws Refusal {
        Element group = Element.of("group", "id", draft.claimId(id));
        draft.append("resources", group);
        return group;
    }

    private static void create(Draft draft, Arguments arguments) throws Refusal, UsageError {
        Element group = addEmpty(draft, arguments.next("the name"));
        if (!arguments.hasName("meta")) {
            throw new UsageError("a group needs at least one resource");
        }
        draft.update(Containers.readOptions(draft, readMembers(draft, group, arguments), arguments));
    }

    private void update(Draft draft, Arguments arguments) throws Refusal, UsageError {
        Element group = next(draft, arguments);
        draft.update(Containers.readOptions(
                draft, arguments.hasName("meta") ? readMembers(draft, group, arguments) : group, arguments));
    }

    /** The group with exactly the named members. Its other members become top-level resources. */
    private static Element readMembers(Draft draft, Element group, Arguments arguments) throws Refusal, UsageError {
        List<Element> members = new ArrayList<>();
        while (arguments.hasName("meta")) {
            Element member = draft.resources().resource(arguments.next("a resource"));
            if (!member.name().equals("primitive")) {
                throw new UsageError(member.id() + " is a " + member.name() + ", which a group cannot contain");
            }
            if (members.contains(member)) {
                throw new UsageError(member.id() + " is given twice; remove one");
            }
            if (!group.children().contains(member)) {
                Containers.requireTopLevel(draft, member);
            }
            members.add(member);
        }
        members.forEach(member -> draft.replace(member, List.of()));
        Optional<Element> clone = draft.parent(group);
        for (Element former : Containers.members(group)) {
            if (!members.contains(former)) {
                arguments.refuseUnlessForced("The list omits " + former.id() + ", which would leave " + group.id()
                        + " and could run on another node; list all members.");
                Element released = Containers.withInherited(draft, group, former);
                draft.append(
                        "resources",
                        clone.isPresent() ? Containers.withInherited(draft, clone.get(), released) : released);
            }
        }
        return members.equals(Containers.members(group))
                ? group
                : group.withChildren(Stream.concat(
                                group.children().stream().filter(child -> !Containers.isMember(child)),
                                members.stream())
                        .toList());
    }

    private void delete(Draft draft, Arguments arguments) throws Refusal, UsageError {
        Element group = next(draft, arguments);
        Containers.requireTopLevel(draft, group);
        List<Element> members = new ArrayList<>();
        for (Element member : Containers.members(group)) {
            members.add(Containers.withInherited(draft, group, member));
        }
        draft.replace(group, members);
        Element constraints = draft.section("constraints");
        References.remove(draft, Set.of(group.id()));
        if (!constraints.equals(draft.section("constraints"))) {
            arguments.refuseUnlessForced("The members of " + group.id()
                    + " would lose its constraints; replace those first (systole constraint list).");
        }
    }

    /** Adds a new resource to the group of {@code --group}, which is created if necessary. */
    static void insert(Draft draft, Element primitive, Arguments arguments) throws Refusal, UsageError {
        if (arguments.hasOption("before") && arguments.hasOption("after")) {
            throw new UsageError("specify either --before or --after");
        }
        String id = arguments.option("group").orElseThrow();
        Optional<Element> existing = draft.resourcesNamed("group").stream()
                .filter(group -> group.id().equals(id))
                .findFirst();
        Element group = existing.isPresent() ? existing.get() : addEmpty(draft, id);
        Optional<String> adjacent = arguments.option("before").or(() -> arguments.option("after"));
        if (adjacent.isEmpty()) {
            draft.update(group.and(primitive));
            return;
        }
        Element member = Containers.members(group).stream()
                .filter(candidate -> candidate.id().equals(adjacent.get()))
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        ExitCode.NO_SUCH_OBJECT,
                        "The group " + id + " has no member '" + adjacent.get() + "'."
                                + DidYouMean.hint(adjacent.get(), ResourceTree.primitivesIn(group))));
        draft.replace(member, arguments.hasOption("before") ? List.of(primitive, member) : List.of(member, primitive));
    }
}
