package org.systole.core.node.history;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.command.AuditTrail.Change;
import org.systole.core.command.AuditTrail.Kept;

/**
 * The changes that were asked for at each node, as far as this one knows them: in {@code var/audit}, a file for each
 * node with a numbered line for each change. Numbers of a node only grow, also when it has lost its files: they begin
 * with the time. Of each node a file is put aside when it is large, in place of the one before. Thread-safe.
 */
public final class AuditFiles {
    private static final long LARGEST = 1L << 20;
    private static final int LONGEST = 2000;
    private static final int PARTS = 7;
    private static final int RECENT = 500;
    private static final String OLDER = ".1";
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    private final Path directory;
    private final NodeId self;

    /** The last lines that were written of each node: others ask for these after every change. */
    private final SortedMap<NodeId, Deque<String>> recent = new TreeMap<>();

    /** The newest number of each node; read from the files when it is asked for. */
    private SortedMap<NodeId, Long> newest;

    /** Own changes that could not be written yet, oldest first. */
    private final Deque<Change> unwritten = new ArrayDeque<>();

    /** @param base the node's directory */
    public AuditFiles(Path base, NodeId self) {
        this.directory = base.resolve("var").resolve("audit");
        this.self = self;
    }

    NodeId self() {
        return self;
    }

    /** Up to which number the changes of each node are known. */
    synchronized SortedMap<NodeId, Long> positions() throws IOException {
        if (newest == null) {
            SortedMap<NodeId, Long> found = new TreeMap<>();
            for (NodeId node : nodes()) {
                List<String> lines = lines(node);
                if (!lines.isEmpty()) {
                    found.put(node, number(lines.get(lines.size() - 1)));
                }
            }
            newest = found;
        }
        return Collections.unmodifiableSortedMap(new TreeMap<>(newest));
    }

    private List<NodeId> nodes() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(f -> f.getFileName().toString())
                    .filter(name -> !name.endsWith(OLDER))
                    .map(name -> new NodeId(URLDecoder.decode(name, StandardCharsets.UTF_8)))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    private Path file(NodeId node) {
        return directory.resolve(URLEncoder.encode(node.value(), StandardCharsets.UTF_8));
    }

    /** Lines that make sense, oldest first; the last one may have been cut off by the end of the machine. */
    private List<String> lines(NodeId node) throws IOException {
        List<String> lines = new ArrayList<>();
        Path file = file(node);
        for (Path one : List.of(file.resolveSibling(file.getFileName() + OLDER), file)) {
            if (Files.exists(one)) {
                new String(Files.readAllBytes(one), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> change(line).isPresent())
                        .forEach(lines::add);
            }
        }
        return lines;
    }

    private static long number(String line) {
        return Long.parseLong(line.substring(0, line.indexOf('\t')));
    }

    /** Writes down what was asked for at this node. */
    synchronized void add(Change change) throws IOException {
        unwritten.add(change);
        if (unwritten.size() > RECENT) {
            unwritten.remove();
        }
        catchUp();
    }

    /** Writes the own changes that an earlier attempt could not, and returns whether there were any. */
    synchronized boolean catchUp() throws IOException {
        boolean any = !unwritten.isEmpty();
        while (!unwritten.isEmpty()) {
            writeOwn(unwritten.element());
            unwritten.remove();
        }
        return any;
    }

    private void writeOwn(Change change) throws IOException {
        long next = Math.max(positions().getOrDefault(self, 0L) + 1, change.at().toEpochMilli());
        String fields = String.join(
                "\t", change.user(), change.way(), change.from(), cut(change.what()), cut(change.outcome()));
        write(self, List.of(next + "\t" + change.at() + "\t" + fields));
    }

    private static String cut(String text) {
        return text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "…";
    }

    private void write(NodeId node, List<String> lines) throws IOException {
        Path file = file(node);
        if (!Files.exists(file)) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else if (Files.size(file) > LARGEST) {
            Files.move(
                    file,
                    file.resolveSibling(file.getFileName() + OLDER),
                    StandardCopyOption.REPLACE_EXISTING,
                    StandardCopyOption.ATOMIC_MOVE);
        }
        // a line that was cut off must not take this one with it
        String text = "\n" + String.join("\n", lines) + "\n";
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        newest.put(node, number(lines.getLast()));
        Deque<String> lately = recent.computeIfAbsent(node, n -> new ArrayDeque<>());
        lately.addAll(lines);
        while (lately.size() > RECENT) {
            lately.remove();
        }
    }

    /**
     * What another node lacks, oldest first, each line with the node it is of.
     *
     * @param known up to which numbers the other one knows
     * @param most characters; the rest is for another time
     */
    synchronized String after(SortedMap<NodeId, Long> known, int most) throws IOException {
        StringBuilder lacking = new StringBuilder();
        for (SortedMap.Entry<NodeId, Long> node : positions().entrySet()) {
            long last = known.getOrDefault(node.getKey(), 0L);
            if (node.getValue() <= last) {
                continue;
            }
            Deque<String> lately = recent.get(node.getKey());
            boolean atHand = lately != null && number(lately.getFirst()) <= last;
            for (String line : atHand ? lately : lines(node.getKey())) {
                if (number(line) > last && lacking.length() < most) {
                    lacking.append(node.getKey()).append('\t').append(line).append('\n');
                }
            }
        }
        return lacking.toString();
    }

    /**
     * Takes in what {@link #after} of another node gave.
     *
     * @return whether anything of it was new
     */
    synchronized boolean take(String lines) throws IOException {
        SortedMap<NodeId, Long> known = new TreeMap<>(positions());
        SortedMap<NodeId, List<String>> news = new TreeMap<>();
        for (String line : lines.split("\n")) {
            String[] parts = line.split("\t", 2);
            if (parts.length == 2 && !parts[0].isBlank() && change(parts[1]).isPresent()) {
                NodeId node = new NodeId(parts[0]);
                if (number(parts[1]) > known.getOrDefault(node, 0L)) {
                    known.put(node, number(parts[1]));
                    news.computeIfAbsent(node, n -> new ArrayList<>()).add(parts[1]);
                }
            }
        }
        for (SortedMap.Entry<NodeId, List<String>> node : news.entrySet()) {
            write(node.getKey(), node.getValue());
        }
        return !news.isEmpty();
    }

    private static Optional<Change> change(String line) {
        String[] parts = line.split("\t", -1);
        if (parts.length != PARTS || !NUMBER.matcher(parts[0]).matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Change(Instant.parse(parts[1]), parts[2], parts[3], parts[4], parts[5], parts[6]));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Everything known, oldest first. */
    synchronized List<Kept> all() throws IOException {
        List<Kept> all = new ArrayList<>();
        for (NodeId node : nodes()) {
            for (String line : lines(node)) {
                change(line).ifPresent(change -> all.add(new Kept(node, change)));
            }
        }
        all.sort(Comparator.comparing(kept -> kept.change().at()));
        return all;
    }
}
