package org.systole.simulator.generate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.systole.simulator.cluster.ObservedCluster;
import org.systole.simulator.cluster.Setup;
import org.systole.simulator.story.Script;
import org.systole.simulator.story.Step;
import org.systole.simulator.story.Story;
import org.systole.simulator.story.Timing;

/**
 * Draws a story from a seed. Each seed uses a few kinds of event from a few families, so that rare combinations occur
 * many times in one story. An event is drawn at its moment, and so concerns what runs then.
 */
public final class StoryGenerator implements Script {
    private static final int STEPS = 30;

    /** Nothing is pending after these. */
    private static final String ARMS_A_FAULT = "(fail|slow|hang-checks|wait|copy) .*|.*--dry-run";

    private static final List<EventKind> HOLDS = Stream.of(ResourceEvents.holds(), ProcedureEvents.holds())
            .flatMap(List::stream)
            .toList();

    private static final List<List<EventKind>> FAMILIES = List.of(
            FaultEvents.ofNodes(),
            FaultEvents.ofAgents(),
            MembershipEvents.ofNodes(),
            ResourceEvents.repairs(),
            ResourceEvents.moves(),
            HOLDS,
            ResourceEvents.edits(),
            EditEvents.events(),
            SecretEvents.events(),
            ProcedureEvents.events(),
            AccessEvents.events(),
            FencingGenerator.orders(),
            FencingGenerator.ofDevices());

    private static final List<EventKind> ALL =
            FAMILIES.stream().flatMap(List::stream).toList();

    private final Setup setup;
    private final List<String> configuration = new ArrayList<>();
    private final Dice dice;
    private final List<EventKind> kinds = new ArrayList<>();
    private final double idleShare;
    private final double followUpShare;
    /** How soon the operator repairs a node. Low values keep the cluster degraded for several steps. */
    private final double repairShare;

    private Optional<EventKind> sequence = Optional.empty();
    /** How many of the last steps in a row have interfered with a fencing. */
    private int interferences;

    private boolean comesAtRest;
    /** Whether the last step was planned work, whose result the operator mostly awaits. */
    private boolean isRoutine;

    private boolean hasLeader;
    private int drawn;
    private String previous = "";

    public StoryGenerator(long seed) {
        Dice root = new Dice(seed);
        this.setup = SetupGenerator.draw(seed, root.split());
        configuration.addAll(FencingGenerator.configuration(setup, root.split()));
        configuration.addAll(new ConfigurationGenerator(setup, root.split()).draw());
        this.dice = root.split();
        this.idleShare = dice.pick(List.of(0.03, 0.05, 0.15, 0.7));
        // The races between plans and operations need a cluster that stays whole.
        boolean onlyResources = dice.chance(0.2);
        this.followUpShare = onlyResources ? 0.7 : dice.pick(List.of(0.1, 0.4, 0.7));
        this.repairShare = dice.pick(List.of(0.1, 0.3, 0.3));
        if (onlyResources) {
            choose(ResourceEvents.moves());
            choose(ResourceEvents.repairs());
        } else {
            chooseFromAll();
        }
    }

    /** A third of these stories have no commands and no resources of their own, so the status must become HEALTHY. */
    private StoryGenerator(Setup setup, Dice root) {
        this.setup = setup;
        this.dice = root.split();
        this.idleShare = dice.pick(List.of(0.3, 0.5, 0.8));
        this.repairShare = dice.pick(List.of(0.3, 0.5));
        boolean onlyFaults = dice.chance(0.3);
        this.followUpShare = onlyFaults ? 0 : dice.pick(List.of(0.1, 0.4));
        RealEvents.faults().forEach(this::choose);
        if (!onlyFaults) {
            configuration.addAll(new ConfigurationGenerator(setup, root.split()).draw());
            List.of(ResourceEvents.moves(), ResourceEvents.repairs(), HOLDS, RealEvents.edits(), RealEvents.edits())
                    .forEach(this::choose);
        }
    }

    /** A story for real nodes, which have the four servers of {@code cib-pvfs2.xml} and the resource {@code flag}. */
    public static StoryGenerator forRealNodes(long seed) {
        Dice root = new Dice(seed);
        return new StoryGenerator(SetupGenerator.drawReal(seed, root.split()), root);
    }

    private void chooseFromAll() {
        MembershipEvents.ofWorkers().stream()
                .filter(kind -> !setup.workers().isEmpty() && dice.chance(0.5))
                .forEach(kind -> kinds.addAll(Collections.nCopies(kind.weight(), kind)));
        for (int families = dice.between(1, 3); families > 0; families--) {
            choose(dice.pick(FAMILIES));
        }
        // Most serious faults need a lost node, or a service that is on its way, is held or has failed.
        if (dice.chance(0.5)) {
            choose(FaultEvents.ofNodes());
        }
        if (dice.chance(0.35)) {
            choose(ResourceEvents.moves());
        }

        if (dice.chance(0.3)) {
            choose(HOLDS);
        }
        if (dice.chance(0.2)) {
            choose(FaultEvents.ofAgents());
        }
    }

    private void choose(List<EventKind> family) {
        List<EventKind> weighted = family.stream()
                .flatMap(kind -> Collections.nCopies(kind.weight(), kind).stream())
                .toList();
        for (int count = dice.between(1, 4); count > 0; count--) {
            kinds.add(dice.pick(weighted));
        }
    }

    /** Also those that are in no family. */
    static List<EventKind> everyKind() {
        return Stream.of(
                        ALL,
                        MembershipEvents.ofWorkers(),
                        List.of(
                                EventKind.ifPossible(ResourceEvents::release),
                                EventKind.ifPossible(ResourceEvents::ticket)))
                .flatMap(List::stream)
                .toList();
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
        Timing timing = drawTiming();
        comesAtRest = timing.isIdle();
        return Optional.of(timing);
    }

