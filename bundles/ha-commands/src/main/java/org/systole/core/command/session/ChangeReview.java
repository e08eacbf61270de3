package org.systole.core.command.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.change.Alterations;
import org.systole.cib.change.CibChanges;
import org.systole.cib.patch.CibPatch;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Secrets;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.access.GuardedCluster;
import org.systole.core.command.check.Mistakes;
import org.systole.core.command.check.Outage;
import org.systole.core.command.check.ProposedChange;
import org.systole.core.command.check.ServiceImpact;
import org.systole.core.model.Problem;
import org.systole.core.request.NotAllowed;
import org.systole.core.request.Verb;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.LogLevel;

/**
 * The checks and the preview that every change of the configuration passes. The policy only decides whether a finding
 * is a warning or refuses the change.
 */
public record ChangeReview(Session session, Policy policy) {
    private static final int MAX_LISTED = 20;

    /** What each kind of command refuses. Released commands refuse no less than they did, and only outages more. */
    public enum Policy {
        /** A command names each setting, so an unknown name is refused. Deleting what is active needs --yes. */
        COMMAND,
        /** A file may have names for other programs. An outage needs {@code --yes}. */
        FILE,
        /** An earlier version was accepted once. An outage needs {@code --yes}. */
        EARLIER_VERSION,
        /** Pacemaker's commands accept what Pacemaker accepts. */
        WARN;

        private boolean needsYes() {
            return this == FILE || this == EARLIER_VERSION;
        }

        public boolean refuses(Finding finding) {
            return switch (this) {
                case COMMAND -> finding.mistake() != Finding.Mistake.NONE;
                case FILE -> finding.mistake() == Finding.Mistake.CERTAIN;
                case EARLIER_VERSION, WARN -> false;
            };
        }
    }

    /** The warnings for a request that no command has had approved, such as those of Pacemaker's commands. */
    static Supplier<List<String>> ofRequest(Session session, CibRequest request) {
        Snapshot now = session.snapshot();
        ChangeReview review = new ChangeReview(session, Policy.WARN);
        return () -> {
            Element draft = Secrets.restored(now.cib(), CibChanges.draft(now.cib(), request));
            ProposedChange change = new ProposedChange(now.cib(), draft);
            return warnings(Mistakes.inNames(change, session.cluster(), now), review.impact(now, change), true);
        };
    }

    /** Prints the preview, or refuses. Returns the session in which to submit the change. */
    public Session approve(ProposedChange change) throws Refusal {
        return approve(change, Set.of());
    }

    /** The same, without refusing the mistakes with these keys, or the deletion of these resources. */
    public Session approve(ProposedChange change, Set<String> forced) throws Refusal {
        List<Finding> mistakes = refuseMistakes(change, forced);

        Snapshot now = session.snapshot();
        Optional<ServiceImpact> impact = impact(now, change);
        if (policy.needsYes()) {
            printDifference(change);
            warn(session, warnings(mistakes, impact, false));
            List<String> missing = announceMissingSecrets(change);
            ServiceImpact known = impact.orElseThrow(
                    () -> new NotAllowed("permission denied: this requires read access to the whole configuration."));
            boolean lacksSecrets = !missing.isEmpty() && Confirmation.SECRETS.isLacking(session);
            confirm(known, outages(known));
            if (lacksSecrets) {
                throw new Refusal(
                        ExitCode.UNSAFE,
                        "Nothing was changed, because secrets would be missing. To set them afterwards, add --yes.");
            }
            return session.reviewed(new Session.Review(now, List::of));
        }
        boolean deletesActive = impact.isPresent()
                && !session.words().has("force")
                && refuseDeletion(impact.get().deletedWhileActive(), forced);
        if (session.words().has("dry-run")) {
            printDifference(change);
            if (deletesActive && !session.words().has("yes")) {
                session.println("This change deletes active resources. To make it, add --yes.");
            }
        }
        // A form has no --safe, and its user may not know what a constraint does.
        if (impact.isPresent()
                && isForm()
                && isPermitted(change)
                && change.findings().stream().noneMatch(Finding::isError)) {
            confirm(impact.get(), impact.get().lastingOutages());
        }
        // No plan is made for a configuration that the cluster has not found valid.
        return session.reviewed(new Session.Review(now, () -> warnings(mistakes, impact, true)));
    }

    /** A caller without the right is told so when the change is submitted, and is not asked to confirm it. */
    private boolean isPermitted(ProposedChange change) {
        CibRequest request = session.request(
                CibRequest.Operation.PATCH, "", Optional.of(CibPatch.changes(change.before(), change.after())), "");
        return !(session.cluster() instanceof GuardedCluster guarded)
                || guarded.refusal(new Verb.ChangeConfiguration(request, session.origin()))
                        .isEmpty();
    }

    private boolean isForm() {
        return session.terminal().way().equals("web")
                && session.words().operands().equals(List.of("batch"))
                && !session.readsPart();
    }

    /** Prints and returns those that the change would leave missing, and that are not missing now. */
    private List<String> announceMissingSecrets(ProposedChange change) {
        Snapshot now = session.snapshot();
        List<String> missing = now.missingSecrets(
                        change.after(), session.secrets().values())
                .flatMap(after ->
                        now.missingSecrets(change.before(), KeptSecrets.NONE).map(after::since))
                .map(added -> Problem.causes(added.problems()))
                .orElse(List.of());
        if (!missing.isEmpty()) {
            session.println("After this change, secrets are missing:\n  " + String.join("\n  ", missing));
        }
        return missing;
    }

