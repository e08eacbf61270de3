package org.systole.core.status;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.stream.Stream;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;

/**
 * An operator's statement that a problem is intended. They are stored in a cluster option, separated by spaces.
 *
 * @param id a {@link Problem#id}, or only a code for all subjects
 * @param until {@link Instant#MAX} if it does not expire
 */
public record Acknowledgement(String id, Instant until) {
    public static final String OPTION = "acknowledged-problems";

    /** The entries that have not expired. An entry with an unreadable time hides nothing. */
    public static List<Acknowledgement> parse(String option, Instant now) {
        return Stream.of(option.split("\\s+"))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> entry.split("@", 2))
                .map(parts -> new Acknowledgement(parts[0], parts.length == 1 ? Instant.MAX : time(parts[1])))
                .filter(entry -> entry.until().isAfter(now))
                .toList();
    }

    private static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            return Instant.MIN;
        }
    }

    /** A risk to data is an event, so it is not covered in advance: see {@link DataRisks}. */
    public boolean covers(Problem problem) {
        return problem.code().canBeAcknowledged()
                && problem.code() != ProblemCode.DATA_AT_RISK
                && (id.equals(problem.id()) || id.equals(problem.code().key()));
    }

    @Override
    public String toString() {
        return until.equals(Instant.MAX) ? id : id + "@" + until;
    }
}
