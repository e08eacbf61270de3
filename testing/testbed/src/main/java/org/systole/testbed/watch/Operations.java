package org.systole.testbed.watch;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.testbed.Bed;

/** Reads in the nodes' logs what the cluster did with its resources, looking at them aside. Not thread-safe. */
public final class Operations {
    /** The line at an end has its milliseconds, so that it is not kept back as one that comes again. */
    private static final Pattern ENDED = Pattern.compile(
            "^(\\S+ \\S+) (?!.* \\((again at|\\d+ times more))"
                    + ".* (start|stop|promote|demote|reload-agent|migrate_to|migrate_from) (\\S+) ended ",
            Pattern.MULTILINE);

    /** An operation that has ended, and when. */
    public record Operation(String time, String node, String name, String resource) {
        @Override
        public String toString() {
            return name + " " + resource + " on " + node;
        }
    }

    private final Bed bed;
    private final Map<String, Long> read = new TreeMap<>();

    public Operations(Bed bed) {
        this.bed = bed;
    }

    /** What ended since the last call, in the order of time. */
    public List<Operation> news() {
        List<Operation> ended = new ArrayList<>();
        for (String node : bed.nodes()) {
            ended.addAll(in(node, unread(node)));
        }
        ended.sort(java.util.Comparator.comparing(Operation::time));
        return ended;
    }

    private String unread(String node) {
        Path log = bed.inside(node, "/var/lib/systole/var/log/systole.log");
        if (!Files.exists(log)) {
            return "";
        }
        try {
            String before = "";
            if (Files.size(log) < read.getOrDefault(node, 0L)) { // it was set aside meanwhile
                before = unread(node, log.resolveSibling("systole.log.1"));
                read.put(node, 0L);
            }
            return before + unread(node, log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String unread(String node, Path log) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long from = read.getOrDefault(node, 0L);
            byte[] bytes = new byte[(int) (file.length() - from)];
            file.seek(from);
            file.readFully(bytes);
            String text = new String(bytes, StandardCharsets.ISO_8859_1);
            // A line that is being written is read next time.
            int whole = text.lastIndexOf('\n') + 1;
            read.put(node, from + whole);
            return text.substring(0, whole);
        }
    }

    static List<Operation> in(String node, String log) {
        List<Operation> ended = new ArrayList<>();
        Matcher matcher = ENDED.matcher(log);
        while (matcher.find()) {
            ended.add(new Operation(matcher.group(1), node, matcher.group(3), matcher.group(4)));
        }
        return ended;
    }
}
