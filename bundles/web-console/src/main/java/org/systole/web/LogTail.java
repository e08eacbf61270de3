package org.systole.web;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** The end of the node's log file. */
final class LogTail {
    static final int MAX_BYTES = 128 * 1024;

    private LogTail() {}

    /** The last complete lines, oldest first. */
    static List<String> of(Path file) throws IOException {
        try (SeekableByteChannel channel = Files.newByteChannel(file)) {
            long start = Math.max(0, channel.size() - MAX_BYTES);
            byte[] bytes = Channels.newInputStream(channel.position(start)).readNBytes(MAX_BYTES);
            return new String(bytes, StandardCharsets.UTF_8)
                    .lines()
                    .skip(start > 0 ? 1 : 0)
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }
}
