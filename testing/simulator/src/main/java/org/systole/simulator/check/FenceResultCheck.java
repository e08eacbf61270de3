package org.systole.simulator.check;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.simulator.cluster.Machine;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.cluster.SimulatedCluster;
import org.systole.simulator.cluster.Violation;
import org.systole.simulator.story.Step;

/** A fenced node ends in the state that was asked for, and exit code 0 of a fence command means that it was done. */
public final class FenceResultCheck implements Check {
    private static final String OFF = "(systole fence off|stonith_admin --fence)";
    private static final String ON = "(systole fence on|stonith_admin --unfence)";
    private static final String CONFIRM = "(systole fence confirm|stonith_admin --confirm)";
    private static final String FORGET = "systole fence forget|stonith_admin --history";
    private static final String REBOOT = "(systole fence( reboot)?|stonith_admin --reboot)";

    private final Facts facts;
    private final SimulatedCluster cluster;

    /** The nodes for which an operator has asked for {@code off}, until they are members of a quiet cluster again. */
    private final Set<NodeId> mayStayOff = new TreeSet<>();

    /** The nodes for which that has succeeded, until an operator asks for something else. */
    private final Set<NodeId> mustStayOff = new TreeSet<>();

    /** Since when each machine is switched off in this episode. */
    private final SortedMap<NodeId, Long> offSince = new TreeMap<>();

    public FenceResultCheck(Facts facts) {
        this.facts = facts;
        this.cluster = facts.cluster;
    }

    @Override
    public void beforeStep(Step step) {
        FencingCheck.target(step, OFF).ifPresent(mayStayOff::add);
        if (step.startsWith(FORGET) && cluster.voters().size() == 2) {
            mustStayOff.clear(); // docs/how-to/two-nodes.md: only the history tells the last voter
        }
        if (step.startsWith("restore-voters")) {
            mustStayOff.clear();
        }
        FencingCheck.target(step, "(" + ON + "|" + REBOOT + "|switch-on)").ifPresent(mustStayOff::remove);
    }

    @Override
    public void observed(Observation seen) {
        if (seen.is(Observation.Kind.FENCE_COMMAND, "off")) {
            offSince.putIfAbsent(seen.node(), seen.at());
        } else if (seen.kind() == Observation.Kind.BOOTED && mustStayOff.remove(seen.node())) {
            cluster.report("switched-on-after-off", seen.node() + " boots, although it was to stay off");
        }
    }

    @Override
    public void afterCommand(Step step, Shell.Result result) {
        FencingCheck.target(step, ON)
                .filter(node -> result.errors().contains("was not confirmed within") && isOnlyCauseAndOff(node))
                .filter(node -> !cluster.devices.hasFault() && cluster.devices.canCutPower(node))
                .ifPresent(
                        node -> cluster.report("left-off", "'" + step.text() + "' has timed out with working devices"));
        FencingCheck.target(step, CONFIRM)
                .filter(node -> result.errors().contains(node + " is ONLINE") && !cluster.machine(node).power)
                .ifPresent(node -> cluster.report(
                        "confirmation-refused", "'" + step.text() + "' calls a node online that is absent and off"));
        if (!result.succeeded() || step.words().contains("--no-wait")) {
            return;
        }
        FencingCheck.target(step, OFF).filter(node -> isUncontested(step, node)).ifPresent(node -> {
            Machine machine = cluster.machine(node);
            if (!cluster.devices.suppliesPower(machine)) {
                mustStayOff.add(node);
            } else if (machine.power && machine.storage && !cluster.setup.has("watchdog-s")) {
                notDone(step, node + " has power");
            }
        });
        FencingCheck.target(step, REBOOT)
                .filter(node -> isUncontested(step, node) && facts.isMember(node) && !wasCut(node))
                .ifPresent(node -> notDone(step, node + " has not been cut off"));
        FencingCheck.target(step, ON)
                .filter(this::isOnlyCauseAndOff)
                .ifPresent(node -> notDone(step, node + " is switched off"));
    }

    private boolean isOnlyCauseAndOff(NodeId node) {
        return facts.episode().onlyCause().isPresent() && !cluster.devices.suppliesPower(cluster.machine(node));
    }

    /** Whether no later step has named the node. */
    private boolean isUncontested(Step step, NodeId node) {
        List<Step> steps = facts.episode().steps;
        return steps.subList(steps.indexOf(step) + 1, steps.size()).stream()
                .noneMatch(later -> later.words().contains(node.value()) || later.startsWith(FORGET));
    }

    private boolean wasCut(NodeId node) {
        return facts.episode()
                .seen(Observation.Kind.POWER_LOST, Observation.Kind.STORAGE, Observation.Kind.BOOTED)
                .anyMatch(seen -> seen.node().equals(node));
    }

    private void notDone(Step step, String truth) {
        cluster.report("fence-not-done", "'" + step.text() + "' has exited with 0, but " + truth);
    }

    @Override
    public Optional<Violation> unmet() {
        return offSince.keySet().stream()
                .filter(node -> !cluster.devices.suppliesPower(cluster.machine(node)) && !mayBeLeftOff(node))
                .findFirst()
                .map(node -> new Violation(
                        "left-off" + (cluster.nodes().size() == 2 ? "/pair" : ""),
                        node + " was to be rebooted, and stays switched off"));
    }

    /** The exceptions of docs/reference/fencing.md and docs/how-to/two-nodes.md. */
    private boolean mayBeLeftOff(NodeId node) {
        boolean othersFailed = facts.episode()
                .seen(Observation.Kind.PROCESS_ENDED, Observation.Kind.UNREACHABLE)
                .anyMatch(seen -> !seen.node().equals(node));
        boolean hasDrained = cluster.nodes().size() == 2
                && facts.episode().steps.stream().anyMatch(step -> step.startsWith("shut-down|systole (drain|reboot)"));
        return mayStayOff.contains(node)
                || !cluster.nodes().contains(node)
                || cluster.machine(node).broken
                || facts.episode().configurations.stream()
                        .anyMatch(configured ->
                                configured.option("stonith-action", "").equals("off"))
                || cluster.devices.hasFailedSince(offSince.get(node))
                || hasDrained
                || facts.episode().steps.stream().anyMatch(step -> step.startsWith(CONFIRM + " " + node))
                || ((othersFailed || !facts.episode().beganCalm) && !facts.isMembershipSettled());
    }

    @Override
    public void settled() {
        offSince.clear();
        mayStayOff.removeIf(node -> facts.isMember(node)
                && cluster.log.committed().fencing().demand(node).isEmpty());
    }
}
