package org.systole.core.model;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.systole.support.CommandLines;

/**
 * What one node has of a file that must be identical on all nodes. A version is a digest of the content.
 *
 * @param needed whether a resource that reads the file could start on this node
 * @param installed the version of the node's file, {@link #MISSING} or {@link #UNKNOWN}
 * @param loaded the version that each resource running on the node has read, or {@link #UNKNOWN}
 * @param command what makes all resources use one version; empty if no resource reads the file
 */
public record SharedFileReport(boolean needed, String installed, SortedMap<String, String> loaded, String command) {
    public static final String MISSING = "missing";
    public static final String UNKNOWN = "unknown";

    public SharedFileReport {
        loaded = Collections.unmodifiableSortedMap(new TreeMap<>(loaded));
    }

    public static String version(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content), 0, 8);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }

    /** Whether the node has a file that it can read. */
    public boolean isReadable() {
        return !installed.equals(MISSING) && !installed.equals(UNKNOWN);
    }

    public SharedFileReport withInstalled(String version) {
        return new SharedFileReport(needed, version, loaded, command);
    }

    /** Only a subcommand of Systole can change the version that the cluster stores. */
    public String applyCommand(String file) {
        return command.startsWith("systole ") ? command : "systole file apply " + CommandLines.quote(file);
    }

    public String encode() {
        String resources = loaded.entrySet().stream()
                .map(resource -> resource.getKey() + "=" + resource.getValue())
                .collect(Collectors.joining(","));
        return needed + "|" + installed + "|" + resources + "|" + command;
    }

    /** Empty for other text, which an operator can store in the same node attribute. */
    public static Optional<SharedFileReport> decode(String text) {
        String[] fields = text.split("\\|", 4);
        if (fields.length < 4) {
            return Optional.empty();
        }
        SortedMap<String, String> loaded = new TreeMap<>();
        for (String resource : fields[2].split(",", -1)) {
            int equals = resource.indexOf('=');
            if (equals > 0) {
                loaded.put(resource.substring(0, equals), resource.substring(equals + 1));
            }
        }
        return Optional.of(new SharedFileReport(Boolean.parseBoolean(fields[0]), fields[1], loaded, fields[3]));
    }
}
