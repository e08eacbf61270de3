package org.systole.core.command.program;

import static org.systole.core.command.words.Subcommand.Access.ADMINISTRATOR;
import static org.systole.core.command.words.Subcommand.Access.OPERATOR;
import static org.systole.core.command.words.Subcommand.Access.VIEWER;
import static org.systole.core.command.words.Subcommand.change;
import static org.systole.core.command.words.Subcommand.query;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.administration.GivingUp;
import org.systole.core.command.administration.Invitation;
import org.systole.core.command.administration.LogLevelCommand;
import org.systole.core.command.administration.NodeRole;
import org.systole.core.command.administration.NodeTimings;
import org.systole.core.command.administration.NotifyTest;
import org.systole.core.command.administration.NotifyTypes;
import org.systole.core.command.administration.PluginCommand;
import org.systole.core.command.administration.PluginResume;
import org.systole.core.command.administration.Replacement;
import org.systole.core.command.administration.UserAccounts;
import org.systole.core.command.configuration.Apply;
import org.systole.core.command.configuration.BatchCommand;
import org.systole.core.command.configuration.ConfigurationHistory;
import org.systole.core.command.configuration.ObjectCommand;
import org.systole.core.command.configuration.SetAsideCommand;
import org.systole.core.command.file.FileCommand;
import org.systole.core.command.forecast.SimulateCommand;
import org.systole.core.command.forecast.SimulateOptions;
import org.systole.core.command.monitoring.CibQuery;
import org.systole.core.command.monitoring.FencingCoverage;
import org.systole.core.command.monitoring.FencingDrill;
import org.systole.core.command.monitoring.FencingQueries;
import org.systole.core.command.monitoring.SupportReport;
import org.systole.core.command.operation.NodeRemoval;
import org.systole.core.command.operation.ResourceSecret;
import org.systole.core.command.operation.Tickets;
import org.systole.core.command.procedure.CompletionWait;
import org.systole.core.command.procedure.DrillCommand;
import org.systole.core.command.procedure.FailoverCheck;
import org.systole.core.command.procedure.RebootCommand;
import org.systole.core.command.procedure.RebootStep;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.session.Texts;
import org.systole.core.command.syntax.CommandExtension;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.verification.Verification;
import org.systole.core.command.words.LocalSubcommands;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;

/** Declares every subcommand of {@code systole}, and reads the arguments of those that only call an operation. */
final class Subcommands {
    static final Option EVERYTHING = Option.flag('a', "all", "all entries, not only the last 60");

    private static final Option FILE = Option.value('f', "file", "FILE", "the input; - for standard input");

    static final SubcommandTable ALL = new Subcommands().table;

    private final SubcommandTable table = new SubcommandTable();

    private Subcommands() {
        table.beginTopic("Set up");
        table.local(
                LocalSubcommands.CONFIGURE,
                LocalSubcommands.NODE,
                LocalSubcommands.JOIN,
                LocalSubcommands.MIGRATE,
                LocalSubcommands.CLIENTS,
                LocalSubcommands.ARCHIVE);
        table.beginTopic("Monitor");
        MonitoringSubcommands.declare(table);
        table.beginTopic("Configure");
        ObjectCommand.declarations()
                .forEach(declaration ->
                        table.add(declaration, s -> new ObjectCommand(s, s.words(), declaration).run()));
        ResourceSubcommands.declare(table);
        table.beginTopic("Automate");
        configuration();
        table.add(
                query(
                        "config xml [XPATH]",
                        "print the configuration and the status as XML, or a part of them",
                        VIEWER,
                        Option.value(' ', "user", "USER", "only what the ACLs let this user read"),
                        Option.flag(' ', "show-access", "with --user: mark what the user may read and write")),
                s -> CibQuery.run(
                        s, s.words().operands().stream().skip(2).findFirst().orElse("")));
        table.add(
                query("wait", "wait until no actions are pending", VIEWER, Common.TIMEOUT)
                        .withDetails("It waits for 100 s unless --timeout is given.\n"),
                CompletionWait::untilIdle);
        table.beginTopic("Maintain");
        MaintenanceSubcommands.declare(table);
        tickets();
        table.beginTopic("Nodes");
        nodes();
        AttributeSubcommands.declare(table);
        table.beginTopic("Recover");
        FenceSubcommands.declare(table);
        recovery();
        table.beginTopic("Test");
        checks();
        table.beginTopic("Administer");
        administration();
        table.beginTopic("");
        table.add(
                query("complete ARGUMENT...", "list what can follow, for the shell's completion", VIEWER),
                s -> ObjectCommand.complete(s, table));
        table.add(query("backup-state", "the node's part of a backup", ADMINISTRATOR), NodeSubcommands::backupState);
        table.add(RebootCommand.step(), RebootStep::run);
    }

