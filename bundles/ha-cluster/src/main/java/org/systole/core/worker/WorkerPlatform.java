package org.systole.core.worker;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.function.Supplier;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;

/**
 * The clock, the threads and the sockets of {@link WorkerGateway} and {@link WorkerSession}. They use no others, so
 * that the simulator can run them.
 */
public interface WorkerPlatform {
    long nanoTime();

    /** Starts its thread with the first task. */
    TaskQueue newQueue(ThreadFactory threads);

    /** Creates a listener that gets the handler for each authenticated connection from {@code server}. */
    Listener newListener(
            NodeSettings settings, Supplier<KeyRing> keys, Function<WorkerChannel, WorkerChannel.Handler> server);

    Connector newConnector(String address, int port);

    /** Runs one task at a time. */
    interface TaskQueue extends Executor, AutoCloseable {
        /** Continues after a failure of the task. */
        void repeat(long firstMillis, long pauseMillis, Runnable task);

        /** For a task that schedules its own successor. Its failure ends the process. */
        void scheduleEssential(long millis, Runnable task);

        /** Drops all tasks that have not begun, and all later ones. */
        @Override
        void close();
    }

    /** A voter's port for the workers. */
    interface Listener extends AutoCloseable {
        /** Listens on the networks that have become available. */
        void bind();

        /** Empty text for a network in which this node has no address. */
        List<String> addressOfEachNetwork();

        default List<String> addresses() {
            return addressOfEachNetwork().stream()
                    .filter(address -> !address.isEmpty())
                    .toList();
        }

        List<String> problems();

        /** Ends the connections whose workers' key was derived from a cluster key that has been removed. */
        void closeRevoked();

        @Override
        void close();
    }

    /** Opens a worker's connections to one address of a voter. */
    interface Connector {
        /** Blocks for at most {@code keepalive} and the time for the handshake. */
        WorkerChannel connect(NodeSettings settings, KeyRing ring, Duration handshake, WorkerChannel.Handler handler)
                throws IOException;
    }
}
