package org.systole.testbed.operator;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What the operator did, printed as it happens and kept with the nodes' logs. */
final class Journal {
    private static final int LAST = 12;
    private static final int WIDTH = 240;

    private final PrintStream out;
    private final Path file;
    private final long start = System.nanoTime();
    private final List<String> lines = new ArrayList<>();

    Journal(PrintStream out, Path file) {
        this.out = out;
        this.file = file;
    }

    void note(String text) {
        String line = String.format(Locale.ROOT, "%7.1f %s", (System.nanoTime() - start) / 1e9, text);
        String shown = line.length() > WIDTH ? line.substring(0, WIDTH) + "..." : line;
        lines.add(shown);
        out.println(shown);
        keep(line);
    }

    /** Only into the file. */
    void keep(String text) {
        try {
            Files.writeString(file, text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The last lines. */
    String last() {
        return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST), lines.size()));
    }
}
