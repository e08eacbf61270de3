package org.systole.core.command.pacemaker;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.core.command.ClusterAccess.FencingRecord;
import org.systole.core.command.ExitCode;
import org.systole.core.command.monitoring.FencingQueries;
import org.systole.core.command.operation.FencingHistory;
import org.systole.core.command.operation.FencingOrders;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;
import org.systole.core.request.Verb;

/** {@code stonith_admin}: fencing by hand, and what was fenced. */
public final class StonithAdmin implements Command {
    private static final List<String> TASKS = List.of(
            "fence",
            "reboot",
            "unfence",
            "confirm",
            "release-brake",
            "history",
            "last",
            "list",
            "list-registered",
            "list-installed",
            "list-targets",
            "query",
            "metadata",
            "validate");

    /** Devices and levels are part of the configuration here, and of nothing else. */
    private static final List<String> ELSEWHERE =
            List.of("register", "deregister", "register-level", "deregister-level");

    @Override
    public Syntax syntax() {
        return new Syntax(
                "stonith_admin",
                "fences nodes manually, and shows the fencing history",
                List.of(
                        "--fence NODE | --reboot NODE | --unfence NODE [--rebooted]",
                        "--confirm NODE | --release-brake --reason TEXT",
                        "--history NODE|'*' [--cleanup] | --last NODE",
                        "--list NODE | --list-registered | --list-installed",
                        "--list-targets DEVICE | --query DEVICE",
                        "--metadata --agent TYPE | --validate --agent TYPE --option NAME=VALUE"),
                List.of(
                        Option.value('F', "fence", "NODE", "power off the node"),
                        Option.value('B', "reboot", "NODE", "power-cycle the node"),
                        Option.value('U', "unfence", "NODE", "unfence the node: its devices switch it on"),
                        Option.flag(' ', "rebooted", "with --unfence: confirm that the fenced node has rebooted"),
                        Option.value('C', "confirm", "NODE", "confirm that the node is down and runs nothing"),
                        Option.flag(' ', "release-brake", "resume fencing that the circuit breaker blocks"),
                        Option.value('H', "history", "NODE", "show the fencing history of a node, or of all with '*'"),
                        Option.flag('c', "cleanup", "with --history: clear the history"),
                        Option.value('h', "last", "NODE", "show when the node was last fenced"),
                        Option.value('l', "list", "NODE", "list the devices that can fence the node"),
                        Option.flag('L', "list-registered", "list the configured devices"),
                        Option.flag('I', "list-installed", "list the installed fencing drivers"),
                        Option.value('s', "list-targets", "DEVICE", "list the nodes that the device can fence"),
                        Option.value('Q', "query", "DEVICE", "check that a device responds to this node"),
                        Option.flag('M', "metadata", "show the parameters of a driver"),
                        Option.flag('K', "validate", "validate the parameters of a driver"),
                        Option.value('a', "agent", "TYPE", "the driver, with --metadata and --validate"),
                        Option.value('o', "option", "NAME=VALUE", "a parameter, with --validate"),
                        Option.value('e', "env-option", "NAME", "like --option; the value is $OCF_RESKEY_NAME"),
                        Option.value('t', "timeout", "SECONDS", "how long to wait for fencing (120) or a device"),
                        Option.value(
                                'y',
                                "delay",
                                "SECONDS",
                                "delay before fencing, in addition to device delays; -1 disables all delays"),
                        Option.flag('n', "as-node-id", "with --last, NODE is the id of a node, not its name"),
                        Option.value(
                                ' ',
                                "tolerance",
                                "SECONDS",
                                "do nothing if the same fencing succeeded within this time"),
                        Option.flag(' ', "no-wait", "do not wait until the node is fenced"),
                        Option.value('T', "tag", "TEXT", "same as --reason"),
                        Option.flag('b', "broadcast", "ignored; the history is the same on all nodes"),
                        Option.value('R', "register", "DEVICE", "not supported; use cibadmin"),
                        Option.value('D', "deregister", "DEVICE", "not supported; use cibadmin"),
                        Option.value('r', "register-level", "TARGET", "not supported; use cibadmin"),
                        Option.value('d', "deregister-level", "TARGET", "not supported; use cibadmin"),
                        Option.value('v', "device", "DEVICE", "only for --register-level, which is not supported"),
                        Option.value('i', "index", "LEVEL", "only for the unsupported level options"),
                        Common.REASON,
                        Common.DRY_RUN,
                        Option.flag('q', "quiet", "print less"),
                        Common.VERBOSE),
                List.of(
                        "stonith_admin --reboot node2 --dry-run",
                        "stonith_admin -H '*'",
                        "stonith_admin --confirm node2"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        if (ELSEWHERE.stream().anyMatch(words::has)) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Devices and levels are stored in the configuration, so that every node has"
                            + " them: use systole stonith create, or systole stonith level add.");
        }
        List<String> asked = words.given(TASKS);
        if (asked.size() != 1 || !words.operands().isEmpty()) {
            throw new UsageError("specify exactly one command: --" + String.join(", --", TASKS));
        }
        belongs(words, "as-node-id", asked.get(0), List.of("last"));
        belongs(words, "rebooted", asked.get(0), List.of("unfence"));
        belongs(words, "delay", asked.get(0), List.of("fence", "reboot", "unfence"));
        return run(session, asked.get(0));
    }

