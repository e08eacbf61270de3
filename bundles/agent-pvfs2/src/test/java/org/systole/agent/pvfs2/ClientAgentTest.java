package org.systole.agent.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.linux.MountTable;
import org.systole.api.linux.ProcessTable;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Ticker;
import org.systole.pvfs2.support.Pvfs2Programs;

/** Two servers of the stand-in. The agent's pauses take no real time, and use up a quarter of a minute each. */
class ClientAgentTest {
    private static final Path PROGRAMS =
            Path.of("../../testing/testkit/pvfs2-standin").toAbsolutePath().normalize();

    @TempDir
    Path dir;

    private final List<Process> servers = new ArrayList<>();
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");
    private long nanos;
    private Runnable duringPause = () -> {};
    private CommandRunner commands = CommandRunner.local();
    private Path programs = PROGRAMS;

    private Path file() {
        return dir.resolve("fs.conf");
    }

    private void configure() throws IOException {
        StringBuilder text = new StringBuilder("<Defaults>\nClientRetryLimit 0\nClientRetryDelayMilliSecs 0\n"
                + "TCPBindSpecific yes\nLogFile " + dir + "/log\n</Defaults>\n");
        try (ServerSocket one = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket two = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Map.of("a", one, "b", two).entrySet().stream()
                    .sorted(Map.Entry.comparingByKey())
                    .forEach(server -> text.append("<Aliases>\nAlias " + server.getKey() + " tcp://127.0.0.1:"
                            + server.getValue().getLocalPort() + "\n</Aliases>\n<ServerOptions>\nServer "
                            + server.getKey() + "\nStorageSpace " + dir.resolve(server.getKey())
                            + "\n</ServerOptions>\n"));
        }
        Files.writeString(
                file(),
                text + "<FileSystem>\nName fs\nID 1\n<MetaHandleRanges>\nRange a 3-9\n</MetaHandleRanges>\n"
                        + "</FileSystem>\n");
    }

    private void startServers() throws IOException, InterruptedException {
        configure();
        for (String alias : List.of("a", "b")) {
            String server = PROGRAMS.resolve("pvfs2-server").toString();
            assertThat(Command.of(server, "-f", "-a", alias, file().toString())
                            .run(StandIn.LONG)
                            .ok())
                    .isTrue();
            Files.createFile(dir.resolve(alias + "/00000001/precreated"));
            launch(alias);
        }
        await().atMost(StandIn.LONG).until(() -> monitor().status() == Status.OK);
    }

    private void launch(String alias) throws IOException {
        String server = PROGRAMS.resolve("pvfs2-server").toString();
        servers.add(new ProcessBuilder(server, "-d", "-a", alias, file().toString()).start());
    }

    @AfterEach
    void stopServers() {
        servers.forEach(server -> server.destroyForcibly().onExit().join());
    }

    private Result run(Operation operation, boolean probe) throws InterruptedException {
        Ticker ticker = new Ticker() {
            @Override
            public long nanos() {
                return nanos;
            }

            @Override
            public void pause(Duration duration) {
                nanos += Duration.ofSeconds(15).toNanos();
                duringPause.run();
            }
        };
        Machine machine = new Machine(
                ProcessTable.local(),
                MountTable::read,
                commands,
                new Pvfs2Programs(List.of(programs.toString())),
                ticker);
        return new ClientAgent(machine, () -> now, dir.resolve("run"))
                .run(new Request(
                        operation,
                        new ResourceId("check"),
                        new NodeId("n1"),
                        Map.of("fsconfig", file().toString()),
                        Duration.ofSeconds(30),
                        0,
                        probe));
    }

    private Result monitor() throws InterruptedException {
        assertThat(run(Operation.START, false).status()).isEqualTo(Status.OK);
        return run(Operation.MONITOR, false);
    }

    /** What the second server stores of the check's files. */
    private List<Path> strips() throws IOException {
        String prefix = HexFormat.of().formatHex("/.systole-check/".getBytes(StandardCharsets.UTF_8));
        try (Stream<Path> files = Files.walk(dir.resolve("b"))) {
            return files.filter(path -> path.getFileName().toString().startsWith(prefix))
                    .toList();
        }
    }

    @Test
    void oneFileServesAllChecksUntilItIsDamaged() throws Exception {
        startServers();
        assertThat(strips())
                .singleElement()
                .satisfies(strip -> assertThat(strip).hasSize(32));
        Files.writeString(strips().getFirst(), "damaged");

        assertThat(monitor().reason()).contains("reads wrong data");
        assertThat(strips()).hasSize(1);

        now = now.plusSeconds(10);
        assertThat(monitor().status()).isEqualTo(Status.OK);
        now = now.plus(Duration.ofDays(2));
        assertThat(monitor().status()).isEqualTo(Status.OK);
        assertThat(strips()).hasSize(2);
    }