    private void configuration() {
        table.add(query("config export", "print the configuration as YAML", VIEWER), Apply::export);
        table.add(
                query("config history", "list the versions of the configuration", VIEWER, EVERYTHING)
                        .withDetails("Each has its time, user, command, changes and reason.\n"),
                s -> new ConfigurationHistory(s).list());
        table.add(
                query("config show VERSION", "print a version as XML", VIEWER),
                s -> new ConfigurationHistory(s).show());
        table.add(
                query("config diff VERSION [VERSION]", "compare two versions, or one with the current one", VIEWER),
                s -> new ConfigurationHistory(s).difference());
        table.add(
                query("config blame ID", "show who changed an object", VIEWER),
                s -> new ConfigurationHistory(s).blame());
        table.add(
                change(
                        "config rollback VERSION",
                        "return to a version",
                        ADMINISTRATOR,
                        Common.YES,
                        ObjectCommand.FORCE),
                s -> new ConfigurationHistory(s).rollback());
        table.add(
                change(
                                "apply",
                                "create or update the objects of a YAML or XML file",
                                ADMINISTRATOR,
                                FILE,
                                Common.YES,
                                ObjectCommand.FORCE,
                                Option.flag(' ', "prune", "remove objects that are missing from the file's sections"),
                                Option.value(
                                        ' ',
                                        "since",
                                        "VERSION",
                                        "the file is an edited VERSION; keep later changes of others"),
                                Option.flag(' ', "exit-code", "exit with 2 if anything differed"))
                        .withDetails("""
    Options and node attributes that the file does not name are left unchanged.
    """),
                Apply::run);
        table.add(
                change(
                                "batch",
                                "apply several commands as one change, or none of them",
                                ADMINISTRATOR,
                                FILE,
                                ObjectCommand.FORCE)
                        .withDetails("""
    Each line is a resource, group, clone, constraint, stonith, alert or property command, quoted as in a shell.
    """),
                s -> BatchCommand.run(s, table));
        FileCommand.declare(table);
        CommandExtension.INSTALLED.forEach(extension -> extension.declare(table));
    }

    private void nodes() {
        table.add(change("invite", "print a token with which a new machine can join", ADMINISTRATOR), Invitation::run);
        table.add(
                change(
                        "worker add NODES",
                        "let nodes such as io[001-256] join without a vote",
                        ADMINISTRATOR,
                        Option.flag(' ', "new", "they run no resources, so nothing waits for them to join")),
                NodeRole::addWorkers);
        table.add(
                query("worker key", "print the workers' key, as authkeys for a boot image", ADMINISTRATOR)
                        .withDetails("""
    It works only in a shell on a voter. All workers share this key, so its holder can take the name of a worker that
    is down or cut off. Keep other hosts off the cluster network; see docs/reference/security.md.
    """),
                Invitation::workerKey);
        table.add(
                change(
                        "remove NODE",
                        "remove a node that is down",
                        ADMINISTRATOR,
                        Option.flag(' ', "clean", "also remove its constraints and fencing levels"),
                        Option.flag(' ', "keep", "keep its constraints and fencing levels")),
                s -> NodeRemoval.run(
                        s,
                        s.words().operand(1, "the node"),
                        s.words().has("clean"),
                        s.words().has("keep")));
        table.add(
                change("replace NODE [NEW]", "replace a node that is down; prints a join token", ADMINISTRATOR)
                        .withDetails("""
    NEW, a new machine or an existing node, takes over all references in the configuration.
    """),
                Replacement::run);
        table.add(
                change("witness NODE [off]", "make a node that is down a witness, or a regular node", ADMINISTRATOR)
                        .withDetails("The role applies from the node's next start.\n"),
                NodeRole::run);
        table.add(
                change("timings [keepalive=TIME] [deadtime=TIME]", "show or set the heartbeat timings", ADMINISTRATOR)
                        .withDetails("A change applies to all nodes at once.\n"),
                NodeTimings::run);
    }

