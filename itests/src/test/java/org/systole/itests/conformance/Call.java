package org.systole.itests.conformance;

import java.util.Map;

/**
 * One call of an agent.
 *
 * @param kind {@code resource}, {@code fence} or {@code alert}
 * @param subject the resource, the fence device or the alert's recipient
 * @param result the exit code or {@code hang}; empty if the call has not ended
 * @param values the environment, {@code (arguments)}, {@code (user)}, and each line of input as {@code stdin:NAME}
 */
record Call(
        String kind, String subject, String action, String node, String result, Map<String, String> values, Span span) {
    /**
     * When a call ran.
     *
     * @param begin the number of its first line in the journal, which orders the calls of all nodes
     * @param end the number of its last line
     * @param seconds from the beginning of the step to that of the call
     */
    record Span(int begin, int end, double seconds) {}

    boolean isRecurring() {
        return kind.equals("resource") && action.equals("monitor");
    }

    /** Calls with the same sequence name have a defined order even without a constraint. */
    String sequenceName() {
        String name = kind + " " + subject + " " + node;
        if (isRecurring()) {
            return name + " every " + values.get("OCF_RESKEY_CRM_meta_interval");
        }
        boolean query = action.matches("(custom-)?(status|list|monitor)|validate-all");
        return query || kind.equals("alert") ? name + " " + action : name;
    }

    String label() {
        return subject + " " + action + " " + node + " " + result;
    }

    /** Whether a regular expression matches the first words of the label. */
    boolean matches(String pattern) {
        return label().matches("(" + pattern + ")( .*)?");
    }
}
