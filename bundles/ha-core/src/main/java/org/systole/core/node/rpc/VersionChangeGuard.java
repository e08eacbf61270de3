package org.systole.core.node.rpc;

import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.change.CibChanges;
import org.systole.core.command.ExitCode;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;

/** Refuses to send a new {@code admin_epoch} or {@code epoch} to a coordinator that would acknowledge and drop it. */
final class VersionChangeGuard {
    private VersionChangeGuard() {}

    /** The refusal; empty if the request may be sent to this leader. */
    static Optional<Answer> refusal(Verb verb, ClusterState state, NodeId leader) {
        Verb asked = verb instanceof Verb.OnBehalf other ? other.verb() : verb;
        NodeRecord coordinator = state.node(leader);
        boolean earlier = !coordinator.agents().isEmpty() && coordinator.level() < LogLevel.VERSION_CHANGES;
        if (earlier && asked instanceof Verb.ChangeConfiguration change && setsVersion(change.request(), state)) {
            return Optional.of(new Answer.Refused(
                    ExitCode.ERROR.number(),
                    "nothing was changed: the coordinator " + leader + " runs an earlier version, which cannot set"
                            + " admin_epoch or epoch; update it first, or leave both as they are"));
        }
        return Optional.empty();
    }

    /** Tools raise the epoch of a copy that they edit, so that of a replacement is no request for a version. */
    private static boolean setsVersion(CibRequest request, ClusterState state) {
        if (request.payload().isEmpty()) {
            return false;
        }
        Element document = state.configurationDocument()
                .with("num_updates", String.valueOf(state.version().numUpdates()));
        CibVersion asked = CibVersion.of(CibChanges.draft(document, request));
        return asked.adminEpoch() > state.version().adminEpoch()
                || (request.operation() != CibRequest.Operation.REPLACE
                        && asked.epoch() > state.version().epoch() + 1);
    }
}
