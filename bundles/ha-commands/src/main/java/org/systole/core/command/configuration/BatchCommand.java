package org.systole.core.command.configuration;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Renames;
import org.systole.core.command.ExitCode;
import org.systole.core.command.check.Mistakes;
import org.systole.core.command.check.ProposedChange;
import org.systole.core.command.check.ServiceImpact;
import org.systole.core.command.edit.Draft;
import org.systole.core.command.edit.ObjectType;
import org.systole.core.command.operation.DraftSubmitter;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Texts;
import org.systole.core.command.syntax.PcsForms;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Subcommand;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.secret.SecretReferences;
import org.systole.support.CommandLines;
import org.systole.support.InputLimit;

/** {@code systole batch}: applies the lines of a file, each an {@link ObjectCommand}, as one change. */
public final class BatchCommand {
    private static final int MAX_LINES = 1000;
    private static final Syntax LINE = new Syntax("systole", "", List.of(), ObjectCommand.OPTIONS, List.of());

    private BatchCommand() {}

    public static ExitCode run(Session given, SubcommandTable table) throws Refusal, UsageError {
        String file = given.words().value("file").orElse("-");
        List<String> lines = Texts.marked(given.terminal(), file, InputLimit.SETTINGS)
                .lines()
                .limit(MAX_LINES + 1)
                .toList();
        if (lines.size() > MAX_LINES) {
            throw new Refusal(
                    ExitCode.DATA, "A batch has at most " + MAX_LINES + " lines; split it, or use systole apply.");
        }
        Session session = forcesAll(lines) ? given.with(given.words().with("force", "")) : given;
        Element before = session.cibToEdit();
        Set<String> forced = new TreeSet<>();
        Element after = edit(session, table, before, file.equals("-") ? "Line " : file + ":", lines, forced);
        // As on a command line, --safe permits the stop of what a line names.
        Session naming = session.with(session.words().with("lines", String.join(" ", names(lines))));
        return new DraftSubmitter(naming).submit(before, after, forced);
    }

    private static List<String> names(List<String> lines) {
        return lines.stream().map(CommandLines::split).flatMap(List::stream).toList();
    }

    /** The agents validate the batch as a whole, so one line cannot overrule them for the others. */
    private static boolean forcesAll(List<String> lines) {
        try {
            return lines.stream()
                    .map(CommandLines::split)
                    .allMatch(arguments -> arguments.isEmpty() || arguments.contains("--force"));
        } catch (IllegalArgumentException e) {
            return false; // editing reports the line
        }
    }

    /** Returns the CIB after all lines. An error begins with the prefix and the line number. */
    public static Element edit(Session session, SubcommandTable table, Element cib, String prefix, List<String> lines)
            throws Refusal {
        return edit(session, table, cib, prefix, lines, new TreeSet<>());
    }

    private static List<String> split(String line) throws UsageError {
        try {
            return CommandLines.split(line);
        } catch (IllegalArgumentException e) {
            throw new UsageError(e.getMessage());
        }
    }

    /** Adds the mistakes of the lines with {@code --force}, and the resources that they delete, to {@code forced}. */
    private static Element edit(
            Session session, SubcommandTable table, Element cib, String prefix, List<String> lines, Set<String> forced)
            throws Refusal {
        Draft draft = new Draft(cib.childOrEmpty("configuration"));
        SortedMap<ResourceId, Element> withSecrets = SecretReferences.owners(draft.configuration());
        withSecrets
                .values()
                .removeIf(owner -> SecretReferences.in(owner).findAny().isEmpty());
        SortedMap<ResourceId, Element> deleted = new TreeMap<>();
        for (int number = 1; number <= lines.size(); number++) {
            try {
                List<String> arguments = split(lines.get(number - 1)).stream()
                        .dropWhile("systole"::equals)
                        .toList();
                if (!arguments.isEmpty()) {
                    Parsed parsed = parse(arguments);
                    Subcommand declaration = table.check(session, parsed).declaration();
                    Element before = cib.replacing(draft.configuration());
                    new ObjectCommand(session, parsed, declaration).edit(draft, Optional.empty());
                    check(session, new ProposedChange(before, cib.replacing(draft.configuration())), parsed, forced);
                    if (!withSecrets.isEmpty()) {
                        SortedMap<ResourceId, Element> absent = new TreeMap<>(withSecrets);
                        absent.keySet()
                                .removeAll(SecretReferences.owners(draft.configuration())
                                        .keySet());
                        deleted.putAll(absent);
                    }
                }
            } catch (UsageError e) {
                throw new Refusal(ExitCode.USAGE, prefix + number + ": " + e.getMessage());
            } catch (Refusal e) {
                throw new Refusal(e.code(), prefix + number + ": " + e.getMessage(), e.invalid());
            }
        }
        for (Map.Entry<ResourceId, Element> old : deleted.entrySet()) {
            refuseInheritance(
                    session,
                    old.getValue(),
                    SecretReferences.owners(draft.configuration()).get(old.getKey()));
        }
        return cib.replacing(draft.configuration());
    }

    /** The cluster sees only the result of a batch, in which an object that was deleted and created is just changed. */
    private static void refuseInheritance(Session session, Element deleted, Element created) throws Refusal {
        if (created == null || Renames.definition(deleted).equals(Renames.definition(created))) {
            return;
        }
        Optional<String> inherited = SecretReferences.in(created)
                .map(pair -> pair.attribute("name", ""))
                .filter(name -> SecretReferences.in(deleted, name).findAny().isPresent())
                .filter(name -> !session.secrets().has(new KeptSecrets.Key(new ResourceId(created.id()), name)))
                .findFirst();
        if (inherited.isPresent()) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed: the new " + created.id() + " would get the secret " + inherited.get()
                            + " of the deleted one. Give its own value with --store-secrets, or keep the secret by"
                            + " using update.");
        }
    }

    /** The review of the whole change would find the same, but not know the line. */
    private static void check(Session session, ProposedChange line, Parsed parsed, Set<String> forced) throws Refusal {
        List<Finding> mistakes = Mistakes.inNames(line, session.cluster(), session.snapshot());
        if (parsed.has("force")) {
            mistakes.forEach(mistake -> forced.add(Mistakes.key(mistake)));
            forced.addAll(ServiceImpact.deleted(line));
        } else if (!session.isForced()) {
            new DraftSubmitter(session).review().refuse(line, mistakes, Set.of());
        }
    }

    private static Parsed parse(List<String> arguments) throws UsageError {
        if (!ObjectType.NAMES.contains(arguments.get(0))) {
            throw new UsageError("a line must begin with one of: " + String.join(", ", ObjectType.NAMES));
        }
        Parsed parsed = PcsForms.translate(LINE.parse(arguments));
        for (String given : new TreeSet<>(parsed.options().keySet())) {
            if (ObjectCommand.OPTIONS.stream().noneMatch(option -> option.name().equals(given))) {
                throw new UsageError("--" + given + " applies to the whole batch; move it to the command line");
            }
        }
        return parsed;
    }
}
