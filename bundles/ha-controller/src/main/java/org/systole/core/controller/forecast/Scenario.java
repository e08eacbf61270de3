package org.systole.core.controller.forecast;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.model.Wait;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.KeptSecrets;

/**
 * What a forecast assumes to happen, all at once.
 *
 * @param configuration replaces the {@code <configuration>}, without any check
 * @param secrets are stored with that configuration
 */
public record Scenario(Optional<Element> configuration, KeptSecrets secrets, List<Incident> incidents) {
    /** The cluster only completes what it is doing. */
    public static final Scenario NOTHING = new Scenario(Optional.empty(), KeptSecrets.NONE, List.of());

    public static Scenario of(Element configuration, KeptSecrets secrets) {
        return new Scenario(Optional.of(configuration), secrets, List.of());
    }

    public Scenario with(Incident incident) {
        return new Scenario(
                configuration,
                secrets,
                Stream.concat(incidents.stream(), Stream.of(incident)).toList());
    }

    public Scenario with(Verb request) {
        return with(new Incident.Request(request));
    }

    public Scenario losing(NodeId node) {
        return with(new Incident.Loss(node));
    }

    /** Adds the workers for whose resources the running coordinator waits. */
    public Scenario withUnregisteredWorkers(List<Wait> waits) {
        Scenario result = this;
        for (Wait wait : waits) {
            if (!wait.resources().isEmpty()) {
                result = result.with(
                        new Incident.UnregisteredWorker(new NodeId(wait.nodes().getFirst()), wait.resources()));
            }
        }
        return result;
    }

    public <T extends Incident> Stream<T> incidents(Class<T> kind) {
        return incidents.stream().filter(kind::isInstance).map(kind::cast);
    }

    /** The same without a configuration that the state already has. */
    Scenario withoutUnchanged(ClusterState state) {
        boolean same = secrets.all().isEmpty() && configuration.equals(Optional.of(state.configuration()));
        return same ? new Scenario(Optional.empty(), KeptSecrets.NONE, incidents) : this;
    }
}
