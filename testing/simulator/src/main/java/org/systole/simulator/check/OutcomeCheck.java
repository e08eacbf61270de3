package org.systole.simulator.check;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.state.Entry;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.cluster.Violation;
import org.systole.simulator.story.Step;

/** Exit code 0 of a command on resources or nodes means that it was done. */
public final class OutcomeCheck implements Check {
    private static final String RESTART = "systole resource restart \\S+|crm_resource -r \\S+ --restart";

    private final Facts facts;

    /** The fail counts of this episode, as node and resource. One can expire before a command ends. */
    private final Set<String> counted = new TreeSet<>();

    public OutcomeCheck(Facts facts) {
        this.facts = facts;
        facts.cluster.log.listen((before, entry, after) -> {
            if (entry instanceof Entry.Results results) {
                after.node(results.node()).attributes().keySet().stream()
                        .filter(name -> name.startsWith("fail-count-"))
                        .forEach(name -> counted.add(results.node() + " " + name.replaceAll("^fail-count-|#.*", "")));
            }
        });
    }

    @Override
    public void settled() {
        counted.clear();
    }

    @Override
    public void afterCommand(Step step, Shell.Result result) {
        if (result.succeeded()
                && step.startsWith("systole resource fail \\S+ \\S+")
                && !step.words().contains("--dry-run")
                && !isMarked(step.words())) {
            facts.cluster.report("not-done", "'" + step.text() + "' has exited with 0, and no failure is counted");
        }
        if (result.succeeded()
                && facts.episode().steps.size() == 1
                && !step.words().contains("--dry-run")
                && !isDoneAtOnce(step)) {
            facts.cluster.report("not-done", "'" + step.text() + "' has exited with 0 without its effect");
        }
    }

    private boolean isMarked(List<String> words) {
        return facts.episode().hasNodeFault()
                || facts.episode().steps.stream()
                        .anyMatch(step -> step.text().matches(".*(cleanup|refresh|crm_failcount).*"))
                || counted.contains(words.get(4) + " " + words.get(3));
    }

    private boolean isDoneAtOnce(Step step) {
        List<String> words = step.words();
        if (step.startsWith("systole (standby|online) \\S+")) {
            return facts.isSet(new NodeId(words.get(2)), "standby")
                    == words.get(1).equals("standby");
        }
        if (step.startsWith("systole resource (disable|enable) \\S+")) {
            return primitives(words.get(3))
                    .allMatch(primitive -> primitive.meta("target-role", "").equals("Stopped")
                            == words.get(2).equals("disable"));
        }
        if (step.startsWith("systole resource (create|delete) \\S+")) {
            return facts.configured().resource(words.get(3)).isPresent()
                    == words.get(2).equals("create");
        }
        if (step.startsWith("systole ticket revoke \\S+")) {
            return facts.isGranted(words.get(3)).equals(Optional.of(false));
        }
        if (step.startsWith("systole move \\S+ \\S+")
                && hasSeen(Observation.Kind.FAILED, words.get(2))
                && facts.unclean().contains(new NodeId(words.get(3)))) {
            return false;
        }
        if (step.startsWith("systole move \\S+ \\S+") && facts.episode().beganCalm) {
            return primitives(words.get(2)).findFirst().filter(first -> !first.isCloned()).stream()
                    .allMatch(first -> facts.places(first.id(), false).contains(new NodeId(words.get(3))));
        }
        if (step.startsWith("systole resource restart \\S+") && facts.episode().beganCalm) {
            return hasSeen(Observation.Kind.STOPPED, words.get(3)) && hasSeen(Observation.Kind.STARTED, words.get(3));
        }
        return true;
    }

    @Override
    public Optional<Violation> unmet() {
        return facts.episode()
                .onlyCause()
                .filter(step ->
                        facts.episode().succeeded(step) && !step.words().contains("--dry-run") && !isDoneInTheEnd(step))
                .map(step -> new Violation("not-done", "'" + step.text() + "' has exited with 0, and has no effect"))
                .or(this::leftDisabled);
    }

    /** Whatever becomes of its caller, a restart disables nothing. */
    private Optional<Violation> leftDisabled() {
        Episode episode = facts.episode();
        List<Step> commands = episode.steps.stream()
                .filter(step -> step.command().isPresent())
                .toList();
        if (commands.isEmpty() || !commands.stream().allMatch(step -> step.startsWith(RESTART))) {
            return Optional.empty();
        }
        return episode.configurations.getFirst().primitives().stream()
                .filter(before -> !isDisabled(before) && primitives(before.id()).anyMatch(OutcomeCheck::isDisabled))
                .findFirst()
                .map(primitive -> new Violation("left-disabled", primitive.id() + " is disabled after a restart"));
    }

    private static boolean isDisabled(Resource primitive) {
        return primitive.meta("target-role", "").equals("Stopped");
    }

    private boolean isDoneInTheEnd(Step step) {
        List<String> words = step.words();
        if (step.startsWith("systole resource fail \\S+ \\S+")) {
            return primitives(words.get(3))
                            .anyMatch(primitive -> facts.isHeld(primitive)
                                    || !primitive.onFail("monitor").stream().allMatch("restart"::equals))
                    || hasSeen(Observation.Kind.STOPPED, words.get(3));
        }
        if (step.startsWith("systole drain node\\d+")) {
            return facts.cluster.process(new NodeId(words.get(2))).isEmpty()
                    || facts.episode()
                            .seen(Observation.Kind.PROCESS_ENDED)
                            .anyMatch(ended -> ended.node().value().equals(words.get(2)))
                    || facts.configured().primitives().stream().anyMatch(facts::isHeld);
        }
        return true;
    }

    private Stream<Resource> primitives(String id) {
        return facts.configured().resource(id).stream().flatMap(resource -> resource.primitives().stream());
    }

    private boolean hasSeen(Observation.Kind kind, String id) {
        return facts.episode()
                .seen(kind)
                .anyMatch(seen ->
                        primitives(id).anyMatch(primitive -> primitive.id().equals(seen.resource())));
    }
}
