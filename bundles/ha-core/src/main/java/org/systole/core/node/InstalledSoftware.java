package org.systole.core.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Detects that Java or Systole was replaced on disk while this process runs. */
final class InstalledSoftware {
    private final Map<String, Path> files;
    private final Map<String, String> atStart = new TreeMap<>();

    /** {@code files} has, for each product name, one file that every update replaces. */
    InstalledSoftware(Map<String, Path> files) {
        this.files = Map.copyOf(files);
        files.forEach((name, file) -> atStart.put(name, identity(file)));
    }

    static InstalledSoftware of(Path home) {
        return new InstalledSoftware(Map.of(
                "Java",
                Path.of(System.getProperty("java.home"), "lib/modules"),
                "Systole",
                home.resolve("lib/launcher.jar")));
    }

    /** The sorted names of the products that have changed. */
    List<String> updated() {
        return atStart.keySet().stream()
                .filter(name -> !atStart.get(name).equals(identity(files.get(name))))
                .toList();
    }

    /** Includes the inode, because reproducible builds all have the same modification time. */
    private static String identity(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.fileKey() + " " + attributes.size() + " " + attributes.lastModifiedTime();
        } catch (IOException e) {
            return "unreadable";
        }
    }
}
