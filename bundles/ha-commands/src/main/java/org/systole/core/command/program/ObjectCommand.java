package org.systole.core.command.program;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Verifier;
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
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.Option;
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
    private final String name;
    private final ObjectType type;

    ObjectCommand(Session session) {
        this.session = session;
        this.name = session.words().operands().get(0);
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
        List<String> names =
                subcommands().stream().map(ObjectType.Subcommand::name).toList();
        String given = session.words().operand(1, "the subcommand (" + String.join(", ", names) + ")");
        if (!names.contains(given)) {
            throw new UsageError("unknown " + name + " subcommand '" + given + "'." + DidYouMean.hint(given, names));
        }
        ObjectType.Subcommand subcommand = subcommands().get(names.indexOf(given));
        Element cib = session.cib();
        Draft draft = new Draft(cib.childOrEmpty("configuration"));
        try {
            for (String option : new TreeSet<>(session.words().options().keySet())) {
                if (!COMMON_OPTIONS.contains(option) && !subcommand.usage().contains("--" + option)) {
                    throw new UsageError("--" + option + " does not apply here");
                }
            }
            Arguments arguments = new Arguments(session.words(), session.terminal());
            subcommand.action().run(draft, arguments);
            arguments.end();
        } catch (UsageError e) {
            throw new UsageError(e.getMessage() + "\nUsage: " + usage(subcommand));
        }
        if (given.equals("enable") || given.equals("disable")) {
            warnIfUnmanaged(
                    new ResourceTree(cib).resource(session.words().operands().get(2)));
        }
        return queries().stream().anyMatch(query -> query.name().equals(given))
                ? ExitCode.OK
                : submit(cib, cib.replacing(draft.configuration()));
    }

    private void list(Draft draft, Arguments arguments) throws UsageError {
        arguments.end();
        type.objects(draft)
                .forEach(object -> session.answer(ObjectListing.summary(object), ObjectListing.structured(object)));
    }

    private void show(Draft draft, Arguments arguments) throws Refusal, UsageError {
        List<Element> objects =
                session.words().operands().size() > 2 ? List.of(type.next(draft, arguments)) : type.objects(draft);
        arguments.end();
        Set<String> nested = objects.stream()
                .flatMap(object -> object.children().stream())
                .map(Element::id)
                .collect(Collectors.toSet());
        objects.stream()
                .filter(object -> objects.size() == 1 || !nested.contains(object.id()))
                .forEach(object -> session.answer(ObjectListing.details(object), ObjectListing.structured(object)));
    }

    private ExitCode submit(Element before, Element after) throws Refusal {
        if (before.equals(after)) {
            session.println("Nothing to do: the configuration is already up to date.");
            return ExitCode.OK;
        }
        Set<String> deleted = new TreeSet<>(new ResourceTree(before).primitives());
        new ResourceTree(after).primitives().forEach(deleted::remove);
        if (!deleted.isEmpty() && !session.words().has("force")) {
            requireStopped(deleted);
        }
        if (!session.words().has("force")) {
            refuseNewDuplicates(before, after);
        }
        return session.change(CibRequest.Operation.PATCH, ConfigurationEdit.patch(before, after));
    }

    /** The verifier only warns of these, but by then the second resource is starting. */
    private static void refuseNewDuplicates(Element before, Element after) throws Refusal {
        for (Finding finding :
                Verifier.added(Finding.Severity.WARNING, Verifier.verify(after), Verifier.verify(before))) {
            if (finding.code().equals("duplicate-device") || finding.code().equals("duplicate-address")) {
                throw new Refusal(
                        ExitCode.UNSAFE,
                        finding.sentence() + "; " + finding.fix() + ". Nothing was changed; --force skips this check.");
            }
        }
    }

    private void warnIfUnmanaged(Element resource) {
        ClusterAccess.Snapshot snapshot = session.snapshot();
        if (snapshot.excerpt().isEmpty()) {
            List<String> ids = ResourceTree.primitivesIn(resource);
            Reports.of(snapshot).instances().stream()
                    .filter(instance -> !instance.managed())
                    .map(ObjectCommand::resourceId)
                    .filter(ids::contains)
                    .distinct()
                    .forEach(id -> session.warn("Warning: " + id
                            + " is unmanaged or in maintenance, so the cluster does not start or stop it."));
        }
    }

    private static String resourceId(ClusterReport.Instance instance) {
        return instance.id().replaceFirst(":\\d+$", "");
    }

    /** A deleted resource has lost its constraints, so it would stop while its dependents still use it. */
    private void requireStopped(Set<String> deleted) throws Refusal {
        for (ClusterReport.Instance instance : Reports.of(session.snapshot()).instances()) {
            if (instance.active()
                    && !instance.agent().startsWith("stonith")
                    && deleted.contains(resourceId(instance))) {
                throw new Refusal(
                        ExitCode.UNSAFE,
                        instance.id() + " is active on "
                                + instance.places().get(0).node()
                                + ", so nothing was deleted. Stop it in order with systole resource disable "
                                + session.words().operands().get(2) + ", or add --force.");
            }
        }
    }

    /** {@code systole complete -- ARGUMENT...}, which the shell completion calls. */
    static ExitCode complete(Session session) throws Refusal {
        new Completion(new AgentCatalog(session), new Draft(session.cib().childOrEmpty("configuration")))
                .candidates(session.words().operands().stream().skip(1).toList())
                .forEach(session::println);
        return ExitCode.OK;
    }
}
