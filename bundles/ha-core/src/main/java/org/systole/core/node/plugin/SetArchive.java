package org.systole.core.node.plugin;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Reads the jars and settings in a zip archive. The paths of its entries are never used as paths. */
final class SetArchive {
    private static final int MAX_ENTRIES = 10_000;

    private SetArchive() {}

    /** Takes one file of the set, and limits how much of it is read. */
    interface Receiver {
        /** Takes one entry, which the label names in messages. */
        void accept(String label, String fileName, InputStream content) throws IOException;
    }

    /** The standard input has no name, so there a zip file with jars or settings and without code counts. */
    static boolean isArchive(String fileName, Path file) {
        if (!fileName.equals("-")) {
            return fileName.endsWith(".zip");
        }
        try (ZipFile zip = new ZipFile(file.toFile())) {
            return zip.getEntry(JarFile.MANIFEST_NAME) == null
                    && zip.stream().noneMatch(entry -> entry.getName().endsWith(".class"))
                    && zip.stream().anyMatch(SetArchive::isMember);
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns the names of the entries that are neither jars nor settings, apart from hidden ones. */
    static List<String> read(String archiveName, Path file, Receiver receiver) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            if (zip.size() > MAX_ENTRIES) {
                throw new IOException(archiveName + " has more than " + MAX_ENTRIES + " entries");
            }
            if (zip.stream().noneMatch(SetArchive::isMember)) {
                throw new IOException(archiveName + " contains no file named *.jar or *.cfg");
            }
            List<String> ignored = new ArrayList<>();
            for (ZipEntry entry : zip.stream().toList()) {
                String label = LocalInventory.text(entry.getName()) + " in " + archiveName;
                if (isMember(entry)) {
                    read(zip, entry, label, receiver);
                } else if (!entry.isDirectory() && !isHidden(entry)) {
                    ignored.add(label);
                }
            }
            return ignored;
        } catch (ZipException | IllegalArgumentException e) {
            throw new IOException(archiveName + " is not an intact zip archive: " + e.getMessage(), e);
        }
    }

    private static void read(ZipFile zip, ZipEntry entry, String label, Receiver receiver) throws IOException {
        try (CheckedInputStream content = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            receiver.accept(label, fileName(entry), content);
            if (content.getChecksum().getValue() != entry.getCrc()) {
                throw new ZipException(LocalInventory.text(entry.getName()) + " has the wrong checksum");
            }
        }
    }

    private static String fileName(ZipEntry entry) {
        return entry.getName().replaceFirst("(?s).*[/\\\\]", "");
    }

    private static boolean isHidden(ZipEntry entry) {
        return fileName(entry).startsWith(".");
    }

    private static boolean isMember(ZipEntry entry) {
        return !isHidden(entry) && fileName(entry).matches(".*\\.(jar|cfg)");
    }
}
