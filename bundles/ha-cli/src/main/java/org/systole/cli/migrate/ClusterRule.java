package org.systole.cli.migrate;

import java.util.function.UnaryOperator;
import org.systole.cib.Element;
import org.systole.policy.Origin;
import org.systole.policy.Origin.Rule;

/**
 * A rule by which a running Systole cluster decides differently. The scheduler applies none of them to a CIB that
 * Pacemaker wrote, so a replay adds them to each input.
 */
enum ClusterRule {
    ERROR_IS_UNKNOWN(
            "After an error, even an expired one, Systole assumes that the resource may be running until it is stopped.",
            Rule.DOUBTS_ERRORS),
    HARD_ERROR_RETRIED(
            "In Systole, an error such as 'not installed' bans the node only until the stop succeeds.",
            Rule.RETRIES_AFTER_HARD_ERRORS),
    NO_FENCE_DEVICE(
            "Without a fence device, Systole still executes the actions that need no fencing.",
            Rule.GOES_ON_WITHOUT_DEVICE),
    SPARE_NODE_FIRST(
            "Among nodes with equal scores, Systole prefers a spare node to the node with the fewest resources.",
            Rule.PREFERS_SPARE_NODE),
    NO_REBALANCING(
            "Systole does not move a running resource between nodes with equal scores, even without stickiness.",
            Rule.STAYS_WITHOUT_STICKINESS),
    ALWAYS_PROBES("Systole probes resources even with enable-startup-probes=false.", Rule.ALWAYS_PROBES),
    SCOPED_FENCING(
            "In Systole, a start waits only for the fencing of nodes in the resource's discovery scope, and a healthy"
                    + " resource keeps running until its start on another node can follow.",
            Rule.SCOPES_FENCING),
    IGNORE_IS_NOT_QUORUM(
            "In Systole, no-quorum-policy=ignore keeps resources running, but does not replace quorum.",
            Rule.NEEDS_MAJORITY),
    LIMITED_LIVE_MIGRATION(
            "Systole does not migrate promoted instances or instances of cloned groups, or without quorum.",
            Rule.LIMITS_MIGRATION),
    TWO_NODE_MODE(
            "Corosync had no quorum. Systole runs two nodes in two-node mode, in which the remaining node takes over.",
            cib -> cib.with("have-quorum", "1")),
    TWO_NODES_WITHOUT_FENCING(
            "Without fencing, one of two Systole nodes keeps its own resources when the other fails, but takes over none.",
            cib -> CibEdits.withOption(cib.with("have-quorum", "0"), "no-quorum-policy", "freeze")),
    NO_MAJORITY(
            "Corosync had quorum without a majority of the nodes, by settings that Systole does not import.",
            cib -> cib.with("have-quorum", "0"));

    private final String description;
    private final boolean changesQuorum;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final UnaryOperator<Element> edit;

    ClusterRule(String description, Rule rule) {
        this.description = description;
        this.changesQuorum = false;
        this.edit = cib -> Origin.adopt(cib, rule);
    }

    ClusterRule(String description, UnaryOperator<Element> edit) {
        this.description = description;
        this.changesQuorum = true;
        this.edit = edit;
    }

    String description() {
        return description;
    }

    /** Such a rule applies only to the inputs for which {@link ReplayQuorum} selects it. */
    boolean changesQuorum() {
        return changesQuorum;
    }

    Element apply(Element cib) {
        return edit.apply(cib);
    }
}
