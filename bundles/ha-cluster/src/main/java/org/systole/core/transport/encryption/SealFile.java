package org.systole.core.transport.encryption;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.support.ReservedFile;

/**
 * Epochs in {@code var/seal-epochs}, one {@code SENDER EPOCH} per line. An own epoch is at least the wall clock's
 * milliseconds, so that a node that lost its disk is still newer than its former lives. Losing this file costs the
 * protection against messages recorded before this process started, nothing else; so
 * a file that cannot be written is reported once.
 */
public final class SealFile implements SealMemory {
    private static final Logger log = LoggerFactory.getLogger(SealFile.class);
    private static final String OWN = "own";

    /** Version 0.3.0 starts in wire format 2 only if this equals the own epoch. A downgrade needs it as it was. */
    private static final String CURRENT_FORMAT = "wire-format-2";

    private static final int RESERVED_BYTES = 4096;

    /** The instance of a closed channel may still be writing when the next one reads. */
    private static final Object FILE_LOCK = new Object();

    private final Path file;
    private final ReservedFile stored;
    private final Map<String, Long> epochs = new TreeMap<>();
    private final Executor writer;
    private boolean reported;

    public SealFile(Path file) {
        this(file, Runnable::run);
    }

    /** The executor writes what is learned from the network, so that a hanging disk does not stop reception. */
    public SealFile(Path file, Executor writer) {
        this.file = file;
        this.stored = new ReservedFile(file, RESERVED_BYTES);
        this.writer = writer;
        synchronized (FILE_LOCK) {
            load();
        }
    }

    @Override
    public long nextOwnEpoch() {
        long epoch;
        synchronized (this) {
            epoch = Math.max(System.currentTimeMillis(), newestEpoch(OWN) + 1);
            setOwnEpoch(epoch);
        }
        write();
        return epoch;
    }

    @Override
    public void rememberOwnEpoch(long epoch) {
        setOwnEpoch(epoch);
        writer.execute(this::write);
    }

    private synchronized void setOwnEpoch(long epoch) {
        long newest = Math.max(epoch, newestEpoch(OWN));
        if (newestEpoch(CURRENT_FORMAT) == newestEpoch(OWN)) {
            epochs.put(CURRENT_FORMAT, newest);
        }
        epochs.put(OWN, newest);
    }

    @Override
    public synchronized long newestEpoch(String sender) {
        return epochs.getOrDefault(sender, Long.MIN_VALUE);
    }

    @Override
    public void rememberEpoch(String sender, long epoch) {
        synchronized (this) {
            epochs.put(sender, epoch);
        }
        writer.execute(this::write);
    }

    private synchronized String content() {
        StringBuilder text = new StringBuilder();
        epochs.forEach(
                (key, value) -> text.append(key).append(' ').append(value).append('\n'));
        return text.toString();
    }

    private void write() {
        synchronized (FILE_LOCK) {
            try {
                Files.createDirectories(file.toAbsolutePath().getParent());
                stored.writeText(content());
            } catch (IOException e) {
                report("cannot be written", e);
            }
        }
    }

    private void load() {
        try {
            for (String line : stored.readText().orElse("").lines().toList()) {
                String[] words = line.split(" ");
                if (words.length == 2 && words[1].matches("-?[0-9]{1,18}")) {
                    epochs.put(words[0], Long.parseLong(words[1]));
                }
            }
        } catch (IOException e) {
            report("cannot be read", e);
        }
    }

    private void report(String what, IOException e) {
        if (!reported) {
            reported = true;
            log.warn(
                    "SY-1117 {} {} ({}): messages recorded before this start could be replayed to this node",
                    file,
                    what,
                    e);
        }
    }
}
