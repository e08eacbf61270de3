package org.systole.core.worker;

import java.net.InetSocketAddress;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.thread.EssentialThread;
import org.systole.support.PeriodicExecutor;

/** The system clock, real threads and TCP. */
final class SystemPlatform implements WorkerPlatform {
    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public TaskQueue newQueue(ThreadFactory threads) {
        return new ThreadQueue(new PeriodicExecutor(threads, new ThreadPoolExecutor.DiscardPolicy()));
    }

    @Override
    public Listener newListener(
            NodeSettings settings, Supplier<KeyRing> keys, Function<WorkerChannel, WorkerChannel.Handler> server) {
        return new WorkerListener(settings, keys, server);
    }

    @Override
    public Connector newConnector(String address, int port) {
        return new TcpConnector(new InetSocketAddress(address, port));
    }

    private record ThreadQueue(PeriodicExecutor thread) implements TaskQueue {
        @Override
        public void execute(Runnable task) {
            thread.execute(task);
        }

        @Override
        public void repeat(long firstMillis, long pauseMillis, Runnable task) {
            var _ = thread.scheduleWithFixedDelay(task, firstMillis, pauseMillis, TimeUnit.MILLISECONDS);
        }

        @Override
        public void scheduleEssential(long millis, Runnable task) {
            var _ = thread.schedule(() -> EssentialThread.runEssential(task), millis, TimeUnit.MILLISECONDS);
        }

        /** Does not interrupt, because a task may be closing its own queue. */
        @Override
        public void close() {
            thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
            thread.getQueue().clear();
            thread.shutdown();
        }
    }
}
