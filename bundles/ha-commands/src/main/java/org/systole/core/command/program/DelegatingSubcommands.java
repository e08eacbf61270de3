package org.systole.core.command.program;

import static org.systole.core.command.words.Subcommand.Access.ADMINISTRATOR;
import static org.systole.core.command.words.Subcommand.Access.VIEWER;
import static org.systole.core.command.words.Subcommand.change;
import static org.systole.core.command.words.Subcommand.query;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.session.Texts;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Subcommand;
import org.systole.core.command.words.UsageError;
import org.systole.support.InputLimit;

/** The subcommands of {@code systole} that only translate their arguments for a Pacemaker-compatible command. */
final class DelegatingSubcommands {
    private static final Option FILE =
            Option.value('f', "file", "FILE", "an XML file instead of the cluster; needs no node");

    private DelegatingSubcommands() {}

    static void declareSecrets(BiConsumer<Subcommand, Subcommands.Action> table) {
        table.accept(
                change(
                        "secret set RESOURCE PARAMETER",
                        "store a value outside the configuration; prompts for it, or reads standard input",
                        ADMINISTRATOR,
                        ObjectCommand.FORCE),
                DelegatingSubcommands::setSecret);
        table.accept(
                query("secret show RESOURCE PARAMETER", "print a stored value", ADMINISTRATOR),
                s -> secret(s, "get", List.of()));
        table.accept(
                change("secret stash RESOURCE PARAMETER", "move a value out of the configuration", ADMINISTRATOR),
                s -> secret(s, "stash", List.of()));
        table.accept(
                change("secret unstash RESOURCE PARAMETER", "move it back into the configuration", ADMINISTRATOR),
                s -> secret(s, "unstash", List.of()));
        table.accept(
                change("secret delete RESOURCE PARAMETER", "delete a stored value and its parameter", ADMINISTRATOR),
                s -> secret(s, "delete", List.of()));
    }

    private static ExitCode setSecret(Session session) throws Refusal, UsageError {
        session.words().operand(3, "the resource or its parameter");
        String value = Texts.read(session.terminal(), Terminal.PASSWORD, InputLimit.SECRET);
        return secret(session, "set", List.of(value.replaceFirst("\\R$", "")));
    }

    private static ExitCode secret(Session session, String task, List<String> value) throws Refusal, UsageError {
        Parsed given = session.words();
        List<String> operands =
                new ArrayList<>(List.of(task, given.operand(2, "the resource"), given.operand(3, "the parameter")));
        operands.addAll(value);
        return new Cibsecret().run(session.with(new Parsed(given.options(), operands)));
    }

    static void declareTickets(BiConsumer<Subcommand, Subcommands.Action> table) {
        table.accept(query("ticket list", "list the tickets of this site", VIEWER), s -> new TicketList(s).list());
        Option force = Option.flag(' ', "force", "proceed even if another site may hold it, or resources stop");
        List.of(
                        change("ticket grant TICKET", "grant it to this site, bypassing booth", ADMINISTRATOR, force),
                        change("ticket revoke TICKET", "revoke it, bypassing booth", ADMINISTRATOR, force),
                        change("ticket standby TICKET", "stop its resources cleanly, and keep it", ADMINISTRATOR),
                        change("ticket activate TICKET", "end its standby", ADMINISTRATOR))
                .forEach(declaration -> table.accept(declaration, DelegatingSubcommands::changeTicket));
    }

    private static ExitCode changeTicket(Session session) throws Refusal, UsageError {
        Parsed given = session.words();
        return new CrmTicket()
                .run(session.with(given.with("ticket", given.operand(2, "the ticket"))
                        .with(given.operands().get(1), "")));
    }

    static void declareChecks(BiConsumer<Subcommand, Subcommands.Action> table) {
        table.accept(
                query(
                                "verify",
                                "check the configuration, and show each mistake with its remedy",
                                VIEWER,
                                FILE,
                                Option.value(
                                        ' ', "repair", "OUT", "correct the end tags of the file, and write the result"),
                                Option.flag(' ', "strict", "exit with 1 if there are warnings"),
                                Common.VERBOSE)
                        .withDetails("Exits with 78 if there are errors.\n"),
                DelegatingSubcommands::verify);
        table.accept(
                query("simulate", "show what the cluster would do, such as after a failure", VIEWER, FILE)
                        .withOptions(SimulateOptions.ALL.stream()
                                .filter(option -> option.name().matches("node-.*|op-inject"))
                                .map(option -> Option.value(' ', option.name(), option.argument(), option.help()))
                                .toList()),
                s -> new CrmSimulate().run(s.with(withInput(s.words()).with("simulate", ""))));
    }

    private static ExitCode verify(Session session) throws Refusal, UsageError {
        if (session.words().has("repair") && !session.words().has("file")) {
            throw new UsageError("--repair needs a file: add -f FILE");
        }
        return new CrmVerify().run(session.with(withInput(session.words())));
    }

    /** The output options are dropped, because {@link Commands} has already applied them. */
    private static Parsed withInput(Parsed given) throws UsageError {
        Map<String, List<String>> options = new LinkedHashMap<>(given.options());
        options.keySet().removeAll(List.of("output-as", "output-to"));
        Parsed translated = new Parsed(options, List.of());
        return given.has("file") ? translated.with("xml-file", given.need("file")) : translated.with("live-check", "");
    }

    static void declareXml(BiConsumer<Subcommand, Subcommands.Action> table) {
        table.accept(
                query(
                        "config xml [XPATH]",
                        "print the configuration and the status as XML, or a part of them",
                        VIEWER,
                        Option.value(' ', "user", "USER", "only what the ACLs let this user read"),
                        Option.flag(' ', "show-access", "with --user: mark what the user may read and write")),
                s -> CibQuery.run(
                        s, s.words().operands().stream().skip(2).findFirst().orElse("")));
    }
}
