package org.systole.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.socket.CommandServer;
import org.systole.core.command.socket.Conversation;
import org.systole.core.command.socket.Frame;
import org.systole.core.command.socket.Frame.Kind;

/** The script that every command is, {@code distribution/src/bin/systole}, beside the client in Java. */
class QuickClientTest {
    private static final long LIMIT = 100;
    private static final String CIB = """
            <cib admin_epoch="0" epoch="3" num_updates="0" validate-with="pacemaker-3.9" have-quorum="1">
              <configuration>
                <crm_config/>
                <nodes>
                  <node id="1" uname="node1"/>
                </nodes>
                <resources>
                  <primitive id="mail" class="ocf" provider="heartbeat" type="MailTo" description="für alle"/>
                </resources>
                <constraints/>
              </configuration>
              <status/>
            </cib>
            """;

    @TempDir
    private Path directory;

    private Path base;
    private Path file;
    private CommandServer node;

    private record Ended(int code, String out, String err) {}

    /** What a made-up node does with a caller. */
    private interface Manner {
        void serve(SocketChannel caller, Conversation conversation) throws IOException;
    }

    @BeforeEach
    void startNode() throws Exception {
        base = Files.createDirectory(directory.resolve("base"));
        file = Files.writeString(directory.resolve("cib.xml"), CIB);
        LocalTerminal files =
                new LocalTerminal(new ByteArrayInputStream(new byte[0]), OutputStream.nullOutputStream(), System.err);
        Commands commands = new Commands(
                new Session.Surroundings(
                        FileCluster.open(file.toString(), files),
                        entry -> {},
                        PlanForecast.withScheduler(Clock.systemUTC()),
                        Clock.systemUTC()),
                (program, bug) -> {
                    throw bug;
                });
        node = new CommandServer(Conversation.socketIn(base), commands, CommandServer.Limits.USUAL);
        node.start();
    }

