package org.systole.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.cib.Element;
import org.systole.core.state.BackupState;

class BackupCollectorTest {
    @Test
    void aRestoreDoesNotActivateAJarThatTheNodeRefuses(@TempDir Path root) throws IOException {
        Path deploy = Files.createDirectories(root.resolve("node/deploy"));
        Files.writeString(deploy.resolve("a.jar"), "a");
        Element state = Element.of("cib").and(Element.of("configuration").and(Element.of("crm_config")));
        assertThat(new BackupCollector(deploy.getParent(), root).collect(state).names())
                .contains("base/deploy/a.jar");

        Files.setPosixFilePermissions(deploy, PosixFilePermissions.fromString("rwxrwxrwx"));
        BackupCollector collector = new BackupCollector(deploy.getParent(), root);

        assertThat(collector.collect(state).names()).doesNotContain("base/deploy/a.jar");
        assertThat(collector.omissions()).singleElement().asString().contains("a.jar is not in the backup");
    }

    @Test
    void aBackupOfAWorkerRestoresAVoterOrSaysThatItDoesNot(@TempDir Path root) throws IOException {
        Path worker = Files.createDirectories(root.resolve("worker"));
        Files.writeString(worker.resolve("ha.cf"), "voters 10.0.0.1\n");
        Element state = Element.of("cib").and(Element.of("configuration").and(Element.of("crm_config")));
        BackupCollector isolated = new BackupCollector(worker, root);
        isolated.collect(state);
        assertThat(isolated.omissions()).singleElement().asString().contains("replace the voters line");

        String settings = "node oak\nucast eth0 10.0.0.1\n";
        BackupCollector connected = new BackupCollector(worker, root);
        connected
                .collect(state.with(
                        BackupState.VOTER_SETTINGS, Base64.getEncoder().encodeToString(settings.getBytes(UTF_8))))
                .write(root.resolve("backup"));
        new BackupRestorer(root.resolve("voter"), root).restore(BackupArchive.read(root.resolve("backup")));

        assertThat(connected.omissions()).isEmpty();
        assertThat(root.resolve("voter/ha.cf")).hasContent(settings);
        assertThat(root.resolve("voter/cib.xml")).content().doesNotContain(BackupState.VOTER_SETTINGS);
    }

    @Test
    void refusesAConfigurationWithMoreTagsThanARestoredNodeReads(@TempDir Path base) {
        Element tags = Element.of("tags").withChildren(Collections.nCopies(400_001, Element.of("tag")));
        Element cib = Element.of("cib").and(Element.of("configuration").and(tags));

        assertThatThrownBy(() -> new BackupCollector(base, base).collect(cib))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("could not be restored");
    }
}
