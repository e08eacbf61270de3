package org.systole.simulator.generate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.simulator.cluster.Setup;
import org.systole.simulator.cluster.SimulatedCluster;
import org.systole.simulator.story.Script;
import org.systole.simulator.story.Timing;

/**
 * Draws a story from a seed. Each seed uses a random subset of the kinds of event, so that rare combinations occur
 * many times in one story. An event is drawn at its moment, and so concerns what runs then.
 */
public final class StoryGenerator implements Script {
    private static final int STEPS = 24;

    /** Nothing is pending after these. */
    private static final String ARMS_A_FAULT = "(fail|slow|wait) .*|.*--dry-run";

    private static final List<EventKind> ALL = Stream.of(
                    FaultEvents.ofNodes(),
                    FaultEvents.ofAgents(),
                    ResourceEvents.operations(),
                    ResourceEvents.edits(),
                    FencingGenerator.events())
            .flatMap(List::stream)
            .toList();

    private final Setup setup;
    private final List<String> configuration = new ArrayList<>();
    private final Dice dice;
    private final List<EventKind> kinds = new ArrayList<>();
    private int drawn;
    private String previous = "";

    public StoryGenerator(long seed) {
        Dice root = new Dice(seed);
        this.setup = SetupGenerator.draw(seed, root.split());
        configuration.addAll(FencingGenerator.configuration(setup, root.split()));
        configuration.addAll(new ConfigurationGenerator(setup, root.split()).draw());
        this.dice = root.split();
        double share = dice.pick(List.of(0.08, 0.15, 0.3));
        while (kinds.size() < 3) {
            ALL.stream()
                    .filter(kind -> dice.chance(share))
                    .forEach(kind -> kinds.addAll(Collections.nCopies(kind.weight() * dice.between(1, 3), kind)));
        }
    }

    public Setup setup() {
        return setup;
    }

    public List<String> configuration() {
        return configuration;
    }

    @Override
    public Optional<Timing> nextTiming() {
        if (++drawn > STEPS) {
            return Optional.empty();
        }
        if (drawn == 1 || dice.chance(previous.matches(ARMS_A_FAULT) ? 0.8 : 0.33)) {
            return Optional.of(Timing.IDLE);
        }
        Timing.Trigger trigger = dice.pick(likelyTriggers());
        int count =
                trigger == Timing.Trigger.THEN || trigger == Timing.Trigger.JOIN ? 1 : dice.pick(List.of(1, 1, 2, 3));
        long limit = trigger == Timing.Trigger.FENCING || trigger == Timing.Trigger.JOIN || !previous.contains("$")
                ? 6000
                : 100;
        return Optional.of(new Timing(trigger, count, dice.spread(limit) - 1));
    }

    private List<Timing.Trigger> likelyTriggers() {
        if (previous.matches("(power-cut|isolate|unplug|kill|pause) .*|.* (systole fence|stonith_admin) .*")) {
            return List.of(
                    Timing.Trigger.THEN, Timing.Trigger.FENCING, Timing.Trigger.FENCING, Timing.Trigger.OPERATION);
        }
        if (previous.matches("(reset|repair) .*")) {
            return List.of(Timing.Trigger.THEN, Timing.Trigger.JOIN, Timing.Trigger.PROBE);
        }
        return previous.matches(".*(refresh|cleanup|create).*")
                ? List.of(Timing.Trigger.THEN, Timing.Trigger.PROBE)
                : List.of(Timing.Trigger.THEN, Timing.Trigger.OPERATION, Timing.Trigger.OPERATION);
    }

    @Override
    public String nextEvent(SimulatedCluster cluster) {
        Moment moment = new Moment(
                cluster, dice, List.of(previous.replaceFirst("^\\S+\\$ ", "").split(" ", -1)));
        // Repairs and releases keep the cluster in states in which something can still go wrong.
        Optional<String> event =
                dice.chance(cluster.log.leader().isEmpty() ? 0.6 : previous.matches(ARMS_A_FAULT) ? 0 : 0.3)
                        ? FaultEvents.repair(moment)
                        : Optional.empty();
        if (event.isEmpty() && dice.chance(0.3)) {
            event = ResourceEvents.release(moment);
        }
        for (int tries = 0; event.isEmpty(); tries++) {
            event = dice.pick(tries < 10 ? kinds : ALL).draw().apply(moment);
        }
        previous = event.get();
        return previous;
    }
}
