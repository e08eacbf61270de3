package org.systole.launcher.log;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** Keeps the newest lines in memory while the log file cannot be written, and writes them when it can. One thread. */
final class LogBacklog {
    private final Output output;
    private final Consumer<String> report;
    private final int limitChars;
    private final Deque<String> lines = new ArrayDeque<>();
    private long chars;
    private long dropped;
    private boolean failing;

    /** Appends all the bytes, or none. */
    interface Output {
        void write(byte[] bytes) throws IOException;
    }

    /** The report is called once for each period in which writes fail. */
    LogBacklog(Output output, int limitChars, Consumer<String> report) {
        this.output = output;
        this.limitChars = limitChars;
        this.report = report;
    }

    void write(String line) {
        lines.add(line);
        chars += line.length();
        flush();
        while (chars > limitChars) {
            chars -= lines.remove().length();
            dropped++;
        }
    }

    boolean isEmpty() {
        return lines.isEmpty() && dropped == 0;
    }

    /** Writes as much as the file takes. */
    void flush() {
        try {
            if (dropped > 0) {
                append(dropped + " log lines were dropped: the log file could not be written");
                dropped = 0;
            }
            while (!lines.isEmpty()) {
                append(lines.element());
                chars -= lines.remove().length();
            }
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                report.accept("SY-1024 Cannot write the log file; the newest messages are kept in memory until that"
                        + " is possible again: " + e.getMessage());
            }
            failing = true;
        }
    }

    private void append(String line) throws IOException {
        output.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
