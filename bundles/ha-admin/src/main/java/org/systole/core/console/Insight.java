package org.systole.core.console;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.osgi.annotation.versioning.ProviderType;
import org.systole.core.controller.fencing.FencingReport;
import org.systole.core.state.DrillVerdict;
import org.systole.core.state.OutageHistory;

/**
 * What people ask of the cluster that a {@link ClusterView} does not tell: what to do, since when, why here, where
 * next. An OSGi service of the node; thread-safe. It answers from what this node knows and asks nobody. All but the
 * {@link Overview#open() open} part of it is for administrators.
 */
@ProviderType
public interface Insight {
    /** The first screen; costs a few milliseconds after a change and nothing else. */
    Overview overview();

    /**
     * Why each resource that runs on one node is there, by its id. Where this node does not coordinate it costs a plan:
     * ask when something changed, from a thread that may take its time.
     */
    SortedMap<String, Cause> causes();

    /** Where each resource that runs on this node would go if the node were lost; costs a plan. */
    SortedMap<String, List<String>> ifLost(String node);

    /**
     * Everything about one resource; may cost a plan.
     *
     * @throws IllegalArgumentException if there is none of this id
     */
    Story story(String resource);

    /** The configuration in force. */
    Text configuration();

    /**
     * What is wrong with a text that is to be the configuration, and what it would change; changes nothing, and makes
     * no plan.
     *
     * @param since the version that it was made of, as {@link Text#version} told it
     */
    Review review(String since, String xml);

    /** The versions that the configuration has had, as far as this node was there; newest first. */
    List<Change> changes();

    /** Which devices can fence each node, and whether that was proved. */
    FencingReport fencing();

    /** The recorded outages. */
    default Outages outages() {
        return new Outages(OutageHistory.NONE, 0);
    }

    /** The outages, and the cluster time in milliseconds at which they were read. */
    record Outages(OutageHistory history, long now) {}

    /** The plug-ins of all nodes. */
    default PluginView plugins() {
        return PluginView.NONE;
    }

    /**
     * The cluster at one moment.
     *
     * @param open whether names and states may be shown to people who did not say who they are: they may not where
     *     rights are kept by ACLs
     * @param places by resource, then by node: what is where
     * @param needsFenceDevice whether fencing is enabled, and there is neither a device nor a watchdog
     */
    record Overview(
            ClusterView view,
            boolean open,
            SortedMap<String, SortedMap<String, Presence>> places,
            boolean needsFenceDevice) {
        public Overview(ClusterView view, boolean open, SortedMap<String, SortedMap<String, Presence>> places) {
            this(view, open, places, false);
        }

        public Overview {
            places = Collections.unmodifiableSortedMap(new TreeMap<>(places));
        }
    }

    /**
     * A resource on a node.
     *
     * @param role in the words of {@code crm_mon}
     * @param active how many primitives of it are there
     * @param all how many would be if it were there as a whole
     * @param unclean whether nobody can tell, because the node is lost and not fenced yet
     * @param unreachable whether an address of it has started there, and clients cannot reach it
     * @param since when the last of them was started there, in seconds since the epoch; 0 if nobody knows
     */
    record Presence(
            String role, int active, int all, boolean failed, boolean unclean, boolean unreachable, long since) {}

    /**
     * A reason of the planner.
     *
     * @param resource whose; a group is also moved by what holds for its members
     * @param node where; empty for everywhere
     * @param rule its short code
     * @param object id of the object in the configuration that is responsible; may be empty
     * @param score its effect; may be empty
     */
    record Cause(String resource, String node, String rule, String object, String score, String sentence) {}

    /**
     * One resource in full.
     *
     * @param operations newest first
     * @param constraints those that name it, or what it is in, or what is in it
     * @param lastDrill of the service that it is, or is part of
     */
    record Story(
            String id,
            List<Operation> operations,
            List<Cause> causes,
            List<Constraint> constraints,
            List<Evidence> evidence,
            Optional<DrillVerdict> lastDrill) {
        public Story(
                String id,
                List<Operation> operations,
                List<Cause> causes,
                List<Constraint> constraints,
                List<Evidence> evidence) {
            this(id, operations, causes, constraints, evidence, Optional.empty());
        }

        public Story {
            evidence = List.copyOf(evidence);
            operations = List.copyOf(operations);
            causes = List.copyOf(causes);
            constraints = List.copyOf(constraints);
        }
    }

    /**
     * One condition of a service's failover.
     *
     * @param verdict {@code confirmed}, {@code failed} or {@code unknown}
     * @param age how old the evidence is at most, in words; can be empty
     */
    record Evidence(String node, String link, String verdict, String text, String age) {}

    /**
     * The newest of its kind on a node.
     *
     * @param every interval in milliseconds; 0 for once
     * @param outcome in the words of {@code crm_mon}
     * @param reason in the words of the agent, of any length
     * @param at seconds since the epoch
     */
    record Operation(
            String resource,
            String node,
            String task,
            long every,
            String outcome,
            boolean failed,
            String reason,
            long at,
            long tookMillis) {}

    /**
     * A constraint.
     *
     * @param kind location, colocation, order, ticket
     * @param says its attributes as they are written
     * @param leftover whether a move or ban left it behind
     */
    record Constraint(String id, String kind, String says, boolean leftover) {}

    /**
     * A configuration as text.
     *
     * @param version as {@code systole config history} names it
     * @param xml the {@code <configuration>}
     */
    record Text(String version, String xml) {}

    /**
     * What there is to say about a text.
     *
     * @param findings errors first
     * @param differences what it would change, in the lines of {@code systole config diff}
     */
    record Review(List<Finding> findings, List<String> differences) {
        public Review {
            findings = List.copyOf(findings);
            differences = List.copyOf(differences);
        }
    }

    /**
     * Something that is wrong, or looks so.
     *
     * @param line in the text, from 1; 0 if it is about no line of it
     * @param error whether the configuration cannot be used so
     * @param code the rule that found it
     * @param remedy what to do about it; may be empty
     */
    record Finding(int line, int column, boolean error, String code, String sentence, String remedy) {}

    /**
     * A change of the configuration.
     *
     * @param version what it led to
     * @param at seconds since the epoch
     * @param client the program it was made with
     * @param what the objects that changed; empty where the version before is not known
     */
    record Change(String version, long at, String user, String client, String reason, String what) {}
}
