package org.systole.cib.view;

import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.support.Booleans;

/**
 * The turn of a node in {@code systole reboot}. It is stored as a permanent attribute of that node, and keeps the node
 * in standby without touching the attribute {@code standby} (decision 0058).
 *
 * @param domain nodes with the same domain reboot one at a time
 * @param boot the boot of the node during which the turn was taken
 * @param caller identifies the process of {@code systole reboot} within that boot
 * @param deadline from then on, a node that has not returned is a problem
 * @param note why it has failed; otherwise empty
 */
public record RebootTurn(
        String node, Phase phase, String domain, String boot, String caller, Instant deadline, String note) {
    public static final String ATTRIBUTE = "systole-reboot";

    private static final Pattern VALUE = Pattern.compile(
            "(moving|command|rebooting|failed) (\\S+) (\\S+) (\\S+) (\\d{1,11})(?: (.*))?", Pattern.DOTALL);

    /** In the order in which they occur. Any phase can be followed by {@link #FAILED}. */
    public enum Phase {
        /** The node's services are moving away. The turn can still be given back. */
        MOVING,
        /** The caller's command runs. */
        COMMAND,
        /** The reboot program has been started. */
        REBOOTING,
        /** Only an operator ends this phase. */
        FAILED;

        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Reads the value of the attribute. An unreadable one counts as a failure, so that it halts all other nodes. */
    public static RebootTurn parse(String node, String value) {
        Matcher fields = VALUE.matcher(value);
        if (!fields.matches()) {
            return new RebootTurn(
                    node, Phase.FAILED, "?", "?", "?", Instant.EPOCH, "its attribute " + ATTRIBUTE + " is unreadable");
        }
        return new RebootTurn(
                node,
                Phase.valueOf(fields.group(1).toUpperCase(Locale.ROOT)),
                fields.group(2),
                fields.group(3),
                fields.group(4),
                Instant.ofEpochSecond(Long.parseLong(fields.group(5))),
                fields.group(6) == null ? "" : fields.group(6));
    }

    /** Whether a node with these attributes is in standby, because of an operator, its turn or its unfencing. */
    public static boolean isStandby(Map<String, String> attributes) {
        return attributes.containsKey(ATTRIBUTE)
                || attributes.containsKey(WorkerDeclarations.UNFENCING_BLOCKED)
                || Booleans.isTrue(attributes.getOrDefault("standby", ""));
    }

    /** The value of the attribute. */
    public String value() {
        return String.join(" ", phase.key(), domain, boot, caller, String.valueOf(deadline.getEpochSecond()))
                + (note.isEmpty() ? "" : " " + note);
    }

    /** Whether it has failed or is overdue. A command may take any time while its node is online. */
    public boolean isHalted(Instant now, boolean online) {
        return phase == Phase.FAILED || (!now.isBefore(deadline) && !(phase == Phase.COMMAND && online));
    }

    public RebootTurn failed(String why) {
        return new RebootTurn(node, Phase.FAILED, domain, boot, caller, deadline, why);
    }

    /** Such as "node2 is rebooting". */
    public String describe() {
        return switch (phase) {
            case MOVING -> node + " is moving its services away for a reboot";
            case COMMAND -> node + " is running the command before its reboot";
            case REBOOTING -> node + " is rebooting";
            case FAILED -> "the reboot of " + node + " has failed: " + note;
        };
    }
}
