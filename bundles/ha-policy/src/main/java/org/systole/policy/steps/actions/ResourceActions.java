package org.systole.policy.steps.actions;

import java.util.ArrayList;
import java.util.List;
import org.systole.cib.view.resource.OnFail;
import org.systole.policy.placement.Assignment;
import org.systole.policy.placement.Cause;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Management;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.Role;

/**
 * What is to be done with one instance, while that is being found out. Wishes only ever grow and abilities only ever
 * shrink, so the order in which rules are applied does not matter for the result.
 */
public final class ResourceActions {
    public final Instance instance;
    public Assignment assignment;
    public final Management management;
    /** Whether it needs nothing as long as it may stay, see {@code UpToDate}. */
    final boolean calm;
    /** Where it runs and must stop if it stops at all, with the node's health. */
    public final List<NodeStatus> places = new ArrayList<>();
    /** The places it must leave in any case. */
    public final List<NodeStatus> leaves = new ArrayList<>();

    /** How it moves, if it can do so without a stop; null otherwise. */
    public Migration migration;
    /** Why it cannot. */
    BlockReason unmovable = BlockReason.NONE;

    public boolean stop;
    public boolean start;
    public boolean demote;
    public boolean promote;
    public boolean startable = true;

    public boolean promotable = true;
    public BlockReason stopReason = BlockReason.NONE;
    public BlockReason unstartable = BlockReason.NONE;
    public BlockReason unstoppable = BlockReason.NONE;
    public boolean recover;

    /** Whether a stop cannot wait, because its own state, configuration or node requires it. */
    public boolean mustStop;
    /** The same for a demotion. */
    public boolean mustDemote;
    /** Whether its dependents assume that its probes will find it running. See {@code StopsAfterProbes}. */
    public boolean assumedRunning;
    /** Whether its stop waits for its probes, because its dependents keep running until then. */
    public boolean stopsAfterProbes;
    /** Whether only a better node or another resource can make it stop. See {@code DeferredStops}. */
    public boolean mayKeepRunning;
    /** What a hold has left unfinished in it or in a prerequisite, so that no dependent can start; or empty. */
    String unfinished = "";
    /** Whether it is not promoted because of what it must be near in that role. */
    boolean held;
    /** Whether it would have to begin anew where it runs, had it a place; what it is part of then begins in vain. */
    public boolean outdated;
    /** Whether it had a place and lost it, because what it needs there is not. */
    public boolean unseated;
    /** Whether its agent is to take over changed parameters while it runs. */
    boolean reload;
    /** What others' fate means for it, in the order found out. */
    public final List<Cause> causes = new ArrayList<>();

    public ResourceActions(Instance instance, Assignment assignment, Management management, boolean calm) {
        this.instance = instance;
        this.assignment = assignment;
        this.management = management;
        this.calm = calm;
    }

    /** Notes a cause that concerns it everywhere. */
    public void note(String rule, String object, String sentence) {
        causes.add(new Cause(instance.id(), null, rule, object, "", sentence));
    }

    public boolean managed() {
        return management.managed();
    }

    public boolean active() {
        return !places.isEmpty();
    }

    /** Whether it runs where it should and may stay there. */
    public boolean atHome() {
        if (assignment.assigned()) {
            for (NodeStatus place : places) {
                if (place.index() == assignment.node().index()) {
                    return !leaves.contains(place);
                }
            }
        }
        return false;
    }

    /** Whether there is nothing to be done about it where it is. */
    public boolean rests() {
        return calm && managed() && !stop && !start && leaves.isEmpty() && atHome();
    }

    /** Whether it stays where it should be and stops where else it runs: those that need it start anew. */
    public boolean tidied() {
        return atHome() && !stop && !leaves.isEmpty();
    }

    public Role roleAtHome() {
        return assignment.assigned() ? instance.role(assignment.node().id()) : Role.STOPPED;
    }

    /** Whether nothing may rely on it though nobody may touch it: it is gone with its nodes. */
    public boolean lost() {
        return !managed() && places.stream().allMatch(NodeStatus::unclean);
    }

