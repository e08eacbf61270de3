package org.systole.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupArchiveTest {
    @TempDir
    private Path directory;

    private Path write(String... names) throws IOException {
        BackupArchive archive = new BackupArchive();
        for (String name : names) {
            archive.add(name, "rwx------", new ByteArrayInputStream(name.getBytes(UTF_8)));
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
    void aFailedRestoreLeavesNothing() {
        assertThatThrownBy(() -> restore("base/cib.xml", "root/backup/x")).isInstanceOf(IOException.class);
        assertThat(directory.resolve("node")).doesNotExist();
    }
}
