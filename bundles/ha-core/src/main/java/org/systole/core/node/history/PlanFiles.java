package org.systole.core.node.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.PlanRecords;
import org.systole.core.command.PlanRecords.Made;
import org.systole.core.host.Packed;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.support.AtomicFile;
import org.systole.support.AtomicFile.Durability;

/**
 * The plans a node has made, in {@code var/plans}: what each was made of, as {@code pe-input-N.bz2}, where a node is
 * fenced {@code pe-warn-N.bz2}; an index with times, causes and actions; and a log in Pacemaker's words. Of one thread
 * at a time, but for reading.
 */
public final class PlanFiles implements NodeServices.Service {
    /** Larger than this all inputs together never are. */
    private static final long LARGEST = 128L << 20;

    private static final long LARGEST_LOG = 8L << 20;
    private static final Pattern NAME = Pattern.compile("pe-(input|warn)-(\\d{1,15})(\\.bz2)?");
    private static final String INDEX = "index";
    private static final int MOST_ACTIONS = 100;

    private final Path directory;
    private final NodeId self;

    /** @param base the node's directory */
    public PlanFiles(Path base, NodeId self) {
        this.directory = base.resolve("var").resolve("plans");
        this.self = self;
    }

    /**
     * Keeps the input of a plan.
     *
     * @param kept how many of its series are kept
     * @return the plan as it is remembered, with the name of its file
     */
    Made keep(Made made, Element input, int kept) throws IOException {
        prepare();
        List<Path> all = inputs();
        long number = all.isEmpty() ? 0 : number(all.get(all.size() - 1)) + 1;
        boolean fences = made.actions().stream().anyMatch(a -> a.startsWith("fence "));
        byte[] text = Xml.print(input).getBytes(StandardCharsets.UTF_8);
        String name = "pe-" + (fences ? "warn" : "input") + "-" + number;
        Made named;
        try {
            text = Packed.pack(text);
            named = named(made, name + ".bz2");
        } catch (IOException e) {
            named = named(made, name); // without bzip2 it is kept as it is
        }
        if (kept != 0) {
            write(directory.resolve(named.input()), text);
        }
        index(named.input() + "\t" + named.at() + "\t0\t" + oneLine(named.cause()) + "\t"
                + String.join(
                        "; ",
                        named.actions()
                                .subList(
                                        0,
                                        Math.min(MOST_ACTIONS, named.actions().size()))));
        prune(kept < 0 ? Integer.MAX_VALUE : kept, fences ? "warn" : "input");
        return named;
    }

    private void prepare() throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }

    private static Made named(Made made, String name) {
        return new Made(made.node(), name, made.at(), made.ended(), made.cause(), made.actions());
    }

    private static String oneLine(String text) {
        return text.replaceAll("[\\t\\n\\r]+", " ");
    }

    /** Nothing of the plan is left to do. */
    void ended(String input, long at) throws IOException {
        index(input + "\t-\t" + at);
    }

    static long number(Path file) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        return name.matches() ? Long.parseLong(name.group(2)) : 0;
    }

    private List<Path> inputs() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(f -> NAME.matcher(f.getFileName().toString()).matches())
                    .sorted(Comparator.comparingLong(PlanFiles::number))
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    private void write(Path file, byte[] content) throws IOException {
        AtomicFile.writeOwnerOnly(file, directory.resolve("new.tmp"), content, Durability.NONE);
    }

    private void index(String line) throws IOException {
        append(directory.resolve(INDEX), line + "\n");
    }

    private static void append(Path file, String text) throws IOException {
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Removes the oldest of a series, and of all while they are too large; the index forgets them with that. */
    private void prune(int kept, String series) throws IOException {
        List<Path> all = new ArrayList<>(inputs());
        List<Path> same = all.stream()
                .filter(f -> f.getFileName().toString().startsWith("pe-" + series))
                .toList();
        List<Path> old = new ArrayList<>(same.subList(0, Math.max(0, same.size() - kept)));
        all.removeAll(old);
        long size = 0;
        for (int i = all.size() - 1; i >= 0; i--) {
            size += Files.size(all.get(i));
            if (size > LARGEST) {
                old.add(all.get(i));
            }
        }
        for (Path file : old) {
            Files.deleteIfExists(file);
        }
        if (!old.isEmpty()) {
            forget(inputs().stream().map(f -> f.getFileName().toString()).toList());
        }
    }

    private void forget(List<String> left) throws IOException {
        StringBuilder index = new StringBuilder();
        Files.readAllLines(directory.resolve(INDEX)).stream()
                .filter(line -> left.contains(line.split("\t", 2)[0]))
                .forEach(line -> index.append(line).append('\n'));
        write(directory.resolve(INDEX), index.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Adds to the log in Pacemaker's words; a long one begins anew, and the one before is kept. */
    void log(String lines) throws IOException {
        prepare();
        Path log = directory.resolve(PlanRecords.LOG);
        if (Files.exists(log) && Files.size(log) > LARGEST_LOG) {
            Files.move(log, directory.resolve(PlanRecords.LOG + ".1"), StandardCopyOption.REPLACE_EXISTING);
        }
        append(log, lines);
    }

    /** What the index remembers, oldest first. */
    String index() {
        return file(INDEX).map(text -> new String(text, StandardCharsets.UTF_8)).orElse("");
    }

    /** A file by its name, if it is one of a plan, or the log. */
    Optional<byte[]> file(String name) {
        if (!NAME.matcher(name).matches() && !name.equals(PlanRecords.LOG) && !name.equals(INDEX)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Files.readAllBytes(directory.resolve(name)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    NodeId self() {
        return self;
    }

    /** What an index says, with lines that make no sense left out. */
    static List<Made> read(NodeId node, String index) {
        Map<String, Made> all = new LinkedHashMap<>();
        index.lines().map(line -> line.split("\t", -1)).forEach(parts -> {
            if (parts.length == 5 && parts[1].matches("\\d{1,15}")) {
                all.put(
                        parts[0],
                        new Made(node, parts[0], Long.parseLong(parts[1]), 0, parts[3], List.of(parts[4].split("; "))));
            } else if (parts.length == 3 && all.containsKey(parts[0]) && parts[2].matches("\\d{1,15}")) {
                Made begun = all.get(parts[0]);
                all.put(
                        parts[0],
                        new Made(node, parts[0], begun.at(), Long.parseLong(parts[2]), begun.cause(), begun.actions()));
            }
        });
        return List.copyOf(all.values());
    }

    @Override
    public void register(NodeServices services) {
        services.onRequest(Dispatch.PLANS, (from, body) -> MergedPlans.answer(this, body));
    }
}
