package org.systole.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes a {@link BackupArchive}. It reads the added files only while it writes, and keeps none in memory. */
public final class BackupWriter {
    private interface Source {
        InputStream open() throws IOException;
    }

    private record Entry(String origin, long size, Source source) {}

    private final SortedMap<String, Entry> entries = new TreeMap<>();
    private final Properties modes = new Properties();
    private long total;

    void add(String name, String mode, Path file) throws IOException {
        add(name, mode, new Entry(file.toString(), Files.size(file), () -> Files.newInputStream(file)));
    }

    void add(String name, String mode, byte[] content) throws IOException {
        add(name, mode, new Entry(name, content.length, () -> new ByteArrayInputStream(content)));
    }

    private void add(String name, String mode, Entry entry) throws IOException {
        Entry replaced = entries.put(name, entry);
        total += entry.size() - (replaced == null ? 0 : replaced.size());
        if (total > BackupArchive.MAX_BYTES) {
            throw BackupArchive.tooLarge(entry.origin());
        }
        modes.setProperty(name, mode);
    }

    /** The kind is {@link BackupArchive#OWNER} or {@link BackupArchive#GROUP}. */
    void setOwnership(String kind, String name, String principal) {
        modes.setProperty(kind + "/" + name, principal);
    }

    Set<String> names() {
        return entries.keySet();
    }

    /** The number of files. */
    public int size() {
        return entries.size();
    }

    /** Replaces the file in one step. Only its owner can read it. */
    public void write(Path file) throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(file + " is not a regular file");
        }
        BackupArchive.writeOwnerOnly(file, this::writeTo);
    }

    /** The header has a fixed length, and is written last because it contains the checksum. */
    private void writeTo(FileChannel channel) throws IOException {
        channel.position(header(BackupArchive.newDigest()).remaining());
        MessageDigest digest = BackupArchive.newDigest();
        BufferedOutputStream out =
                new BufferedOutputStream(new DigestOutputStream(Channels.newOutputStream(channel), digest), 1 << 16);
        // Closing this stream would close the channel, which the caller still needs.
        ZipOutputStream zip = new ZipOutputStream(out);
        zip.putNextEntry(new ZipEntry(BackupArchive.MODES));
        modes.store(zip, null);
        long free = BackupArchive.MAX_BYTES; // a file may have grown since it was added
        for (Map.Entry<String, Entry> entry : entries.entrySet()) {
            zip.putNextEntry(new ZipEntry(entry.getKey()));
            try (InputStream in = entry.getValue().source().open()) {
                free -= BackupArchive.copy(entry.getValue().origin(), in, zip, free);
            }
        }
        zip.finish();
        out.flush();
        ByteBuffer header = header(digest);
        while (header.hasRemaining()) {
            channel.write(header, header.position());
        }
    }

    private static ByteBuffer header(MessageDigest digest) {
        return UTF_8.encode("systole-backup " + BackupArchive.VERSION + " " + BackupArchive.hex(digest) + "\n");
    }
}
