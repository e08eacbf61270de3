package org.systole.core.command.program;

import static org.systole.core.command.words.Subcommand.Access.ADMINISTRATOR;
import static org.systole.core.command.words.Subcommand.Access.OPERATOR;
import static org.systole.core.command.words.Subcommand.Access.VIEWER;
import static org.systole.core.command.words.Subcommand.change;
import static org.systole.core.command.words.Subcommand.query;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.FencingHistory;
import org.systole.core.command.operation.FencingOrders;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.core.request.Verb;

/** {@code systole fence}, which makes the same requests as {@code stonith_admin}. */
final class FenceSubcommands {
    private static final Option NO_WAIT = Option.flag(' ', "no-wait", "do not wait for the fence device");

    private FenceSubcommands() {}

    static void declare(SubcommandTable table) {
        table.add(
                change("fence NODE", "power-cycle a node at once, without a shutdown", OPERATOR, NO_WAIT)
                        .withDetails("It waits up to 120 s for the result.\n"),
                s -> order(s, 1, "reboot"));
        table.add(change("fence reboot NODE", "the same as fence NODE", OPERATOR, NO_WAIT), s -> order(s, 2, "reboot"));
        table.add(
                change("fence off NODE", "power off a node at once, and leave it off", OPERATOR, NO_WAIT),
                s -> order(s, 2, "off"));
        table.add(
                change(
                                "fence on NODE",
                                "switch a fenced node on, or reconnect it",
                                OPERATOR,
                                NO_WAIT,
                                Option.flag(' ', "rebooted", "state that the node has rebooted since it was fenced"))
                        .withDetails("After a fabric fencing, it needs --rebooted.\n"),
                s -> order(s, 2, "on"));
        table.add(
                change(
                                "fence confirm NODE",
                                "declare a node off that could not be fenced; dangerous",
                                OPERATOR,
                                Option.flag(' ', "is-off", "state that you have verified that the machine is off"))
                        .withDetails(danger("NODE").replace(". ", ".\n")
                                + "\nWithout --is-off, it changes nothing and exits with 107.\n"),
                FenceSubcommands::confirm);
        table.add(
                change(
                        "fence release",
                        "release the circuit breaker, so that fencing resumes; needs --reason",
                        OPERATOR),
                s -> s.submit(new Verb.ReleaseBrake(s.words().need("reason"), s.origin())));
        table.add(query("fence history [NODE]", "list the fencing attempts", VIEWER), FenceSubcommands::history);
        table.add(
                change("fence forget [NODE]", "clear the fencing history", ADMINISTRATOR),
                s -> s.submit(new Verb.ForgetFencings(optionalNode(s), s.origin())));
    }

    private static ExitCode confirm(Session session) throws Refusal, UsageError {
        NodeId node = session.node(session.words().operand(2, "the node"));
        if (session.isDryRun()) {
            session.warn("Warning: " + danger(node.value()));
        } else if (!session.words().has("is-off")) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed. " + danger(node.value()) + "\nVerify that the machine has no power, then run:"
                            + " systole fence confirm " + node + " --is-off");
        }
        return session.submit(new Verb.ConfirmDown(node, session.origin()));
    }

    private static String danger(String node) {
        return "The cluster cannot check this confirmation, and starts the resources of " + node + " elsewhere. If "
                + node + " is still running, they run twice, which can destroy data.";
    }

    private static ExitCode history(Session session) throws Refusal, UsageError {
        Optional<NodeId> node = optionalNode(session);
        session.data(
                "attempts",
                FencingHistory.of(session, node),
                "node action outcome device executor requester reason started ended",
                f -> List.of(
                        f.target().value(),
                        f.how(),
                        f.outcome(),
                        f.device(),
                        f.executor(),
                        f.requester(),
                        f.reason(),
                        f.started(),
                        f.ended()));
        return FencingHistory.history(session, node);
    }

    private static ExitCode order(Session session, int operand, String how) throws Refusal, UsageError {
        Parsed words = session.words();
        NodeId node = session.node(words.operand(operand, "the node"));
        return new FencingOrders(session)
                .order(node, how, session.reason(), 0, words.has("rebooted"), !words.has("no-wait"));
    }

    private static Optional<NodeId> optionalNode(Session session) throws Refusal {
        return session.node(session.words().operands().stream().skip(2).findFirst());
    }
}
