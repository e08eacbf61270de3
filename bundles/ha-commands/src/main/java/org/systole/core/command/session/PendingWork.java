package org.systole.core.command.session;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.PendingActions;

/** Tells a command what the cluster still has to do. */
public final class PendingWork {
    private PendingWork() {}

    /** The coordinator's response, or else {@link #withoutCoordinator}. */
    public static PendingActions of(Session session) {
        return session.cluster().pendingActions(Session.PATIENCE).join().orElseGet(() -> withoutCoordinator(session));
    }

    /**
     * Whether the cluster has nothing left to do, so that a wait for this resource is in vain. Unknown without quorum.
     * A fence device, whose start may be retried without end, affects no other resource.
     */
    public static boolean isDoneFor(Session session, Element resource) {
        List<String> members = ResourceTree.primitivesIn(resource);
        Set<String> devices = session.snapshot().report().instances().stream()
                .filter(instance -> instance.agent().startsWith("stonith:"))
                .map(Instance::id)
                .filter(id -> !members.contains(ResourceTree.primitiveId(id)))
                .collect(Collectors.toSet());
        return of(session).isEmptyExceptFor(devices) && session.snapshot().quorate();
    }

    /** For a file, a node without quorum and a coordinator of 0.3.0: the same rule, with a plan that is made here. */
    public static PendingActions withoutCoordinator(Session session) {
        Snapshot now = session.snapshot();
        PendingActions steps = PendingActions.of(session.forecast().plan(now), now.blockedResources());
        return now.isNotifying() ? steps.after("the notification of a clone") : steps;
    }
}
