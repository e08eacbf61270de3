package org.systole.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.systole.support.AtomicFile;
import org.systole.support.InputLimit;

/**
 * A backup file: the line {@code systole-backup VERSION SHA-256}, and a zip archive with that checksum. Entries below
 * {@code base/} belong in the node's directory, and those below {@code root/} elsewhere on the machine.
 */
public final class BackupArchive {
    private static final int VERSION = 1;
    private static final int MAX_BYTES = 256 << 20;
    private static final Pattern HEADER = Pattern.compile("systole-backup (\\d{1,9}) (\\S+)\n");
    private static final String MODES = "modes.properties";

    private final SortedMap<String, byte[]> files = new TreeMap<>();
    private final Properties modes = new Properties();
    private int free = MAX_BYTES;

    void add(String name, String mode, InputStream in) throws IOException {
        byte[] content = in.readNBytes(free + 1);
        free -= content.length;
        if (free < 0) {
            throw new IOException("with " + name + ", the backup exceeds the limit of 256 MiB");
        }
        files.put(name, content);
        modes.setProperty(name, mode);
    }

    SortedMap<String, byte[]> files() {
        return files;
    }

    Set<PosixFilePermission> mode(String name) {
        return PosixFilePermissions.fromString(modes.getProperty(name));
    }

    public int size() {
        return files.size();
    }

    /** Replaces the file in one step. Only its owner can read it. */
    public void write(Path file) throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(file + " is not a regular file");
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(body)) {
            zip.putNextEntry(new ZipEntry(MODES));
            modes.store(zip, null);
            for (Map.Entry<String, byte[]> entry : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write(("systole-backup " + VERSION + " " + sha256(new ByteArrayInputStream(body.toByteArray())) + "\n")
                .getBytes(UTF_8));
        body.writeTo(all);
        writeOwnerOnly(file, all.toByteArray());
    }

    static void writeOwnerOnly(Path file, byte[] content) throws IOException {
        Path temporary = file.resolveSibling("." + file.getFileName() + ".tmp");
        try {
            AtomicFile.writeOwnerOnly(file, temporary, content, AtomicFile.Durability.FILE_AND_DIRECTORY);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Verifies the whole file before it unpacks anything. */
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
            channel.position(header.end());
            if (!sha256(in).equals(header.group(2))) {
                throw new IOException(file + " is damaged or incomplete: its checksum is wrong; use another copy");
            }
            channel.position(header.end());
            return unpack(new ZipInputStream(new BufferedInputStream(in)));
        }
    }

    private static BackupArchive unpack(ZipInputStream zip) throws IOException {
        BackupArchive archive = new BackupArchive();
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            String name = entry.getName();
            String mode = archive.modes.getProperty(name, "");
            if (name.equals(MODES)) {
                archive.modes.load(new ByteArrayInputStream(InputLimit.SETTINGS.read(name, zip)));
            } else if (name.matches("(?s)(base|root)/.+")
                    && Path.of(name).normalize().toString().equals(name)
                    && mode.matches("([r-][w-][x-]){3}")) {
                archive.add(name, mode, zip);
            } else {
                throw new IOException("the backup has the invalid entry " + name);
            }
        }
        return archive;
    }

    static String sha256(InputStream in) throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            new DigestInputStream(in, digest).transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime lacks SHA-256", e);
        }
    }
}
