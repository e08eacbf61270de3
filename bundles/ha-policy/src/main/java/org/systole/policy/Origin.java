package org.systole.policy;

import java.util.List;
import java.util.stream.Stream;
import org.systole.cib.Element;

/**
 * Whose cluster a document is of, read off its nodes, and all that is decided otherwise for that. What is asked here is
 * never who wants the plan: a running cluster of ours, {@code crm_simulate} for it and for a file it saved decide
 * alike.
 *
 * @param systole whether nodes of ours wrote the status
 * @param adopted the rules of a Systole cluster that a Pacemaker CIB asks for; see {@link #adopt}
 */
public record Origin(boolean systole, List<Rule> adopted) {
    /** What nodes of ours write into their state as its origin. */
    private static final String NAME = "systole";

    private static final String ADOPTED = "systole-rules";

    /** The rules that do not depend on how Systole records its status, and so can be applied to Pacemaker's. */
    public enum Rule {
        DOUBTS_ERRORS,
        RETRIES_AFTER_HARD_ERRORS,
        GOES_ON_WITHOUT_DEVICE,
        PREFERS_SPARE_NODE,
        STAYS_WITHOUT_STICKINESS,
        ALWAYS_PROBES,
        SCOPES_FENCING,
        NEEDS_MAJORITY,
        LIMITS_MIGRATION
    }

    /** Marks a Pacemaker CIB, so that it is planned with one more rule of a Systole cluster. */
    public static Element adopt(Element cib, Rule rule) {
        Element status = cib.childOrEmpty("status");
        return cib.replacing(status.with(ADOPTED, status.attribute(ADOPTED, "") + " " + rule.name()));
    }

    private boolean follows(Rule rule) {
        return systole || adopted.contains(rule);
    }

    /** Reads it off a {@code <cib>}. */
    public static Origin of(Element cib) {
        List<String> names =
                List.of(cib.childOrEmpty("status").attribute(ADOPTED, "").split(" "));
        return new Origin(
                cib.childOrEmpty("status")
                        .children("node_state")
                        .anyMatch(s -> s.attribute("crm-debug-origin", "").equals(NAME)),
                Stream.of(Rule.values())
                        .filter(rule -> names.contains(rule.name()))
                        .toList());
    }

    /** Resources run on members only: workers are members, but guests and bundles are left alone. */
    public boolean hasOnlyMembers() {
        return systole;
    }

    /** Operations are numbered in one row over all nodes, which tells better than clocks which one was later. */
    public boolean numbersOperations() {
        return systole;
    }

    /**
     * An error is no answer: who could not ask a resource, or was not understood, has not learned that it does not run,
     * and what failed to start long ago may have left something behind. It is stopped before it starts elsewhere.
     */
    public boolean doubtsErrors() {
        return follows(Rule.DOUBTS_ERRORS);
    }

    /**
     * A node lists its missing agents apart from the history, so the status "not installed" of an operation other than
     * a probe is the agent's own result. In Pacemaker's history, it means that the agent is missing.
     */
    public boolean recordsOnlyAgentResults() {
        return systole;
    }

    /** Nothing starts before every node has probed it, so {@code enable-startup-probes=false} is ignored. */
    public boolean alwaysProbes() {
        return follows(Rule.ALWAYS_PROBES);
    }

    /** A healthy resource stops only after the probes of all that it depends on; a plan follows every result. */
    public boolean stopsAfterProbes() {
        return systole;
    }

    /** A restart is remembered by no plan, so dependents stop before their prerequisite starts again. */
    public boolean stopsDependentsFirst() {
        return systole;
    }

    /** An interleaved clone is placed with the clone that it is ordered after. */
    public boolean placesInterleaved() {
        return systole;
    }

    /** A start does not wait for the fencing of a node outside the resource's discovery scope. */
    public boolean scopesFencing() {
        return follows(Rule.SCOPES_FENCING);
    }

    /** Without any fence device what needs no fencing goes on; Pacemaker then starts and stops nothing. */
    public boolean goesOnWithoutDevice() {
        return follows(Rule.GOES_ON_WITHOUT_DEVICE);
    }

    /** A lost node's services rather go to a spare node than to the one with the fewest resources. */
    public boolean prefersSpareNode() {
        return follows(Rule.PREFERS_SPARE_NODE);
    }

    /**
     * What runs sticks a little to its node also where {@code resource-stickiness} is 0, as copies of clones do.
     * Pacemaker moves it for balance; a cluster that plans anew after each step would do that for ever.
     */
    public boolean staysWithoutStickiness() {
        return follows(Rule.STAYS_WITHOUT_STICKINESS);
    }

    /**
     * Whatever runs is watched: by the usual monitors also if it is promoted and has none of its own, and of several
     * with one interval each for its role. Pacemaker watches neither.
     */
    public boolean watchesEveryRole() {
        return systole;
    }

    /**
     * Nodes reschedule a changed monitor and time a postponed one by themselves. A plan waits for neither: the next
     * result may be a day away.
     */
    public boolean nodesScheduleMonitors() {
        return systole;
    }

    /** Without quorum no failure asks for a fencing, so the node's other resources follow {@code no-quorum-policy}. */
    public boolean awaitsNoFencingWithoutQuorum() {
        return systole;
    }

    /** {@code no-quorum-policy=ignore} does not give a majority; fencing needs one. */
    public boolean needsMajority() {
        return follows(Rule.NEEDS_MAJORITY);
    }

    /**
     * What is promoted, copies of groups that are all alike and connections migrate as well, and anything without
     * quorum. Nodes of ours stop and start these.
     */
    public boolean sendsEverything() {
        return !follows(Rule.LIMITS_MIGRATION);
    }

    /**
     * Which nodes their fence devices have to switch on is told by what the drivers say and stands in the document, and
     * what runs there goes on meanwhile. Pacemaker finds it by the configuration, and stops what needs it before.
     */
    public boolean namesWhomToSwitchOn() {
        return systole;
    }

    /**
     * A hard error, such as "not installed", bans the resource from the node only until its stop succeeds, because
     * agents are
     * deployed at run time. Pacemaker keeps the ban until a cleanup.
     */
    public boolean retriesAfterHardErrors() {
        return follows(Rule.RETRIES_AFTER_HARD_ERRORS);
    }
}
