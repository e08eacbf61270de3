package org.systole.core.replication.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.support.DiskSpace;
import org.systole.support.ReservedFile;

/** Everything the log does to its directory, so that a test can let any step fail. */
public interface FileOperations extends ReservedFile.Disk {
    /** Opens a file for writing; it must not exist when {@code fresh}. */
    Output open(Path file, boolean fresh) throws IOException;

    byte[] read(Path file) throws IOException;

    /** The names in a directory, sorted. */
    List<Path> list(Path directory) throws IOException;

    @Override
    default void overwrite(Path file, long position, byte[] bytes) throws IOException {
        try (Output out = open(file, false)) {
            out.write(ByteBuffer.wrap(bytes), position);
            out.force();
        }
    }

    /** Replaces a small file in one step, which needs free space; it is on disk when this returns. */
    default void replace(Path file, String text) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        delete(temporary);
        try (Output out = open(temporary, true)) {
            out.write(StandardCharsets.UTF_8.encode(text), 0);
            out.force();
        }
        rename(temporary, file);
        forceDirectory(file.getParent());
    }

    /** A file being written. */
    interface Output extends Closeable {
        /** Writes all of it. */
        void write(ByteBuffer bytes, long position) throws IOException;

        /** Returns when all that was written is on disk. */
        void force() throws IOException;
    }

    /** The real thing. */
    FileOperations REAL = new FileOperations() {
        @Override
        public Output open(Path file, boolean fresh) throws IOException {
            FileChannel channel = FileChannel.open(
                    file,
                    Set.of(fresh ? StandardOpenOption.CREATE_NEW : StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            return new Output() {
                @Override
                public void write(ByteBuffer bytes, long position) throws IOException {
                    long at = position;
                    while (bytes.hasRemaining()) {
                        at += channel.write(bytes, at);
                    }
                }

                @Override
                public void force() throws IOException {
                    channel.force(false);
                }

                @Override
                public void close() throws IOException {
                    channel.close();
                }
            };
        }

        @Override
        public byte[] read(Path file) throws IOException {
            return Files.readAllBytes(file);
        }

        @Override
        public List<Path> list(Path directory) throws IOException {
            try (Stream<Path> files = Files.list(directory)) {
                return files.sorted().toList();
            }
        }

        @Override
        public void rename(Path from, Path to) throws IOException {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        }

        @Override
        public void delete(Path file) throws IOException {
            try {
                Files.delete(file);
            } catch (NoSuchFileException e) {
                return;
            }
        }

        @Override
        public void forceDirectory(Path directory) throws IOException {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }

        @Override
        public long usableSpace(Path directory) {
            return DiskSpace.usableBytes(directory);
        }
    };
}
