package org.systole.simulator.check;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.state.Entry;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.cluster.Violation;
import org.systole.simulator.story.Step;

/** Exit code 0 of a command on resources or nodes means that it was done. */
public final class OutcomeCheck implements Check {
    private static final String RESTART = "systole resource restart \\S+|crm_resource -r \\S+ --restart";

    private static final String MOVE = "systole move \\S+ \\S+";

    /** Longer than any operation, and shorter than the limits of a wait and a move. */
    private static final long IN_VAIN_MILLIS = 80_000;

    private final Facts facts;

    private long stepBegan;

    /** Commands share one thread, so an earlier one cannot continue until all later ones have ended. */
    private long lastCommandEnded;

    /** When an operation was last decided. Those of fence devices leave no observation. */
    private long lastIntents;

    /** The fail counts of this episode, as node and resource. One can expire before a command ends. */
    private final Set<String> counted = new TreeSet<>();

    /** The number of observations when {@code --wait} for a standby or a drain succeeded. */
    private long waitEnded = Long.MAX_VALUE;

    public OutcomeCheck(Facts facts) {
        this.facts = facts;
        facts.cluster.log.listen((before, entry, after) -> {
            if (entry instanceof Entry.Intents) {
                lastIntents = facts.cluster.agenda.now();
            } else if (entry instanceof Entry.Results results) {
                after.node(results.node()).attributes().keySet().stream()
                        .filter(name -> name.startsWith("fail-count-"))
                        .forEach(name -> counted.add(results.node() + " " + name.replaceAll("^fail-count-|#.*", "")));
            }
        });
    }

    @Override
    public void settled() {
        counted.clear();
        waitEnded = Long.MAX_VALUE;
    }

    @Override
    public void beforeStep(Step step) {
        stepBegan = facts.cluster.agenda.now();
    }

    @Override
    public void afterCommand(Step step, Shell.Result result) {
        if (isAtStandstill() && shouldHaveEnded(step, result)) {
            facts.cluster.report("waited-in-vain", "'" + step.text() + "' has waited although nothing could proceed");
        }
        lastCommandEnded = facts.cluster.agenda.now();
        if (step.startsWith(MOVE)
                && result.code() == ExitCode.TIMEOUT
                && result.errors().contains("has failed on")) {
            facts.cluster.report("false-timeout", "'" + step.text() + "' reports a failure as a timeout");
        }
        if (result.succeeded() && step.text().matches(".*\\$ systole (standby|drain) node\\d+ --wait")) {
            waitEnded = facts.episode().observations.size();
        }
        if (result.succeeded()
                && step.startsWith("systole resource fail \\S+ \\S+")
                && !step.words().contains("--dry-run")
                && !isMarked(step.words())) {
            facts.cluster.report("not-done", "'" + step.text() + "' has exited with 0, and no failure is counted");
        }
        if (step.startsWith(MOVE)
                && facts.episode().steps.size() == 1
                && result.errors().contains("the move was cancelled")
                && !hasSeen(Observation.Kind.FAILED, step.words().get(2))
                && !hasSeen(Observation.Kind.STOPPED, step.words().get(2))) {
            facts.cluster.report("waited-in-vain", "'" + step.text() + "' has waited for a node with a failure");
        }
        if (result.succeeded()
                && facts.episode().steps.size() == 1
                && !step.words().contains("--dry-run")
                && !isDoneAtOnce(step)) {
            facts.cluster.report("not-done", "'" + step.text() + "' has exited with 0 without its effect");
        }
    }

    /** Whether nothing has happened for long, and the coordinator expects nothing to happen by itself. */
    private boolean isAtStandstill() {
        long since = facts.cluster.agenda.now() - IN_VAIN_MILLIS;
        return Math.max(stepBegan, lastIntents) < since
                && lastCommandEnded < since
                && facts.episode().observations.stream()
                        .noneMatch(seen -> seen.at() > since && seen.kind() != Observation.Kind.FENCE_COMMAND)
                && !facts.cluster.isBusy()
                && facts.cluster.processes().stream()
                        .allMatch(process -> process.controller().quorate())
                && facts.cluster.processes().stream()
                        .flatMap(process -> process.controller().waits().stream())
                        .allMatch(wait -> wait.deadline().isEmpty());
    }

