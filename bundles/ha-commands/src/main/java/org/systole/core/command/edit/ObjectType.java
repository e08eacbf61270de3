package org.systole.core.command.edit;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.UsageError;

/** A kind of configuration object, with the subcommands that change it. */
public interface ObjectType {
    /** The names of the commands, in the order of the help. */
    List<String> NAMES = List.of("resource", "group", "clone", "constraint", "stonith", "alert", "property");

    /** One way to call a subcommand. The usage begins with its name, and lists the options that it accepts. */
    record Subcommand(String usage, String purpose, Action action) {}

    /** Consumes the arguments and edits the draft. */
    interface Action {
        void run(Draft draft, Arguments arguments) throws Refusal, UsageError;
    }

    /** All types, by the name of their command. */
    static SortedMap<String, ObjectType> all(AgentCatalog agents) {
        return new TreeMap<>(Map.of(
                "resource", new ResourceType(agents, false),
                "stonith", new ResourceType(agents, true),
                "group", new GroupType(),
                "clone", new CloneType(),
                "constraint", new ConstraintType(),
                "alert", new AlertType(),
                "property", new PropertyType()));
    }

    /** What messages call such an object. */
    String noun();

    List<Element> objects(Draft draft);

    List<Subcommand> subcommands();

    default List<String> ids(Draft draft) {
        return objects(draft).stream().map(Element::id).toList();
    }

    /** The object that the next argument names. */
    default Element next(Draft draft, Arguments arguments) throws Refusal, UsageError {
        String id = arguments.next("the " + noun());
        return objects(draft).stream()
                .filter(object -> object.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        ExitCode.NO_SUCH_OBJECT,
                        "There is no " + noun() + " '" + id + "'." + DidYouMean.hint(id, ids(draft))));
    }
}
