package org.systole.core.command.configuration;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ExitCode;
import org.systole.core.command.edit.AgentCatalog;
import org.systole.core.command.edit.Arguments;
import org.systole.core.command.edit.Completion;
import org.systole.core.command.edit.Draft;
import org.systole.core.command.edit.ObjectListing;
import org.systole.core.command.edit.ObjectType;
import org.systole.core.command.operation.DraftSubmitter;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Subcommand;
import org.systole.core.command.words.UsageError;

/** {@code systole resource}, {@code systole constraint} and the like. Each run submits at most one patch. */
public final class ObjectCommand {

    public static final Option FORCE = Option.flag(' ', "force", "skip the name, parameter and safety checks");
    public static final Option FULL = Option.ignored(' ', "full", "");
    static final List<Option> OPTIONS = List.of(
            Option.value(' ', "group", "GROUP", "add it to this group, which may be new"),
            Option.value(' ', "before", "RESOURCE", "place it before this member of the group"),
            Option.value(' ', "after", "RESOURCE", "place it after this member of the group"),
            Option.flag(' ', "disabled", "do not start it"),
            Option.flag(' ', "no-default-ops", "omit the agent's recommended operations"),
            Option.flag(' ', "store-secrets", "keep passwords out of the configuration, as PARAMETER=- does"),
            FORCE);

    private final Session session;
    private final Parsed parsed;
    private final Subcommand declaration;
    private final String name;
    private final ObjectType type;

    public ObjectCommand(Session session, Parsed parsed, Subcommand declaration) {
        this.declaration = declaration;
        this.session = session;
        this.parsed = parsed;
        this.name = parsed.operands().get(0);
        this.type = ObjectType.all(new AgentCatalog(session)).get(name);
    }

    public static Stream<Subcommand> declarations() {
        var types = ObjectType.all(null); // only the actions use the agents
        return ObjectType.NAMES.stream()
                .flatMap(name -> subcommands(types.get(name)).map(form -> declaration(name, form)));
    }

    private static Stream<ObjectType.Subcommand> subcommands(ObjectType type) {
        return Stream.concat(
                type.subcommands().stream(),
                Stream.of(
                        new ObjectType.Subcommand(
                                "show [NAME]",
                                "show the details of one, or of all",
                                (draft, arguments) -> arguments.show(
                                        arguments.peek().isPresent()
                                                ? List.of(type.next(draft, arguments))
                                                : type.objects(draft))),
                        new ObjectType.Subcommand(
                                "list",
                                "show each " + type.noun() + " on one line",
                                (draft, arguments) -> arguments.show(type.objects(draft)))));
    }

    private static Subcommand declaration(String name, ObjectType.Subcommand form) {
        String usage = name + " " + form.usage();
        if (form.usage().matches("show .*|list|level")) {
            return Subcommand.query(usage, form.purpose(), Subcommand.Access.VIEWER, FULL);
        }
        boolean forOperators = form.usage().matches("(enable|disable|manage|unmanage) .*");
        return Subcommand.change(
                        usage,
                        form.purpose(),
                        forOperators ? Subcommand.Access.OPERATOR : Subcommand.Access.ADMINISTRATOR)
                .withOptions(OPTIONS.stream()
                        .filter(option -> option.equals(FORCE) || usage.contains("--" + option.name()))
                        .toList());
    }

    public ExitCode run() throws Refusal, UsageError {
        Element cib = declaration.changes() ? session.cibToEdit() : session.cib();
        Draft draft = new Draft(cib.childOrEmpty("configuration"));
        return edit(draft, Optional.of(session.terminal()))
                ? new DraftSubmitter(session).submit(cib, cib.replacing(draft.configuration()))
                : ExitCode.OK;
    }

    /** Applies the subcommand to the draft. Returns false if it is a query. */
    boolean edit(Draft draft, Optional<Terminal> terminal) throws Refusal, UsageError {

        ObjectType.Subcommand form = subcommands(type)
                .filter(candidate -> declaration.usage().equals(name + " " + candidate.usage()))
                .findFirst()
                .orElseThrow(() -> new UsageError(declaration.name() + " cannot be part of a batch"));
        Arguments arguments = new Arguments(session, parsed, declaration.path().size(), terminal);
        try {
            form.action().run(draft, arguments);
            arguments.end();
        } catch (UsageError e) {
            throw new UsageError(e.getMessage() + "\nUsage: " + declaration.synopsis());
        }
        if (parsed.operands().get(1).matches("enable|disable")) {
            for (String id : parsed.operands().subList(2, parsed.operands().size())) {
                warnIfUnmanaged(new ResourceTree(Element.of("cib").and(draft.configuration())).resource(id));
            }
        }
        arguments
                .shown()
                .ifPresent(objects ->
                        session.data("ids", objects.stream().map(Element::id).toList()));
        arguments.shown().ifPresent(form.usage().equals("list") ? this::list : this::show);
        return arguments.shown().isEmpty();
    }

    private void list(List<Element> objects) {
        objects.forEach(object -> session.answer(ObjectListing.summary(object), ObjectListing.structured(object)));
    }

    private void show(List<Element> objects) {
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
                    .map(instance -> ResourceTree.primitiveId(instance.id()))
                    .filter(ids::contains)
                    .distinct()
                    .forEach(id -> session.warn("Warning: " + id
                            + " is unmanaged or in maintenance, so the cluster does not start or stop it."));
        }
    }

    /** {@code systole complete -- ARGUMENT...}, which the shell completion calls. */
    public static ExitCode complete(Session session, SubcommandTable table) throws Refusal {
        List<String> typed = session.words().operands().stream().skip(1).toList();
        table.next(typed).forEach(session::println);
        new Completion(new AgentCatalog(session), new Draft(session.cib().childOrEmpty("configuration")))
                .candidates(typed)
                .forEach(session::println);
        return ExitCode.OK;
    }
}
