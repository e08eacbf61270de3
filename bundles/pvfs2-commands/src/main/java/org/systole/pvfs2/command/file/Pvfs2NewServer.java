package org.systole.pvfs2.command.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.pvfs2.support.Pvfs2Configuration;
import org.systole.pvfs2.support.Pvfs2Configuration.Endpoint;
import org.systole.pvfs2.support.Pvfs2Setting;

/**
 * Writes the lines of one more server into a PVFS2 configuration. Every existing byte stays as it is.
 *
 * @param data the directory of its file data
 * @param metadata the directory of its metadata
 */
public record Pvfs2NewServer(String alias, Endpoint endpoint, Path data, Path metadata) {
    /** {@code pvfs2-genconfig} assigns the numbers below 2^63. Those above suffice for 1023 servers. */
    private static final BigInteger RANGE_SIZE = BigInteger.TWO.pow(52);

    private static final BigInteger LAST_HANDLE = BigInteger.TWO.pow(64).subtract(BigInteger.TWO);

    /**
     * The file with the server.
     *
     * @param lines those that were added; none if the file had the server already
     */
    public record Addition(Pvfs2File file, List<String> lines) {}

    /** The file must be one that the server accepts. */
    public Addition addTo(Pvfs2File file) throws Refusal {
        Pvfs2Configuration settings = file.settings();
        Optional<Pvfs2Setting> existing = settings.alias(alias);
        if (existing.isPresent()) {
            requireSame(settings, existing.get());
            return new Addition(file, List.of());
        }
        requireFree(settings);
        Map<Integer, String> inserted = new TreeMap<>();
        inserted.put(endOf(file, settings, "Aliases"), "Alias " + alias + " " + url());
        for (Pvfs2Configuration fileSystem : settings.fileSystems()) {
            BigInteger first = firstFreeHandle(fileSystem);
            for (String section : sections(fileSystem)) {
                BigInteger last = first.add(RANGE_SIZE).subtract(BigInteger.ONE);
                if (last.compareTo(LAST_HANDLE) > 0) {
                    throw refusal(
                            fileSystem.lines().getFirst().location(),
                            "too few handles are left above the highest range; add the server's lines yourself, with"
                                    + " unused numbers, and run systole pvfs2 setup");
                }
                inserted.put(endOf(file, fileSystem, section), "Range " + alias + " " + first + "-" + last);
                first = first.add(RANGE_SIZE);
            }
        }
        List<String> options = options(settings);
        List<String> added = new ArrayList<>(inserted.values());
        added.addAll(options);
        return new Addition(new Pvfs2File(file.path(), edit(file.content(), inserted, options)), List.copyOf(added));
    }

    private String url() {
        return "tcp://" + endpoint.host() + ":" + endpoint.port();
    }

    private void requireSame(Pvfs2Configuration settings, Pvfs2Setting line) throws Refusal {
        List<Path> own = storage(settings, alias);
        if (!Pvfs2Configuration.tcpEndpoint(line).equals(Optional.of(endpoint))
                || !own.equals(List.of(data, hasSeparateMetadata(settings) ? metadata : data))) {
            throw new Refusal(
                    ExitCode.EXISTS,
                    line.location() + ": the server " + alias + " exists already, at "
                            + line.fields().get(2)
                            + " with the storage " + own + ". Nothing was changed; repeat its address and mount point,"
                            + " or choose another alias.");
        }
    }

    private void requireFree(Pvfs2Configuration settings) throws Refusal {
        for (Pvfs2Setting other : settings.aliases()) {
            if (Pvfs2Configuration.tcpEndpoint(other)
                    .filter(used -> used.host().equalsIgnoreCase(endpoint.host()))
                    .isPresent()) {
                throw refusal(
                        other.location(),
                        other.value() + " has the address " + endpoint.host() + "; give each server one of its own");
            }
            for (Path used : storage(settings, other.value())) {
                for (Path mountPoint : List.of(data.getParent(), metadata.getParent())) {
                    if (used.startsWith(mountPoint) || mountPoint.startsWith(used)) {
                        throw refusal(
                                other.location(),
                                other.value() + " has its storage in " + used + "; choose another mount point than "
                                        + mountPoint);
                    }
                }
            }
        }
        if (!hasSeparateMetadata(settings) && !data.getParent().equals(metadata.getParent())) {
            throw refusal(
                    settings.named("StorageSpace").findFirst().orElseThrow().location(),
                    "with StorageSpace, data and metadata share a directory; omit the metadata disk");
        }
    }

