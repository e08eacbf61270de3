package org.systole.core.command.program;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ExitCode;
import org.systole.core.command.edit.AgentCatalog;
import org.systole.core.command.edit.Arguments;
import org.systole.core.command.edit.Completion;
import org.systole.core.command.edit.Draft;
import org.systole.core.command.edit.ObjectListing;
import org.systole.core.command.edit.ObjectType;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;

/** {@code systole resource}, {@code systole constraint} and the like. Each run submits at most one patch. */
final class ObjectCommand {
    static final List<String> NAMES =
            List.of("resource", "group", "clone", "constraint", "stonith", "alert", "property");

    static final List<Option> OPTIONS = List.of(
            Option.value(' ', "group", "GROUP", "resource create: add it to this group, which may be new"),
            Option.value(' ', "before", "RESOURCE", "resource create: place it before this member of the group"),
            Option.value(' ', "after", "RESOURCE", "resource create: place it after this member of the group"),
            Option.flag(' ', "disabled", "resource create: do not start it"),
            Option.flag(' ', "no-default-ops", "resource create: omit the agent's recommended operations"),
            Option.flag(' ', "force", "resource, group, ...: skip the name, parameter and safety checks"));

    private static final Set<String> COMMON_OPTIONS =
            Set.of("dry-run", "safe", "force", "reason", "timeout", "quiet", "verbose", "output-as", "output-to");

    private final Session session;
    private final Parsed parsed;
    private final String name;
    private final ObjectType type;

    ObjectCommand(Session session) {
        this(session, session.words());
    }

    ObjectCommand(Session session, Parsed parsed) {
        this.session = session;
        this.parsed = parsed;
        this.name = parsed.operands().get(0);
        this.type = ObjectType.all(new AgentCatalog(session)).get(name);
    }

    private List<ObjectType.Subcommand> queries() {
        return List.of(
                new ObjectType.Subcommand("show [NAME]", this::show), new ObjectType.Subcommand("list", this::list));
    }

    private List<ObjectType.Subcommand> subcommands() {
        return Stream.concat(type.subcommands().stream(), queries().stream()).toList();
    }

    private String usage(ObjectType.Subcommand subcommand) {
        return "systole " + name + " " + subcommand.usage().replace("\n", "\n      ");
    }

    String help() {
        return subcommands().stream().map(this::usage).collect(Collectors.joining("\n  ", "Usage:\n  ", "\n\n"))
                + "An empty VALUE removes a setting. Changes accept --dry-run, --safe, --force and --reason TEXT.\n"
                + "systole --help describes the options, and docs/configuring.md has examples.\n";
    }

    ExitCode run() throws Refusal, UsageError {
        Element cib = session.cib();
        Draft draft = new Draft(cib.childOrEmpty("configuration"));
        return edit(draft, Optional.of(session.terminal()))
                ? new DraftSubmitter(session).submit(cib, cib.replacing(draft.configuration()))
                : ExitCode.OK;
    }

    /** Applies the subcommand to the draft. Returns false if it is a query. */
    boolean edit(Draft draft, Optional<Terminal> terminal) throws Refusal, UsageError {
        List<String> names =
                subcommands().stream().map(ObjectType.Subcommand::name).toList();
        String given = parsed.operand(1, "the subcommand (" + String.join(", ", names) + ")");
        if (!names.contains(given)) {
            throw new UsageError("unknown " + name + " subcommand '" + given + "'." + DidYouMean.hint(given, names));
        }
        ObjectType.Subcommand subcommand = subcommands().get(names.indexOf(given));

        try {
            for (String option : new TreeSet<>(parsed.options().keySet())) {
                if (!COMMON_OPTIONS.contains(option) && !subcommand.usage().contains("--" + option)) {
                    throw new UsageError("--" + option + " does not apply here");
                }
            }
            Arguments arguments = new Arguments(parsed, terminal);
            subcommand.action().run(draft, arguments);
            arguments.end();
        } catch (UsageError e) {
            throw new UsageError(e.getMessage() + "\nUsage: " + usage(subcommand));
        }
        if (given.equals("enable") || given.equals("disable")) {
            warnIfUnmanaged(new ResourceTree(Element.of("cib").and(draft.configuration()))
                    .resource(parsed.operands().get(2)));
        }
        return queries().stream().noneMatch(query -> query.name().equals(given));
    }

    private void list(Draft draft, Arguments arguments) throws UsageError {
        arguments.end();
        type.objects(draft)
                .forEach(object -> session.answer(ObjectListing.summary(object), ObjectListing.structured(object)));
    }

    private void show(Draft draft, Arguments arguments) throws Refusal, UsageError {
        List<Element> objects =
                parsed.operands().size() > 2 ? List.of(type.next(draft, arguments)) : type.objects(draft);
        arguments.end();
        Set<String> nested = objects.stream()
                .flatMap(object -> object.children().stream())
                .map(Element::id)
                .collect(Collectors.toSet());
        objects.stream()
                .filter(object -> objects.size() == 1 || !nested.contains(object.id()))
                .forEach(object -> session.answer(ObjectListing.details(object), ObjectListing.structured(object)));
    }

    private void warnIfUnmanaged(Element resource) {
        ClusterAccess.Snapshot snapshot = session.snapshot();
        if (!snapshot.source().isRefused()) {
            List<String> ids = ResourceTree.primitivesIn(resource);
            snapshot.report().instances().stream()
                    .filter(instance -> !instance.managed())
                    .map(ObjectCommand::resourceId)
                    .filter(ids::contains)
                    .distinct()
                    .forEach(id -> session.warn("Warning: " + id
                            + " is unmanaged or in maintenance, so the cluster does not start or stop it."));
        }
    }

    static String resourceId(ClusterReport.Instance instance) {
        return instance.id().replaceFirst(":\\d+$", "");
    }

    /** {@code systole complete -- ARGUMENT...}, which the shell completion calls. */
    static ExitCode complete(Session session) throws Refusal {
        new Completion(new AgentCatalog(session), new Draft(session.cib().childOrEmpty("configuration")))
                .candidates(session.words().operands().stream().skip(1).toList())
                .forEach(session::println);
        return ExitCode.OK;
    }
}
