package org.systole.simulator.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.systole.api.model.NodeId;
import org.systole.core.replication.ReplicatedLog.Listener;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.worker.WorkerChannel;
import org.systole.core.worker.WorkerPlatform;

/** The clock, the threads and the workers' port of one process. The address of a voter is its name. */
final class SimulatedPlatform implements WorkerPlatform, Executor {
    final SimulatedCluster cluster;
    final Machine machine;
    private final int boot;
    private final Executor process;
    private final List<SimulatedChannel> channels = new ArrayList<>();
    private Optional<Function<WorkerChannel, WorkerChannel.Handler>> bound = Optional.empty();
    private boolean alive = true;

    /** @param process delays the tasks while the process is paused */
    SimulatedPlatform(SimulatedCluster cluster, Machine machine, Executor process) {
        this.cluster = cluster;
        this.machine = machine;
        this.boot = machine.boot;
        this.process = process;
    }

    boolean isAlive() {
        return alive;
    }

    /** Whether this boot can still send to the other machine. */
    boolean isLinkedTo(SimulatedPlatform other) {
        return machine.boot == boot && machine.isLinkedTo(other.machine);
    }

    /** The process has ended. Its kernel closes the connections, if it still runs. */
    void end() {
        alive = false;
        channels.forEach(SimulatedChannel::close);
    }

    @Override
    public void execute(Runnable task) {
        if (alive) {
            process.execute(task);
        }
    }

    void after(long millis, Runnable task) {
        cluster.agenda.after(millis, () -> execute(task));
    }

    void failAfter(Duration timeout, CompletableFuture<byte[]> response) {
        after(timeout.toMillis(), () -> {
            if (!response.isDone()) {
                response.completeExceptionally(new IOException("no response"));
            }
        });
    }

    /** Passes on a response. A failure that is no {@link IOException} is a bug, which a future would hide. */
    static void complete(CompletableFuture<byte[]> response, byte[] bytes, Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof RuntimeException bug) {
            throw bug;
        } else if (cause != null) {
            response.completeExceptionally(cause);
        } else {
            response.complete(bytes);
        }
    }

    @Override
    public long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(cluster.agenda.now());
    }

    @Override
    public TaskQueue newQueue(ThreadFactory threads) {
        return new TaskQueue() {
            private boolean closed;

            @Override
            public void execute(Runnable task) {
                scheduleEssential(0, task);
            }

            @Override
            public void repeat(long firstMillis, long pauseMillis, Runnable task) {
                scheduleEssential(firstMillis, () -> {
                    task.run();
                    repeat(pauseMillis, pauseMillis, task);
                });
            }

            @Override
            public void scheduleEssential(long millis, Runnable task) {
                after(Math.max(0, millis), () -> {
                    if (!closed) {
                        task.run();
                    }
                });
            }

            @Override
            public void close() {
                closed = true;
            }
        };
    }

    @Override
    public Listener newListener(
            NodeSettings settings, Supplier<KeyRing> keys, Function<WorkerChannel, WorkerChannel.Handler> server) {
        return new Listener() {
            @Override
            public void bind() {
                bound = Optional.of(server);
            }

            @Override
            public List<String> addressOfEachNetwork() {
                return List.of(machine.node.value());
            }

            @Override
            public List<String> problems() {
                return List.of();
            }

            @Override
            public void closeRevoked() {
                // The keys never change.
            }

            @Override
            public void close() {
                bound = Optional.empty();
            }
        };
    }

    @Override
    public Connector newConnector(String address, int port) {
        NodeId name = new NodeId(address);
        return (settings, ring, handshake, handler) -> {
            SimulatedPlatform voter = cluster.process(name)
                    .filter(running -> !running.isPaused())
                    .map(running -> running.link().platform)
                    .filter(platform -> platform.bound.isPresent() && isLinkedTo(platform))
                    .orElseThrow(() -> new IOException("no response"));
            SimulatedChannel own = open(true, ring);
            SimulatedChannel accepted = voter.open(false, ring);
            own.connectTo(accepted);
            own.serve(handler);
            accepted.serve(voter.bound.orElseThrow().apply(accepted));
            return own;
        };
    }

    private SimulatedChannel open(boolean onWorker, KeyRing ring) {
        SimulatedChannel channel = new SimulatedChannel(
                this,
                new WorkerChannel.Access(
                        onWorker, ring.isForWorkers(), ring.fingerprints().get(ring.active())));
        channels.removeIf(old -> !old.isOpen());
        channels.add(channel);
        return channel;
    }
}
