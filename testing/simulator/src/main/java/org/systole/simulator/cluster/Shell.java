package org.systole.simulator.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.systole.api.model.NodeId;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Commands;
import org.systole.core.command.program.PlanForecast;
import org.systole.core.command.session.CommandTimer;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.request.Caller;

/** Runs the product's commands on a simulated node. While a command waits, virtual time advances. */
public final class Shell {
    private final SimulatedCluster cluster;

    /** @param code {@link ExitCode#NOT_CONNECTED} if the node did not run, or ended before the command */
    public record Result(ExitCode code, String output, String errors) {
        public boolean succeeded() {
            return code == ExitCode.OK;
        }
    }

    public Shell(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** @param input the standard input */
    public Result run(NodeId node, String user, List<String> arguments, String input) {
        cluster.trace(() -> user + "@" + node + "$ " + String.join(" ", arguments));
        Optional<NodeProcess> process = cluster.process(node).filter(running -> !running.isPaused());
        if (process.isEmpty()) {
            return new Result(ExitCode.NOT_CONNECTED, "", "no node is running");
        }
        SimulatedAccess access = process.get().access();
        Commands commands = new Commands(
                new Session.Surroundings(
                        access,
                        entry -> {},
                        PlanForecast.withScheduler(access.clock()),
                        access.clock(),
                        new VirtualTimer(process.get())),
                (program, bug) -> {
                    throw bug;
                });
        CapturingTerminal terminal = new CapturingTerminal(Caller.administrator(user), input);
        ExitCode code = commands.run(arguments, terminal);
        boolean interrupted = Thread.interrupted();
        Result result = new Result(
                interrupted ? ExitCode.NOT_CONNECTED : code, terminal.output.toString(), terminal.errors.toString());
        cluster.trace(() -> ("exit " + result.code().number() + " of " + String.join(" ", arguments) + "\n"
                        + result.output() + result.errors())
                .strip()
                .replace("\n", "\n          | "));
        return result;
    }

    private final class VirtualTimer implements CommandTimer {
        private final NodeProcess process;

        VirtualTimer(NodeProcess process) {
            this.process = process;
        }

        @Override
        public long nanoTime() {
            return TimeUnit.MILLISECONDS.toNanos(cluster.agenda.now());
        }

        @Override
        public Instant machineTime() {
            return Instant.ofEpochMilli(process.wallMillis());
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
            cluster.advanceUntil(time.toMillis(), () -> !process.isAlive());
            cluster.advanceUntil(Integer.MAX_VALUE, () -> !process.isPaused() || !process.isAlive());
            if (!process.isAlive() || cluster.isHalted()) {
                throw new InterruptedException();
            }
        }
    }

    private static final class CapturingTerminal implements Terminal {
        private final Caller caller;
        private final String input;
        private final StringBuilder output = new StringBuilder();
        private final StringBuilder errors = new StringBuilder();

        CapturingTerminal(Caller caller, String input) {
            this.caller = caller;
            this.input = input;
        }

        @Override
        public Caller caller() {
            return caller;
        }

        @Override
        public String way() {
            return "socket";
        }

        @Override
        public void out(String text) {
            output.append(text);
        }

        @Override
        public void err(String text) {
            errors.append(text);
        }

        @Override
        public byte[] read(String path) throws IOException {
            if (!path.equals("-") && !path.equals(Terminal.PASSWORD)) {
                throw new IOException(path + " does not exist");
            }
            return input.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public void write(String path, byte[] content) {
            output.append(new String(content, StandardCharsets.UTF_8));
        }

        @Override
        public void again(long millis) {
            errors.append("a live display is shown only once\n");
        }
    }
}
