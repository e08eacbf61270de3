package org.systole.core.command.session;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.change.CibChanges;
import org.systole.cib.change.Outcome;
import org.systole.cib.patch.CibPatch;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Verifier;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.check.CausedFencings;
import org.systole.core.command.check.Mistakes;
import org.systole.core.command.words.UsageError;
import org.systole.core.request.Answer;
import org.systole.core.request.NotAllowed;
import org.systole.core.request.Verb;
import org.systole.core.state.AttributeWriters;

/** Submits the changes of a command: checks {@code --safe} and {@code --yes}, makes the dry run, and audits. */
public record ChangeSubmitter(Session session) {
    ExitCode submit(Verb verb) throws Refusal {
        Supplier<List<String>> warnings = List::of;
        if (verb instanceof Verb.ChangeConfiguration change) {
            warnings = session.review()
                    .map(Session.Review::warnings)
                    .orElseGet(() -> ChangeReview.ofRequest(session, change.request()));
        }
        boolean changes = changesSomething(verb);
        ExitCode code;
        try {
            code = execute(verb);
        } catch (Refusal e) {
            throw withInvalidValues(e, verb);
        }
        ChangeReview.warn(session, warnings.get());
        if (changes) {
            session.data("changed", true);
        }
        return code;
    }

    /** The cluster reports the verifier's errors only as text. */
    private Refusal withInvalidValues(Refusal refusal, Verb verb) {
        if (session.wantsData()
                && refusal.code() == ExitCode.CONFIGURATION
                && refusal.invalid().isEmpty()
                && verb instanceof Verb.ChangeConfiguration change) {
            Element before = session.cib();
            Element after = CibChanges.draft(before, change.request());
            List<Finding> errors = Verifier.addedBy(before, after).stream()
                    .filter(Finding::isError)
                    .toList();
            return new Refusal(refusal.code(), refusal.getMessage(), Mistakes.invalid(errors, after));
        }
        return refusal;
    }

    private ExitCode execute(Verb verb) throws Refusal {
        CausedFencings fenced = fencings(verb);
        boolean unconfirmed = fenced.any() && !isConfirmed() && !isIntended(verb);
        report(fenced);
        refuseFencing(() -> fenced, unconfirmed);
        if (session.words().has("safe")) {
            refuseIfOthersStop(verb);
            refuseIfUnreachable(verb);
        }
        if (session.words().has("dry-run")) {
            Session.Forecast.Preview preview = session.forecast().preview(previewed(), verb);
            session.effect().announce(preview.effect());
            String forecast = preview.text();
            Answer verdict = session.cluster().dryRun(verb).join();
            if (!(verdict instanceof Answer.Done accepted)) {
                throw refusal(verdict);
            }
            accepted.warnings().forEach(warning -> session.warn("Warning: " + warning));
            session.record("dry run");
            session.print(forecast);
            if (fenced.any()) {
                session.println(warning(fenced) + (unconfirmed ? " To make it, add --" + confirmation() + "." : ""));
            }
            session.data(
                    "plan",
                    forecast.lines()
                            .dropWhile(line -> !line.equals(Session.Forecast.STEPS))
                            .skip(1)
                            .takeWhile(line -> line.startsWith(" "))
                            .map(String::strip)
                            .toList());
            return ExitCode.OK;
        }

        Answer answer = session.effect().comparesNext() ? askAsPreviewed(verb) : ask(verb);
        if (answer instanceof Answer.Done done) {
            session.record("done: " + done.sentence());
            done.warnings().forEach(warning -> session.warn("Warning: " + warning));
            if (fenced.any()) {
                session.warn("Warning: " + warning(fenced));
            }
            if (!session.words().has("quiet")) {
                session.remark(done.sentence());
            }
            return ExitCode.OK;
        }
        if (answer instanceof Answer.Refused refused && verb instanceof Verb.ChangeConfiguration change) {
            String who = overtaken(refused.code(), change.request());
            throw refusal(new Answer.Refused(refused.code(), refused.sentence() + who, refused.invalid()));
        }
        throw refusal(answer);
    }

    private Snapshot previewed() {
        return session.review().map(Session.Review::snapshot).orElseGet(session::snapshot);
    }

