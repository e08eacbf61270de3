package org.systole.core.command.program;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;
import org.systole.core.request.Verb;

/** {@code systole}: the few verbs of every day. {@code systole node} and {@code systole configure} never get here. */
final class Systole implements Command {
    /** One verb. */
    private interface Task {
        ExitCode run(Session session) throws Refusal, UsageError;
    }

    private static final Map<String, Task> VERBS = new LinkedHashMap<>();

    static {
        VERBS.put("status", Status::print);
        VERBS.put("acknowledge", AcknowledgeCommand::add);
        VERBS.put("unacknowledge", AcknowledgeCommand::remove);
        VERBS.put("why", Systole::why);
        VERBS.put("move", PlannedMove::run);
        VERBS.put("standby", session -> standby(session, true));
        VERBS.put("online", session -> standby(session, false));
        VERBS.put("drain", Systole::drain);
        VERBS.put("invite", Invitation::run);
        VERBS.put("remove", NodeRemoval::run);
        VERBS.put("replace", Replacement::run);
        VERBS.put("witness", NodeRole::run);
        VERBS.put("timings", NodeTimings::run);
        VERBS.put("give-up", GivingUp::run);
        VERBS.put("fencing", FencingCoverage::run);
        VERBS.put("history", s -> s.words().operands().size() > 1 ? PlanHistory.run(s) : Chronicle.print(s));
        VERBS.put("config", ConfigurationHistory::run);
        VERBS.put("apply", Apply::run);
        ObjectCommand.NAMES.forEach(name -> VERBS.put(name, session -> new ObjectCommand(session).run()));
        VERBS.put("batch", BatchCommand::run);
        VERBS.put("pvfs2", session -> new Pvfs2Setup(session).run());
        VERBS.put("notify", NotifyTest::run);
        VERBS.put("user", UserAccounts::run);
        VERBS.put("plugin", PluginCommand::run);
        VERBS.put("diagnose", Diagnosis::print);
        VERBS.put("report", SupportReport::run);
        VERBS.put("version", Systole::version);
    }

    @Override
    public Syntax syntax() {
        return new Syntax(
                "systole",
                "everyday cluster administration; crm_resource, cibadmin and the other tools offer more options",
                List.of(
                        "node --base DIR             run a node in the foreground",
                        "configure DIR MCAST KEY NODE...   prepare a node's directory",
                        "backup FILE                 save everything that is needed to rebuild the cluster",
                        "restore FILE                prepare an empty machine from a backup",
                        "join TOKEN                  join this machine to a running cluster",
                        "migrate check | takeover | back   replace a running Pacemaker; see migrate --help",
                        "fence-device TYPE ...       operate a fence device manually; see fence-device --help",
                        "agent CLASS:PROVIDER:TYPE ACTION...   call a resource agent manually; see agent --help",
                        "status                      show cluster health and pending actions",
                        "acknowledge [PROBLEM [for=TIME]]   accept an intended problem, or list the accepted ones",
                        "unacknowledge PROBLEM       count that problem again",
                        "why RESOURCE [NODE]         explain where a resource runs, or why it is stopped",
                        "resource create | update | delete | enable | disable | show | list   see resource --help",
                        "group create | update | delete | show | list   resources that run together, in order",
                        "clone create | update | delete | show | list   resources that run on several nodes",
                        "constraint create | update | delete | show | list   location, colocation and order",
                        "stonith create | update | delete | show | list   fence devices",
                        "alert create | update | delete | show | list   alerts and their recipients",
                        "property set | unset | show | list   cluster options",
                        "batch [-f FILE]             apply lines of those commands as one change",
                        "pvfs2 setup FS_CONF ALIAS=DEVICE...   create the groups of a PVFS2 file system",
                        "move RESOURCE NODE          move a resource; keeps a constraint only if one is needed",
                        "standby NODE | online NODE  put a node in standby, or bring it back online",
                        "drain NODE | --all          stop the resources of a node, or of all, and leave the cluster",
                        "invite                      print a token with which a new machine can join",
                        "remove NODE                 remove a node that is down from the cluster",
                        "replace OLD [NEW]           replace a node that is down; prints a join token",
                        "witness NODE [off]          make a node that is down a witness, or a regular node again",
                        "timings [keepalive=TIME] [deadtime=TIME]   show or set the heartbeat timings of all nodes",
                        "give-up NODE... --confirm   recover quorum after a majority of the nodes is permanently lost",
                        "fencing check | drill       show which devices can fence each node; drill checks them now",
                        "history                     show recent operations and fencing",
                        "history plans | plan PLAN   list scheduler plans, or print the input of one for crm_simulate",
                        "history audit               show the audit log: who requested which change, and the result",
                        "config history | show V | diff V [V] | blame ID | rollback V   manage configuration versions",
                        "apply -f FILE               create or update the configuration objects in a file",
                        "notify test [RECIPIENT]     send a test alert to all recipients, or to one",
                        "user list | add NAME ROLE | role NAME ROLE | password"
                                + " NAME | remove NAME   manage user accounts",
                        "plugin list | show NAME     show the plug-ins of all nodes",
                        "plugin install FILE | remove NAME | rollback NAME   change a plug-in on all nodes",
                        "diagnose                    list problems and how to fix them",
                        "report                      create a support archive with data from all nodes",
                        "version"),
                Stream.concat(options().stream(), ObjectCommand.OPTIONS.stream())
                        .toList(),
                List.of("systole status", "systole why server1", "systole move server1 node5 --dry-run"));
    }

