package org.systole.core.command.edit;

import java.util.List;
import java.util.Map;
import org.systole.cib.Element;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.words.UsageError;

/** {@code systole clone}. Constraints pass from a resource to its clone, and back when the clone is deleted. */
final class CloneType implements ObjectType {
    @Override
    public String noun() {
        return "clone";
    }

    @Override
    public List<Element> objects(Draft draft) {
        return draft.resourcesNamed("clone", "master");
    }

    @Override
    public List<Subcommand> subcommands() {
        return List.of(
                new Subcommand(
                        "create RESOURCE [promotable] [NAME] [OPTION=VALUE...]",
                        "run a resource on several nodes",
                        CloneType::create),
                new Subcommand(
                        "update NAME OPTION=VALUE...",
                        "change its options",
                        (draft, arguments) ->
                                draft.update(Containers.readOptions(draft, next(draft, arguments), arguments))),
                new Subcommand("delete NAME", "make its member an ordinary resource", this::delete));
    }

    private static void create(Draft draft, Arguments arguments) throws Refusal, UsageError {
        Element resource = draft.resources().resource(arguments.next("the resource"));
        if (!Containers.isMember(resource)) {
            throw new UsageError(resource.id() + " is a " + resource.name() + ", which cannot be cloned");
        }
        Containers.requireTopLevel(draft, resource);
        Element clone = wrap(draft, resource, arguments.accept("promotable"), arguments);
        draft.replace(resource, List.of(clone));
        References.redirect(draft, resource.id(), clone.id());
    }

    /** Reads {@code [NAME] [OPTION=VALUE...]}, and returns a clone of the resource. */
    static Element wrap(Draft draft, Element resource, boolean promotable, Arguments arguments)
            throws Refusal, UsageError {
        String id = draft.claimId(
                arguments.hasName("meta", "op", "promotable") ? arguments.next("the name") : resource.id() + "-clone");
        Element clone = NameValueSets.META.write(
                draft, Element.of("clone", "id", id), promotable ? Map.of("promotable", "true") : Map.of());
        return Containers.readOptions(draft, clone, arguments).and(resource);
    }

    private void delete(Draft draft, Arguments arguments) throws Refusal, UsageError {
        Element clone = next(draft, arguments);
        for (Element member : Containers.members(clone)) {
            draft.replace(clone, List.of(Containers.withInherited(draft, clone, member)));
            References.redirect(draft, clone.id(), member.id());
        }
    }
}