    private Timing drawTiming() {
        if (interferences == 1 && dice.chance(0.85)) {
            return new Timing(Timing.Trigger.THEN, 1, dice.spread(3000) - 1);
        }
        if (drawn == 1 || dice.chance(previous.matches(ARMS_A_FAULT) ? 0.8 : isRoutine ? 0.6 : idleShare)) {
            return Timing.IDLE;
        }
        Timing.Trigger trigger = hasLeader || dice.chance(0.3) ? dice.pick(likelyTriggers()) : Timing.Trigger.THEN;
        int count = trigger == Timing.Trigger.THEN || trigger == Timing.Trigger.JOIN
                ? 1
                : dice.pick(List.of(1, 1, 1, 1, 1, 1, 1, 2, 2, 3));
        long limit = trigger == Timing.Trigger.FENCING || trigger == Timing.Trigger.JOIN || !previous.contains("$")
                ? 6000
                : trigger == Timing.Trigger.THEN ? 40 : 100;
        return new Timing(trigger, count, dice.spread(limit) - 1);
    }

    private List<Timing.Trigger> likelyTriggers() {
        if (previous.matches(".* (systole fence|stonith_admin) .*")) {
            return List.of(Timing.Trigger.THEN, Timing.Trigger.FENCING, Timing.Trigger.FENCING, Timing.Trigger.FENCING);
        }
        if (previous.matches("(power-cut|isolate|unplug|kill|pause) .*")) {
            return List.of(
                    Timing.Trigger.THEN,
                    Timing.Trigger.THEN,
                    Timing.Trigger.FENCING,
                    Timing.Trigger.FENCING,
                    Timing.Trigger.OPERATION);
        }
        if (previous.matches("(reset|repair) .*")) {
            return List.of(Timing.Trigger.THEN, Timing.Trigger.JOIN, Timing.Trigger.PROBE);
        }
        return previous.matches(".*(refresh|cleanup|create).*")
                ? List.of(Timing.Trigger.THEN, Timing.Trigger.PROBE)
                : previous.matches(".*(move|ban|standby|online|drain|drill|restart|disable|enable"
                                + "|crash|shut-down|reboot|ticket|update|rollback).*")
                        ? List.of(Timing.Trigger.THEN, Timing.Trigger.OPERATION)
                        : List.of(Timing.Trigger.THEN);
    }

    @Override
    public String nextEvent(ObservedCluster cluster) {
        Moment moment = new Moment(
                cluster, dice, List.of(previous.replaceFirst("^\\S+\\$ ", "").split(" ", -1)));
        isRoutine = false;
        hasLeader = cluster.leader().isPresent();
        Optional<String> next = sequence.filter(any -> dice.chance(0.65))
                .flatMap(kind -> kind.draw().apply(moment));
        if (next.isEmpty()) {
            sequence = Optional.empty();
            next = reaction(moment).filter(this::isPlayable);
        }
        for (int tries = 0; next.isEmpty(); tries++) {
            EventKind kind = dice.pick(tries < 10 ? kinds : setup.isReal() ? FaultEvents.ofNodes() : ALL);
            next = kind.draw().apply(moment).filter(this::isPlayable);
            sequence = Optional.of(kind).filter(EventKind::continues);
        }
        previous = next.get();
        return previous;
    }

    /** Real nodes lack some of the simulator's faults. */
    private boolean isPlayable(String text) {
        return !setup.isReal()
                || Story.refusal(setup, new Step(Timing.IDLE, text)).isEmpty();
    }

    private Optional<String> interference(Moment moment) {
        boolean requested = moment.simulated().log.committed().fencing().demands().values().stream()
                .anyMatch(demand -> !demand.byCluster() && !demand.how().isEmpty());
        return sometimes(requested && interferences < 2 ? 0.8 : 0.2, () -> FencingGenerator.interference(moment));
    }

    /** Repairs and releases keep the cluster in states in which something can still go wrong. */
    private Optional<String> reaction(Moment moment) {
        Optional<String> event = setup.isReal() ? Optional.empty() : interference(moment);
        interferences = event.isPresent() ? interferences + 1 : 0;
        if (event.isEmpty() && hasLeader) {
            event = sometimes(followUpShare, () -> FollowUps.after(previous, moment));
        }
        if (event.isEmpty() && hasLeader && comesAtRest) {
            event = sometimes(followUpShare, () -> FollowUps.whileANodeIsDown(moment));
            isRoutine = event.filter(text -> text.contains(" drain ")).isPresent();
        }
        // Most of them come at rest, so that the checks have seen the state that they end.
        double haste = comesAtRest ? 1.6 : 0.6;
        double repairs = !hasLeader ? 0.6 : previous.matches(ARMS_A_FAULT) ? 0 : haste * repairShare;
        double deviceRepairs = setup.isReal() ? 0 : hasLeader ? haste * 0.25 : 0.6;
        return event.or(() -> sometimes(repairs, () -> FaultEvents.repair(moment)))
                .or(() -> sometimes(deviceRepairs, () -> FencingGenerator.repair(moment)))
                .or(() -> sometimes(0.3, () -> ResourceEvents.release(moment)))
                .or(() -> sometimes(comesAtRest ? 0.6 : 0.05, () -> FollowUps.manageAgain(moment)))
                .or(() -> sometimes(0.2, () -> ResourceEvents.ticket(moment)));
    }

    private Optional<String> sometimes(double probability, Supplier<Optional<String>> event) {
        return dice.chance(probability) ? event.get() : Optional.empty();
    }
}
