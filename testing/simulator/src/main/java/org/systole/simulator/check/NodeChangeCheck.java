package org.systole.simulator.check;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.systole.api.model.NodeId;
import org.systole.core.state.DuplicateMachines;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.cluster.SimulatedCluster;
import org.systole.simulator.cluster.Violation;
import org.systole.simulator.cluster.WorkerCopy;
import org.systole.simulator.story.Step;

/** A command that adds, removes or changes nodes exits with 0 only if it is done. No node is of another version. */
public final class NodeChangeCheck implements Check {
    private static final Pattern OTHER_VERSION =
            Pattern.compile("(earlier|older) version|needs (version|Systole) \\d|version \\d[\\d.]* on all nodes");

    private final Facts facts;
    private final SimulatedCluster cluster;

    public NodeChangeCheck(Facts facts) {
        this.facts = facts;
        this.cluster = facts.cluster;
    }

    @Override
    public void afterCommand(Step step, Shell.Result result) {
        if (!result.succeeded() && OTHER_VERSION.matcher(result.errors()).find()) {
            cluster.report("refused-for-version", result.errors().strip());
        }
    }

    @Override
    public Optional<Violation> unmet() {
        List<Step> steps = facts.episode().steps;
        // A cluster without quorum is not calm, so that there is no only cause.
        return facts.episode()
                .onlyCause()
                .or(() -> steps.stream()
                        .filter(step -> steps.size() == 1 && step.startsWith("systole give-up"))
                        .findFirst())
                .filter(step -> facts.episode().succeeded(step) && !step.words().contains("--dry-run") && !isDone(step))
                .map(step -> new Violation("not-done", "'" + step.text() + "' has exited with 0, and has no effect"));
    }

    private boolean isDone(Step step) {
        List<String> words = step.words();
        if (step.startsWith("systole (remove|replace) node\\d+")) {
            return isGone(words.get(2));
        }
        if (step.startsWith("systole give-up")) {
            return words.stream().filter(word -> word.startsWith("node")).allMatch(this::isGone)
                    && !facts.members().isEmpty();
        }
        if (step.startsWith("crm_node --force -R node\\d+")) {
            return isGone(words.get(3));
        }
        if (step.startsWith("systole worker add node\\d+")) {
            NodeId worker = new NodeId(words.get(3));
            return cluster.nodes().contains(worker) && cluster.isWorker(worker);
        }
        if (step.startsWith("systole witness node\\d+")) {
            return cluster.log.committed().roll().witnesses().contains(new NodeId(words.get(2)))
                    != words.contains("off");
        }
        if (step.startsWith("systole identify node\\d+")) {
            return !DuplicateMachines.isUnresolved(cluster.log.committed(), new NodeId(words.get(2)))
                    || cluster.provisioning.copies.stream().anyMatch(WorkerCopy::isRunning);
        }
        return !step.startsWith("systole timings")
                || words.stream()
                        .filter(word -> word.startsWith("deadtime="))
                        .allMatch(word -> facts.members().stream()
                                .flatMap(node -> cluster.process(node).stream())
                                .allMatch(process -> process.deadtimeMillis() == millis(word)));
    }

    private static long millis(String word) {
        return Long.parseLong(word.replaceAll("\\D", "")) * (word.endsWith("ms") ? 1 : 1000);
    }

    private boolean isGone(String name) {
        return !cluster.nodes().contains(new NodeId(name));
    }
}
