package org.systole.core.command.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.words.UsageError;

/** {@code systole stonith level}. A target is a node, {@code regexp%PATTERN} or {@code attrib%NAME=VALUE}. */
final class FencingLevels {
    private static final String SECTION = "fencing-topology";

    private FencingLevels() {}

    static Stream<ObjectType.Subcommand> subcommands() {
        return Stream.of(
                new ObjectType.Subcommand(
                        "level",
                        "list the fencing levels",
                        (draft, arguments) ->
                                arguments.show(draft.section(SECTION).children())),
                new ObjectType.Subcommand(
                        "level add LEVEL NODE DEVICE...",
                        "add a fencing level, which needs all its devices",
                        FencingLevels::add),
                new ObjectType.Subcommand("level delete LEVEL NODE", "delete a fencing level", FencingLevels::delete));
    }

    private static void add(Draft draft, Arguments arguments) throws Refusal, UsageError {
        Element level = read(arguments);
        if (find(draft, level).isPresent()) {
            throw new Refusal(
                    ExitCode.EXISTS,
                    "This level already exists; to change it, delete and add it in one systole batch.");
        }
        List<String> devices = new ArrayList<>();
        do {
            devices.add(arguments.next("a device"));
        } while (arguments.hasName());
        draft.append(
                SECTION,
                level.with("devices", String.join(",", devices))
                        .with(
                                "id",
                                draft.generateId("level-" + level.attribute("target", "") + "-"
                                        + level.attribute("index", ""))));
    }

    private static void delete(Draft draft, Arguments arguments) throws Refusal, UsageError {
        draft.replace(
                find(draft, read(arguments))
                        .orElseThrow(() -> new Refusal(
                                ExitCode.NO_SUCH_OBJECT, "There is no such level; see systole stonith level.")),
                List.of());
    }

    private static Optional<Element> find(Draft draft, Element level) {
        return draft.section(SECTION).children().stream()
                .filter(other -> other.without("id").without("devices").equals(level))
                .findFirst();
    }

    private static Element read(Arguments arguments) throws UsageError {
        String index = arguments.next("the level");
        if (!index.matches("[1-9]")) {
            throw new UsageError("the level must be a number from 1 to 9");
        }
        Element level = Element.of("fencing-level", "index", index);
        String target = arguments.nextText("the node");
        String value = target.replaceFirst("^(node|regexp|attrib)%", "");
        if (target.matches("attrib%.+=.+")) {
            String[] parts = value.split("=", 2);
            return level.with("target-attribute", parts[0]).with("target-value", parts[1]);
        }
        return level.with(target.startsWith("regexp%") ? "target-pattern" : "target", value);
    }
}
