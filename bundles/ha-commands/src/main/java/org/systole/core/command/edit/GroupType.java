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
                new Subcommand(
                        "create NAME RESOURCE... [meta OPTION=VALUE...]",
                        "let resources run together, in order",
                        GroupType::create),
                new Subcommand(
                        "update NAME [RESOURCE...] [meta OPTION=VALUE...]",
                        "set all its members, or its options",
                        this::update),
                new Subcommand(
                        "add NAME RESOURCE... [--before|--after RESOURCE]",
                        "add members; the group may be new",
                        GroupType::add),
                new Subcommand("remove NAME RESOURCE...", "take members out, and keep them", this::remove),
                new Subcommand("delete NAME", "dissolve it, and keep the members", this::delete));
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
        for (Element former : Containers.members(group)) {
            if (!members.contains(former)) {
                arguments.refuseUnlessForced("The list omits " + former.id() + ", which would leave " + group.id()
                        + " and could run on another node; list all members.");
                release(draft, group, former);
            }
        }
        return members.equals(Containers.members(group))
                ? group
                : group.withChildren(Stream.concat(
                                group.children().stream().filter(child -> !Containers.isMember(child)),
                                members.stream())
                        .toList());
    }

    private static void add(Draft draft, Arguments arguments) throws Refusal, UsageError {
        String id = arguments.next("the group");
        List<Element> members = new ArrayList<>();
        do {
            Element member = draft.resources().resource(arguments.next("a resource"));
            if (!member.name().equals("primitive")) {
                throw new UsageError(member.id() + " is a " + member.name() + ", which a group cannot contain");
            }
            if (!draft.parent(member).map(Element::id).orElse(id).equals(id)) {
                Containers.requireTopLevel(draft, member);
            }
            draft.replace(member, List.of());
            members.add(arguments.hasOption("after") ? 0 : members.size(), member);
        } while (arguments.hasName());
        for (Element member : members) {
            insert(draft, id, member, arguments);
        }
    }

    private void remove(Draft draft, Arguments arguments) throws Refusal, UsageError {
        Element group = next(draft, arguments);
        do {
            Element member = draft.resources().resource(arguments.next("a member"));
            if (!group.children().contains(member)) {
                throw new Refusal(
                        ExitCode.NO_SUCH_OBJECT, "The group " + group.id() + " has no member '" + member.id() + "'.");
            }
            draft.replace(member, List.of());
            release(draft, group, member);
        } while (arguments.hasName());
        if (Containers.members(draft.resources().resource(group.id())).isEmpty()) {
            throw new UsageError("a group cannot be empty; use systole group delete " + group.id());
        }
    }

    private static void release(Draft draft, Element group, Element member) throws Refusal {
        Element released = Containers.withInherited(draft, group, member);
        Optional<Element> clone = draft.parent(group);
        draft.append(
                "resources", clone.isPresent() ? Containers.withInherited(draft, clone.get(), released) : released);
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

    /** Adds a resource to the group, which is created if necessary. */
    static void insert(Draft draft, String id, Element primitive, Arguments arguments) throws Refusal, UsageError {
        if (arguments.hasOption("before") && arguments.hasOption("after")) {
            throw new UsageError("specify either --before or --after");
        }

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
