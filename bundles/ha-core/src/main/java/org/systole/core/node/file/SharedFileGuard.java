package org.systole.core.node.file;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.agent.SharedConfiguration;
import org.systole.api.process.Deadline;
import org.systole.api.process.Ticker;
import org.systole.core.executor.OperationGuard;
import org.systole.core.state.ClusterState;
import org.systole.core.state.StoredFiles;

/** Gives the node the cluster's version of a shared file before an agent reads it, and then asks the next guard. */
public record SharedFileGuard(SharedFileInstaller installer, Supplier<ClusterState> state, OperationGuard next)
        implements OperationGuard {
    /** A worker gets the content once a voter has listed the resource among the file's readers. */
    private static final Duration CONTENT_WAIT = Duration.ofSeconds(1);

    private static final Duration POLL = Duration.ofMillis(50);

    @Override
    public Result run(ResourceAgent agent, Request request, AgentCall call)
            throws InterruptedException, DeferredException {
        Optional<Path> file = agent instanceof SharedConfiguration shared && readsFile(request.operation())
                ? declared(shared, request)
                : Optional.empty();
        Optional<String> failure = file.isPresent() ? install(file.get(), request) : Optional.empty();
        return failure.isPresent() ? new Result(Status.NOT_INSTALLED, failure.get()) : next.run(agent, request, call);
    }

    private static boolean readsFile(Operation operation) {
        return switch (operation) {
            case START, RELOAD, MIGRATE_FROM, VALIDATE -> true;
            case STOP, MONITOR, PROMOTE, DEMOTE, NOTIFY, MIGRATE_TO -> false;
        };
    }

    /** {@link SharedFileDeclarations} reports an agent that fails here. Its resources still start. */
    private static Optional<Path> declared(SharedConfiguration agent, Request request) {
        Request validation = new Request(
                Operation.VALIDATE,
                request.resource(),
                request.node(),
                request.parameters(),
                request.timeout(),
                0,
                false);
        try {
            return agent.sharedFile(validation).map(SharedConfiguration.Declaration::file);
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }

    private Optional<String> install(Path file, Request request) throws InterruptedException, DeferredException {
        boolean validates = request.operation() == Operation.VALIDATE;
        if (isWithheld(file)
                && (validates || !Deadline.in(CONTENT_WAIT, Ticker.system()).await(POLL, () -> !isWithheld(file)))) {
            throw new DeferredException("this node has not received " + file + " yet");
        }
        if (!validates) {
            return installer.enforce(file, this::files);
        }
        if (files().of(file.toString()).isPresent()
                && !SharedFileDeclarations.isBelow(
                        file, SharedFileDeclarations.mountPoints(state.get().view()))) {
            installer.refresh(file, "", this::files, request.node());
        }
        return Optional.empty();
    }

    private boolean isWithheld(Path file) {
        return files().of(file.toString())
                .filter(stored -> stored.current().base64().isEmpty())
                .isPresent();
    }

    private StoredFiles files() {
        return state.get().files();
    }
}