    private static List<Option> options() {
        return List.of(
                Option.value('t', "timeout", "SECONDS", Common.TIMEOUT.help()),
                Option.flag(
                        'a',
                        "all",
                        "drain: all nodes (shuts down the cluster); config"
                                + " history, history plans and audit: all entries"),
                Option.value(
                        'f', "file", "FILE", "apply: a configuration or one section; batch: commands; - for stdin"),
                Option.flag(' ', "create-storage", "pvfs2 setup: let the servers initialize empty disks"),
                Option.flag(' ', "prune", "apply: remove objects missing from the file's sections"),
                Option.value(
                        ' ',
                        "since",
                        "V",
                        "apply: the file is based on version V; keep changes that others made since"),
                Option.flag(' ', "exit-code", "apply: exit with 2 if anything differed, otherwise 0"),
                Option.flag(' ', "clean", "remove: also remove the node's constraints and fencing levels"),
                Option.flag(' ', "keep", "remove: keep the node's constraints and fencing levels"),
                Option.flag(' ', "confirm", "give-up: confirm that these nodes are off and will stay off"),
                Option.value(
                        ' ',
                        "from",
                        "TIME",
                        "report: start time, 12:00 or \"2030-1-31 12:00\"; default: 3 hours before the end"),
                Option.value(' ', "to", "TIME", "report: end time; default: now"),
                Option.value(' ', "nodes", "NODES", "report: only these nodes, separated by spaces"),
                Option.value(' ', "output", "FILE", "report: output file; - for stdout"),
                Option.flag(
                        'y',
                        "yes",
                        "apply, config rollback: proceed even if resources stop; plugin remove: even if it is in use"),
                Option.flag(' ', "base64", "plugin install: the file is Base64 text"),
                Common.REASON,
                Common.DRY_RUN,
                Common.QUIET,
                Common.VERBOSE);
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        String verb = session.words().operand(0, "the subcommand (" + String.join(", ", VERBS.keySet()) + ")");
        Task task =
                switch (verb) {
                    case "complete" -> ObjectCommand::complete;
                    case "backup-state" -> Systole::backupState;
                    default -> VERBS.get(verb);
                };
        if (task == null) {
            throw new UsageError(
                    "unknown subcommand '" + verb + "'." + DidYouMean.hint(verb, List.copyOf(VERBS.keySet())));
        }
        for (Option option : ObjectCommand.OPTIONS) {
            boolean applies = ObjectCommand.NAMES.contains(verb)
                    || (option.name().equals("force") && verb.matches("batch|pvfs2"));
            if (session.words().has(option.name()) && !applies) {
                throw new UsageError("--" + option.name() + " does not apply to " + verb);
            }
        }
        List<String> operands = session.words().operands();
        if (operands.size() - 1 > maxOperands(verb)) {
            throw new UsageError(
                    "unexpected argument '" + operands.get(maxOperands(verb) + 1) + "'; see systole --help");
        }
        return task.run(session);
    }

