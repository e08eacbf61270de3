package org.systole.core.command.program;

import static org.systole.core.command.words.Subcommand.Access.ADMINISTRATOR;
import static org.systole.core.command.words.Subcommand.Access.OPERATOR;
import static org.systole.core.command.words.Subcommand.Access.VIEWER;
import static org.systole.core.command.words.Subcommand.change;
import static org.systole.core.command.words.Subcommand.query;

import org.systole.core.command.configuration.ObjectCommand;
import org.systole.core.command.monitoring.AcknowledgeCommand;
import org.systole.core.command.monitoring.AuditHistory;
import org.systole.core.command.monitoring.AvailabilityCommand;
import org.systole.core.command.monitoring.Chronicle;
import org.systole.core.command.monitoring.Diagnosis;
import org.systole.core.command.monitoring.PlanHistory;
import org.systole.core.command.monitoring.Status;
import org.systole.core.command.monitoring.Why;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.Option;

/** The subcommands of {@code systole} that show the cluster's state, problems and history. */
final class MonitoringSubcommands {
    private MonitoringSubcommands() {}

    static void declare(SubcommandTable table) {
        table.add(
                query("status", "show cluster health and pending actions", VIEWER, ObjectCommand.FULL)
                        .withDetails("""
    It lists the problems, where each resource runs and why, and where it would fail over to. Exits with 1 if
    there are problems.
    """),
                Status::print);
        table.add(
                query(
                                "why RESOURCE [NODE]",
                                "explain where a resource runs, or why it is stopped",
                                VIEWER,
                                Option.flag(' ', "scores", "also list the score of every rule on every node"))
                        .withDetails("""
    If it stops, moves or does not run, it shows the deciding reason, verified by a plan without that reason. It
    then lists what keeps it off each node, and its failures.
    """),
                Why::run);
        table.add(query("diagnose", "list problems and how to fix them", VIEWER).withDetails("""
    It covers failures, blocked steps and the configuration. Exits with 1 if it finds anything.
    """), Diagnosis::print);
        table.add(
                query(
                                "availability [SERVICE]",
                                "show each service's availability and outages",
                                VIEWER,
                                Option.value(
                                        ' ',
                                        "since",
                                        "TIME",
                                        "such as 30d, 12h or \"2030-1-31 12:00\"; default: all time"))
                        .withDetails("""
    Only unplanned outages lower the availability. With SERVICE, it also lists the outages and their phases.
    Exits with 105 if nothing is recorded for the service, and with 111 if the cluster does not record outages yet.
    """),
                s -> new AvailabilityCommand(s).run());
        table.add(
                query("history", "show recent operations, fencing and outages", VIEWER)
                        .withDetails("It lists the last ten outages with their phases.\n"),
                Chronicle::print);
        table.add(
                query("history plans", "list the scheduler's plans", VIEWER, Subcommands.EVERYTHING)
                        .withDetails("Each has its time, duration, reason and steps.\n"),
                PlanHistory::list);
        table.add(
                query("history plan PLAN", "print the input of a plan, for systole simulate", ADMINISTRATOR),
                PlanHistory::show);
        table.add(
                query(
                        "history audit",
                        "show who requested which change, and the result",
                        VIEWER,
                        Subcommands.EVERYTHING),
                AuditHistory::list);
        table.add(
                change(
                        "acknowledge [PROBLEM [for=TIME]]",
                        "accept an intended problem, or list the accepted ones",
                        OPERATOR),
                AcknowledgeCommand::add);
        table.add(change("unacknowledge PROBLEM", "count a problem again", OPERATOR), AcknowledgeCommand::remove);
    }
}
