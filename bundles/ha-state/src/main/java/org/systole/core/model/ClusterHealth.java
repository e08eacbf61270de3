package org.systole.core.model;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.cluster.ClusterProblem;

/**
 * The verdict that every interface shows.
 *
 * @param problems in the order of {@link Problem#CAUSES_FIRST}
 * @param acknowledged further problems, which an operator has declared intended
 */
public record ClusterHealth(List<Problem> problems, List<Problem> acknowledged) {
    public static ClusterHealth of(Collection<Problem> all, Predicate<Problem> isAcknowledged) {
        Map<Boolean, List<Problem>> parts =
                all.stream().distinct().sorted(Problem.CAUSES_FIRST).collect(Collectors.partitioningBy(isAcknowledged));
        return new ClusterHealth(List.copyOf(parts.get(false)), List.copyOf(parts.get(true)));
    }

    /** 0 without problems, 2 if one is critical, and otherwise 1. */
    public int code() {
        return problems.stream()
                .mapToInt(problem -> problem.code().critical() ? 2 : 1)
                .max()
                .orElse(0);
    }

    public String verdict() {
        if (problems.stream().anyMatch(problem -> problem.code() == ProblemCode.NO_QUORUM)) {
            return "NO QUORUM";
        }
        return problems.isEmpty()
                ? "HEALTHY"
                : "DEGRADED (" + problems.size() + (problems.size() == 1 ? " problem)" : " problems)");
    }

    public Stream<Problem> all() {
        return Stream.concat(problems.stream(), acknowledged.stream());
    }

    /** All problems in the type of the plug-in API and of JMX. */
    public List<ClusterProblem> details() {
        return Stream.concat(
                        problems.stream().map(problem -> detail(problem, false)),
                        acknowledged.stream().map(problem -> detail(problem, true)))
                .toList();
    }

    private static ClusterProblem detail(Problem problem, boolean acknowledged) {
        ProblemCode code = problem.code();
        return new ClusterProblem(
                code.key(), code.severity(), problem.subject(), problem.cause(), problem.remedy(), acknowledged);
    }
}