    /** Only a move whose caller is still there may wait for a target that has not failed meanwhile. */
    private boolean shouldHaveEnded(Step step, Shell.Result result) {
        return result.errors().contains("with actions still pending")
                || (step.startsWith(MOVE)
                        && ((result.errors().contains("has failed on") && hasFailedSinceStep())
                                || result.errors().contains("lacks the agent")
                                || result.code() == ExitCode.NOT_CONNECTED));
    }

    private boolean hasFailedSinceStep() {
        return facts.episode().seen(Observation.Kind.FAILED).anyMatch(seen -> seen.at() >= stepBegan);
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
                .or(this::leftDisabled)
                .or(this::leftPinned)
                .or(this::leftArmed)
                .or(this::stoppedEarly)
                .or(this::waitEndedEarly);
    }

    private Optional<Violation> waitEndedEarly() {
        return facts.episode()
                .onlyCause()
                .flatMap(step -> facts.episode().observations.stream()
                        .skip(waitEnded)
                        .filter(stop -> stop.kind() == Observation.Kind.STOPPED
                                && step.words().contains(stop.node().value()))
                        .findFirst()
                        .map(stop ->
                                new Violation("wait-ended-early", stop + " after '" + step.text() + "' had ended")));
    }

    /** The cluster removes the constraint of a move that has arrived after the node of its command has failed. */
    private Optional<Violation> leftPinned() {
        Episode episode = facts.episode();
        List<Step> commands = episode.steps.stream()
                .filter(step -> step.command().isPresent())
                .toList();
        if (commands.size() != 1
                || !commands.getFirst().startsWith(MOVE + "|systole rebalance")
                || episode.result(commands.getFirst()).stream()
                        .noneMatch(result -> result.errors().contains("The node is stopping"))
                || facts.cluster.processes().stream()
                        .noneMatch(process -> process.controller().coordinating())) {
            return Optional.empty();
        }
        List<String> before = episode.configurations
                .getFirst()
                .constraints("rsc_location")
                .map(Element::id)
                .toList();
        return facts.configured()
                .constraints("rsc_location")
                .filter(pin -> pin.id().startsWith("cli-prefer-") && !before.contains(pin.id()))
                .filter(pin -> hasSeen(Observation.Kind.STARTED, pin.attribute("rsc", "")))
                .filter(_ -> facts.unclean().isEmpty())
                .filter(_ -> !facts.configured().is("maintenance-mode"))
                .findFirst()
                .map(pin -> new Violation("left-pinned", pin.id() + " has outlasted its command"));
    }

    /** A move's temporary constraint outlasts its command only while a fencing delays the start. */
    private Optional<Violation> leftArmed() {
        return facts.configured()
                .constraints("rsc_location")
                .filter(pin -> pin.childOrEmpty("rule").id().startsWith("cli-move-"))
                .filter(_ -> facts.unclean().isEmpty()
                        && facts.cluster.processes().stream()
                                .anyMatch(process -> process.controller().coordinating()
                                        && process.controller().quorate()))
                .findFirst()
                .map(pin -> new Violation("left-armed", pin.id() + " has outlasted its command"));
    }

    /** A move to a node that is booting stops nothing before that node has probed the service. */
    private Optional<Violation> stoppedEarly() {
        Episode episode = facts.episode();
        List<Step> steps = episode.steps;
        if (steps.size() != 2
                || !steps.get(1).startsWith(MOVE)
                || !steps.get(0).text().equals("repair " + steps.get(1).words().get(3))
                || episode.seen(Observation.Kind.STOPPED, Observation.Kind.FAILED, Observation.Kind.DIED)
                        .anyMatch(seen -> seen.kind() != Observation.Kind.STOPPED
                                || !seen.resource().equals(steps.get(1).words().get(2)))) {
            return Optional.empty();
        }
        List<String> words = steps.get(1).words();
        return episode.seen(Observation.Kind.CALLED)
                .filter(call -> call.resource().equals(words.get(2)))
                .dropWhile(call -> !call.detail().equals("stop"))
                .filter(call ->
                        call.detail().equals("probe") && call.node().value().equals(words.get(3)))
                .findFirst()
                .map(_ ->
                        new Violation("stopped-early", words.get(2) + " was stopped before its target had probed it"));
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
