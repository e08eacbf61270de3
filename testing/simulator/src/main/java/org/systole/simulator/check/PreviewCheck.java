package org.systole.simulator.check;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.systole.core.command.ExitCode;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.story.Step;

/** A dry run changes nothing and predicts what the command then does, and {@code --safe} stops nothing else. */
public final class PreviewCheck implements Check {
    private final Facts facts;
    private Optional<Shell.Result> preview = Optional.empty();
    private PredictedSteps steps;
    private final IdentityHashMap<Step, Integer> requestsBefore = new IdentityHashMap<>();

    public PreviewCheck(Facts facts) {
        this.facts = facts;
    }

    @Override
    public void beforeStep(Step step) {
        if (facts.episode().steps.isEmpty()) {
            int requests = facts.cluster.requests.size();
            preview = step.command()
                    .filter(command -> facts.episode().beganCalm
                            && CommandKinds.hasDryRun(command.arguments())
                            && !command.arguments().contains("--")
                            && !command.arguments().contains(">")
                            && !command.arguments().contains("--dry-run"))
                    .map(command -> command.with("--dry-run").run(facts.cluster));
            requireUnchanged(step, requests);
            steps = new PredictedSteps(facts);
        }
        requestsBefore.put(step, facts.cluster.requests.size());
    }

    @Override
    public void afterCommand(Step step, Shell.Result result) {
        int requests = requestsBefore.remove(step);
        List<Step> all = facts.episode().steps;
        if (step.words().contains("--dry-run") && all.getLast().equals(step)) {
            requireUnchanged(step, requests);
        }
    }

    private void requireUnchanged(Step step, int requests) {
        if (facts.cluster.requests.size() > requests) {
            facts.cluster.report(
                    "dry-run-changes",
                    "the dry run of '" + step.text() + "' has sent "
                            + facts.cluster.requests.get(requests).getClass().getSimpleName());
        }
    }

    @Override
    public void settled() {
        // The end of a lease is a later event.
        Optional<Step> step =
                facts.episode().onlyCause().filter(cause -> !cause.words().contains("expires"));
        Optional<Shell.Result> result = step.flatMap(facts.episode()::result);
        if (result.isPresent() && preview.isPresent()) {
            compare(step.get(), preview.get(), result.get());
        }
        if (result.filter(Shell.Result::succeeded).isPresent()
                && step.get().words().contains("--safe")) {
            unnamedStop(step.get())
                    .ifPresent(stop ->
                            facts.cluster.report("preview/safe" + Circumstances.of(facts), "despite --safe, " + stop));
        }
    }

    private void compare(Step step, Shell.Result predicted, Shell.Result actual) {
        boolean changed = facts.episode().configurations.size() > 1
                || !facts.episode().observations.isEmpty();
        boolean refused = Set.of(
                        ExitCode.USAGE,
                        ExitCode.CONFIGURATION,
                        ExitCode.NO_SUCH_OBJECT,
                        ExitCode.NOT_ALLOWED,
                        ExitCode.EXISTS)
                .contains(actual.code());
        // ACLs that hide a part of the configuration forbid plans.
        boolean hidden = predicted.code() == ExitCode.NOT_ALLOWED
                && facts.episode().configurations.get(0).is("enable-acl");
        if (predicted.succeeded() ? refused && !changed : actual.succeeded() && !hidden) {
            facts.cluster.report(
                    "dry-run-exit-code",
                    "the dry run exits with " + predicted.code().number() + ", and the command with "
                            + actual.code().number() + ": " + (predicted.errors() + actual.errors()).strip());
        }
        if (actual.code() == ExitCode.PREVIEW_DIFFERS && step.words().contains(Shell.FRESH_TOKEN) && !changed) {
            facts.cluster.report("fresh-token-refused", "nothing has changed since the dry run of " + step.text());
        }
        if (!predicted.succeeded() || !actual.succeeded()) {
            return;
        }
        String text = predicted.output() + predicted.errors();
        facts.episode()
                .seen(Observation.Kind.POWER_LOST)
                .filter(lost -> lost.detail().equals("watchdog")
                        && !text.matches("(?s).*(reset|fenced|fences? " + lost.node() + "\\b).*"))
                .findFirst()
                .ifPresent(
                        lost -> facts.cluster.report("dry-run-omits-reset", lost + ", but the dry run said: " + text));
        if (!step.startsWith("systole (drill|rebalance|reboot)")) {
            steps.compare("preview/dry-run", text);
        }
    }

    private Optional<Observation> unnamedStop(Step step) {
        List<String> named = List.of(step.text().split("[^\\w.:-]+"));
        return facts.episode()
                .seen(Observation.Kind.STOPPED)
                .filter(stop -> facts.episode()
                        .configurations
                        .get(0)
                        .resource(stop.resource())
                        .filter(resource -> named.stream().noneMatch(resource::isIn))
                        .filter(resource -> resource.top() // the check of a composite service may stop
                                .parts(facts.episode().configurations.get(0))
                                .isEmpty())
                        .isPresent())
                .filter(stop -> !named.contains(stop.node().value())
                        || facts.places(stop.resource(), false).isEmpty())
                .findFirst();
    }
}
