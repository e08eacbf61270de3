package org.systole.core.report;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The lines of a log that are of a time. Lines begin with local time, or with UTC where a {@code T} stands in it; what
 * has no time belongs to the line above. Of too many the newest stay.
 */
final class LogExcerpt {
    private static final Pattern TIMED =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d[ T]\\d\\d:\\d\\d:\\d\\d.*", Pattern.DOTALL);
    private static final int TIME = "2030-01-31 12:00:00".length();
    private static final int LONGEST_LINE = 64 << 10;

    private final int largest;
    private final String[] local;
    private final String[] universal;
    private final Deque<String> lines = new ArrayDeque<>();
    private long size;
    private long left;
    private boolean within;

    private LogExcerpt(Instant from, Instant to, ZoneId zone, int largest) {
        this.largest = largest;
        DateTimeFormatter form = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");
        this.local = new String[] {form.format(from.atZone(zone)), form.format(to.atZone(zone))};
        this.universal =
                new String[] {form.format(from.atZone(ZoneOffset.UTC)), form.format(to.atZone(ZoneOffset.UTC))};
    }

    /**
     * @param file the log; those set aside before it end in {@code .1}, {@code .2} and so on, the newest first
     * @param largest characters, more or less
     */
    static String of(Path file, Instant from, Instant to, ZoneId zone, int largest) throws IOException {
        LogExcerpt excerpt = new LogExcerpt(from, to, zone, largest);
        for (Path part : parts(file, from)) {
            excerpt.read(part);
        }
        String missing = excerpt.left == 0 ? "" : "(" + excerpt.left + " older lines of this period are omitted)\n";
        StringBuilder text = new StringBuilder((int) excerpt.size + 100).append(missing);
        excerpt.lines.forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }

    /** Oldest first, without those that were written to the end before that time. */
    private static List<Path> parts(Path file, Instant from) throws IOException {
        List<Path> parts = new ArrayList<>();
        Path part = file;
        for (int number = 1; Files.isRegularFile(part); number++) {
            if (Files.getLastModifiedTime(part).toInstant().isBefore(from)) {
                break;
            }
            parts.add(0, part);
            part = file.resolveSibling(file.getFileName() + "." + number);
        }
        return parts;
    }

    private void read(Path part) throws IOException {
        // Whatever is no UTF-8 becomes a sign for that, and fails nothing.
        try (BufferedReader reader =
                new BufferedReader(new InputStreamReader(Files.newInputStream(part), StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                take(line);
            }
        }
    }

    private void take(String line) {
        if (TIMED.matcher(line).matches()) {
            String[] span = line.charAt(10) == 'T' ? universal : local;
            String at = line.substring(0, 10) + " " + line.substring(11, TIME);
            within = at.compareTo(span[0]) >= 0 && at.compareTo(span[1]) <= 0;
        }
        if (!within) {
            return;
        }
        String kept = line.length() > LONGEST_LINE ? line.substring(0, LONGEST_LINE) + " (truncated)" : line;
        lines.add(kept);
        size += kept.length() + 1;
        while (size > largest && lines.size() > 1) {
            size -= lines.remove().length() + 1;
            left++;
        }
    }
}
