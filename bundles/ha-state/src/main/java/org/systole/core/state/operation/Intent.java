package org.systole.core.state.operation;

import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.core.model.Incarnation;

/**
 * A decided operation on a resource, before its result is known.
 *
 * @param operation {@code start stop monitor promote demote reload-agent notify migrate_to migrate_from}; a monitor
 *     here is a probe
 * @param node who carries it out
 * @param incarnation the life of the node it was decided for; no other life carries it out
 * @param timeoutMillis time limit of the operation
 * @param targetRc the exit code that means what the cluster expects
 * @param digest digest of the parameters, for the operation history; may be empty
 * @param at cluster time in seconds when it was decided; a label
 * @param peer the other node of a live migration: where it is sent, or where it comes from; empty for none
 * @param notice what a copy of a clone is told; there for {@code notify} and for nothing else
 * @param definition what the agent is given by an operation that takes up a configuration (a probe, a start, a reload);
 *     empty for all others, which use what the resource was started with, and in logs of level 1
 * @param meta variables for the agent that only the plan knows, such as {@code notify_start_uname}; no rule reads them
 */
public record Intent(
        String operation,
        ResourceId resource,
        NodeId node,
        Incarnation incarnation,
        long timeoutMillis,
        int targetRc,
        String digest,
        long at,
        String peer,
        Optional<Notice> notice,
        Optional<Definition> definition,
        SortedMap<String, String> meta) {
    /** The name of the operation that tells a copy of a clone of the others. */
    public static final String NOTIFY = "notify";

    /** What concerns one node only, and is no notification. */
    public Intent(
            String operation,
            ResourceId resource,
            NodeId node,
            Incarnation incarnation,
            long timeoutMillis,
            int targetRc,
            String digest,
            long at) {
        this(
                operation,
                resource,
                node,
                incarnation,
                timeoutMillis,
                targetRc,
                digest,
                at,
                "",
                Optional.empty(),
                Optional.empty());
    }

    /** What takes up no configuration. */
    public Intent(
            String operation,
            ResourceId resource,
            NodeId node,
            Incarnation incarnation,
            long timeoutMillis,
            int targetRc,
            String digest,
            long at,
            String peer,
            Optional<Notice> notice) {
        this(
                operation,
                resource,
                node,
                incarnation,
                timeoutMillis,
                targetRc,
                digest,
                at,
                peer,
                notice,
                Optional.empty());
    }

    /** An intent without variables for the agent. */
    public Intent(
            String operation,
            ResourceId resource,
            NodeId node,
            Incarnation incarnation,
            long timeoutMillis,
            int targetRc,
            String digest,
            long at,
            String peer,
            Optional<Notice> notice,
            Optional<Definition> definition) {
        this(
                operation,
                resource,
                node,
                incarnation,
                timeoutMillis,
                targetRc,
                digest,
                at,
                peer,
                notice,
                definition,
                Collections.emptySortedMap());
    }

    public Intent {
        meta = meta.isEmpty() ? Collections.emptySortedMap() : Collections.unmodifiableSortedMap(new TreeMap<>(meta));
        Objects.requireNonNull(operation);
        Objects.requireNonNull(resource);
        Objects.requireNonNull(node);
        Objects.requireNonNull(incarnation);
        Objects.requireNonNull(digest);
        Objects.requireNonNull(peer);
        Objects.requireNonNull(definition);
        if (notice.isPresent() != operation.equals(NOTIFY)) {
            throw new IllegalArgumentException(operation + " of " + resource + " with notice " + notice);
        }
    }

    /** This intent with other notification lists: in its notice if it has one, otherwise in {@link #meta}. */
    public Intent withNotificationLists(SortedMap<String, String> lists) {
        return new Intent(
                operation,
                resource,
                node,
                incarnation,
                timeoutMillis,
                targetRc,
                digest,
                at,
                peer,
                notice.map(old -> new Notice(old.when(), old.about(), lists)),
                definition,
                notice.isPresent() ? meta : lists);
    }

    public boolean isProbe() {
        return operation.equals("monitor");
    }

    /** Whether it lets the agent take up changed parameters while the resource runs. */
    public boolean isReload() {
        return operation.equals("reload-agent");
    }

    /** Whether it sends the resource, while it runs, to the peer. */
    public boolean sends() {
        return operation.equals("migrate_to");
    }

    /** Whether it takes up what the peer has sent. */
    public boolean receives() {
        return operation.equals("migrate_from");
    }

    /** Whether it takes up the definition that is configured, whatever the resource was started with before. */
    public boolean renews() {
        return operation.equals("start") || isReload();
    }

    /**
     * Whether it has a line of its own in the history, so that while it is under way, or when it has failed, the line
     * that says what the resource is stays.
     */
    public boolean inPassing() {
        return isReload() || sends() || receives();
    }

    /** Whether it may make the resource active where it was not. */
    public boolean activates() {
        return operation.equals("start") || operation.equals("promote") || receives();
    }

    /** The node on which it may make the resource active. A migration does that to its target from the beginning. */
    public Optional<NodeId> destination() {
        return sends() ? Optional.of(new NodeId(peer)) : Optional.of(node).filter(any -> activates());
    }
}