    private void recovery() {
        table.add(
                change("identify NODE MACHINE", "say which of two machines with one name is the node", ADMINISTRATOR),
                NodeRole::identify);
        table.add(
                change(
                        "give-up NODE...",
                        "recover quorum after a majority is permanently lost",
                        ADMINISTRATOR,
                        Option.flag(' ', "confirm", "confirm that these nodes are off and will stay off")),
                GivingUp::run);
        table.add(
                query("set-aside show", "list the changes in a Raft log that this node set aside", ADMINISTRATOR),
                SetAsideCommand::show);
        table.add(
                change(
                        "set-aside restore",
                        "use the configuration of that log",
                        ADMINISTRATOR,
                        Common.YES,
                        ObjectCommand.FORCE),
                SetAsideCommand::restore);
        table.add(
                change("set-aside dismiss", "keep the current configuration", ADMINISTRATOR), SetAsideCommand::dismiss);
    }

    private void checks() {
        table.add(DrillCommand.DECLARATION, s -> new DrillCommand(s).run());
        Option file = Option.value('f', "file", "FILE", "an XML file instead of the cluster; needs no node");
        table.add(
                query(
                                "verify",
                                "check the configuration, and show each mistake with its remedy",
                                VIEWER,
                                file,
                                Option.value(' ', "repair", "[OUT]", "apply the remedies that have no alternative"),
                                Option.flag(' ', "strict", "exit with 1 if there are warnings"),
                                Common.VERBOSE)
                        .withOptions(List.of(Common.DRY_RUN, Common.REASON, Common.QUIET))
                        .withDetails("""
    Exits with 78 if there are errors. In the cluster, --repair is one change, which needs the role administrator.
    With -f, it also corrects the end tags, and writes the result to OUT, or else to FILE.
    """),
                this::verify);
        table.add(
                query("simulate", "show what the cluster would do, such as after a failure", VIEWER, file)
                        .withOptions(SimulateOptions.ALL.stream()
                                .filter(option -> option.name().matches("node-.*|op-inject"))
                                .map(option -> Option.value(' ', option.name(), option.argument(), option.help()))
                                .toList())
                        .withOptions(List.of(Option.value(
                                ' ', "resource-fail", "RESOURCE", "simulate a failure of the resource where it runs"))),
                SimulateCommand::run);
        table.add(
                query("fencing drivers", "list the installed fencing drivers", VIEWER),
                s -> new FencingQueries(s).installed());
        table.add(
                query("fencing check", "show which devices can fence each node", VIEWER)
                        .withDetails("It also shows which nodes can use them, and their last device check.\n"),
                FencingCoverage::print);
        table.add(
                query(
                                "fencing drill [DEVICE]",
                                "check the fence devices now; nothing is switched",
                                OPERATOR,
                                Common.DRY_RUN,
                                Common.TIMEOUT)
                        .withDetails("""
    With DEVICE, it waits for that device and judges it alone. It exits with 1 if a check has failed, and with 124 if
    a node has not finished.
    """),
                FencingDrill::run);
        table.add(
                query(
                                "failover check [RESOURCE...]",
                                "validate services on the nodes that may take them over",
                                OPERATOR,
                                Common.DRY_RUN,
                                Common.TIMEOUT)
                        .withDetails("""
    Each node runs the agent's validate-all for the resources that it could run, and starts nothing. A member of a
    group stands for the whole group. It waits for 60 s unless --timeout is given. It exits with 1 if a check has
    failed, and with 124 if a node has not finished.
    """),
                FailoverCheck::print);
        table.add(
                query("notify types [TYPE]", "list this node's notifiers with their parameters", VIEWER),
                NotifyTypes::run);
        table.add(
                query("notify test [RECIPIENT]", "send a test alert", ADMINISTRATOR, Common.DRY_RUN)
                        .withDetails("Exits with 1 if a message was not delivered.\n"),
                NotifyTest::run);
        table.local(LocalSubcommands.AGENT, LocalSubcommands.FENCE_DEVICE);
    }

