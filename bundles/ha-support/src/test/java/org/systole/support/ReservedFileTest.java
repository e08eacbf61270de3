package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReservedFileTest {
    @TempDir
    private Path directory;

    private final FailingDisk disk = new FailingDisk();

    private ReservedFile file() {
        return new ReservedFile(directory.resolve("file"), 64, disk);
    }

    @Test
    void aMissingFileCanBeWrittenAnyNumberOfTimesOnAFullDisk() throws IOException {
        assertThat(file().reserve(0)).isTrue();
        assertThat(file().readText()).isEmpty();
        disk.full = true;

        for (String text : new String[] {"a long first text", "short", "x".repeat(63), ""}) {
            file().writeText(text);
            assertThat(file().readText()).hasValue(text);
            assertThat(Files.readString(directory.resolve("file")).strip()).isEqualTo(text);
        }
    }

    @Test
    void theShortFileOfAnEarlierVersionDoesNotShrinkTheReserve() throws IOException {
        Files.writeString(directory.resolve("file"), "7\n");
        assertThat(file().reserve(2)).isTrue();
        assertThat(file().readText()).hasValue("7");
        disk.full = true;

        for (int i = 0; i < 4; i++) {
            file().writeText("x".repeat(60) + i);
        }

        assertThat(file().readText()).hasValue("x".repeat(60) + 3);
    }

    @Test
    void contentThatOutgrowsTheReserveIsRefusedUntilThereIsSpace() throws IOException {
        file().writeText("old");
        disk.full = true;

        assertThatThrownBy(() -> file().writeText("x".repeat(64))).isInstanceOf(NoSpaceException.class);
        assertThat(file().readText()).hasValue("old");
        assertThat(file().reserve(40)).isFalse();

        disk.full = false;
        file().writeText("x".repeat(64));
        assertThat(file().readText()).hasValue("x".repeat(64));
    }

    @Test
    void anInterruptedWriteLeavesTheOldOrTheNewContentAndTheReserve() throws IOException {
        String stored = "first";
        file().writeText(stored);
        disk.full = true;
        for (int steps = 0; steps < 6; steps++) {
            String next = "text " + steps;
            disk.stepsLeft = steps;
            assertThatThrownBy(() -> file().writeText(next)).isInstanceOf(IllegalStateException.class);
            disk.stepsLeft = Integer.MAX_VALUE;

            assertThat(file().readText().orElseThrow()).isIn(stored, next);
            assertThat(file().reserve(10)).isTrue();
            stored = file().readText().orElseThrow();
        }
        assertThat(stored).isEqualTo("text 5");
    }

    @Test
    void aFailureIsClassifiedByTheFreeSpaceAndTheErrorNumber() {
        IOException localized = new IOException("Auf dem Gerät ist kein Speicherplatz mehr verfügbar");
        assertThat(DiskSpace.explains(localized, 0)).isTrue();
        assertThat(DiskSpace.explains(new IOException("Input/output error"), 1L << 30))
                .isFalse();
        assertThatThrownBy(() -> Files.writeString(Path.of("/dev/full"), "x"))
                .isInstanceOfSatisfying(
                        IOException.class,
                        e -> assertThat(DiskSpace.explains(e, 1L << 30)).isTrue());
        assertThat(DiskSpace.isFull(directory)).isFalse();
        assertThat(directory).isEmptyDirectory();
    }

    /** While it is full, no file can be created or grow. It ends the process in the middle of a chosen step. */
    private static final class FailingDisk implements ReservedFile.Disk {
        private final ReservedFile.Disk real = new LocalDisk();
        private boolean full;
        private int stepsLeft = Integer.MAX_VALUE;

        private void step() {
            if (stepsLeft-- <= 0) {
                throw new IllegalStateException("killed");
            }
        }

        @Override
        public void overwrite(Path file, long position, byte[] bytes) throws IOException {
            if (full && position + bytes.length > file.toFile().length()) {
                throw new IOException("an error in any language");
            }
            real.overwrite(file, position, Arrays.copyOf(bytes, 3));
            step();
            real.overwrite(file, position, bytes);
        }

        @Override
        public void rename(Path from, Path to) throws IOException {
            step();
            real.rename(from, to);
        }

        @Override
        public void delete(Path file) throws IOException {
            step();
            real.delete(file);
        }

        @Override
        public void forceDirectory(Path directory) {
            step();
        }

        @Override
        public long usableSpace(Path directory) {
            return full ? 0 : Long.MAX_VALUE;
        }
    }
}
