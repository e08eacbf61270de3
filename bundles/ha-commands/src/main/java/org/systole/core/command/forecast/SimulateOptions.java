package org.systole.core.command.forecast;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.policy.simulate.Modification;
import org.systole.policy.simulate.SimulateReport.Part;

/** The words of {@code crm_simulate} and what they stand for; letters and names are those of Pacemaker's. */
public final class SimulateOptions {
    public static final List<Option> ALL = List.of(
            Option.flag('L', "live-check", "use the CIB of the running cluster"),
            Option.value('x', "xml-file", "FILE", "read the CIB from a file"),
            Option.flag('p', "xml-pipe", "read the CIB from standard input"),
            Option.flag('R', "run", "show what would be done"),
            Option.flag('S', "simulate", "also simulate the actions, and show the resulting state"),
            Option.flag('X', "in-place", "like --simulate, and write the result back to the file"),
            Option.flag('A', "show-attrs", "show node attributes"),
            Option.flag('c', "show-failcounts", "show fail counts and failed operations"),
            Option.flag('s', "show-scores", "show the assignment scores"),
            Option.flag('U', "show-utilization", "show node capacity and resource utilization"),
            Option.value('t', "set-datetime", "DATE", "simulate at this time (ISO 8601)"),
            Option.value('q', "quorum", "BOOLEAN", "simulate having quorum, or not"),
            Option.value('w', "watchdog", "BOOLEAN", "simulate having a watchdog, or not"),
            Option.value('u', "node-up", "NODE", "simulate the node coming online"),
            Option.value('d', "node-down", "NODE", "simulate a clean shutdown of the node"),
            Option.value('f', "node-fail", "NODE", "simulate a failure of the node"),
            Option.value(' ', "node-standby", "NODE", "simulate putting the node in standby"),
            Option.value('g', "ticket-grant", "TICKET", "simulate granting the ticket"),
            Option.value('r', "ticket-revoke", "TICKET", "simulate revoking the ticket"),
            Option.value('b', "ticket-standby", "TICKET", "simulate putting the ticket in standby"),
            Option.value('e', "ticket-activate", "TICKET", "simulate activating the ticket"),
            Option.value('i', "op-inject", "RES_TASK_MS@NODE=RC", "inject this operation result"),
            Option.value('F', "op-fail", "RES_TASK_MS@NODE=RC", "use this result if the plan runs this operation"),
            Option.value('I', "save-input", "FILE", "write the input CIB"),
            Option.value('O', "save-output", "FILE", "write the CIB that results from the plan"),
            Option.value('G', "save-graph", "FILE", "write the transition graph as XML"),
            Option.value('D', "save-dotfile", "FILE", "write the transition graph for Graphviz"),
            Option.flag('a', "all-actions", "ignored; plans contain only required actions"),
            Option.value('P', "profile", "DIR", "compute a plan for each XML file in DIR, and show the timings"),
            Option.value('N', "repeat", "N", "with --profile: number of runs per file"),
            Option.value(' ', "output-as", "FORMAT", "text (default), xml or json"),
            Option.value(' ', "output-to", "FILE", "write the output to a file"),
            Option.flag(
                    ' ',
                    "batch",
                    "a simulation for each line NAME<TAB>FILE<TAB>OPTIONS of LIST, see docs/reference/commands.md"),
            Option.ignored('j', "pending", ""),
            Common.VERBOSE,
            Common.QUIET);

    private SimulateOptions() {}

    /** The option that makes this change before the plan is made. */
    static String name(Modification.Kind kind) {
        return kind == Modification.Kind.INJECT
                ? "op-inject"
                : kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** What the text is to show. */
    public static Set<Part> parts(Parsed words) {
        Set<Part> parts = EnumSet.noneOf(Part.class);
        Map.of(
                        "show-attrs", Part.ATTRIBUTES,
                        "show-failcounts", Part.FAIL_COUNTS,
                        "show-scores", Part.SCORES,
                        "show-utilization", Part.UTILIZATION,
                        "quiet", Part.QUIET)
                .forEach((name, part) -> {
                    if (words.has(name)) {
                        parts.add(part);
                    }
                });
        boolean simulate = words.has("simulate") || words.has("in-place");
        if (simulate || words.has("run")) {
            parts.add(Part.TRANSITION);
        }
        if (simulate) {
            parts.add(Part.REVISED);
        }
        return parts;
    }
}
