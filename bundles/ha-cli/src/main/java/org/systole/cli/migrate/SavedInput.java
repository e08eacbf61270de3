package org.systole.cli.migrate;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.host.Packed;
import org.systole.policy.simulate.Moment;
import org.systole.support.InputLimit;

/** One scheduler input that Pacemaker has saved. Its CIB always has an {@code execution-date}. */
record SavedInput(Position position, Element cib) {
    private static final Pattern NAME = Pattern.compile("pe-(input|warn|error)-\\d{1,10}(\\.(bz2|raw|xml))?");
    private static final String SUBJECT = "the file";

    /**
     * An input's place in the cluster's history. The numbers in the names cannot order it: there are three series on
     * each node, and they wrap around.
     *
     * @param version the counters of the CIB, which order the inputs of one second
     */
    record Position(String name, Instant time, List<Long> version) implements Comparable<Position> {
        private static final Comparator<Position> ORDER = Comparator.comparing(Position::time)
                .thenComparing(position -> position.version.toArray(Long[]::new), Arrays::compare)
                .thenComparingInt(position -> position.name.length())
                .thenComparing(Position::name);

        @Override
        public int compareTo(Position other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * The inputs in a directory and below it, and the subdirectories that cannot be read. An entry of the directory
     * may be a link to another one, such as a node's. Links further down are not followed.
     */
    static List<Path> find(Path directory) throws IOException {
        List<Path> found = below(directory);
        List<Path> searched = new ArrayList<>(List.of(directory.toRealPath()));
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.filter(Files::isDirectory).sorted().toList()) {
                Path target = entry.toRealPath();
                if (!found.contains(entry)
                        && searched.stream().noneMatch(other -> other.startsWith(target) || target.startsWith(other))) {
                    searched.add(target);
                    below(target).forEach(file -> found.add(entry.resolve(target.relativize(file))));
                }
            }
        }
        found.sort(Comparator.naturalOrder());
        return found;
    }

    private static List<Path> below(Path directory) throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (NAME.matcher(file.getFileName().toString()).matches()) {
                    found.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (file.equals(directory)) {
                    throw failure;
                }
                found.add(file);
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }

    /** The exception's message names neither the file nor anything in it. */
    static SavedInput read(Path file, String name) throws IOException {
        try {
            Element cib = parse(
                    Xml.text(Packed.plain(SUBJECT, content(file, InputLimit.CONFIGURATION), InputLimit.CONFIGURATION)));
            Instant time =
                    Moment.of(cib, Files.getLastModifiedTime(file).toInstant()).now();
            List<Long> version = Stream.of("admin_epoch", "epoch", "num_updates")
                    .map(counter -> cib.attribute(counter, ""))
                    .map(counter -> counter.matches("\\d{1,18}") ? Long.parseLong(counter) : 0)
                    .toList();
            return new SavedInput(
                    new Position(name, Instant.ofEpochSecond(time.getEpochSecond()), version),
                    cib.with("execution-date", String.valueOf(time.getEpochSecond())));
        } catch (FileSystemException e) {
            throw new IOException(describe(e), e);
        }
    }

    /** Reading a pipe or a device could block. */
    static byte[] content(Path file, InputLimit limit) throws IOException {
        if (!Files.isReadable(file) && !Files.notExists(file)) {
            throw new AccessDeniedException(file.toString());
        }
        if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
            throw new IOException("it is not a regular file");
        }
        try (var in = Files.newInputStream(file)) {
            return limit.read(SUBJECT, in);
        }
    }

    static String describe(IOException failure) {
        if (failure instanceof AccessDeniedException) {
            return "permission denied; run the command as root, or as a member of the group haclient";
        }
        if (failure instanceof NoSuchFileException) {
            return "it does not exist";
        }
        return failure instanceof FileSystemException system ? system.getReason() + "" : failure.getMessage();
    }

    private static Element parse(String text) throws IOException {
        Optional<String> excess = Xml.tooLargeForNode(SUBJECT, text);
        if (excess.isPresent()) {
            throw new IOException(excess.get());
        }
        try {
            Element cib = Xml.parse(SUBJECT, text);
            if (!cib.name().equals("cib") || cib.child("configuration").isEmpty()) {
                throw new IOException("the file is not a CIB");
            }
            return cib;
        } catch (Xml.Malformed e) {
            // The parser's message may quote a part of a secret.
            throw new IOException("the file is empty, truncated or not well-formed XML", e);
        }
    }
}
