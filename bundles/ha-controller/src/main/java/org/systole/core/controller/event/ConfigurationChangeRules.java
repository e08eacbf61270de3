package org.systole.core.controller.event;

import java.util.List;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.change.ForeignNodes;
import org.systole.cib.change.NodeRetention;
import org.systole.cib.change.Outcome;
import org.systole.core.state.ClusterState;
import org.systole.core.state.secret.MissingSecrets;

/** Decides what a request makes of the configuration of a running cluster. */
public final class ConfigurationChangeRules {
    private ConfigurationChangeRules() {}

    /** Verifies the result, and compares it with the members and the stored secrets. Takes the state's own CIB. */
    public static Outcome apply(ClusterState state, Element cib, CibRequest request) {
        List<String> members =
                state.nodes().keySet().stream().map(NodeId::value).toList();
        List<String> witnesses =
                state.layout().witnesses().stream().map(NodeId::value).toList();
        Outcome outcome = new NodeRetention(cib, request, members).apply(witnesses);
        if (!(outcome instanceof Outcome.Changed changed)) {
            return outcome;
        }
        return ForeignNodes.refusal(cib, changed.cib(), members)
                .or(() -> MissingSecrets.refusalToRemove(state, changed.cib().childOrEmpty("configuration")))
                .or(() -> UnmanagedRenames.refusal(state, changed.cib().childOrEmpty("configuration")))
                .<Outcome>map(why -> new Outcome.Refused(Outcome.INVALID, why))
                .orElse(outcome);
    }
}
