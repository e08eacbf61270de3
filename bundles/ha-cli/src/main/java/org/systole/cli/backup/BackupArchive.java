package org.systole.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.systole.support.AtomicFile;
import org.systole.support.InputLimit;

/**
 * A backup file: the line {@code systole-backup VERSION SHA-256}, and a zip archive with that checksum. Entries below
 * {@code base/} belong in the node's directory, and those below {@code root/} elsewhere on the machine. Only the size
 * and checksum of each entry are kept in memory.
 */
public final class BackupArchive {
    static final int VERSION = 1;
    static final long MAX_BYTES = 1 << 30;
    static final String MODES = "modes.properties";

    /** Prefixes of further keys in {@link #MODES}, which earlier versions ignore. */
    static final String OWNER = "owner";

    static final String GROUP = "group";

    /** Leaves room for the zip headers, and for content that compression enlarges. */
    private static final long MAX_FILE_BYTES = MAX_BYTES + (64 << 20);

    private static final Pattern HEADER = Pattern.compile("systole-backup (\\d{1,9}) (\\S+)\n");

    private final Path file;
    private final int headerLength;
    private final SortedMap<String, Fingerprint> entries = new TreeMap<>();
    private final Properties modes = new Properties();

    private record Fingerprint(long size, String sha256) {}

    /** Receives an entry, whose content can be written once. */
    interface Extractor {
        void extract(String name, AtomicFile.Content content) throws IOException;
    }

    private BackupArchive(Path file, int headerLength) {
        this.file = file;
        this.headerLength = headerLength;
    }

    /** Verifies the checksum and every entry. */
    public static BackupArchive read(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            InputStream in = Channels.newInputStream(channel);
            Matcher header = HEADER.matcher(new String(in.readNBytes(200), UTF_8));
            if (!header.lookingAt()) {
                throw new IOException(file + " is not a file that systole backup has written");
            }
            if (Integer.parseInt(header.group(1)) != VERSION) {
                throw new IOException(file + " has format " + header.group(1) + ", but this version reads format "
                        + VERSION + "; update Systole");
            }
            if (channel.size() > MAX_FILE_BYTES) {
                throw new IOException(file + " exceeds the limit of 1 GiB for a backup; use another copy");
            }
            channel.position(header.end());
            if (!sha256(in).equals(header.group(2))) {
                throw new IOException(file + " is damaged or incomplete: its checksum is wrong; use another copy");
            }
            BackupArchive archive = new BackupArchive(file, header.end());
            try (ZipInputStream zip = archive.unzip(channel)) {
                archive.index(zip);
            }
            return archive;
        }
    }

    private ZipInputStream unzip(FileChannel channel) throws IOException {
        return new ZipInputStream(
                new BufferedInputStream(Channels.newInputStream(channel.position(headerLength)), 1 << 16));
    }

    private void index(ZipInputStream zip) throws IOException {
        long free = MAX_BYTES;
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            String name = entry.getName();
            if (name.equals(MODES) && modes.isEmpty()) {
                modes.load(new ByteArrayInputStream(InputLimit.SETTINGS.read(name, zip)));
            } else if (name.matches("(?s)(base|root)/.+")
                    && Path.of(name).normalize().toString().equals(name)
                    && modes.getProperty(name, "").matches("([r-][w-][x-]){3}")
                    && !entries.containsKey(name)) {
                Fingerprint fingerprint = fingerprint(name, zip, OutputStream.nullOutputStream(), free);
                entries.put(name, fingerprint);
                free -= fingerprint.size();
            } else {
                throw new IOException("the backup has the invalid entry " + name);
            }
        }
    }

    Set<String> names() {
        return entries.keySet();
    }

    Set<PosixFilePermission> mode(String name) {
        return PosixFilePermissions.fromString(modes.getProperty(name));
    }

    /** The user or group of an entry; empty for that of the restoring process, and in backups of version 0.2.0. */
    Optional<String> ownership(String kind, String name) {
        return Optional.ofNullable(modes.getProperty(kind + "/" + name));
    }

    /** Whether the file has the content of the entry. A missing entry counts as empty. */
    boolean matches(String name, Path other) throws IOException {
        Fingerprint entry = entries.get(name);
        if (entry == null) {
            return Files.size(other) == 0;
        }
        return Files.size(other) == entry.size() && sha256(other).equals(entry.sha256());
    }

    /** Reads the backup again, and fails if one of these entries is no longer what {@link #read} has verified. */
    void extract(Collection<String> names, Extractor extractor) throws IOException {
        Set<String> remaining = new TreeSet<>(names);
        try (FileChannel channel = FileChannel.open(file);
                ZipInputStream zip = unzip(channel)) {
            while (!remaining.isEmpty()) {
                ZipEntry entry = zip.getNextEntry();
                requireUnchanged(entry != null);
                String name = entry.getName();
                if (remaining.remove(name)) {
                    extractor.extract(
                            name,
                            out -> requireUnchanged(fingerprint(name, zip, Channels.newOutputStream(out), MAX_BYTES)
                                    .equals(entries.get(name))));
                }
            }
        }
    }

    private void requireUnchanged(boolean unchanged) throws IOException {
        if (!unchanged) {
            throw new IOException(file + " was changed during the restore; try again");
        }
    }

    private static Fingerprint fingerprint(String name, InputStream in, OutputStream out, long limit)
            throws IOException {
        MessageDigest digest = newDigest();
        long size = copy(name, in, new DigestOutputStream(out, digest), limit);
        return new Fingerprint(size, hex(digest));
    }

    /** Returns the number of bytes, and fails as soon as that exceeds the limit. */
    static long copy(String name, InputStream in, OutputStream out, long limit) throws IOException {
        byte[] buffer = new byte[1 << 16];
        long size = 0;
        for (int count = in.readNBytes(buffer, 0, buffer.length);
                count > 0;
                count = in.readNBytes(buffer, 0, buffer.length)) {
            size += count;
            if (size > limit) {
                throw tooLarge(name);
            }
            out.write(buffer, 0, count);
        }
        return size;
    }

    static IOException tooLarge(String name) {
        return new IOException("with " + name + ", the backup exceeds the limit of 1 GiB; move large files elsewhere");
    }

    static void writeOwnerOnly(Path file, AtomicFile.Content content) throws IOException {
        Path temporary = file.resolveSibling("." + file.getFileName() + ".tmp");
        try {
            AtomicFile.streamOwnerOnly(file, temporary, content);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    static String sha256(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return sha256(in);
        }
    }

    private static String sha256(InputStream in) throws IOException {
        MessageDigest digest = newDigest();
        new DigestInputStream(in, digest).transferTo(OutputStream.nullOutputStream());
        return hex(digest);
    }

    static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }

    static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime lacks SHA-256", e);
        }
    }
}
