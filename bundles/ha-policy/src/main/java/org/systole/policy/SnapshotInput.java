package org.systole.policy;

import java.time.Instant;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.rule.RuleZone;

/**
 * Everything a plan depends on.
 *
 * @param cib the whole {@code <cib>} with configuration and status, in the modern dialect; operations in flight stand
 *     in the operation history as pending ({@code op-status="-1"})
 * @param haveQuorum whether the planning node has quorum
 * @param now cluster time, for rules and expiry
 * @param zone where the cluster is, for rules
 * @param returning where what is being stopped is to start again, as the plan has it that stops it: it belongs there
 *     already, and not to where something of it is still left
 */
public record SnapshotInput(
        Element cib, boolean haveQuorum, Instant now, RuleZone zone, SortedMap<ResourceId, NodeId> returning) {
    /** On the status of a saved document: {@link #returning}, as {@code web=node1 mail=node2}. */
    private static final String RETURNING = "returning";

    /** With what is about to start again only where the document was saved with that. */
    public SnapshotInput(Element cib, boolean haveQuorum, Instant now, RuleZone zone) {
        this(cib, haveQuorum, now, zone, returning(cib));
    }

    /** In UTC. */
    public SnapshotInput(Element cib, boolean haveQuorum, Instant now) {
        this(cib, haveQuorum, now, RuleZone.UTC);
    }

    public SnapshotInput {
        Objects.requireNonNull(cib);
        Objects.requireNonNull(now);
        Objects.requireNonNull(zone);
        returning = Collections.unmodifiableSortedMap(new TreeMap<>(returning));
    }

    private static SortedMap<ResourceId, NodeId> returning(Element cib) {
        SortedMap<ResourceId, NodeId> returning = new TreeMap<>();
        for (String pair : cib.childOrEmpty("status").attribute(RETURNING, "").split(" ")) {
            int equals = pair.indexOf('=');
            if (equals > 0 && equals < pair.length() - 1) {
                returning.put(new ResourceId(pair.substring(0, equals)), new NodeId(pair.substring(equals + 1)));
            }
        }
        return returning;
    }

    /** The document with all that the plan depends on: made of it, the plan is the same. */
    public Element saved() {
        Element dated = cib.with("execution-date", String.valueOf(now.getEpochSecond()));
        String again = returning.entrySet().stream()
                .map(r -> r.getKey() + "=" + r.getValue())
                .collect(Collectors.joining(" "));
        return again.isEmpty()
                ? dated
                : dated.replacing(dated.childOrEmpty("status").with(RETURNING, again));
    }

    /** The same cluster with another document. */
    public SnapshotInput with(Element document) {
        return new SnapshotInput(document, haveQuorum, now, zone, returning);
    }
}