    @Test
    void aFileSystemThatOnceHadMoreServersDoesNotPass() throws Exception {
        startServers();
        CommandRunner real = commands;
        commands = (command, limit) -> command.words().getFirst().endsWith("pvfs2-ls")
                ? new Command.Completed(command.words(), 0, "3-1700000000\n", "", false, limit)
                : real.run(command, limit);

        Result result = monitor();

        assertThat(result.status()).isEqualTo(Status.DEGRADED);
        assertThat(result.reason()).contains("once had 3 servers, and now has 2");
    }

    @Test
    void aServerThatOnlyTheLocalFileHasDoesNotCountYet() throws Exception {
        startServers();
        Files.writeString(file(), Files.readString(file()) + "<Aliases>\nAlias c tcp://127.0.0.1:1\n</Aliases>\n");

        assertThat(monitor().status()).isEqualTo(Status.OK);
        assertThat(strips()).hasSize(1);
    }

    @Test
    void anEditOfTheLocalFileDoesNotChangeTheVerdict() throws Exception {
        startServers();
        String applied = Files.readString(file());

        for (String edit : List.of(applied.replaceFirst("127.0.0.1:[0-9]+", "127.0.0.1:1"), "Name other\n")) {
            Files.writeString(file(), edit);
            assertThat(monitor().status()).as(edit).isEqualTo(Status.OK);
        }

        run(Operation.STOP, false);
        assertThat(monitor().status()).as("the parameters may have changed").isEqualTo(Status.DEGRADED);
    }

    @Test
    void followsServersThatNowUseOtherPorts() throws Exception {
        startServers();
        stopServers();
        configure();
        for (String alias : List.of("a", "b")) {
            launch(alias);
        }

        await().atMost(StandIn.LONG).until(() -> monitor().status() == Status.OK);
    }

    @Test
    void reportsTheFaultThatRemainsAfterAFailover() throws Exception {
        configure();
        List<String> errors = new ArrayList<>(List.of("no route", "the files differ"));
        commands = (command, limit) ->
                new Command.Completed(command.words(), 1, "", errors.removeFirst(), false, Duration.ZERO);

        assertThat(monitor().reason()).endsWith("the files differ");
    }

    @Test
    void failsIfOneServerCannotWriteOrIsDown() throws Exception {
        startServers();
        Path object = strips().getFirst()
                .resolveSibling(HexFormat.of().formatHex("precreated".getBytes(StandardCharsets.UTF_8)));
        Files.delete(object);
        Files.createDirectory(object);
        assertThat(monitor()).satisfies(result -> {
            assertThat(result.status()).isEqualTo(Status.GENERIC_ERROR);
            assertThat(result.reason()).contains("cannot create a file");
        });

        duringPause = () -> assertThat(object.toFile().delete()).isTrue();
        assertThat(monitor().status()).as("it outlasts a short fault").isEqualTo(Status.OK);

        duringPause = () -> {};
        servers.getLast().destroyForcibly().onExit().join();
        assertThat(monitor().reason()).contains("cannot reach all servers", "tcp://127.0.0.1:");
    }

    @Test
    void aHangingClientFailsOnlyTheMonitorAndWithinItsTimeout() throws Exception {
        configure();
        List<Duration> limits = new ArrayList<>();
        commands = (command, limit) -> {
            limits.add(limit);
            return new Command.Completed(command.words(), Command.Completed.KILLED, "", "", true, limit);
        };

        assertThat(run(Operation.MONITOR, true).status()).isEqualTo(Status.NOT_RUNNING);
        assertThat(monitor().reason()).contains("a server does not respond");
        assertThat(run(Operation.MONITOR, true).status()).isEqualTo(Status.OK);
        assertThat(run(Operation.STOP, false).status()).isEqualTo(Status.OK);
        assertThat(run(Operation.MONITOR, false).status()).isEqualTo(Status.NOT_RUNNING);
        assertThat(limits).containsExactly(Duration.ofMillis(13_500), Duration.ofSeconds(6));
    }

    @Test
    void aCheckThatCannotRunNeitherPassesNorFails() throws Exception {
        List<Result> results = new ArrayList<>(List.of(monitor()));
        configure();
        commands = (command, limit) -> new Command.Completed(command.words(), 127, "", "no libpvfs2", false, limit);
        results.add(monitor());
        programs = dir;
        results.add(monitor());

        assertThat(results).extracting(Result::status).containsOnly(Status.DEGRADED);
        assertThat(results.toString()).contains("fsconfig cannot be read", "no libpvfs2", "pvfs2-statfs is not in");
    }
}