    /**
     * Compares the effect once more. A change of the configuration travels as a patch of the compared state, so the
     * coordinator refuses it if anyone has changed the same objects since.
     */
    private Answer askAsPreviewed(Verb verb) throws Refusal {
        Snapshot now = session.snapshot();
        try {
            session.effect().announce(session.forecast().preview(now, verb).effect());
        } catch (Refusal _) {
            throw CommandEffect.differs(); // also if the request no longer fits
        }
        Answer answer = ask(verb instanceof Verb.ChangeConfiguration change ? asPatch(now.cib(), change) : verb);
        if (answer instanceof Answer.Refused refused && refused.code() == ExitCode.OLD.number()) {
            throw CommandEffect.differs();
        }
        return answer;
    }

    private Verb asPatch(Element cib, Verb.ChangeConfiguration change) {
        CibRequest given = change.request();
        if (given.operation() == CibRequest.Operation.PATCH) {
            return change;
        }
        Element patch = CibPatch.changes(cib, CibChanges.draft(cib, given));
        CibRequest request = session.request(CibRequest.Operation.PATCH, "", Optional.of(patch), given.reason());
        return new Verb.ChangeConfiguration(request, change.origin(), change.force(), change.secrets());
    }

    /** A request that names a node to fence needs no confirmation. */
    private CausedFencings fencings(Verb verb) {
        boolean isChange = verb instanceof Verb.ChangeConfiguration
                || verb instanceof Verb.ChangeTicket
                || verb instanceof Verb.SetTransientAttribute;
        return isChange && !session.cluster().isFile()
                ? session.forecast().fenced(session.isDryRun() ? previewed() : session.snapshot(), verb)
                : CausedFencings.NONE;
    }

    private boolean isSystole() {
        return session.program().equals("systole");
    }

    private String confirmation() {
        return isSystole() ? "yes" : "force";
    }

    private boolean isConfirmed() {
        return session.words().has(confirmation());
    }

    /** A program such as pcs cannot pass the option. */
    private String remedy() {
        return "To proceed anyway, add --" + confirmation()
                + (isSystole() ? "." : ", or --yes to the equivalent Systole command.");
    }

    /**
     * Whether Pacemaker's command must take effect: it sets {@code terminate} or another transient attribute, changes a
     * ticket, or comes from an agent. A refused revocation would leave a site running beside the next one.
     */
    private boolean isIntended(Verb verb) {
        return !isSystole()
                && (!(verb instanceof Verb.ChangeConfiguration)
                        || CallerEnvironment.resource(session.terminal()).isPresent());
    }

    /** Throws if a node would or may be fenced with {@code --safe}, or without a confirmation. */
    void refuseFencing(Supplier<CausedFencings> fenced) throws Refusal {
        refuseFencing(fenced, !isConfirmed());
    }

