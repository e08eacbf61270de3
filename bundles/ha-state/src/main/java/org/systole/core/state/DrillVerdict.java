package org.systole.core.state;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How the last drill of a service has ended. It travels as the reason of the change that deletes the drill's
 * constraint.
 *
 * @param at cluster time in seconds
 * @param reason why it has not passed, or else where the service ran
 * @param fence whether the drill fenced the service's node
 */
public record DrillVerdict(boolean passed, long at, String reason, boolean fence) {
    /** The client of that change. No command can name a client, so a reason alone states no verdict. */
    public static final String CLIENT = "systole drill";

    public static final int MAX_REASON_CHARACTERS = 1000;

    private static final Pattern SENTENCE =
            Pattern.compile("(?s)The drill of (\\S+)( with fencing)? has (not )?passed\\. ?(.*)");

    public String sentence(String service) {
        return ("The drill of " + service + (fence ? " with fencing" : "") + " has " + (passed ? "" : "not ")
                        + "passed. " + reason)
                .strip();
    }

    /** The service and the verdict that an entry states. */
    public static Optional<Map.Entry<String, DrillVerdict>> in(Entry entry) {
        if (entry instanceof Entry.Configure change && change.client().equals(CLIENT)) {
            Matcher parts = SENTENCE.matcher(change.reason());
            if (parts.matches()) {
                return Optional.of(Map.entry(
                        parts.group(1),
                        new DrillVerdict(parts.group(3) == null, change.at(), parts.group(4), parts.group(2) != null)));
            }
        }
        return Optional.empty();
    }
}