    private ExitCode verify(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        Verification verification =
                new Verification(session, words.has("verbose"), words.has("strict"), false, Optional.empty());
        Verification.Batch batch = (caller, cib, lines) -> BatchCommand.edit(caller, table, cib, "Repair ", lines);
        session.data("repairs", List.of());
        if (words.has("file")) {
            String file = words.need("file");
            String text = Texts.xml(session.terminal(), file);
            Optional<String> out = words.value("repair").map(given -> given.isEmpty() ? file : given);
            return out.isPresent()
                    ? verification.repairText(file, text, out.get(), Optional.of(batch))
                    : verification.ofText(file, text);
        }
        if (!words.value("repair").orElse("").isEmpty()) {
            throw new UsageError("--repair OUT needs a file: add -f FILE, or omit OUT to repair the cluster");
        }
        return words.has("repair") ? verification.repairCluster(batch) : verification.ofCluster();
    }

    private void tickets() {
        table.add(query("ticket list", "list the tickets of this site", VIEWER), Subcommands::listTickets);
        Option force = Option.flag(' ', "force", "proceed even if another site may hold it, or resources stop");
        table.add(
                change("ticket grant TICKET", "grant it to this site, bypassing booth", ADMINISTRATOR, force),
                setTicket(Tickets.GRANTED, true));
        table.add(
                change("ticket revoke TICKET", "revoke it, bypassing booth", ADMINISTRATOR, force),
                setTicket(Tickets.GRANTED, false));
        table.add(
                change("ticket standby TICKET", "stop its resources cleanly, and keep it", ADMINISTRATOR),
                setTicket(Tickets.STANDBY, true));
        table.add(
                change("ticket activate TICKET", "end its standby", ADMINISTRATOR), setTicket(Tickets.STANDBY, false));
    }

    private static SubcommandTable.Action setTicket(String attribute, boolean value) {
        return session -> {
            String ticket = session.words().operand(2, "the ticket");
            if (ticket.isEmpty()) {
                throw new UsageError("the ticket is missing");
            }
            return new Tickets(session).change(ticket, Map.of(attribute, String.valueOf(value)), List.of());
        };
    }

    private static ExitCode listTickets(Session session) throws Refusal {
        Tickets tickets = new Tickets(session);
        List<Element> all = tickets.known(Optional.empty());
        session.data(
                "tickets",
                all,
                "name granted standby",
                ticket -> List.of(
                        ticket.id(), Tickets.isTrue(ticket, Tickets.GRANTED), Tickets.isTrue(ticket, Tickets.STANDBY)));
        if (all.isEmpty()) {
            session.println("No tickets are configured.");
        }
        all.forEach(ticket -> session.println(tickets.line(ticket, false)));
        return ExitCode.OK;
    }

