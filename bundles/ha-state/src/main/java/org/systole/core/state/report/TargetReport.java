package org.systole.core.state.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.core.state.NodeRecord;

/**
 * What one node publishes about its failover checks. A resource that passes on a failover target is not listed.
 *
 * @param answered the ID of the last request that the node has completed; empty if there was none
 * @param results by primitive
 * @param complete false while a resource has yet to be probed or checked for the first time
 * @param maxAgeMinutes how long ago a resource that is not listed has passed, at most
 */
public record TargetReport(
        String answered, SortedMap<ResourceId, Result> results, boolean complete, long maxAgeMinutes) {
    /** The node attribute that holds the encoded report. */
    public static final String ATTRIBUTE = NodeRecord.PRIVATE + "failover-check";

    static final int MAX_REASONS = 20;
    /** Well within what a worker may store in its attributes. */
    static final int MAX_CHARACTERS = 128 << 10;

    private static final int MAX_REASON_LENGTH = 400;
    private static final String INCOMPLETE = "incomplete";
    private static final String AGE = "minutes=";

    /** In the order in which they are kept when a report is too large. */
    public enum Status {
        /** Fails here, and has passed with the same configuration, here or on the node that runs the resource. */
        FAILED,
        /** The resource runs on this node and passes. Published only while another node reports it as unconfirmed. */
        REFERENCE_PASSED,
        /** The same if it does not pass, or must not be checked. */
        REFERENCE_NOT_PASSED,
        /** Fails here, and is not known to pass anywhere. */
        UNCONFIRMED,
        /** The check was skipped, or its failure may be due to a resource that is not active here. */
        INCONCLUSIVE
    }

    /** The reason is one line without secrets, and may be empty. */
    public record Result(Status status, String reason) {
        public Result {
            reason = DiagnosticText.sanitize(reason, MAX_REASON_LENGTH)
                    .replaceAll("[|\\s]+", " ")
                    .strip();
        }
    }

    public TargetReport {
        results = Collections.unmodifiableSortedMap(new TreeMap<>(results));
    }

    /** A complete report of recent results. */
    public TargetReport(String answered, SortedMap<ResourceId, Result> results) {
        this(answered, results, true, 1);
    }

    /** Skips what it cannot read, which a later version or an operator may have written. */
    public static TargetReport decode(String text) {
        String[] parts = text.split("\\|", -1);
        SortedMap<ResourceId, Result> results = new TreeMap<>();
        boolean complete = true;
        long minutes = 1;
        for (int i = 1; i < parts.length; i++) {
            String[] fields = parts[i].split(" ", 3);
            complete &= !parts[i].equals(INCOMPLETE);
            if (parts[i].startsWith(AGE) && parts[i].substring(AGE.length()).matches("\\d{1,9}")) {
                minutes = Long.parseLong(parts[i].substring(AGE.length()));
            }
            if (fields.length == 3 && !fields[0].isBlank()) {
                Stream.of(Status.values())
                        .filter(status -> status.name().equals(fields[1]))
                        .forEach(status -> results.put(new ResourceId(fields[0]), new Result(status, fields[2])));
            }
        }
        return new TargetReport(parts[0], results, complete, minutes);
    }

    /** Empty if there is nothing to report. Only the first results keep their reasons. */
    public String encode() {
        List<Map.Entry<ResourceId, Result>> sorted = new ArrayList<>(results.entrySet());
        sorted.sort(Comparator.comparing(entry -> entry.getValue().status()));
        StringBuilder text = new StringBuilder(answered);
        text.append(complete ? "" : "|" + INCOMPLETE).append(maxAgeMinutes > 1 ? "|" + AGE + maxAgeMinutes : "");
        int reasons = 0;
        for (Map.Entry<ResourceId, Result> entry : sorted) {
            String reason = entry.getValue().reason();
            reasons += reason.isEmpty() ? 0 : 1;
            String part = "|" + entry.getKey() + " " + entry.getValue().status() + " "
                    + (reasons <= MAX_REASONS ? reason : "");
            if (text.length() + part.length() > MAX_CHARACTERS) {
                break;
            }
            text.append(part);
        }
        return text.toString();
    }

    public Optional<Status> status(ResourceId primitive) {
        return Optional.ofNullable(results.get(primitive)).map(Result::status);
    }

    /** The primitives with this status. */
    public Stream<ResourceId> with(Status status) {
        return results.entrySet().stream()
                .filter(entry -> entry.getValue().status() == status)
                .map(Map.Entry::getKey);
    }
}
