package org.systole.policy.state;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.systole.api.model.NodeId;
import org.systole.cib.view.resource.OnFail;
import org.systole.cib.view.resource.Primitive;

/**
 * What a resource's history on one node comes to.
 *
 * @param id the resource as the node knows it
 * @param role what it is there, or would be if a failed operation left it half done
 * @param known whether anything is known: a probe or another operation has answered
 * @param failure the operation whose failure still matters; null while there is none
 * @param answer what that failure leads to; null while there is none
 * @param pending the operation under way; null while there is none
 * @param banned why the node cannot run it at all, such as missing software; empty while it can
 * @param entries the history, oldest first
 * @param leftover whether a migration from or to here was not ended, and what is left of it must still be stopped
 * @param movingTo the node to which it has been sent from here and where it has not been seen yet; null for none
 * @param ignored whether something failed, perhaps mended by now, that is not to be answered ({@code on-fail=ignore})
 */
public record ResourceState(
        String id,
        String agent,
        NodeId node,
        Role role,
        boolean known,
        HistoryEntry failure,
        OnFail answer,
        HistoryEntry pending,
        String banned,
        List<HistoryEntry> entries,
        boolean leftover,
        NodeId movingTo,
        boolean ignored) {
    /** The parameters are wrong, wherever they are tried (Pacemaker Explained, OCF Return Codes, fatal errors). */
    public static final String FATAL = "not configured";

    /** A failure has ended it for good, also where it could run. */
    private static final String GIVEN_UP = "not to be started again after a failure";

    public ResourceState {
        Objects.requireNonNull(id);
        Objects.requireNonNull(node);
        Objects.requireNonNull(role);
        entries = List.copyOf(entries);
    }

    /** What a sole probe that found nothing comes to. */
    static ResourceState absent(String id, String agent, NodeId node, List<HistoryEntry> entries) {
        return new ResourceState(
                id, agent, node, Role.STOPPED, true, null, null, null, "", entries, false, null, false);
    }

    /** Whether all it says is that the resource does not run there, and that nothing is wrong or under way. */
    boolean plain() {
        return role == Role.STOPPED
                && failure == null
                && answer == null
                && pending == null
                && banned.isEmpty()
                && !leftover
                && movingTo == null;
    }

    public boolean active() {
        return role != Role.STOPPED;
    }

    public boolean failed() {
        return failure != null && answer != OnFail.IGNORE;
    }

    /** Whether it could not be stopped, trying again is no use, and only fencing helps. */
    boolean unstoppable() {
        return answer == OnFail.FENCE
                && failure.operation().equals("stop")
                && failure.code() > 1
                && failure.code() < 6; // hard errors: neither a plain one nor one that is the same everywhere
    }

    /** Whether another agent ran it than the one configured now. */
    public boolean otherAgent(Primitive primitive) {
        if (agent.equals(primitive.agent())) {
            return false; // mostly it is, and there are many histories
        }
        String[] then = agent.split(":");
        boolean known = then.length > 0 && !then[0].isEmpty() && !then[then.length - 1].isEmpty();
        String provider = then.length > 2 ? then[1] : "";
        return known
                && !(primitive.agentClass().equals(then[0])
                        && primitive.type().equals(then[then.length - 1])
                        && primitive.provider().equals(provider));
    }

    /** Whether it shows a failure that lasts until the operator has seen to it ({@code on-fail=block}). */
    boolean lasting(Primitive primitive) {
        return entries.stream()
                .filter(e -> !e.asExpected() && !e.pending())
                .anyMatch(e -> primitive.operation(e.operation(), e.interval()).onFail() == OnFail.BLOCK);
    }

    /** Whether a start, stop, promotion or demotion is under way, and not only a question or a word. */
    public boolean busy() {
        return pending != null
                && !pending.operation().equals("monitor")
                && !pending.operation().equals("notify");
    }

    /** The name of the node to which a live migration from here is in progress. */
    public Optional<String> migrationTarget() {
        return pending != null && pending.operation().equals("migrate_to")
                ? Optional.of(pending.element().attribute("migrate_target", ""))
                : Optional.ofNullable(movingTo).map(NodeId::value);
    }

    /** Whether a stop or demotion was begun last, even of what does not run. */
    public boolean ending() {
        HistoryEntry last = entries.isEmpty() ? null : entries.get(entries.size() - 1);
        return last != null && last.pending() && Set.of("stop", "demote").contains(last.operation());
    }

    /** Whether a recurring monitor was begun and has not answered yet. */
    public boolean monitoring() {
        return entries.stream().anyMatch(e -> e.pending() && e.recurring());
    }

    public boolean probing() {
        return pending != null && pending.probe();
    }

    /** Whether the resource is not to run on any other node either, for what happened on this one. */
    public boolean bansEverywhere() {
        return banned.equals(FATAL) || banned.equals(GIVEN_UP);
    }

    /**
     * The same without its failure.
     *
     * @param last whether the resource is not to be started again after that
     */
    ResourceState forgiven(boolean last) {
        return failure == null && answer == null ? this : without(last ? GIVEN_UP : banned);
    }

    private ResourceState without(String ban) {
        return new ResourceState(
                id, agent, node, role, known, null, null, pending, ban, entries, leftover, movingTo, ignored);
    }

    /** The same where nobody can fence the node: a failed stop waits for the operator, and anything else stops. */
    ResourceState withoutFencing() {
        return new ResourceState(
                id,
                agent,
                node,
                role,
                known,
                failure,
                failure.operation().equals("stop") ? OnFail.BLOCK : OnFail.STOP,
                pending,
                banned,
                entries,
                leftover,
                movingTo,
                ignored);
    }

    /** The same in another role. */
    ResourceState as(Role other) {
        return new ResourceState(
                id, agent, node, other, known, failure, answer, pending, banned, entries, leftover, movingTo, ignored);
    }

    /** The same after it has been received by another node. */
    ResourceState left() {
        return new ResourceState(
                id, agent, node, Role.STOPPED, known, null, null, pending, banned, entries, true, null, ignored);
    }

    /** The same after it was sent here and nobody has said that it arrived. */
    ResourceState adrift() {
        return new ResourceState(
                id, agent, node, Role.STARTED, known, failure, answer, pending, banned, entries, true, null, ignored);
    }

    /** The same while it is on its way. */
    ResourceState movingTo(NodeId target) {
        return new ResourceState(
                id,
                agent,
                node,
                Role.STARTED,
                known,
                failure,
                answer,
                pending,
                banned,
                entries,
                false,
                target,
                ignored);
    }

    /** The same after the node it was sent to has gone: it counts as failed here. */
    ResourceState stranded(HistoryEntry sent) {
        return new ResourceState(
                id,
                agent,
                node,
                Role.STARTED,
                known,
                sent,
                OnFail.RESTART,
                pending,
                banned,
                entries,
                false,
                null,
                ignored);
    }

    /** What another node has that nothing else is known of. */
    ResourceState elsewhere(NodeId other) {
        return new ResourceState(
                id, agent, other, Role.STARTED, true, null, null, null, "", List.of(), false, null, false);
    }
}
