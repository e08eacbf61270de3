package org.systole.management.login;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.systole.api.login.LoginProvider.Result;
import org.systole.api.login.LoginProvider.Unavailable;
import org.systole.support.DaemonThreads;

/** Calls a login provider on a fixed number of threads. Each call has a result in time, whatever the provider does. */
final class ProviderCalls implements AutoCloseable {
    private final ThreadPoolExecutor threads;
    private final Duration limit;

    /** The limit includes the wait for a thread. */
    ProviderCalls(int count, Duration limit) {
        this.limit = limit;
        this.threads = new ThreadPoolExecutor(
                count,
                count,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                DaemonThreads.factory("systole-login"),
                new ThreadPoolExecutor.DiscardPolicy());
        threads.allowCoreThreadTimeOut(true);
    }

    CompletableFuture<Result> start(Callable<Result> call) {
        CompletableFuture<Result> result = new CompletableFuture<>();
        FutureTask<Result> task = new FutureTask<>(call) {
            @Override
            protected void done() {
                if (!isCancelled()) {
                    result.complete(resultOf(this));
                }
            }
        };
        threads.execute(task);
        Result late = new Unavailable("no response within " + limit.toSeconds() + " s");
        return result.completeOnTimeout(late, limit.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((ignored, failure) -> {
                    task.cancel(true);
                    threads.remove(task);
                });
    }

    private static Result resultOf(FutureTask<Result> finished) {
        try {
            Result result = finished.get();
            return result == null ? new Unavailable("the plug-in returned no result") : result;
        } catch (ExecutionException e) {
            // The exception's message could contain the password.
            return new Unavailable(
                    "the plug-in threw " + e.getCause().getClass().getName());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Unavailable("the call was interrupted");
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
