package org.systole.core.command.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.command.session.FakePluginCluster;
import org.systole.core.console.PluginView;

/** Also covers {@link InboxTerminal}. */
class PluginInboxTest {
    private final FakePluginCluster cluster = new FakePluginCluster();
    private final Set<String> administrators = new HashSet<>();
    private PluginInbox inbox;
    private long nanos;

    @TempDir
    Path directory;

    @BeforeEach
    void open() throws IOException {
        administrators.add(Files.getOwner(directory).getName());
        inbox = new PluginInbox(directory, cluster, cluster.commands()::run, administrators, () -> nanos);
    }

    private Path drop(String name) throws IOException {
        Path file = directory.resolve(name);
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(file))) {
            out.putNextEntry(new JarEntry("content"));
        }
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    }

    private void poll() throws IOException {
        for (int i = 0; i < 6; i++) {
            inbox.poll();
            nanos += PluginInbox.QUIET.toNanos();
        }
    }

    @Test
    void aJarWaitsForTheClusterAndIsThenInstalledOnceAndDeleted() throws IOException {
        drop("a.jar");
        Path hidden = drop(".b.jar");
        cluster.rollouts.add(new PluginView.Rollout("other", "demo", true, false, "busy"));
        poll();
        assertThat(cluster.audit).isEmpty();

        cluster.rollouts.clear();
        poll();

        assertThat(cluster.requests).hasSize(1);
        assertThat(cluster.audit).anyMatch(line -> line.endsWith(" inbox done: succeeded"));
        assertThat(directory.toFile().listFiles()).containsExactly(hidden.toFile());
    }

    @Test
    void aFailedJarIsReportedUntilItIsDeleted() throws IOException {
        cluster.succeeds = false;
        drop("a.jar");
        poll();
        assertThat(cluster.requests).hasSize(1);
        assertThat(cluster.rejected).containsExactly(Map.entry(directory.resolve("a.jar.failed"), "rolled back"));

        Files.delete(directory.resolve("a.jar.failed"));
        poll();
        assertThat(cluster.rejected).isEmpty();
    }

    @Test
    void filesThatArriveTogetherAreOneSetAndOneProblem() throws IOException {
        cluster.succeeds = false;
        drop("a.jar");
        for (int i = 0; i < 5; i++) {
            Files.write(directory.resolve(".z.jar.part"), new byte[i]);
            nanos += PluginInbox.QUIET.toNanos();
            inbox.poll();
        }
        drop("z.jar");
        poll();

        assertThat(cluster.requests).hasSize(1);
        assertThat(cluster.stored).hasSize(2);
        assertThat(directory.resolve("z.jar.failed")).exists();
        assertThat(cluster.rejected)
                .containsExactly(
                        Map.entry(directory.resolve("a.jar.failed"), "it is one of 2 such files: rolled back"));
    }

    @Test
    void anIncompleteFileGetsTimeToArrive() throws IOException {
        Path file = Files.writeString(drop("a.jar"), "half");
        poll();
        assertThat(file).exists();

        nanos += PluginInbox.INCOMPLETE_LIMIT.toNanos();
        poll();
        assertThat(cluster.rejected.values()).singleElement().asString().contains("is not a jar file");
    }

    @Test
    void filesThatOthersControlAreRefused() throws IOException {
        Files.setPosixFilePermissions(drop("a.jar"), PosixFilePermissions.fromString("rw-rw-rw-"));
        poll();
        Files.createSymbolicLink(directory.resolve("b.jar"), drop("target"));
        poll();
        administrators.clear();
        drop("c.jar");
        poll();

        assertThat(cluster.requests).isEmpty();
        assertThat(cluster.rejected.values().toString())
                .containsSubsequence("everybody can modify it", "not a regular file", "permission denied");
    }

    @Test
    void anInterruptedInstallationIsNotRepeated() throws IOException {
        drop("a.jar.installing");
        poll();

        assertThat(cluster.requests).isEmpty();
        assertThat(cluster.rejected).containsOnlyKeys(directory.resolve("a.jar.failed"));
    }

    @Test
    void saysWhetherAJarIsWaiting() throws IOException {
        assertThat(inbox.poll()).isFalse();
        drop("a.jar");
        assertThat(inbox.poll()).isTrue();

        poll();
        assertThat(inbox.poll()).isFalse();
    }

    @Test
    void aDirectoryThatOthersCanModifyInstallsNothing() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        drop("a.jar");
        poll();

        assertThat(cluster.requests).isEmpty();
        assertThat(cluster.rejected.values().toString()).contains("chmod go-w " + directory);
    }
}
