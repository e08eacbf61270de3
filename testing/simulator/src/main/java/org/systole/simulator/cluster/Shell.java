package org.systole.simulator.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.command.ExitCode;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.CommandHost;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.console.PreviewToken;
import org.systole.core.model.Role;
import org.systole.core.request.Caller;
import org.systole.core.state.ClusterUsers;

/**
 * Runs the product's commands on a simulated node. While a command waits, virtual time advances. A line can end with
 * {@code > FILE}, and {@code sed REGEX REPLACEMENT FILE} edits such a file.
 */
public final class Shell {
    /** Stands for the token of a dry run that immediately precedes the command. */
    public static final String FRESH_TOKEN = "--expect=fresh";

    private final SimulatedCluster cluster;

    /** The code is {@link ExitCode#NOT_CONNECTED} if the node did not run, or ended before the command. */
    public record Result(ExitCode code, String output, String errors) {
        public boolean succeeded() {
            return code == ExitCode.OK;
        }
    }

    public Shell(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** {@code viewer}, {@code operator} and the cluster's users come by JMX. Other names are members of haclient. */
    public static Caller caller(String user, ClusterUsers users) {
        if (user.equals("root")) {
            return Caller.administrator(user);
        }
        return users.user(user)
                .map(account -> account.role())
                .or(() -> Stream.of(Role.VIEWER, Role.OPERATOR)
                        .filter(role -> role.name().equalsIgnoreCase(user))
                        .findFirst())
                .map(role -> Caller.of(user, role))
                .orElseGet(() -> Caller.user(user, List.of(Caller.MEMBERS)));
    }

    /** Runs a command, with {@code input} as its standard input. */
    public Result run(NodeId node, String user, List<String> arguments, String input) {
        int redirection = arguments.indexOf(">");
        if (redirection > 0) {
            Result result = run(node, user, arguments.subList(0, redirection), input);
            if (result.succeeded()) {
                cluster.records.files.put(arguments.get(redirection + 1), result.output());
            }
            return result;
        }
        if (arguments.contains(FRESH_TOKEN)) {
            List<String> line = new ArrayList<>(arguments);
            line.remove(FRESH_TOKEN);
            if (!line.contains("--dry-run")) {
                List<String> dryRun =
                        Stream.concat(line.stream(), Stream.of("--dry-run")).toList();
                PreviewToken.in(run(node, user, dryRun, input).output())
                        .ifPresent(token -> line.add("--expect=" + token));
            }
            return run(node, user, line, input);
        }
        if (arguments.get(0).equals("sed")) {
            cluster.records.files.computeIfPresent(
                    arguments.get(3), (name, text) -> text.replaceFirst(arguments.get(1), arguments.get(2)));
            return new Result(ExitCode.OK, "", "");
        }
        if (String.join(" ", arguments).matches("systole reboot( .*)?")
                && !arguments.contains("release")
                && !arguments.contains("--dry-run")) {
            return new RebootClient(cluster, node, user, arguments.subList(2, arguments.size())).start();
        }
        return runOnNode(node, user, arguments, input);
    }

    private Result runOnNode(NodeId node, String user, List<String> arguments, String input) {
        cluster.trace(() -> user + "@" + node + "$ " + String.join(" ", arguments));
        Optional<NodeProcess> process = cluster.process(node).filter(running -> !running.isPaused());
        if (process.isEmpty()) {
            return new Result(ExitCode.NOT_CONNECTED, "", "no node is running");
        }
        SimulatedAccess access = process.get().access();
        Commands commands = new Commands(
                new Session.Surroundings(
                        access,
                        entry -> access.audit().keep(entry.change()),
                        PlanForecast.withScheduler(access.clock()),
                        access.clock(),
                        new VirtualHost(process.get())),
                (program, bug) -> {
                    throw bug;
                });
        CapturingTerminal terminal = new CapturingTerminal(caller(user, access.users()), input, cluster.machine(node));
        ExitCode code;
        try {
            code = access.runAs(user, () -> commands.run(arguments, terminal));
        } catch (UncheckedIOException e) {
            if (terminal.isConnected()) {
                throw e;
            }
            code = ExitCode.NOT_CONNECTED; // the command has ended with its caller
        }
        boolean interrupted = Thread.interrupted() || !terminal.isConnected();
        Result result = new Result(
                interrupted ? ExitCode.NOT_CONNECTED : code, terminal.output.toString(), terminal.errors.toString());
        cluster.trace(() -> ("exit " + result.code().number() + " of " + String.join(" ", arguments) + "\n"
                        + result.output() + result.errors())
                .strip()
                .replace("\n", "\n          | "));
        return result;
    }

    private final class VirtualHost implements CommandHost {
        private final NodeProcess process;

        VirtualHost(NodeProcess process) {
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
        public String digest(String password) {
            return "pbkdf2-sha256:1:AAAA:AAAA";
        }

        @Override
        public String bootId() {
            return process.machine().bootId();
        }

        @Override
        public boolean isRunning(String client) {
            return process.machine().clients.contains(client);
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

    private final class CapturingTerminal implements Terminal {
        private final Caller caller;
        private final String input;
        private final StringBuilder output = new StringBuilder();
        private final StringBuilder errors = new StringBuilder();
        private final Machine machine;
        private final int earlierHangUps;

        CapturingTerminal(Caller caller, String input, Machine machine) {
            this.caller = caller;
            this.input = input;
            this.machine = machine;
            this.earlierHangUps = machine.hangUps;
        }

        @Override
        public boolean isConnected() {
            return machine.hangUps == earlierHangUps;
        }

        @Override
        public Caller caller() {
            return caller;
        }

        @Override
        public String way() {
            return caller.name().equals("root") || caller.groups().contains(Caller.MEMBERS) ? "socket" : "jmx";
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
            String text = path.equals("-") || path.equals(Terminal.PASSWORD) ? input : cluster.records.files.get(path);
            if (text == null) {
                throw new IOException(path + " does not exist");
            }
            return text.getBytes(StandardCharsets.UTF_8);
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
