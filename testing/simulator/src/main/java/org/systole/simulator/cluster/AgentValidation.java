package org.systole.simulator.cluster;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.systole.api.agent.ResourceAgent;
import org.systole.core.executor.OperationRunner;
import org.systole.core.node.validation.LocalCheck;

/** The action {@code validate-all} of one machine's agents. */
public final class AgentValidation implements LocalCheck.Runner {
    private final SimulatedCluster cluster;
    private final NodeProcess process;

    AgentValidation(SimulatedCluster cluster, NodeProcess process) {
        this.cluster = cluster;
        this.process = process;
    }

    /** Why the agents neither accept these parameters nor start with them. Like a careless agent, it quotes them. */
    public static Optional<String> rejection(Map<String, String> parameters) {
        String size = parameters.getOrDefault("size", "1");
        String password = parameters.getOrDefault("password", "");
        if (!size.matches("\\d+")) {
            return Optional.of("the size " + size + " is not a number");
        }
        return Optional.of("the password " + password + " is invalid").filter(any -> password.startsWith("wrong"));
    }

    /** A check of the parameters alone ends at once, because its caller blocks. */
    @Override
    public CompletableFuture<OperationRunner.Outcome> submit(String agent, ResourceAgent.Request request) {
        if (request.checkLevel() == 0) {
            return CompletableFuture.completedFuture(outcome(OperationRunner.End.DONE, result(request)));
        }
        CompletableFuture<OperationRunner.Outcome> call = new CompletableFuture<>();
        Machine machine = process.machine();
        boolean hangs = machine.faults.checksHang;

        process.after(hangs ? request.timeout().toMillis() : 5, () -> {
            machine.timedOutChecks.remove(request.resource().value());
            if (hangs && !call.isDone()) {
                machine.timedOutChecks.add(request.resource().value());
            }
            cluster.trace(() -> process.node() + " has checked " + request.resource() + (hangs ? " in vain" : ""));
            call.complete(
                    hangs
                            ? outcome(
                                    OperationRunner.End.TIMED_OUT,
                                    new ResourceAgent.Result(ResourceAgent.Status.GENERIC_ERROR, "timed out"))
                            : outcome(OperationRunner.End.DONE, result(request)));
        });
        return call;
    }

    private ResourceAgent.Result result(ResourceAgent.Request request) {
        if (process.machine().faults.withoutProgram.contains(request.resource().value())) {
            return new ResourceAgent.Result(ResourceAgent.Status.NOT_INSTALLED, "its program is missing");
        }
        return rejection(request.parameters())
                .map(why -> new ResourceAgent.Result(ResourceAgent.Status.INVALID_PARAMETER, why))
                .orElse(ResourceAgent.Result.ok());
    }

    private static OperationRunner.Outcome outcome(OperationRunner.End end, ResourceAgent.Result result) {
        return new OperationRunner.Outcome(end, result, Duration.ZERO, Optional.empty(), Optional.empty());
    }
}
