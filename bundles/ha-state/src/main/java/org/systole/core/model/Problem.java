package org.systole.core.model;

import java.util.Comparator;
import java.util.List;

/**
 * Something that keeps the cluster from being healthy.
 *
 * @param subject the node, resource, device or alert; empty for the cluster
 */
public record Problem(ProblemCode code, String subject, String cause, String remedy) {
    /** The order of display on every interface: by group, and within one as the codes are declared. */
    public static final Comparator<Problem> CAUSES_FIRST =
            Comparator.comparing((Problem problem) -> problem.code().group()).thenComparing(Problem::code);

    public Problem withRemedy(String specific) {
        return new Problem(code, subject, cause, specific);
    }

    /** This problem with the remedy of its code. */
    public Problem withGeneralRemedy() {
        return code.of(subject, cause);
    }

    public Problem withCause(String other) {
        return new Problem(code, subject, other, remedy);
    }

    /** What identifies the problem while its wording changes, such as {@code node-standby:node2}. */
    public String id() {
        return code.key() + (subject.isEmpty() ? "" : ":" + subject);
    }

    public static List<String> causes(List<Problem> problems) {
        return problems.stream().map(Problem::cause).toList();
    }
}
