package org.systole.launcher.log;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts the syslog priority before each line, so that {@code journalctl -p warning} finds warnings and errors. */
final class JournalStream extends PrintStream {
    private static final Pattern LEVEL = Pattern.compile("[0-9-]+ [0-9:.]+ +([A-Z]+) ");
    private static final Map<String, String> PRIORITIES =
            Map.of("WARN", "<4>", "INFO", "<6>", "DEBUG", "<7>", "TRACE", "<7>");

    /** Also for text without a level, which says why the node cannot start or cannot log. */
    private static final String ERROR = "<3>";

    private JournalStream(OutputStream out) {
        super(out, true, StandardCharsets.UTF_8);
    }

    /**
     * A plain stream, unless the output goes to the journal.
     *
     * @param file where {@code out} leads
     * @param journal {@code JOURNAL_STREAM} or null; a process with redirected output may have inherited it
     */
    static PrintStream open(OutputStream out, Path file, String journal) {
        return journal != null && isJournal(file, journal)
                ? new JournalStream(out)
                : new PrintStream(out, true, StandardCharsets.UTF_8);
    }

    private static boolean isJournal(Path file, String journal) {
        try {
            return journal.equals(Files.getAttribute(file, "unix:dev") + ":" + Files.getAttribute(file, "unix:ino"));
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void println(String text) {
        Matcher level = LEVEL.matcher(text);
        String priority = level.lookingAt() ? PRIORITIES.getOrDefault(level.group(1), ERROR) : ERROR;
        super.println(priority + text.replace("\n", "\n" + priority));
    }
}
