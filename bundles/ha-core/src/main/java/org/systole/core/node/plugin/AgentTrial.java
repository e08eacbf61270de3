package org.systole.core.node.plugin;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.verify.Secrets;
import org.systole.cib.view.resource.Definition;
import org.systole.core.executor.OperationRunner;
import org.systole.core.executor.SignsOfLife;
import org.systole.core.node.operation.CallMeta;
import org.systole.core.node.operation.LocalOperations;
import org.systole.core.registry.Offers;
import org.systole.core.state.ClusterState;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.secret.SecretReferences;

/** Tries a new agent on one resource, with operations that change nothing. It may succeed where the old one fails. */
record AgentTrial(
        OperationRunner runner,
        Offers<ResourceAgent> current,
        Offers<ResourceAgent> candidate,
        NodeId self,
        ClusterState state) {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** @param wasProvided whether the change replaces a version of this agent, which it may have stopped already */
    Optional<String> refusal(ResourceId id, Definition definition, boolean wasProvided) throws InterruptedException {
        String agent = definition.agent();
        boolean replaces = current.count(agent) > 0;
        // The first probe of a new resource only blocks it, and its agent must be installable.
        Optional<String> refusal = ParameterCompatibility.refusal(
                        declared(current, agent), declared(candidate, agent), definition.parameters())
                .filter(any -> replaces || !state.newResources().contains(id));
        if (refusal.isPresent() || !replaces) {
            return refusal.isEmpty() && wasProvided ? compareWithRecord(id, definition) : refusal;
        }
        Result validation = run(candidate, Operation.VALIDATE, id, definition);
        if (!accepts(validation) && accepts(run(current, Operation.VALIDATE, id, definition))) {
            return Optional.of("its validation returns " + describe(validation));
        }
        boolean active = Optional.ofNullable(state.node(self).resources().get(id))
                .flatMap(ResourceRecord::definition)
                .equals(Optional.of(definition));
        return active ? compareMonitors(id, definition) : Optional.empty();
    }

    /** The old version was stopped first, so a resource that it has left running without failures must be found. */
    private Optional<String> compareWithRecord(ResourceId id, Definition definition) throws InterruptedException {
        boolean runs = Optional.ofNullable(state.node(self).resources().get(id))
                .filter(record -> record.runs() && record.definition().equals(Optional.of(definition)))
                .isPresent();
        if (!runs || ResourceActivity.hasFailed(state, id.value().replaceFirst(":\\d+$", ""))) {
            return Optional.empty();
        }
        Result found = run(candidate, Operation.MONITOR, id, definition);
        return SignsOfLife.isRunning(role(found))
                ? Optional.empty()
                : Optional.of("its monitor returns " + describe(found) + ", although the resource is running");
    }

    /** The old version is asked again after a difference, because the cluster may have moved the resource. */
    private Optional<String> compareMonitors(ResourceId id, Definition definition) throws InterruptedException {
        Status before = role(run(current, Operation.MONITOR, id, definition));
        if (!SignsOfLife.isRunning(before)) {
            return Optional.empty();
        }
        Result after = run(candidate, Operation.MONITOR, id, definition);
        return role(after) == before || role(run(current, Operation.MONITOR, id, definition)) != before
                ? Optional.empty()
                : Optional.of("its monitor returns " + describe(after) + " instead of " + before);
    }

    private static boolean accepts(Result result) {
        return List.of(Status.OK, Status.UNIMPLEMENTED, Status.NOT_RUNNING).contains(result.status());
    }

    private static Status role(Result result) {
        return switch (result.status()) {
            case DEGRADED -> Status.OK;
            case DEGRADED_PROMOTED -> Status.RUNNING_PROMOTED;
            default -> result.status();
        };
    }

    private static String describe(Result result) {
        return result.status() + (result.reason().isEmpty() ? "" : " (" + result.reason() + ")");
    }

    private static List<ResourceAgent.Parameter> declared(Offers<ResourceAgent> agents, String agent) {
        return UpdateTrial.metadata(agents, agent, service -> service.metadata().parameters())
                .orElse(List.of());
    }

    private Result run(Offers<ResourceAgent> agents, Operation operation, ResourceId id, Definition definition)
            throws InterruptedException {
        Map<String, String> parameters = SecretReferences.forInstance(state, self, id, definition.parameters());
        Map<String, String> meta = CallMeta.of(
                state.view(),
                self,
                new LocalOperations.Call(id, operation.key(), 0, TIMEOUT, false, "", Optional.empty()));
        Request request = new Request(operation, id, self, parameters, TIMEOUT, 0, false, meta);
        try {
            Result result = runner.submit(agents, definition.agent(), request, Map.of())
                    .get()
                    .result();
            return new Result(result.status(), Secrets.redact(result.reason(), definition.parameters(), parameters));
        } catch (ExecutionException e) {
            throw new IllegalStateException("an operation ended without a result", e);
        }
    }
}
