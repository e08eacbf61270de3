package org.systole.core.command.syntax;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.systole.core.command.ExitCode;
import org.systole.core.command.edit.ObjectType;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Subcommand;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** The subcommands of {@code systole} by name, each with its action. Read-only once they are all declared. */
public final class SubcommandTable {
    private static final List<Option> FOR_CHANGES =
            List.of(Common.DRY_RUN, Syntax.SAFE, Common.YES, Syntax.WAIT, Common.TIMEOUT, Common.REASON, Common.QUIET);

    /** Version 0.1.0 accepted these with every subcommand, so they only draw a warning where they have no effect. */
    private static final List<String> ONCE_GLOBAL =
            List.of(("timeout all file create-storage prune since exit-code clean keep confirm from to nodes"
                            + " output yes base64 reason dry-run safe quiet verbose text-fancy")
                    .split(" "));

    private final Map<String, Entry> byName = new LinkedHashMap<>();
    private String topic;

    public interface Action {
        ExitCode run(Session session) throws Refusal, UsageError;
    }

    /** The topic is a heading of the help. Without one, the subcommand is only for Systole's own scripts. */
    public record Entry(Subcommand declaration, String topic, Action action) {}

    /** Sets the topic of the subcommands that are added next. */
    public void beginTopic(String heading) {
        topic = heading;
    }

    public void add(Subcommand declaration, Action action) {
        Subcommand complete = declaration
                .withOptions(declaration.changes() ? FOR_CHANGES : List.of())
                .withOptions(
                        declaration.changes() || declaration.accepts("dry-run") ? List.of(Common.EXPECT) : List.of())
                .withOptions(Syntax.OUTPUT.subList(0, 2));
        byName.put(declaration.name(), new Entry(complete, topic, action));
    }

    public void local(Subcommand... declarations) {
        for (Subcommand declaration : declarations) {
            byName.put(declaration.name(), new Entry(declaration, topic, session -> {
                throw new UsageError(declaration.name() + " works only from a shell, as the first argument of systole");
            }));
        }
    }

    /** The public subcommands whose names begin with these keywords. */
    public List<Entry> below(List<String> keywords) {
        return byName.values().stream()
                .filter(entry -> !entry.topic().isEmpty()
                        && Collections.indexOfSubList(entry.declaration().path(), keywords) == 0)
                .toList();
    }

    /** The keywords that can follow these. */
    public List<String> next(List<String> keywords) {
        return below(keywords).stream()
                .flatMap(entry -> entry.declaration().path().stream()
                        .skip(keywords.size())
                        .limit(1))
                .distinct()
                .toList();
    }

    /** The subcommand with the longest name that the operands begin with. */
    public Optional<Entry> find(List<String> operands) {
        List<String> keywords = operands.stream()
                .limit(3)
                .takeWhile(operand -> !operand.contains(" "))
                .toList();
        return IntStream.iterate(keywords.size(), length -> length > 0, length -> length - 1)
                .mapToObj(length -> byName.get(String.join(" ", keywords.subList(0, length))))
                .filter(Objects::nonNull)
                .findFirst();
    }

    public Entry require(List<String> operands) throws UsageError {
        Optional<Entry> found = find(operands);
        boolean hasStrayKeyword = found.map(Entry::declaration)
                .filter(d -> !d.usage().contains("...")
                        && operands.size() > d.usage().split("\\s", -1).length
                        && !next(d.path()).isEmpty())
                .isPresent();
        if (found.isPresent() && !hasStrayKeyword) {
            return found.get();
        }
        int known = 0;
        while (known < operands.size() && !below(operands.subList(0, known + 1)).isEmpty()) {
            known++;
        }
        List<String> choices = next(operands.subList(0, known));
        if (known > 0 && operands.size() == known + 2 && choices.contains(operands.get(known + 1))) {
            List<String> swapped = new ArrayList<>(operands);
            Collections.swap(swapped, known, known + 1);
            throw new UsageError("the name comes last. Did you mean 'systole " + String.join(" ", swapped) + "'?");
        }
        throw new UsageError(
                known == operands.size()
                        ? "the subcommand (" + String.join(", ", choices) + ") is missing"
                        : "unknown " + (String.join(" ", operands.subList(0, known)) + " subcommand '").stripLeading()
                                + operands.get(known) + "'." + DidYouMean.hint(operands.get(known), choices));
    }

    /** Returns the subcommand, if the arguments fit it. */
    public Entry check(Session session, Parsed arguments) throws UsageError {
        List<String> operands = arguments.operands();
        Entry entry = require(operands);
        Subcommand declaration = entry.declaration();
        declaration.refuseExtra(operands.subList(declaration.path().size(), operands.size()));
        for (String option : arguments.options().keySet()) {
            if (!declaration.accepts(option)) {
                // -f is an input file here, but with pcs the command would change that file and not the cluster.
                boolean tolerated = ObjectType.NAMES.contains(operands.get(0))
                        ? option.matches("dry-run|safe|yes|force|reason|timeout|quiet|verbose")
                        : ONCE_GLOBAL.contains(option);
                if (!tolerated) {
                    throw new UsageError("--" + option + " does not apply to " + declaration.name());
                }
                session.warn("Warning: --" + option + " has no effect on " + declaration.name() + ".");
            }
        }
        return entry;
    }
}
