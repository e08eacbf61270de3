package org.systole.itests.policy;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The compared sections of what {@code crm_simulate -S} prints.
 *
 * @param summary the lines of the transition summary, with their reasons
 * @param finalState the lines of the revised status
 */
record SimulationOutput(List<String> summary, List<String> finalState) {
    private static final Pattern REASON = Pattern.compile(" due to .*?(?= \\(blocked\\)$|$)| '.*'$");
    private static final Pattern BLANKS = Pattern.compile("\\s+");

    static SimulationOutput parse(String text) {
        return new SimulationOutput(section(text, "Transition Summary:"), section(text, "Revised Cluster Status:"));
    }

    /** The summary without reasons. It still says which actions are blocked. */
    List<String> actions() {
        return summary.stream()
                .map(line -> REASON.matcher(line).replaceFirst("").replace("(blocked)", "blocked"))
                .toList();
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