    private void refuseFencing(Supplier<CausedFencings> fenced, boolean unconfirmed) throws Refusal {
        boolean safe = session.words().has("safe");
        CausedFencings caused = safe || (unconfirmed && !session.isDryRun()) ? fenced.get() : CausedFencings.NONE;
        if (caused.any()) {
            report(caused);
            String cause = caused.nodes().isEmpty()
                    ? "the outcome is not known, and a node may be fenced"
                    : names(caused.nodes()) + " would be fenced";
            session.record("refused: " + cause);
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed, because " + cause + ". Check systole status, and"
                            + " start Systole where it is missing. "
                            + (safe ? "--safe permits no fencing." : remedy()));
        }
    }

    private void report(CausedFencings fenced) {
        if (fenced.any()) {
            (fenced.nodes().isEmpty() ? Confirmation.UNKNOWN : Confirmation.FENCES).report(session);
        }
    }

    private static String warning(CausedFencings fenced) {
        return fenced.nodes().isEmpty()
                ? "The outcome of this change is not known, and a node may be fenced."
                : "This change gets " + names(fenced.nodes()) + " fenced.";
    }

    private static String names(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).collect(Collectors.joining(", "));
    }

    /** Who has changed the same meanwhile, in a sentence with a blank before it; empty if that is not the matter. */
    public String overtaken(int code, CibRequest request) {
        if (code != ExitCode.OLD.number()) {
            return "";
        }
        try {
            return Overtaken.by(session.cluster().versions().all(), request, session.cib(), session.show());
        } catch (NotAllowed e) {
            return ""; // who else changes the configuration is not for everybody
        }
    }

    private void refuseIfOthersStop(Verb verb) throws Refusal {
        if (session.forecast().endsQuorum(session.snapshot(), verb)) {
            session.record("refused: --safe, and quorum would be lost");
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed: --safe is set, and the remaining nodes would have no quorum. Start the nodes"
                            + " that are down first.");
        }
        Set<String> named = Stream.concat(
                        session.words().operands().stream(),
                        session.words().options().values().stream().flatMap(List::stream))
                .flatMap(word -> Stream.of(word.split("[^\\p{L}\\p{N}_.:-]+")))
                .collect(Collectors.toSet());
        List<String> others = session.forecast().stopped(session.snapshot(), verb, named);
        if (!others.isEmpty()) {
            session.record("refused: --safe, and services would stop");
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed: --safe is set, and this would also stop resources that the command does not"
                            + " name:\n  "
                            + String.join("\n  ", others));
        }
    }

    /** Naming a service permits its move, but not its loss. */
    private void refuseIfUnreachable(Verb verb) throws Refusal {
        List<String> unreachable = session.forecast().unreachable(session.snapshot(), verb);
        if (!unreachable.isEmpty()) {
            session.record("refused: --safe, and services would be unreachable");
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed: --safe is set, and this would move a service to a node without a link to its"
                            + " clients:\n  "
                            + String.join("\n  ", unreachable));
        }
    }

    private Refusal refusal(Answer answer) {
        if (answer instanceof Answer.Refused refused) {
            session.record("refused: " + refused.sentence());
            return Refusal.of(refused);
        }
        String sentence = ((Answer.Unknown) answer).sentence();
        session.record("unknown: " + sentence);
        return new Refusal(session.snapshot().quorate() ? ExitCode.TIMEOUT : ExitCode.NO_QUORUM, sentence);
    }

    /** Has the node take in what an agent sets: silently, and recorded only if it changes anything. */
    public ExitCode take(Verb.TakeAttribute verb) throws Refusal {
        SortedMap<String, String> before = session.cluster().attributes().getOrDefault(verb.node(), new TreeMap<>());
        boolean changes = !Optional.ofNullable(before.get(verb.name())).equals(verb.value());
        Answer answer = ask(verb);
        if (answer instanceof Answer.Done done) {
            recordWriter(verb, before);
            if (changes) {
                session.record("done: " + done.sentence());
            }
            done.warnings().forEach(warning -> session.warn("Warning: " + warning));
            return ExitCode.OK;
        }
        throw refusal(answer);
    }

    private void recordWriter(Verb.TakeAttribute verb, SortedMap<String, String> before) throws Refusal {
        Optional<Map.Entry<String, String>> record = AttributeWriters.record(
                before,
                verb.name(),
                verb.value(),
                () -> CallerEnvironment.resource(session.terminal())
                        .filter(_ -> verb.node().equals(session.snapshot().self())));
        if (record.isPresent()) {
            var _ = ask(new Verb.TakeAttribute(
                    verb.node(),
                    record.get().getKey(),
                    Optional.of(record.get().getValue()),
                    verb.origin(),
                    Optional.empty()));
        }
    }

    private Answer ask(Verb verb) throws Refusal {
        return ClusterCall.await(session.cluster(), verb, patienceForChanges());
    }

    private Duration patienceForChanges() throws Refusal {
        try {
            return session.patience(Session.PATIENCE);
        } catch (UsageError e) {
            throw new Refusal(ExitCode.USAGE, e.getMessage());
        }
    }

    /** Only the JSON output needs this, so nothing else pays for it. */
    private boolean changesSomething(Verb verb) {
        return session.wantsData()
                && !(verb instanceof Verb.ProveDevices)
                && !(verb instanceof Verb.CheckTargets)
                && !(verb instanceof Verb.ChangeConfiguration change
                        && change.secrets().all().isEmpty()
                        && CibChanges.apply(session.cib(), change.request()) instanceof Outcome.Unchanged);
    }
}
