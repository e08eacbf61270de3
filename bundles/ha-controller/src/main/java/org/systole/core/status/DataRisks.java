package org.systole.core.status;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.agent.ResourceAgent;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.FailureLog;
import org.systole.core.state.FailureLog.Failure;

/**
 * The reports of agents that data may be damaged. Each is a problem until it is acknowledged. An acknowledgement names
 * the report by its number, so the next one is a problem again.
 */
public record DataRisks(FailureLog log, List<Acknowledgement> acknowledgements) {
    List<Problem> problems() {
        return open().stream().map(DataRisks::problem).toList();
    }

    /** All acknowledgements after this one, which names a resource or only the code. Empty if it matches no report. */
    public Optional<List<Acknowledgement>> acknowledge(Acknowledgement request) {
        List<Failure> checked = open().stream()
                .filter(risk -> request.id().equals(ProblemCode.DATA_AT_RISK.key())
                        || request.id().equals(problem(risk).id()))
                .toList();
        List<Acknowledgement> next = new ArrayList<>(acknowledgements);
        for (Failure risk : checked) {
            String earlier = problem(risk).id() + "/";
            next.removeIf(entry -> entry.id().startsWith(earlier));
            next.add(new Acknowledgement(id(risk), request.until()));
        }
        return checked.isEmpty() ? Optional.empty() : Optional.of(next);
    }

    private List<Failure> open() {
        Set<String> checked =
                acknowledgements.stream().map(Acknowledgement::id).collect(Collectors.toCollection(TreeSet::new));
        return log.risks().stream().filter(risk -> !checked.contains(id(risk))).toList();
    }

    private static String id(Failure risk) {
        return ProblemCode.DATA_AT_RISK.key() + ":" + risk.resource() + "/" + risk.call();
    }

    private static Problem problem(Failure risk) {
        return ProblemCode.DATA_AT_RISK.of(
                risk.resource(),
                "the data of " + risk.resource() + " may be damaged (" + risk.node() + ", "
                        + Instant.ofEpochSecond(risk.at()) + "): "
                        + risk.reason().substring(ResourceAgent.Result.DATA_AT_RISK.length()));
    }
}
