package org.systole.core.command.monitoring;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.CibRequest;
import org.systole.cib.settings.Literals;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.PairFilter;
import org.systole.core.command.operation.PairSelection;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.ProblemCode;
import org.systole.core.status.Acknowledgement;
import org.systole.core.status.DataRisks;
import org.systole.core.status.StatusModel;

/** {@code systole acknowledge [PROBLEM [for=TIME]]} and {@code systole unacknowledge PROBLEM}. */
public final class AcknowledgeCommand {
    private static final Duration LONGEST = Duration.ofDays(3650);

    private AcknowledgeCommand() {}

    public static ExitCode add(Session session) throws Refusal, UsageError {
        List<String> operands = session.words().operands();
        StatusModel status = session.snapshot().status();
        if (operands.size() == 1) {
            session.data(
                    "acknowledgements",
                    status.acknowledgements(),
                    "problem until",
                    entry -> List.of(
                            entry.id(),
                            entry.until().equals(Instant.MAX)
                                    ? 0
                                    : entry.until().getEpochSecond()));
            status.acknowledgements()
                    .forEach(entry -> session.println(entry.toString().replace("@", " until ")));
            return ExitCode.OK;
        }
        Acknowledgement added =
                new Acknowledgement(operands.get(1), until(session, operands.subList(2, operands.size())));
        String key = added.id().split(":", 2)[0];
        ProblemCode code = ProblemCode.parse(key)
                .orElseThrow(() -> new UsageError("'" + key + "' is not a problem code."
                        + DidYouMean.hint(
                                key,
                                Stream.of(ProblemCode.values())
                                        .map(ProblemCode::key)
                                        .toList())));
        if (!code.canBeAcknowledged()) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    key + " cannot be acknowledged, because it makes the rest of the status uncertain.");
        }
        if (code == ProblemCode.DATA_AT_RISK) {
            return store(session, withCheckedData(status, added));
        }
        String subject = added.id().substring(Math.min(added.id().length(), key.length() + 1));
        if (!added.id().equals(key)
                && (subject.isEmpty()
                        || session.cib()
                                .childOrEmpty("configuration")
                                .descendants()
                                .noneMatch(object ->
                                        object.attribute("uname", object.id()).equals(subject)))
                && status.health().all().noneMatch(added::covers)) {
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    "There is no node, resource or alert '" + subject
                            + "'. systole status shows each problem as CODE:SUBJECT.");
        }
        session.effect().substitute(added.toString(), String.join(" ", operands));
        return store(session, Stream.concat(without(status, added.id()), Stream.of(added)));
    }

    private static Stream<Acknowledgement> withCheckedData(StatusModel status, Acknowledgement added) throws Refusal {
        return new DataRisks(status.outages().failures(), status.acknowledgements())
                        .acknowledge(added)
                        .orElseThrow(() -> new Refusal(
                                ExitCode.NO_SUCH_OBJECT,
                                "The status has no problem " + added.id() + ", and it cannot be acknowledged in"
                                        + " advance."))
                        .stream();
    }

    public static ExitCode remove(Session session) throws Refusal, UsageError {
        String id = session.words().operand(1, "the problem");
        StatusModel status = session.snapshot().status();
        if (status.acknowledgements().stream().noneMatch(entry -> entry.id().equals(id))) {
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT, id + " is not acknowledged. For the list, run: systole acknowledge");
        }
        return store(session, without(status, id));
    }

    private static Instant until(Session session, List<String> rest) throws UsageError {
        if (rest.isEmpty()) {
            return Instant.MAX;
        }
        String text = String.join(" ", rest);
        return Optional.of(text)
                .filter(given -> rest.size() == 1 && given.startsWith("for="))
                .flatMap(given -> Literals.duration(given.substring("for=".length())))
                .filter(time -> time.toSeconds() > 0 && time.compareTo(LONGEST) <= 0)
                .map(time -> session.clock().instant().plus(time).truncatedTo(ChronoUnit.SECONDS))
                .orElseThrow(
                        () -> new UsageError(
                                "'" + text
                                        + "' is not a time of 1 s to 10 years; use CODE[:SUBJECT] [for=TIME], such as node-standby:node2 for=2h"));
    }

    private static Stream<Acknowledgement> without(StatusModel status, String id) {
        return status.acknowledgements().stream().filter(entry -> !entry.id().equals(id));
    }

    private static ExitCode store(Session session, Stream<Acknowledgement> entries) throws Refusal {
        String value = entries.map(Acknowledgement::toString).collect(Collectors.joining(" "));
        return session.change(
                CibRequest.Operation.MODIFY_OR_CREATE,
                PairSelection.ofSection(session, "crm_config", Acknowledgement.OPTION, PairFilter.NONE)
                        .withinGeneralSets()
                        .payload(value));
    }
}
