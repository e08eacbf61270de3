package org.systole.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.cib.Element;
import org.systole.core.state.machine.BackupState;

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
    void restoresTheProgramsAndCertificatesThatSettingsName(@TempDir Path work) throws IOException {
        Path root = work.resolve("old");
        List<String> needed = List.of("bin/page", "pki/ca.pem", "pki/smtp.pem", "pki/node.key", "node/tls/node.pem");
        for (String file :
                Stream.concat(needed.stream(), Stream.of("bin/daemon")).toList()) {
            Files.createDirectories(root.resolve(file).getParent());
            Files.setPosixFilePermissions(
                    Files.writeString(root.resolve(file), file), PosixFilePermissions.fromString("rw-r--r--"));
        }
        Files.writeString(
                root.resolve("node/management.conf"),
                "console.certificate=tls/node.pem\nconsole.key = " + root.resolve("pki/node.key") + " \njmx.key=\n");
        Element configuration = Element.of("configuration")
                .and(Element.of("crm_config"))
                .and(Element.of("primitive").and(pair("program", "/bin/daemon")))
                .and(Element.of("alert")
                        .and(pair("program", "/bin/page"))
                        .and(pair("ca_file", "/pki/ca.pem"))
                        .and(pair("smtp_ca_file", "/pki/smtp.pem")));
        new BackupCollector(root.resolve("node"), root)
                .collect(Element.of("cib").and(configuration))
                .write(work.resolve("backup"));

        Path fresh = work.resolve("new");
        new BackupRestorer(fresh.resolve("node"), fresh).restore(BackupArchive.read(work.resolve("backup")));

        assertThat(needed).allSatisfy(file -> assertThat(fresh.resolve(file)).hasContent(file));
        assertThat(fresh.resolve("bin/daemon")).doesNotExist();
        assertThat(Files.getPosixFilePermissions(fresh.resolve("pki/node.key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
    }

    @Test
    void restoresOwnersByNameAndReportsAMissingOne(@TempDir Path work) throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "skipped: needs root");
        Path root = Files.createDirectories(work.resolve("old/node")).getParent();
        Path agent = Files.writeString(root.resolve("agent"), "agent");
        Files.setAttribute(agent, "unix:uid", 1);
        Files.setAttribute(agent, "unix:gid", 2);
        Element configuration = Element.of("configuration")
                .and(Element.of("crm_config"))
                .and(Element.of("alert").with("path", "/agent"));
        BackupWriter writer = new BackupCollector(root.resolve("node"), root)
                .collect(Element.of("cib").and(configuration));
        writer.add("root/orphan", "rw-------", new byte[1]);
        writer.setOwnership(BackupArchive.OWNER, "root/orphan", "no-such-user");
        writer.write(work.resolve("backup"));

        BackupRestorer restorer = new BackupRestorer(work.resolve("new/node"), work.resolve("new"));
        restorer.restore(BackupArchive.read(work.resolve("backup")));

        assertThat(Files.readAttributes(work.resolve("new/agent"), "unix:uid,gid"))
                .isEqualTo(Map.of("uid", 1, "gid", 2));
        assertThat(restorer.warnings()).singleElement().asString().contains("chown no-such-user", "orphan");
    }

    private static Element pair(String name, String value) {
        return Element.of("nvpair").with("name", name).with("value", value);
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