    @AfterEach
    void stopNode() throws IOException {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyCrmMonCreatesFilesForOtherUsers(boolean script) throws Exception {
        Path usual = Files.createFile(directory.resolve("usual"));
        Path existing = Files.createFile(directory.resolve("existing"));
        for (String words : List.of(
                "systole config xml --output-to=%s/new",
                "systole config xml --output-to=%s/existing", "crm_mon -1 --output-to=%s/status")) {
            String[] line = words.formatted(directory).split(" ");
            LocalTerminal terminal = new LocalTerminal(InputStream.nullInputStream(), System.out, System.err);
            int code = script
                    ? run(command(line), new byte[0]).code()
                    : new Main(Map.of("SYSTOLE_BASE", base.toString()), terminal, false).run(List.of(line));
            assertThat(code).as(words).isZero();
        }
        assertThat(Files.getPosixFilePermissions(directory.resolve("new")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(Files.getPosixFilePermissions(existing))
                .isEqualTo(Files.getPosixFilePermissions(directory.resolve("status")))
                .isEqualTo(Files.getPosixFilePermissions(usual));
    }

    /** The script under the name of a command. */
    private Path script(String name) throws IOException {
        Path script = directory.resolve(name);
        if (!Files.exists(script)) {
            Path above = Path.of("").toAbsolutePath();
            while (!Files.exists(above.resolve("distribution/src/bin/systole"))) {
                above = above.getParent();
            }
            Files.copy(above.resolve("distribution/src/bin/systole"), script, StandardCopyOption.COPY_ATTRIBUTES);
        }
        return script;
    }

    private ProcessBuilder command(String... words) throws IOException {
        List<String> line = new ArrayList<>(List.of(words));
        line.set(0, script(words[0]).toString());
        ProcessBuilder builder = new ProcessBuilder(line).directory(directory.toFile());
        builder.environment().put("SYSTOLE_BASE", base.toString());
        builder.environment().remove("CIB_file");
        return builder;
    }

    private static Ended run(ProcessBuilder builder, byte[] input) throws Exception {
        Process process = builder.start();
        CompletableFuture<byte[]> err = CompletableFuture.supplyAsync(
                () -> all(process.getErrorStream()), Thread.ofPlatform().daemon()::start);
        CompletableFuture<byte[]> out = CompletableFuture.supplyAsync(
                () -> all(process.getInputStream()), Thread.ofPlatform().daemon()::start);
        try (OutputStream to = process.getOutputStream()) {
            to.write(input);
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("Broken pipe"); // it has no use for it
        }
        assertThat(process.waitFor(LIMIT, TimeUnit.SECONDS)).isTrue();
        return new Ended(process.exitValue(), text(out.get()), text(err.get()));
    }

    private static byte[] all(InputStream stream) {
        try {
            return stream.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Each byte as a character. */
    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private Ended quick(byte[] input, String... words) throws Exception {
        return run(command(words), input);
    }

    private Ended java(byte[] input, String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        LocalTerminal terminal = new LocalTerminal(new ByteArrayInputStream(input), out, err);
        int code = new Main(Map.of("SYSTOLE_BASE", base.toString()), terminal, false).run(List.of(words));
        return new Ended(code, text(out.toByteArray()), text(err.toByteArray()));
    }

    private Ended both(byte[] input, String... words) throws Exception {
        Ended java = java(input, words);
        assertThat(quick(input, words)).isEqualTo(java);
        return java;
    }

    private Ended both(String... words) throws Exception {
        return both(new byte[0], words);
    }

    /** A change made by the one is as the other would have it. */
    private void bothChange(byte[] input, String... words) throws Exception {
        assertThat(java(input, words).code()).isZero();
        assertThat(both(input, words).err()).contains("already matches the request");
    }

    /** A dry run is enough to see what is asked for; the file's cluster keeps no users. */
    @Test
    void takesAPasswordFromAPipe() throws Exception {
        assertThat(both("short\n".getBytes(StandardCharsets.UTF_8), "systole", "user", "password", "ola")
                        .err())
                .contains("it has 5 characters");
    }

    @Test
    void readsAndChangesAsTheClientInJava() throws Exception {
        assertThat(both("cibadmin", "-Q").out()).isEqualTo(text(CIB.getBytes(StandardCharsets.UTF_8)));
        assertThat(both("cibadmin", "-Q", "--base=" + base + "//").code()).isZero();
        assertThat(both("crm_standby", "-N", "node9", "-v", "on").code()).isEqualTo(105);
        bothChange(new byte[0], "crm_attribute", "-n", "größe", "-v", "ä €\t𝄞\n");
        assertThat(both("crm_attribute", "-n", "größe", "-G", "-q").out())
                .isEqualTo(text("ä €\t𝄞\n\n".getBytes(StandardCharsets.UTF_8)));
        bothChange(new byte[0], "crm_attribute", "-n", "empty", "-v", "");
        assertThat(both("crm_mon", "-1", "--base").code()).isEqualTo(64);
        assertThat(both("crm_attribute", "-x").code()).isEqualTo(64);
    }

    @Test
    void filesAndStandardInputAreTheCallers() throws Exception {
        String change = "<primitive id=\"mail\" description=\"from a file\"/>";
        Path named = Files.writeString(directory.resolve("änderung.xml"), change);
        bothChange(new byte[0], "cibadmin", "-M", "-x", named.toString());
        bothChange(change.replace("a file", "a pipe").getBytes(StandardCharsets.UTF_8), "cibadmin", "-M", "-p");
        assertThat(file).content().contains("from a pipe");

        assertThat(both("cibadmin", "-M", "-x", directory + "/none.xml").err()).contains("File not found:");
        assertThat(both("cibadmin", "-M", "-x", directory.toString()).err()).contains("is a directory");
        assertThat(both("cibadmin", "-M", "-x", named + "/x").code()).isEqualTo(66);
        assertThat(both(new byte[Frame.MAX_FILE + 1], "cibadmin", "-M", "-p").err())
                .contains("exceeds the input limit of 16 MiB");

        both("crm_mon", "--output-as=xml", "--output-to", directory + "/none/mon.xml");
        both("crm_mon", "--output-as=xml", "--output-to", directory.toString());
        assertThat(quick(new byte[0], "crm_mon", "--output-as=xml", "--output-to", "mon.xml")
                        .code())
                .isZero();
        assertThat(directory.resolve("mon.xml")).content().startsWith("<pacemaker-result");
    }

    @Test
    void withoutANodeItSaysWhatToDo() throws Exception {
        node.close();
        assertThat(both("crm_mon", "-1").err()).contains("No such file", "systole node --base " + base);
        assertThat(both("crm_mon", "-1", "--base", "/nowhere").err()).contains("There is no node at /nowhere");
        try (ServerSocketChannel dead = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            dead.bind(UnixDomainSocketAddress.of(Conversation.socketIn(base)));
        }
        assertThat(both("crm_mon", "-1").err()).contains("Connection refused");
        Path deep = Files.createDirectories(directory.resolve("x".repeat(120)));
        assertThat(quick(new byte[0], "crm_mon", "-1", "--base", deep.toString())
                        .code())
                .isEqualTo(102);
    }

    /** Runs both clients against a node that behaves so. */
    private Ended both(byte[] input, Manner manner) throws Exception {
        node.close();
        Path socket = Conversation.socketIn(base);
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(socket));
            CompletableFuture<Void> served = CompletableFuture.runAsync(
                    () -> {
                        for (int caller = 0; caller < 2; caller++) {
                            try (SocketChannel channel = server.accept()) {
                                manner.serve(channel, new Conversation(channel));
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        }
                    },
                    Thread.ofPlatform().daemon()::start);
            Ended ended = both(input, "crm_mon", "-1");
            served.get(LIMIT, TimeUnit.SECONDS);
            return ended;
        }
    }

    static Stream<byte[]> brokenAnswers() {
        return Stream.of(
                new byte[0],
                new byte[] {1, 0, 0},
                new byte[] {1, 0, 0, 0, 9, 'h', 'a', 'l', 'f'},
                new byte[] {1, 0, 0, 0, 2, 'o', 'k', 1, 0, 0, 0, 9, 'h', 'a', 'l', 'f'},
                new byte[] {1, 1, 0, 0, 1},
                new byte[] {1, -1, -1, -1, -1},
                new byte[] {99, 0, 0, 0, 0},
                new byte[] {8, 0, 0, 0, 3, 0, 0, 0},
                new byte[] {4, 0, 0, 0, 5, 0, 0, 0, 9, 'x'},
                new byte[] {5, 0, 0, 0, 0});
    }

    @ParameterizedTest
    @MethodSource("brokenAnswers")
    void aNodeThatBreaksOffIsSaid(byte[] answer) throws Exception {
        Ended ended = both(new byte[0], (caller, conversation) -> {
            conversation.receive();
            caller.write(ByteBuffer.wrap(answer));
        });

        assertThat(ended.code()).isEqualTo(102);
        assertThat(ended.err())
                .matches(
                        "(?s)crm_mon: (Protocol error in the connection to the node|The connection to the node was closed).*");
    }

    @Test
    void anyBytesGoBothWays() throws Exception {
        byte[] bytes = new byte[1 << 20];
        new Random(7).nextBytes(bytes);

        Ended ended = both(bytes, (caller, conversation) -> {
            conversation.receive();
            conversation.send(Frame.of(Kind.READ, "-"));
            byte[] content = conversation.receive().content();
            conversation.send(new Frame(Kind.OUT, content));
            conversation.send(new Frame(Kind.ERR, new byte[] {0, -1}));
            conversation.send(new Frame(Kind.EXIT, new byte[] {0, 0, 0, 9}));
        });

        assertThat(ended).isEqualTo(new Ended(9, text(bytes), "\0\u00FF"));
    }

    @Test
    void aFileAndTheStandardInputAreSentInParts() throws Exception {
        byte[] bytes = "0123456789".repeat(60_000).getBytes(StandardCharsets.US_ASCII);
        Path large = Files.write(directory.resolve("large"), bytes);

        Ended ended = both(bytes, (_, conversation) -> {
            conversation.receive();
            for (String path : List.of(large.toString(), "-")) {
                conversation.send(Frame.of(Kind.READ, Terminal.OPEN + path));
                byte[] part = ("size " + conversation.receive().text() + ":").getBytes(StandardCharsets.US_ASCII);
                while (part.length > 0) {
                    conversation.send(new Frame(Kind.OUT, part));
                    conversation.send(Frame.of(Kind.READ, Terminal.MORE));
                    part = conversation.receive().content();
                }
            }
            conversation.send(Frame.of(Kind.READ, Terminal.OPEN + "none"));
            conversation.send(new Frame(Kind.ERR, conversation.receive().content()));
            conversation.send(new Frame(Kind.EXIT, new byte[4]));
        });

        assertThat(ended)
                .isEqualTo(
                        new Ended(0, "size 600000:" + text(bytes) + "size :" + text(bytes), "File not found: none."));
    }

    @Test
    void aLiveDisplayIsAskedForAgainAndEndsWithItsCaller() throws Exception {
        ProcessBuilder display = command("crm_mon", "-i", "1");
        // A shell starts background jobs with SIGINT ignored, and all their descendants inherit that.
        display.command().addAll(0, List.of("env", "--default-signal=INT"));
        Process process = display.start();
        byte[] first = process.getInputStream().readNBytes(1);
        String shown = "";
        try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
            while (shown.split("Last updated", -1).length < 3) {
                shown += lines.readLine() + "\n";
            }
            new ProcessBuilder("kill", "-INT", String.valueOf(process.pid()))
                    .start()
                    .waitFor();
            assertThat(process.waitFor(LIMIT, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(first).hasSize(1);
        assertThat(process.exitValue()).isEqualTo(130);
    }

    @Test
    void aDaemonKeepsItsArgumentsAndOutlivesARestartOfTheNode() throws Exception {
        Path pidFile = directory.resolve("mon.pid");
        Path page = directory.resolve("status.txt");
        Ended started = run(
                command("crm_mon", "-p", pidFile.toString(), "-d", "-i", "0.1", "--output-to", page.toString()),
                new byte[0]);
        assertThat(started).isEqualTo(new Ended(0, "", ""));
        ProcessHandle daemon = ProcessHandle.of(
                        Long.parseLong(Files.readString(pidFile).strip()))
                .orElseThrow();
        try {
            assertThat(daemon.info().arguments().orElseThrow()).containsSequence("-p", pidFile.toString(), "-d");

            node.close();
            try (ServerSocketChannel dying = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
                dying.bind(UnixDomainSocketAddress.of(Conversation.socketIn(base)));
                dying.accept().close();
            }
            Files.delete(Conversation.socketIn(base));
            Files.delete(page);
            Files.delete(base.resolve("run"));
            Files.delete(base);
            startNode();

            await().atMost(LIMIT, TimeUnit.SECONDS).until(() -> Files.exists(page));
        } finally {
            daemon.destroyForcibly();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "crm_mon -d 2>&1 | cut -c1-33; echo ${PIPESTATUS[0]}; crm_mon: --daemonize needs a file 64",
                "crm_mon -dp /no/such/pid -h /dev/null 2>&1 | cut -c1-34; echo ${PIPESTATUS[0]};"
                        + " crm_mon: cannot write the pid file 73",
                // has read enough; the standard error stays empty
                "cibadmin -Q | true; echo ${PIPESTATUS[0]}; 1",
                "cibadmin -Q >&- ; echo $?; 1",
                "cibadmin -M -p <&- 2>&1; echo $?; cibadmin: The standard input is closed. 66",
                "crm_attribute -n a -v $'caf\\xe9' 2>&1 | cut -c1-43; echo ${PIPESTATUS[0]};"
                        + " crm_attribute: 'caf?' is not valid in UTF-8 64",
                "OCF_RESOURCE_INSTANCE=db crm_attribute -p -l forever -v 7 > /dev/null 2>&1; crm_attribute -p db -l forever -Gq; 7",
                "env LC_ALL=xx_YY.UTF-8 crm_attribute -n a -G -d 5 -q; 5",
                "PERL_UNICODE=SAD crm_attribute -n a -v ä > /dev/null 2>&1; crm_attribute -n a -Gq; ä"
            })
    void oddSurroundingsAreNoTrouble(String scriptAndAnswer) throws Exception {
        int last = scriptAndAnswer.lastIndexOf(';');
        for (String name : List.of("cibadmin", "crm_attribute", "crm_mon")) {
            script(name);
        }
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", scriptAndAnswer.substring(0, last));
        shell.environment().put("SYSTOLE_BASE", base.toString());
        shell.environment().merge("PATH", directory + ":", (path, own) -> own + path);

        Ended ended = run(shell, new byte[0]);

        assertThat(ended.err()).isEmpty();
        assertThat(new String(ended.out().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)
                        .strip()
                        .replace("\n", " "))
                .isEqualTo(scriptAndAnswer.substring(last + 1).strip());
    }
}