    /** For the subcommands that change something, and do not count their operands themselves. */
    private static int maxOperands(String verb) {
        return switch (verb) {
            case "invite", "apply" -> 0;
            case "standby", "online", "drain", "remove" -> 1;
            case "move", "replace", "notify" -> 2;
            default -> Integer.MAX_VALUE;
        };
    }

    @Override
    public Optional<String> subcommandHelp(Session session) {
        return session.words().operands().stream()
                .findFirst()
                .filter(name -> name.matches("batch|pvfs2") || ObjectCommand.NAMES.contains(name))
                .map(name -> switch (name) {
                    case "batch" -> BatchCommand.HELP;
                    case "pvfs2" -> Pvfs2Setup.HELP;
                    default -> new ObjectCommand(session).help();
                });
    }

    private static ExitCode why(Session session) throws Refusal, UsageError {
        String resource = session.words().operand(1, "the resource");
        Optional<String> node = session.words().operands().stream().skip(2).findFirst();
        session.print(Why.of(session.planned(), session.forecast(), resource, node));
        session.snapshot().failedFirstProbes().forEach(problem -> session.println("Note: " + problem.cause()));
        return ExitCode.OK;
    }

    private static ExitCode standby(Session session, boolean on) throws Refusal, UsageError {
        String node = session.words().operand(1, "the node");
        if (on) {
            return NodeAttribute.standby(session, node, true, false);
        }
        return NodeAttribute.online(session, node);
    }

    private static ExitCode drain(Session session) throws Refusal, UsageError {
        if (session.words().has("all")) {
            return drainAll(session);
        }
        String name = session.words().operand(1, "the node (or --all)");
        String node = new ResourceTree(session.cib()).node(name).attribute("uname", name);
        return session.submit(new Verb.Drain(new NodeId(node), session.origin()));
    }

    /** The cluster acts on these requests together; the node that is asked comes last, as it passes them on. */
    private static ExitCode drainAll(Session session) throws Refusal, UsageError {
        if (session.words().operands().size() > 1) {
            throw new UsageError("--all drains every node; omit either "
                    + session.words().operands().get(1) + " or --all");
        }
        String self = session.snapshot().self().value();
        List<String> online = session.snapshot().report().nodes().stream()
                .filter(NodeLine::online)
                .map(NodeLine::name)
                .sorted(Comparator.comparing(self::equals))
                .toList();
        if (session.words().has("dry-run")) {
            session.println("All nodes that are online (" + String.join(", ", online)
                    + ") would stop all their resources and leave the cluster; nothing would move.");
            return ExitCode.OK;
        }
        Refusal first = null;
        for (String node : online) { // all are asked, whatever becomes of one: half a site helps nobody
            try {
                session.submit(new Verb.Drain(new NodeId(node), session.origin()));
            } catch (Refusal e) {
                session.warn(node + " was not drained: " + e.getMessage());
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw first;
        }
        return ExitCode.OK;
    }

    /** The node's part of {@code systole backup}. */
    private static ExitCode backupState(Session session) throws Refusal {
        Element state = session.backup()
                .filter(any -> session.terminal().way().equals("socket"))
                .orElseThrow(() -> new Refusal(
                        ExitCode.NOT_CONNECTED, "Run systole backup on a node that has joined its cluster."));
        if (!session.snapshot().quorate()) {
            session.warn("Warning: this node has no quorum, so the backup may lack the latest changes.");
        }
        session.snapshot().plugins().problems().forEach(problem -> session.warn("Warning: " + problem));
        session.record("done: backup");
        session.print(Xml.compact(state));
        return ExitCode.OK;
    }

    private static ExitCode version(Session session) {
        session.println(Product.NAME_AND_VERSION + " on node "
                + session.snapshot().self() + ", Java " + Runtime.version().feature());
        return ExitCode.OK;
    }
}
