package org.systole.core.command.edit;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.words.UsageError;

/** What groups and clones have in common. */
final class Containers {
    /** Meta attributes that have a meaning only on a group or a clone. */
    private static final Pattern OWN_OPTIONS = Pattern.compile(
            "(clone|promoted|master)-.*|promotable|globally-unique|interleave|notify|ordered|collocated");

    private Containers() {}

    static boolean isMember(Element child) {
        return child.name().equals("primitive") || child.name().equals("group");
    }

    static List<Element> members(Element container) {
        return container.children().stream().filter(Containers::isMember).toList();
    }

    static void requireTopLevel(Draft draft, Element resource) throws Refusal {
        Optional<Element> parent = draft.parent(resource);
        if (parent.isPresent()) {
            throw new Refusal(
                    ExitCode.CONFIGURATION,
                    resource.id() + " is part of the " + parent.get().name() + " "
                            + parent.get().id() + "; update or delete that first.");
        }
    }

    /** The member with what it inherits, so that one of a disabled group does not start when it is taken out. */
    static Element withInherited(Draft draft, Element container, Element member) throws Refusal {
        if (container.children().stream()
                .filter(child -> !isMember(child))
                .flatMap(Element::descendants)
                .anyMatch(part ->
                        part.name().equals("rule") || part.attribute("id-ref").isPresent())) {
            throw new Refusal(
                    ExitCode.UNIMPLEMENTED,
                    "The members of " + container.id()
                            + " inherit attributes with a rule or an id-ref; change it with systole apply.");
        }
        Element result = member;
        for (NameValueSets sets : List.of(NameValueSets.PARAMETERS, NameValueSets.META)) {
            Map<String, String> inherited = sets.read(container);
            inherited.keySet().removeAll(sets.read(member).keySet());
            if (sets == NameValueSets.META) {
                inherited.keySet().removeIf(OWN_OPTIONS.asMatchPredicate());
                inherited.computeIfPresent(
                        "target-role", (name, role) -> role.matches("(?i)started|stopped") ? role : null);
            }
            result = sets.write(draft, result, inherited);
        }
        return result;
    }

    /** Reads {@code [meta] OPTION=VALUE...}. */
    static Element readOptions(Draft draft, Element container, Arguments arguments) throws Refusal, UsageError {
        arguments.accept("meta");
        return NameValueSets.META.write(draft, container, arguments.assignments());
    }
}
