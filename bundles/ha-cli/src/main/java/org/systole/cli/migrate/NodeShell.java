package org.systole.cli.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.systole.support.CommandLines.quote;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.systole.support.DaemonThreads;

/** Runs shell scripts on this node, and through SSH on the others. Configurations and keys go to standard input. */
record NodeShell(String self, String ssh, Duration timeout) {
    private static final int SSH_FAILED = 255;

    /** These variables would redirect the commands of both cluster managers to a file. */
    private static final String PROLOGUE = "unset CIB_file CIB_shadow; export LC_ALL=C PATH=$PATH:/usr/sbin:/sbin; ";

    /** How a script ended. */
    record Output(int exit, String out, String err) {}

    String require(String node, String script) {
        return require(node, script, "");
    }

    /** Returns the standard output of a script that must succeed. */
    String require(String node, String script, String input) {
        Output output = run(node, script, input);
        if (output.exit() != 0) {
            throw new MigrationException("a command on " + node + " ended with exit code " + output.exit() + ": "
                    + (output.err().isBlank() ? script : output.err().strip()));
        }
        return output.out();
    }

    Output run(String node, String script, String input) {
        String command = "sh -ec " + quote(PROLOGUE + script);
        Output output =
                execute(node, node.equals(self) ? command : ssh + " " + quote(node) + " " + quote(command), input);
        if (output.exit() == SSH_FAILED && !node.equals(self)) {
            throw new MigrationException("cannot log in to " + node + ": "
                    + output.err().strip() + "; root needs SSH access without a password prompt, see --ssh");
        }
        return output;
    }

    /** The plug-in API's process runner truncates output, which a CIB must not be. */
    private Output execute(String node, String command, String input) {
        try {
            Process process = new ProcessBuilder("sh", "-c", command).start();
            try {
                Future<String> out =
                        background(() -> new String(process.getInputStream().readAllBytes(), UTF_8));
                Future<String> err =
                        background(() -> new String(process.getErrorStream().readAllBytes(), UTF_8));
                Future<Output> result = background(() -> {
                    String unsent = send(process, input);
                    return new Output(process.waitFor(), out.get(), err.get() + unsent);
                });
                return result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            } finally {
                process.descendants().forEach(ProcessHandle::destroy);
                process.destroy();
            }
        } catch (TimeoutException e) {
            throw new MigrationException(
                    "a command on " + node + " did not end within " + timeout.toSeconds() + " s (--timeout): "
                            + command,
                    e);
        } catch (IOException | ExecutionException e) {
            throw new MigrationException("cannot run a command on " + node + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MigrationException("interrupted", e);
        }
    }

    private static String send(Process process, String input) {
        try (OutputStream stream = process.getOutputStream()) {
            stream.write(input.getBytes(UTF_8));
            return "";
        } catch (IOException e) {
            return " (the command did not read its input)";
        }
    }

    private static <T> Future<T> background(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        DaemonThreads.start(task, "migration-command");
        return task;
    }

    /** Polls until the check returns no obstacle. */
    void await(Supplier<Optional<String>> check) {
        long deadline = System.nanoTime() + timeout.toNanos();
        for (Optional<String> obstacle = check.get(); obstacle.isPresent(); obstacle = check.get()) {
            if (System.nanoTime() - deadline > 0) {
                throw new MigrationException("after " + timeout.toSeconds() + " s (--timeout), " + obstacle.get());
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
        }
    }
}
