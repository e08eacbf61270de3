package org.systole.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.cib.Element;

class LargeBackupTest {
    private static final Element STATE =
            Element.of("cib").and(Element.of("configuration").and(Element.of("crm_config")));
    private static final String LARGE = "etc/systole/large";

    @TempDir
    private Path directory;

    /** Saves the machine in the directory "old", and restores it twice into "new". */
    public static void main(String[] arguments) throws IOException {
        Path backup = Path.of(arguments[0], "backup");
        Path from = Path.of(arguments[0], "old");
        Path to = Path.of(arguments[0], "new");
        new BackupCollector(from, from).collect(STATE).write(backup);
        new BackupRestorer(to, to).restore(BackupArchive.read(backup));
        System.out.print("kept " + new BackupRestorer(to, to).restore(BackupArchive.read(backup)));
    }

    private Path largeFile() throws IOException {
        Path file = directory.resolve("old").resolve(LARGE);
        Files.createDirectories(file.getParent());
        return file;
    }

    private static void extend(Path file, long size) throws IOException {
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(size);
        }
    }

    private BackupWriter collect() throws IOException {
        return new BackupCollector(directory.resolve("old"), directory.resolve("old")).collect(STATE);
    }

    @Test
    void savesAndRestoresAFileThatIsLargerThanTheHeap() throws IOException, InterruptedException {
        Random random = new Random(1);
        byte[] block = new byte[1 << 20];
        try (OutputStream out = Files.newOutputStream(largeFile())) {
            for (int i = 0; i < 24; i++) {
                random.nextBytes(block);
                out.write(block);
            }
        }
        Path output = directory.resolve("output");

        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx16m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        LargeBackupTest.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(output).content().endsWith("kept []");
        assertThat(Files.mismatch(largeFile(), directory.resolve("new").resolve(LARGE)))
                .isEqualTo(-1);
    }

    @Test
    void refusesAFileBeyondTheLimitWithoutReadingIt() throws IOException {
        extend(largeFile(), 1L << 36);

        assertThatThrownBy(this::collect)
                .hasMessageStartingWith("with " + largeFile() + ", the backup exceeds the limit of 1 GiB");
    }

    @Test
    @Tag("extended")
    void keepsTheOldBackupIfAFileGrowsBeyondTheLimit() throws IOException {
        Path backup = Files.writeString(directory.resolve("backup"), "old");
        extend(largeFile(), 1);
        BackupWriter writer = collect();
        extend(largeFile(), 1L << 36);

        assertThatThrownBy(() -> writer.write(backup)).hasMessageContaining("exceeds the limit");
        assertThat(backup).hasContent("old");
        assertThat(directory).isDirectoryNotContaining("glob:**.tmp");
    }

    @Test
    void refusesABackupBeyondTheLimitWithoutReadingIt() throws IOException {
        Path backup = Files.writeString(directory.resolve("backup"), "systole-backup 1 0\n");
        extend(backup, 1L << 36);

        assertThatThrownBy(() -> BackupArchive.read(backup)).hasMessageContaining(backup + " exceeds the limit");
    }
}