    /** Whether it will run once everything is done. */
    public boolean willRun() {
        if (!managed()) {
            boolean broken = instance.active().stream().anyMatch(t -> t.answer() == OnFail.BLOCK);
            return !lost() && !broken && startable;
        }
        return assignment.assigned() && (start ? startable : atHome() && !stop);
    }

    public boolean willBePromoted() {
        if (!managed()) {
            return !lost() && promotable && instance.active().stream().anyMatch(t -> t.role() == Role.PROMOTED);
        }
        boolean was = roleAtHome() == Role.PROMOTED && !demote && !stop;
        return assignment.role() == Role.PROMOTED && willRun() && promotable && (promote || was);
    }

    /** Whether it moves by live migration. */
    public boolean migrates() {
        return migration != null && unmovable.none() && !stop && start && startable && unstoppable.none();
    }

    /** It must be stopped before it starts elsewhere, because of the other one; returns whether that is news. */
    boolean forbidMigration(BlockReason reason) {
        if (!migrates()) {
            return false;
        }
        unmovable = reason;
        stopReason = reason;
        return true;
    }

    /** Whether what depends on it must start again with it. */
    boolean renews(Act act) {
        return wants(act) && !migrates();
    }

    /** Whether nothing but the missing quorum keeps it from starting. */
    public boolean lacksQuorum() {
        return assignment.assigned() && !startable && unstartable.is(BlockReason.Kind.QUORUM);
    }

    /** Whether it should start again after a stop and cannot. */
    public boolean stuck() {
        return active() && assignment.assigned() && start && !startable;
    }

    /** Whether it is reloaded, as it need not be restarted anyway. */
    public boolean reloads() {
        return reload && !stop && !start && leaves.isEmpty() && !demote;
    }

    public boolean wants(Act act) {
        return switch (act) {
            case START -> start && startable;
            case STOP -> stop || !leaves.isEmpty();
            case PROMOTE -> promote && promotable && willRun();
            case DEMOTE -> demote;
        };
    }

    /** Asks for a stop; returns whether that is news. */
    public boolean requireStop(BlockReason reason) {
        if (stop || !active() || !managed()) {
            return false;
        }
        stop = true;
        stopReason = unmovable.none() ? reason : unmovable;
        boolean promotedSomewhere = instance.active().stream().anyMatch(t -> t.role() == Role.PROMOTED);
        demote |= promotedSomewhere;
        if (assignment.assigned()) {
            start = true;
            promote |= assignment.role() == Role.PROMOTED;
        }
        return true;
    }

    /** It has no place after all, because what it needs on its node is not there; returns whether that is news. */
    boolean unseat() {
        if (!managed() || !assignment.assigned()) {
            return false;
        }
        unseated = true;
        assignment = Assignment.nowhere("");
        start = false;
        promote = false;
        stop = false;
        requireStop(BlockReason.NONE);
        return true;
    }

    public boolean askDemote(BlockReason reason) {
        if (demote || !managed() || roleAtHome() != Role.PROMOTED) {
            return false;
        }
        demote = true;
        promote |= assignment.role() == Role.PROMOTED;
        stopReason = stopReason.none() ? reason : stopReason;
        return true;
    }

    public boolean makeStartUnrunnable(BlockReason reason) {
        if (!startable || !managed()) {
            return false;
        }
        startable = false;
        unstartable = reason;
        return true;
    }

    /** What must be near it when it is promoted cannot start; returns whether that is news. */
    boolean holdBack(BlockReason reason) {
        boolean news = promote && startable && forbidPromote(reason);
        held |= news;
        return news;
    }

    boolean forbidPromote(BlockReason reason) {
        if (!promotable || !managed()) {
            return false;
        }
        promotable = false;
        unstartable = unstartable.none() ? reason : unstartable;
        return true;
    }

    /** The operation under way on the node; null for none. */
    public ResourceState busyOn(NodeStatus node) {
        return instance.on(node.id()).filter(ResourceState::busy).orElse(null);
    }

    @Override
    public String toString() {
        return instance.id().value();
    }
}
