package org.systole.core.command.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.ResourceId;
import org.systole.boot.NodeProcess;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.socket.Conversation;
import org.systole.core.command.socket.Frame;
import org.systole.core.console.ClusterView;
import org.systole.core.console.Console;

class NodeCommandsTest {
    @TempDir
    private Path base;

    private final AtomicReference<String> exit = new AtomicReference<>("");
    private final FakeCluster cluster =
            FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).planning();

    private final class FakeProcess implements NodeProcess {
        @Override
        public Path home() {
            return base;
        }

        @Override
        public Path base() {
            return base;
        }

        @Override
        public Optional<String> nodeName() {
            return Optional.empty();
        }

        @Override
        public boolean witness() {
            return false;
        }

        @Override
        public SortedMap<String, String> logLevels() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void setLogLevel(String prefix, Optional<String> level) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<String> deploymentProblems() {
            return List.of();
        }

        @Override
        public void exit(int code, String why) {
            exit.set(code + " " + why);
        }
    }

    @Test
    void aCommandOfAnotherBundleIsRunAndAudited() throws IOException {
        NodeCommands commands = new NodeCommands(cluster, new FakeProcess());
        Console.Reply reply =
                commands.run(new Console.Call(List.of("crm_standby", "-N", "node2", "-v", "on"), "admin", "jmx"));
        commands.end();

        assertThat(reply.exitCode()).isZero();
        assertThat(reply.output()).startsWith("changed node node2");
        Path audit = base.resolve("var/log/audit.log");
        assertThat(Files.readString(audit))
                .contains(
                        " user=admin way=jmx command=\"crm_standby -N node2 -v on\" outcome=\"done: changed node node2");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(audit)))
                .isEqualTo("rw-------");
        assertThat(commands.view().nodes().get(1).standby()).isTrue();
    }

    @Test
    void theConsoleAndJmxRunTheSubcommandsOfAnEmergency() throws IOException {
        NodeCommands commands = new NodeCommands(cluster, new FakeProcess());
        for (String line : List.of(
                "help fence",
                "fence node2 --no-wait",
                "fence confirm node3 --is-off",
                "fence release --reason test",
                "maintenance on node4",
                "secret set strip community",
                "verify",
                "simulate --node-fail node2")) {
            List<String> arguments = List.of(("systole " + line).split(" ", -1));
            Console.Reply reply = commands.run(new Console.Call(arguments, "admin", "web", "", "hunter2\n"));
            assertThat(reply.exitCode()).as(line + ": " + reply.errors()).isZero();
        }
        commands.end();

        assertThat(cluster.secret(new ResourceId("strip"), "community")).contains("hunter2");
        assertThat(Files.readString(base.resolve("var/log/audit.log")))
                .contains("way=web command=\"systole fence confirm node3 --is-off\"", "systole secret set strip")
                .doesNotContain("hunter2");
    }

    @Test
    void anArchiveAskedForFromInsideIsKeptByTheNode() throws IOException {
        NodeCommands commands = new NodeCommands(cluster, new FakeProcess());
        Path kept = base.resolve("var/reports");
        for (int i = 0; i < 7; i++) {
            Console.Reply reply = commands.run(
                    new Console.Call(List.of("systole", "report", "--output", "r" + i + ".tar.gz"), "admin", "jmx"));
            assertThat(reply.exitCode()).as(reply.errors()).isZero();
            assertThat(reply.output()).startsWith("The report is in " + kept + "/r" + i + ".tar.gz;");
        }
        Console.Reply outside =
                commands.run(new Console.Call(List.of("systole", "report", "--output", "../r.tar.gz"), "admin", "jmx"));
        commands.end();

        assertThat(outside.exitCode()).isEqualTo(73);
        assertThat(kept.toFile().list()).hasSize(5).contains("r6.tar.gz");
    }

    @Test
    void aViewIsMadeAnewWhenSomethingHasChanged() throws IOException {
        NodeCommands commands = new NodeCommands(cluster, new FakeProcess());
        ClusterView before = commands.view();
        commands.run(new Console.Call(List.of("crm_standby", "-N", "node2", "-v", "on"), "admin", "jmx"));
        ClusterView after = commands.view();
        commands.end();

        assertThat(before.nodes().get(1).standby()).isFalse();
        assertThat(after.nodes().get(1).standby()).isTrue();
    }

    @Test
    void aLaterViewOfTheSameIsNotMadeAnew() throws IOException {
        NodeCommands commands = new NodeCommands(cluster, new FakeProcess());
        ClusterView before = commands.view();
        ClusterView after = commands.view();
        commands.end();

        assertThat(after.taken()).isGreaterThanOrEqualTo(before.taken());
        assertThat(after.resources()).isSameAs(before.resources());
    }

    @Test
    void aBundleHasNoFiles() throws IOException {
        NodeCommands commands = new NodeCommands(cluster, new FakeProcess());
        Console.Reply reply =
                commands.run(new Console.Call(List.of("cibadmin", "-R", "-x", "/etc/passwd"), "admin", "jmx"));
        commands.end();

        assertThat(reply.exitCode()).isEqualTo(66);
        assertThat(reply.errors()).contains("Files cannot be read over jmx");
    }

    @Test
    void aBundleGivesTextAsInput() throws IOException {
        NodeCommands commands = new NodeCommands(cluster, new FakeProcess());
        Console.Reply reply =
                commands.run(new Console.Call(List.of("crm_verify", "-p"), "admin", "web", "", "<cib><größe></cib>"));
        commands.end();

        assertThat(reply.exitCode()).isEqualTo(78);
        assertThat(reply.output()).contains("größe");
    }

    @Test
    void theSocketIsServedUntilTheEnd() throws IOException {
        NodeCommands commands = new NodeCommands(cluster, new FakeProcess());
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(Conversation.socketIn(base)))) {
            Conversation conversation = new Conversation(channel);
            conversation.send(Frame.call(List.of("crm_node", "-n")));
            assertThat(conversation.receive().text()).isEqualTo("node1\n");
        }
        commands.end();

        assertThat(Conversation.socketIn(base)).doesNotExist();
        assertThat(exit.get()).isEmpty();
    }

    @Test
    void aNodeThatCannotBeSpokenToEnds() throws IOException {
        NodeCommands first = new NodeCommands(cluster, new FakeProcess());
        NodeCommands second = new NodeCommands(cluster, new FakeProcess());
        second.end();
        first.end();

        assertThat(exit.get()).startsWith("69 Another node is already listening");
    }
}
