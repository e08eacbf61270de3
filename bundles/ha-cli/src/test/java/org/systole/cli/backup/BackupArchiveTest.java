package org.systole.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupArchiveTest {
    @TempDir
    private Path directory;

    private Path write(String... names) throws IOException {
        BackupWriter archive = new BackupWriter();
        for (String name : names) {
            archive.add(name, "rwx------", name.getBytes(UTF_8));
        }
        archive.write(directory.resolve("backup"));
        return directory.resolve("backup");
    }

    private List<Path> restore(String... names) throws IOException {
        return new BackupRestorer(directory.resolve("node"), directory).restore(BackupArchive.read(write(names)));
    }

    @Test
    void detectsEveryChangedByteAndEveryTruncation() throws IOException {
        Path file = write("base/ha.cf");
        byte[] intact = Files.readAllBytes(file);
        for (int i = 0; i < intact.length; i++) {
            byte[] changed = intact.clone();
            changed[i] ^= 2;
            for (byte[] damaged : List.of(changed, Arrays.copyOf(intact, i))) {
                Files.write(file, damaged);
                assertThatThrownBy(() -> BackupArchive.read(file))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining(file.toString());
            }
        }
    }

    @Test
    void refusesAPathThatLeavesItsDirectory() {
        assertThatThrownBy(() -> restore("base/../x")).hasMessageContaining("invalid entry");
    }

    @Test
    void keepsExistingFilesAndRestoresModes() throws IOException {
        Path existing = Files.writeString(directory.resolve("existing"), "newer");

        assertThat(restore("root/existing", "root/agents/A")).containsExactly(existing);

        assertThat(existing).hasContent("newer");
        assertThat(directory.resolve("agents/A")).isExecutable();
    }

    @Test
    void namesTheSecretsThatTheBackupLacks() throws IOException {
        String cib = """
                <cib><configuration><resources><primitive id="app" class="ocf" provider="x" type="Y">
                <instance_attributes id="set"><nvpair id="a" name="password" value="lrm://"/>
                <nvpair id="b" name="pin" value="lrm://"/></instance_attributes>
                </primitive></resources></configuration></cib>
                """;
        String state = "<backup-state><secret resource='app' name='password' value='kept'/></backup-state>";
        BackupWriter archive = new BackupWriter();
        archive.add("base/cib.xml", "rw-------", cib.getBytes(UTF_8));
        archive.add("base/var/restored.xml", "rw-------", state.getBytes(UTF_8));
        archive.write(directory.resolve("backup"));
        BackupRestorer restorer = new BackupRestorer(directory.resolve("node"), directory);

        restorer.restore(BackupArchive.read(directory.resolve("backup")));

        assertThat(restorer.missingSecrets()).singleElement().asString().endsWith("systole secret set app pin");
    }

    @Test
    void aFailedRestoreLeavesNothing() {
        assertThatThrownBy(() -> restore("base/cib.xml", "root/backup/x")).isInstanceOf(IOException.class);
        assertThat(directory.resolve("node")).doesNotExist();
    }

    @Test
    void refusesABackupThatChangesAfterItsVerification() throws IOException {
        BackupArchive archive = BackupArchive.read(write("base/a", "base/b"));
        BackupWriter other = new BackupWriter();
        other.add("base/a", "rwx------", "base/a".getBytes(UTF_8));
        other.add("base/b", "rwx------", "other".getBytes(UTF_8));
        other.write(directory.resolve("backup"));

        assertThatThrownBy(() -> new BackupRestorer(directory.resolve("node"), directory).restore(archive))
                .hasMessageContaining("was changed during the restore");
        assertThat(directory.resolve("node")).doesNotExist();
    }

    @Test
    void restoresABackupOfTheVersionThatDidNotStream() throws IOException {
        String stored = """
                c3lzdG9sZS1iYWNrdXAgMSAyMTUzNzgyNzAxODgxNzZmZWJkODM5ZTZkZmMwYjI1M2I4YjQwZWFlODVjOTZlMDlmNWVmOTUzMmNi
                Yjk4ODdhClBLAwQUAAgICABARiReAAAAAAAAAAAAAAAAEAAAAG1vZGVzLnByb3BlcnRpZXNT9s3PU/BKzFMwMFEwsLAyNbAyMFII
                DXFWMDIwMudKSixO1c9I1EtOsy0q1y3SBSGuovz8Ev3E9NS8EqBghS4YcAEAUEsHCLwk57JDAAAASAAAAFBLAwQUAAgICABBRiRe
                AAAAAAAAAAAAAAAACgAAAGJhc2UvaGEuY2bLy09JVchPzOYCAFBLBwikOO7RCwAAAAkAAABQSwMEFAAICAgAQUYkXgAAAAAAAAAA
                AAAAAAoAAAByb290L2FnZW50S63ILOECAFBLBwgQIvvVBwAAAAUAAABQSwECFAAUAAgICABARiRevCTnskMAAABIAAAAEAAAAAAA
                AAAAAAAAAAAAAAAAbW9kZXMucHJvcGVydGllc1BLAQIUABQACAgIAEFGJF6kOO7RCwAAAAkAAAAKAAAAAAAAAAAAAAAAAIEAAABi
                YXNlL2hhLmNmUEsBAhQAFAAICAgAQUYkXhAi+9UHAAAABQAAAAoAAAAAAAAAAAAAAAAAxAAAAHJvb3QvYWdlbnRQSwUGAAAAAAMA
                AwCuAAAAAwEAAAAA
                """;
        Path file =
                Files.write(directory.resolve("backup"), Base64.getMimeDecoder().decode(stored));

        new BackupRestorer(directory.resolve("node"), directory).restore(BackupArchive.read(file));

        assertThat(directory.resolve("node/ha.cf")).hasContent("node oak");
        assertThat(directory.resolve("agent")).hasContent("exit").isExecutable();
    }
}
