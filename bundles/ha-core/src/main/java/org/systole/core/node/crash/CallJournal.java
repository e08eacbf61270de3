package org.systole.core.node.crash;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.status.PluginCrash;

/**
 * Keeps the latest {@link CallReport} in a file of fixed size, which is overwritten in place and never synced. The
 * start script logs its first line when the heap is exhausted. Not thread-safe.
 */
final class CallJournal {
    private static final Logger log = LoggerFactory.getLogger(CallJournal.class);
    private static final int SIZE = 32 * 1024;

    private final Path file;
    private final String boot;
    private CallReport written;
    private boolean warned;

    CallJournal(Path file, String boot) {
        this.file = file;
        this.boot = boot;
    }

    /** What the previous process left. That of an earlier boot is ignored, because a power cut leaves one too. */
    CallReport read() {
        try {
            String[] parts = Files.exists(file)
                    ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8).split("\n", 3)
                    : new String[0];
            return parts.length == 3 && parts[1].equals(boot) ? CallReport.parse(parts[2]) : CallReport.EMPTY;
        } catch (IOException e) {
            warn(e);
            return CallReport.EMPTY;
        }
    }

    void write(CallReport report) {
        if (report.equals(written)) {
            return;
        }
        String calls = report.calls().stream().map(PluginCrash::call).collect(Collectors.joining("; "));
        String summary = "SY-1624 The heap is exhausted. Calls into site plug-ins in progress: "
                + (calls.isEmpty() ? "none" : calls.replaceAll("\\p{Cntrl}", " "));
        byte[] text = (summary + "\n" + boot + "\n" + report.format()).getBytes(StandardCharsets.UTF_8);
        byte[] padded = Arrays.copyOf(text, SIZE);
        Arrays.fill(padded, Math.min(text.length, SIZE), SIZE, (byte) ' ');
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.write(padded);
            written = report;
        } catch (IOException e) {
            warn(e);
        }
    }

    private void warn(IOException e) {
        if (!warned) {
            log.warn("SY-1623 Cannot use {}, so only other nodes notice a crash in a plug-in: {}", file, e.toString());
        }
        warned = true;
    }
}
