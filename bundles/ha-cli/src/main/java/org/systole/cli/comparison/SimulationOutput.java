package org.systole.cli.comparison;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The compared sections of what {@code crm_simulate -S} prints.
 *
 * @param summary the lines of the transition summary, with their reasons
 * @param finalState the lines of the revised status; none if the plan was not executed
 */
public record SimulationOutput(List<String> summary, List<String> finalState) {
    private static final Pattern REASON = Pattern.compile(" due to .*?(?= \\(blocked\\)$|$)| '.*'$");
    private static final Pattern BLANKS = Pattern.compile("\\s+");
    static final String SUMMARY = "Transition Summary:";
    static final String FINAL_STATE = "Revised Cluster Status:";
    private static final String CRASH = "Crash ";

    public static SimulationOutput parse(String text) {
        return new SimulationOutput(section(text, SUMMARY), section(text, FINAL_STATE));
    }

    /** The exception's message is omitted, because it may quote a secret. */
    static SimulationOutput ofCrash(RuntimeException crash) {
        String place = crash.getStackTrace().length == 0 ? "" : " at " + crash.getStackTrace()[0];
        return new SimulationOutput(List.of(CRASH + crash.getClass().getName() + place), List.of());
    }

    public boolean isCrash() {
        return summary.stream().anyMatch(line -> line.startsWith(CRASH));
    }

    /** The summary without reasons. It still says which actions are blocked. */
    public List<String> actions() {
        return summary.stream().map(SimulationOutput::action).toList();
    }

    /** The reason that the summary gives for one of the {@link #actions}; empty for none. */
    public String reason(String action) {
        return summary.stream()
                .filter(line -> action(line).equals(action))
                .flatMap(line -> REASON.matcher(line).results())
                .map(reason -> reason.group().strip().replaceFirst("^due to |^'(.*)'$", "$1"))
                .findFirst()
                .orElse("");
    }

    /** Some distributions build Pacemaker 2.1 with the old names of the roles. */
    private static String action(String line) {
        String action = REASON.matcher(line).replaceFirst("").replace("(blocked)", "blocked");
        int details = Math.max(0, action.indexOf(" ( "));
        return action.substring(0, details)
                + action.substring(details).replace(" Master ", " Promoted ").replace(" Slave ", " Unpromoted ");
    }

    private static List<String> section(String text, String heading) {
        return text.lines()
                .dropWhile(line -> !line.equals(heading))
                .skip(1)
                .takeWhile(line -> line.isEmpty() || line.startsWith(" "))
                .map(String::strip)
                .filter(line -> line.startsWith("* "))
                .map(line -> BLANKS.matcher(line.substring(2)).replaceAll(" "))
                .toList();
    }
}
