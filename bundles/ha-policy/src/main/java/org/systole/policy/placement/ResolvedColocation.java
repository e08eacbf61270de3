package org.systole.policy.placement;

import org.systole.api.model.ResourceId;
import org.systole.cib.InstanceIds;
import org.systole.cib.view.rule.Score;
import org.systole.policy.state.Instance;
import org.systole.policy.state.RuntimeResource;

/**
 * A colocation between instances: from a constraint, or from being members of one group.
 *
 * @param object id of the constraint or group
 * @param dependent the one placed second
 * @param primary the one placed first: a {@code Single}, or {@code Clones} of which any copy will do
 * @param named the primary as the constraint names it: of a group one member stands for all
 * @param score how much; INFINITY is a must
 * @param attribute nodes are near if they have the same value of this attribute
 * @param influence whether the dependent's wishes count for the primary
 */
record ResolvedColocation(
        String object,
        Instance dependent,
        RuntimeResource primary,
        ResourceId named,
        int score,
        boolean dependentPromoted,
        boolean dependentUnpromoted,
        boolean primaryPromoted,
        boolean primaryUnpromoted,
        String attribute,
        boolean influence) {

    /** Instead of an attribute: near means that one can reach into what the other one is, wherever that is. */
    static final String HOST = "\0host";

    /**
     * The same for the connection into a bundle's container. That may be on a remote node, from where no connection can
     * be made: so both would rather be together on a member of the cluster, but need not (Pacemaker Explained,
     * Bundles).
     *
     * @param remote whether the container is on a remote node already, and not drawn from there
     */
    ResolvedColocation into(boolean remote) {
        return new ResolvedColocation(
                object, dependent, primary, named, 10_000, false, false, false, false, HOST, !remote);
    }

    /** The same colocation for another member of the dependent's group. */
    ResolvedColocation of(Instance member) {
        return new ResolvedColocation(
                object,
                member,
                primary,
                named,
                score,
                false,
                false,
                primaryPromoted,
                primaryUnpromoted,
                attribute,
                influence);
    }

    static ResolvedColocation inGroup(String group, Instance dependent, RuntimeResource.Single primary) {
        boolean idle = primary.instance().active().isEmpty(); // and loses nothing by following
        boolean influence = idle || dependent.primitive().critical();
        return new ResolvedColocation(
                group,
                dependent,
                primary,
                primary.id(),
                Score.INFINITY,
                false,
                false,
                false,
                false,
                "#uname",
                influence);
    }

    /** What a cause names: the constraint, or in a group the member that the dependent goes with. */
    String responsible() {
        return inner() ? primary.id().value() : object;
    }

    /** The same, where the dependent draws the primary. */
    String drawing() {
        return inner() ? dependent.id().value() : object;
    }

    /** Whether it comes of being members of one whole and not of a constraint. */
    boolean inner() {
        boolean parent = dependent
                .primitive()
                .parent()
                .filter(p -> p.value().equals(object))
                .isPresent();
        return parent
                || primary.id().value().equals(object)
                || dependent.top().value().equals(InstanceIds.withoutNumber(object));
    }

    /** Whether it speaks of a role the dependent may take, and not of where it is. */
    boolean aboutRole() {
        return dependentPromoted || dependentUnpromoted;
    }

    /** Whether a node is near itself only, as nearly always. */
    boolean itself() {
        return attribute.equals("#uname");
    }

    boolean mandatory() {
        return score >= Score.INFINITY;
    }

    /** Whether it must be so, near or apart. */
    boolean binding() {
        return mandatory() || score <= Score.MINUS_INFINITY;
    }

    boolean apart() {
        return score < 0;
    }
}
