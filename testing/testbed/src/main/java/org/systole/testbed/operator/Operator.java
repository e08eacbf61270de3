package org.systole.testbed.operator;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.systole.testbed.Bed;
import org.systole.testbed.story.StoryCluster;
import org.systole.testbed.story.Workspace;

/**
 * Makes random changes in a running cluster of five nodes, about a third of them while something still starts, stops or
 * is fenced. After each few it waits until the cluster is calm; then the kernels have to have what the configuration
 * says, no more, no less, and never anything twice.
 */
public final class Operator {
    private static final int MOST_AT_ONCE = 4;
    private static final Duration BRAKE = Duration.ofSeconds(12);
    private static final Duration FENCED = Duration.ofSeconds(90);

    private final Bed bed;
    private final Hands hands;
    private final Losses losses;
    private final Judge judge;
    private final Soundness soundness;
    private final Changes changes;
    private final Random random;
    private final Journal journal;

    /** Things done since the cluster was calm: commands typed, nodes that left or came. */
    private int done;

    private Scope scope = new Scope();
    private int busy;

    private Operator(OperatedCluster cluster, long seed, Journal journal) {
        this.bed = cluster.bed();
        Kernel kernel = new Kernel(bed);
        this.random = new Random(seed);
        this.hands = new Hands(bed, kernel, new Random(seed + 1));
        this.losses = new Losses(bed);
        this.judge = new Judge(cluster, kernel, hands, losses);
        this.soundness = new Soundness(cluster.supplies());
        this.changes = new Changes(random, cluster.supplies());
        this.journal = journal;
    }

    /**
     * Makes so many changes.
     *
     * @return what was not as it should be, with seed, step and last changes; empty if all was well
     */
    public static Optional<String> run(int count, long seed, PrintStream out) throws InterruptedException {
        Workspace workspace = Workspace.find();
        Path logs = workspace.logs("operator-" + seed);
        out.println("operator: " + count + " changes, seed " + seed);
        try (OperatedCluster cluster = OperatedCluster.create(workspace, logs)) {
            Journal journal = new Journal(out, cluster.bed().directory().resolve("operator.log"));
            Operator operator = new Operator(cluster, seed, journal);
            try {
                operator.live(count);
                journal.note(
                        operator.busy + " of " + count + " changes while something started, stopped or was fenced; "
                                + cluster.watcher().coverage());
                return Optional.empty();
            } catch (Unexpected e) {
                String report = "seed " + seed + ": " + e.getMessage() + "\nlast changes:\n" + journal.last()
                        + "\nlogs are in " + logs;
                journal.keep(report);
                journal.keep(operator.hands.ask("crm_mon", "-1", "-r", "-f", "-o"));
                journal.keep(operator.hands.ask("cibadmin", "-Q"));
                return Optional.of(report);
            }
        }
    }

    private void live(int count) throws InterruptedException {
        bed.nodes().parallelStream().forEach(bed::startNode);
        judge.awaitCalm("the start", 1, Scope.ofAll());
        journal.note("all runs that is configured");
        int step = 0;
        while (step < count) {
            int together = 1 + random.nextInt(MOST_AT_ONCE);
            done = 0;
            scope = new Scope();
            for (int i = 0; i < together && step < count; i++) {
                step++;
                // Maintenance is for what is done during it.
                together += change(step, i > 0 && judge.awaitBusy()).beginsMaintenance() ? 1 : 0;
            }
            endMaintenance(); // during which nobody is fenced
            returnNodes();
            judge.awaitCalm("change " + step, done, scope);
        }
    }

    private Change change(int number, boolean whileBusy) {
        Configuration now = hands.configuration();
        Change change = changes.next(now, losses.nodes().isEmpty());
        scope.add(change, now);
        if (change.losesNode()) {
            losses.expect(change.target());
        }
        busy += whileBusy ? 1 : 0;
        journal.note(number + (whileBusy ? " meanwhile " : " ") + change);
        done += Math.max(1, change.commands().size());
        if (change.kind() == Change.Kind.MISTYPE) {
            done += bed.nodes().size(); // it is tried everywhere, until it is corrected
        }
        Optional<String> refusal = hands.carryOut(change);
        refusal.ifPresent(why -> journal.note("   " + why));
        // Where a wrong value stands already, a change of the whole section has it in it again.
        if (refusal.isPresent() && !change.mayBeRefused() && soundness.areSound(now)) {
            throw new Unexpected("step " + number + ": a change that makes sense is refused: " + refusal.get());
        }
        return change;
    }

    /** Starts Systole again on the nodes that were lost, once their power was cut for it. */
    private void returnNodes() throws InterruptedException {
        for (String node : losses.nodes()) {
            if (!StoryCluster.await(BRAKE, () -> losses.isFenced(node))) {
                // The cluster holds back when it has to fence so many within minutes, until somebody says why.
                type("stonith_admin", "--release-brake", "--reason", "the operator cut the power of " + node);
            }
            if (!StoryCluster.await(FENCED, () -> losses.isFenced(node))) {
                throw new Unexpected(node + " was lost and is not fenced within " + FENCED.toSeconds() + " s");
            }
            StoryCluster.await(FENCED, () -> bed.pid1(node).isPresent());
            bed.startNode(node);
            done++;
            losses.settle(node);
        }
    }

    private void endMaintenance() {
        Configuration now = hands.configuration();
        if (now.options().getOrDefault("maintenance-mode", "false").equals("true")) {
            type("crm_attribute", "-n", "maintenance-mode", "-v", "false");
        }
        // What a group says does not reach members that say otherwise themselves.
        manage(now, Resource::unit);
        manage(hands.configuration(), Resource::id);
    }

    private void manage(Configuration now, Function<Resource, String> name) {
        now.resources().stream()
                .filter(resource -> !resource.isManaged())
                .map(name)
                .distinct()
                .forEach(id -> type("crm_resource", "-r", id, "--meta", "-p", "is-managed", "-v", "true"));
    }

    private void type(String... command) {
        journal.note("   " + String.join(" ", command));
        done++;
        hands.type(List.of(command)).ifPresent(why -> {
            throw new Unexpected("a change that makes sense is refused: " + why);
        });
    }
}