    private void secrets() {
        table.add(
                change(
                        "secret set RESOURCE PARAMETER",
                        "store a value outside the configuration; prompts for it, or reads standard input",
                        ADMINISTRATOR,
                        ObjectCommand.FORCE),
                s -> secret(s).set(Texts.secret(s.terminal(), Terminal.PASSWORD), false));
        table.add(
                query("secret show RESOURCE PARAMETER", "print a stored value", ADMINISTRATOR),
                s -> secret(s).print());
        table.add(
                change("secret stash RESOURCE PARAMETER", "move a value out of the configuration", ADMINISTRATOR),
                s -> secret(s).stash());
        table.add(
                change("secret unstash RESOURCE PARAMETER", "move it back into the configuration", ADMINISTRATOR),
                s -> secret(s).unstash());
        table.add(
                change("secret delete RESOURCE PARAMETER", "delete a stored value and its parameter", ADMINISTRATOR),
                s -> ResourceSecret.ofAny(
                                s,
                                s.words().operand(2, "the resource"),
                                s.words().operand(3, "the parameter"))
                        .delete(false));
    }

    private static ResourceSecret secret(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        return ResourceSecret.of(session, words.operand(2, "the resource"), words.operand(3, "the parameter"));
    }

    private void administration() {
        table.add(query("plugin list", "list the plug-ins of all nodes", VIEWER), PluginCommand::run);
        table.add(query("plugin show NAME", "show a plug-in on each node", VIEWER), PluginCommand::run);
        table.add(
                query(
                                "plugin inspect NAME",
                                "show its components, settings and calls",
                                VIEWER,
                                Option.value(' ', "node", "NODE", "on this node instead of the local one"))
                        .withDetails("Exits with 102 if the node does not respond.\n"),
                PluginCommand::run);
        table.add(
                change(
                                "plugin install FILE...",
                                "install jars and .cfg files on all nodes, as one change",
                                ADMINISTRATOR,
                                Option.flag(' ', "base64", "the file is Base64 text"))
                        .withDetails("A FILE may be a zip archive of such files, or - for standard input.\n"),
                PluginCommand::run);
        table.add(
                change("plugin remove NAME...", "remove plug-ins from all nodes", ADMINISTRATOR, Common.YES),
                PluginCommand::run);
        table.add(
                change("plugin rollback NAME", "undo the last change that included it", ADMINISTRATOR, Common.YES),
                PluginCommand::run);
        table.add(
                change("plugin resume NAME", "resume calls that a crash suspended", ADMINISTRATOR)
                        .withDetails("""
    NAME is a plug-in, one of its types, an alert, a resource or a fence device.
    """),
                PluginResume::run);
        table.add(query("user list", "list the user accounts", ADMINISTRATOR), UserAccounts::run);
        table.add(
                change("user add NAME ROLE", "add a user; prompts for the password", ADMINISTRATOR), UserAccounts::run);
        table.add(change("user role NAME ROLE", "change a user's role", ADMINISTRATOR), UserAccounts::run);
        table.add(change("user password NAME", "prompt for a user's new password", ADMINISTRATOR), UserAccounts::run);
        table.add(change("user remove NAME", "remove a user", ADMINISTRATOR), UserAccounts::run);
        secrets();
        table.local(LocalSubcommands.BACKUP, LocalSubcommands.RESTORE);
        table.add(
                query(
                        "report",
                        "create a support archive with data from all nodes",
                        ADMINISTRATOR,
                        Option.value(
                                ' ', "from", "TIME", "12:00 or \"2030-1-31 12:00\"; default: 3 hours before the end"),
                        Option.value(' ', "to", "TIME", "the end; default: now"),
                        Option.value(' ', "nodes", "NODES", "only these nodes, separated by spaces"),
                        Option.value(' ', "output", "FILE", "the archive; - for standard output"),
                        Common.DRY_RUN),
                SupportReport::run);
        table.add(
                change("log level [LOGGER [LEVEL]]", "show or set this node's log levels", ADMINISTRATOR)
                        .withDetails("""
    LOGGER is a package, a class, or ROOT for all others. LEVEL is ERROR, WARN, INFO, DEBUG or TRACE, and lasts until
    the node restarts. DEFAULT returns to the level of SYSTOLE_LOG.
    """),
                LogLevelCommand::run);
        table.add(query("version", "show the node's version", VIEWER), NodeSubcommands::version);
        table.add(query("help [SUBCOMMAND...]", "list the subcommands, or explain one", VIEWER), SystoleHelp::print);
    }
}
