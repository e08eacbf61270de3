package org.systole.launcher.log;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * A file that is set aside when it has grown: {@code systole.log} becomes {@code systole.log.1}, that one {@code .2},
 * and so on up to the number kept. Opened by appending, so a file moved away by hand is written on. One thread.
 */
final class RotatingFile {
    private final Path path;
    private final long limitBytes;
    private final int kept;
    private FileChannel out;
    private long size;

    RotatingFile(Path path, long limitBytes, int kept) {
        this.path = path;
        this.limitBytes = limitBytes;
        this.kept = kept;
    }

    /** If this fails, each write tries to open the file. */
    void prepare() throws IOException {
        if (Files.isRegularFile(path)) {
            trimZeros(path);
        }
        open();
    }

    /** After a power cut, the file may end in zeros, which make grep treat all of it as binary. */
    private static void trimZeros(Path path) throws IOException {
        long end = Files.size(path);
        int last = '\n';
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            while (end > 0) {
                file.seek(end - 1);
                last = file.read();
                if (last != 0) {
                    break;
                }
                end--;
            }
        }
        if (end < Files.size(path)) {
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
                file.setLength(end);
                file.seek(end);
                file.writeBytes(end == 0 || last == '\n' ? "" : "\n");
            }
        }
    }

    private void open() throws IOException {
        if (Files.notExists(path.toAbsolutePath().getParent())) {
            Files.createDirectories(path.toAbsolutePath().getParent());
        }
        out = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        size = out.size();
    }

    /** Appends all the bytes, or none. */
    void write(byte[] bytes) throws IOException {
        if (out == null) {
            open();
        }
        if (size > 0 && size + bytes.length > limitBytes) {
            close();
            for (int number = kept - 1; number >= 1; number--) {
                moveIfThere(aside(number), aside(number + 1));
            }
            moveIfThere(path, aside(1));
            open();
        }
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        try {
            while (rest.hasRemaining()) {
                out.write(rest);
            }
        } catch (IOException e) {
            // An operator may delete the file to make room, which takes effect only when it is closed.
            try (FileChannel failed = out) {
                out = null;
                failed.truncate(Math.max(0, failed.size() - rest.position()));
            }
            throw e;
        }
        size += bytes.length;
    }

    private void close() throws IOException {
        FileChannel closing = out;
        out = null;
        closing.close();
    }

    private Path aside(int number) {
        return path.resolveSibling(path.getFileName() + "." + number);
    }

    private static void moveIfThere(Path from, Path to) throws IOException {
        if (Files.exists(from)) {
            Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