    private static List<Path> storage(Pvfs2Configuration settings, String alias) {
        return settings.storage(alias, Pvfs2Configuration.EMPTY).stream()
                .filter(directory -> directory.matches("\\P{Cntrl}+"))
                .map(directory -> Path.of(directory).normalize())
                .toList();
    }

    /** Early versions of the server know only {@code StorageSpace}. */
    private static boolean hasSeparateMetadata(Pvfs2Configuration settings) {
        return settings.last("StorageSpace").isEmpty()
                || settings.last("DataStorageSpace", "MetadataStorageSpace").isPresent();
    }

    /** A gap between the ranges stays unused, because files may still name the handles of a removed server. */
    private static BigInteger firstFreeHandle(Pvfs2Configuration fileSystem) {
        BigInteger highest = HandleRange.allOf(fileSystem).stream()
                .map(HandleRange::last)
                .max(Comparator.naturalOrder())
                .orElse(BigInteger.ZERO);
        return highest.divide(RANGE_SIZE).add(BigInteger.ONE).multiply(RANGE_SIZE);
    }

    /** Where some servers store only file data, so does the new one. */
    private static List<String> sections(Pvfs2Configuration fileSystem) {
        List<HandleRange> ranges = HandleRange.allOf(fileSystem);
        List<String> withMetadata = ranges.stream()
                .filter(HandleRange::isForMetadata)
                .map(HandleRange::alias)
                .toList();
        return ranges.stream().map(HandleRange::alias).allMatch(withMetadata::contains)
                ? List.of("MetaHandleRanges", "DataHandleRanges")
                : List.of("DataHandleRanges");
    }

    /** The index of the line with the last end tag of such a section. */
    private static int endOf(Pvfs2File file, Pvfs2Configuration part, String section) throws Refusal {
        String location = part.lines().reversed().stream()
                .filter(line -> line.hasName("</" + section + ">"))
                .findFirst()
                .orElseThrow(() -> refusal(file.path(), "there is no section <" + section + "> to add the server to"))
                .location();
        return Integer.parseInt(location.substring(location.lastIndexOf(':') + 1)) - 1;
    }

    private List<String> options(Pvfs2Configuration settings) {
        List<String> lines = new ArrayList<>(List.of("<ServerOptions>", "    Server " + alias));
        if (hasSeparateMetadata(settings)) {
            lines.addAll(List.of("    DataStorageSpace " + data, "    MetadataStorageSpace " + metadata));
        } else {
            lines.add("    StorageSpace " + data);
        }
        lines.addAll(List.of("    LogFile /var/log/pvfs2-" + alias + ".log", "</ServerOptions>"));
        return lines;
    }

    /** The options come last, because a later {@code <Defaults>} would override them. */
    private static byte[] edit(byte[] content, Map<Integer, String> inserted, List<String> options) {
        String text = new String(content, ISO_8859_1); // keeps any byte
        String end = text.contains("\r\n") ? "\r\n" : "\n";
        String[] lines = text.split("(?<=\n)|(?<=\r)(?!\n)", -1);
        StringBuilder edited = new StringBuilder();
        for (int index = 0; index < lines.length; index++) {
            if (inserted.containsKey(index)) {
                edited.append(lines[index - 1].replaceFirst("(?s)[^ \t].*", "") + inserted.get(index) + end);
            }
            edited.append(lines[index]);
        }
        // The empty line also ends a last line that a backslash continues.
        edited.append(text.endsWith("\n") ? end : end + end);
        options.forEach(line -> edited.append(new String(line.getBytes(UTF_8), ISO_8859_1) + end));
        return edited.toString().getBytes(ISO_8859_1);
    }

    private static Refusal refusal(String location, String message) {
        return new Refusal(ExitCode.CONFIGURATION, location + ": " + message + ". Nothing was changed.");
    }
}