    /** In one piece, because the client is woken for each. */
    private void printDifference(ProposedChange change) {
        List<String> lines = Alterations.lines(change.before(), change.after());
        if (!lines.isEmpty()) {
            session.println(String.join("\n", lines));
        }
    }

    /** Empty if ACLs hide a part of the cluster's state. */
    private Optional<ServiceImpact> impact(Snapshot now, ProposedChange change) {
        return now.source().isRefused()
                ? Optional.empty()
                : Optional.of(new ServiceImpact(
                        now,
                        change,
                        session.scenarioOf(change.after()),
                        scenario -> session.forecast().after(now, scenario),
                        !session.readsPart()));
    }

    private static List<String> warnings(List<Finding> mistakes, Optional<ServiceImpact> impact, boolean deletions) {
        List<String> warnings = new ArrayList<>();
        mistakes.stream()
                .filter(mistake -> !Mistakes.isInResponse(mistake))
                .forEach(mistake -> warnings.add(Mistakes.text(mistake)));
        impact.filter(any -> deletions)
                .ifPresent(known -> known.deletedWhileActive()
                        .forEach((resource, node) -> warnings.add(
                                "This change deletes " + resource + ", which is active on " + node + ".")));
        impact.ifPresent(known -> warnings.addAll(known.warnings()));
        return warnings;
    }

    /** Returns the mistakes that it lets pass. Prints nothing, so it can precede the preparation of a change. */
    public List<Finding> refuseMistakes(ProposedChange change, Set<String> forced) throws Refusal {
        List<Finding> all = Mistakes.inNames(change, session.cluster(), session.snapshot());
        if ((policy == Policy.COMMAND || policy == Policy.FILE)
                && !session.words().has("force")) {
            refuse(change, all, forced);
            refuse(change, Mistakes.duplicates(change), forced);
        }
        return all;
    }

    /** Throws if the policy refuses one of the mistakes. */
    public void refuse(ProposedChange change, List<Finding> mistakes, Set<String> forced) throws Refusal {
        List<Finding> refused = mistakes.stream()
                .filter(mistake -> policy.refuses(mistake) && !forced.contains(Mistakes.key(mistake)))
                .limit(MAX_LISTED)
                .toList();
        if (!refused.isEmpty()) {
            throw new Refusal(
                    Mistakes.exitCode(refused.get(0)),
                    refused.stream().map(Mistakes::text).collect(Collectors.joining("\n"))
                            + " Nothing was changed; --force skips this check.",
                    Mistakes.invalid(refused, change.after()));
        }
    }

    /** Returns whether the change deletes an active resource, and so needs {@code --yes}. */
    private boolean refuseDeletion(Map<String, String> active, Set<String> forced) throws Refusal {
        Optional<Map.Entry<String, String>> first = active.entrySet().stream()
                .filter(resource -> !forced.contains(resource.getKey()))
                .findFirst();
        // Under a coordinator of 0.3.0, a deleted resource stops while its dependents still use it.
        boolean inOrder = first.isEmpty()
                || session.snapshot()
                        .live()
                        .map(live -> live.state().level() >= LogLevel.REMOVED_RESOURCES)
                        .orElse(true);
        if (first.isPresent() && (!inOrder || Confirmation.STOPS.isLacking(session))) {
            String named = session.words().operands().stream()
                    .skip(2)
                    .findFirst()
                    .orElse(first.get().getKey());
            throw new Refusal(
                    ExitCode.UNSAFE,
                    first.get().getKey() + " is active on " + first.get().getValue() + ", so nothing was deleted. "
                            + (inOrder
                                    ? "To stop and delete it, add --yes."
                                    : "Stop it in order with systole resource disable " + named + ", or add --force."));
        }
        return first.isPresent();
    }

    private static List<Outage> outages(ServiceImpact impact) {
        List<Outage> planned = impact.outages();
        List<Outage> outages = new ArrayList<>(planned);
        Set<String> listed = planned.stream().map(Outage::primitive).collect(Collectors.toSet());
        impact.deletedWhileActive().forEach((resource, node) -> {
            if (!listed.contains(resource)) {
                outages.add(new Outage(resource, node, "is deleted while it runs"));
            }
        });
        return outages;
    }

    /** One {@code --yes} confirms everything, so the first refusal must name a fencing too. */
    private void confirm(ServiceImpact impact, List<Outage> outages) throws Refusal {
        if (!outages.isEmpty()) {
            Confirmation.STOPS.report(session);
            session.println("This change stops running resources:");
            outages.forEach(outage -> session.println("  " + outage));
        }
        boolean unknown = impact.hasUnknownOutages();
        if (unknown) {
            Confirmation.UNKNOWN.report(session);
            session.println("The outcome of this change is not known, and it may stop running resources.");
        }
        new ChangeSubmitter(session).refuseFencing(impact::fencings);
        if ((outages.isEmpty() && !unknown) || session.words().has("yes")) {
            return;
        }
        if (!session.words().has("dry-run")) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed, because "
                            + (outages.isEmpty() ? "the outcome is not known" : "resources would stop")
                            + ". To proceed anyway, add --yes.");
        }
        session.println("To make this change, add --yes.");
    }

    static void warn(Session session, List<String> warnings) {
        warnings.stream().limit(MAX_LISTED).forEach(warning -> session.warn("Warning: " + warning));
        if (warnings.size() > MAX_LISTED) {
            session.warn("Warning: there are " + (warnings.size() - MAX_LISTED) + " more findings.");
        }
    }
}