    private static ExitCode run(Session session, String task) throws Refusal, UsageError {
        Parsed words = session.words();
        FencingQueries queries = new FencingQueries(session);

        return switch (task) {
            case "fence" -> order(session, session.node(words.need(task)), "off");
            case "reboot" -> order(session, session.node(words.need(task)), "reboot");
            case "unfence" -> order(session, session.node(words.need(task)), "on");
            case "confirm" -> session.submit(new Verb.ConfirmDown(session.node(words.need(task)), session.origin()));
            case "release-brake" -> session.submit(new Verb.ReleaseBrake(words.need("reason"), session.origin()));
            case "history" ->
                history(session, session.node(Optional.of(words.need(task)).filter(name -> !name.equals("*"))));
            case "last" ->
                FencingHistory.last(
                        session,
                        words.has("as-node-id") ? nodeById(session, words.need(task)) : session.node(words.need(task)));
            case "list" -> queries.fencing(session.node(words.need(task)));
            case "list-registered" -> queries.registered();
            case "list-installed" -> queries.installed();
            case "list-targets" -> queries.targets(words.need(task));
            case "metadata" -> queries.metadata();
            case "validate" -> queries.validate();
            default -> queries.query(words.need(task));
        };
    }

    private static ExitCode order(Session session, NodeId node, String how) throws Refusal, UsageError {
        Parsed words = session.words();
        long delay = delay(session);
        Optional<FencingRecord> recent = recent(session, node, how);
        if (recent.isPresent()) {
            session.println(node + " was already fenced at "
                    + Instant.ofEpochSecond(recent.get().ended()) + ", which is within --tolerance");
            return ExitCode.OK;
        }
        Optional<String> reason = session.reason().or(() -> words.value("tag"));
        return new FencingOrders(session).order(node, how, reason, delay, words.has("rebooted"), !words.has("no-wait"));
    }

    private static long delay(Session session) throws UsageError {
        String delay = session.words().value("delay").orElse("0");
        if (!delay.matches("-1|[0-9]{1,4}s?")) {
            throw new UsageError("--delay " + delay
                    + " is not a number of seconds from 0 to 9999; -1 disables"
                    + " all delays, including those of the devices");
        }
        return Long.parseLong(delay.replace("s", ""));
    }

    /** An equivalent fencing that succeeded not longer ago than {@code --tolerance} says. */
    private static Optional<FencingRecord> recent(Session session, NodeId node, String how) throws UsageError {
        String tolerance = session.words().value("tolerance").orElse("0");
        if (!tolerance.matches("[0-9]{1,6}s?")) {
            throw new UsageError("--tolerance " + tolerance + " is not a number of seconds");
        }
        long since = session.clock().instant().getEpochSecond() - Long.parseLong(tolerance.replace("s", ""));
        return session.snapshot().fencing().stream()
                .filter(f -> session.words().has("tolerance") && f.target().equals(node))
                // Fabric devices carry a reboot out as off.
                .filter(f ->
                        f.how().equals(how) || (how.equals("reboot") && f.how().equals("off")))
                .filter(f -> f.outcome().equals("confirmed") && f.ended() > since)
                .reduce((a, b) -> b);
    }

    private static ExitCode history(Session session, Optional<NodeId> node) throws Refusal {
        if (session.words().has("cleanup")) {
            return session.submit(new Verb.ForgetFencings(node, session.origin()));
        }
        if (!session.isQuiet()) {
            return FencingHistory.history(session, node);
        }
        FencingHistory.lastConfirmed(session, node).ifPresent(f -> session.println(String.valueOf(f.ended())));
        return ExitCode.OK;
    }

    private static void belongs(Parsed words, String option, String task, List<String> tasks) throws UsageError {
        if (words.has(option) && !tasks.contains(task)) {
            throw new UsageError(
                    "--" + option + " can be used with --" + String.join(", --", tasks) + ", not with --" + task);
        }
    }

    private static NodeId nodeById(Session session, String id) throws Refusal {
        return new NodeId(new ResourceTree(session.cib()).nodeById(id).attribute("uname", id));
    }
}
