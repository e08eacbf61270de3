package org.systole.core.command.session;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.OptionalLong;
import org.systole.core.request.Caller;

/**
 * The caller's side of a command: where words go, and the caller's own files, which are read and written with the
 * caller's rights and in the caller's directory. Used by one thread.
 */
public interface Terminal {
    /**
     * The name by which {@link #read} gives a password: without an echo from whoever sits there, else as the standard
     * input.
     */
    String PASSWORD = "-/password";

    /** The name for which {@link #read} returns something only if the standard error is a terminal. */
    String SCREEN = "-/terminal";

    /**
     * Followed by a time limit in seconds, the name for which the caller's process runs its own {@code --check}.
     * {@link #read} returns how that failed, or nothing. With 0, it only fails unless there is such a command.
     */
    String CHECK = "-/check/";

    /** Followed by a path, the name that opens a file for {@link #MORE}. The result is its size, if known. */
    String OPEN = "-/open/";

    /** The name for the next part of the file that was opened last; the result is empty at its end. */
    String MORE = "-/more";

    /**
     * A file that is being read.
     *
     * @param size known only for a file that can be opened again
     */
    record Input(InputStream content, OptionalLong size) {}

    /** Who calls, as the way in has made sure of it. */
    Caller caller();

    /** The name of whoever calls; never empty. */
    default String user() {
        return caller().name();
    }

    /** By which way, such as {@code socket} or {@code jmx}; for the audit. */
    String way();

    /** The address the caller comes from; empty for this node. For the audit. */
    default String from() {
        return "";
    }

    /** Prints to the standard output. */
    void out(String text);

    /** Prints to the standard error. */
    void err(String text);

    /** Says what is for people: on the standard error, as programs read the other. */
    default void remark(String text) {
        err(text);
    }

    /**
     * Content of a file of the caller; {@code -} is the standard input.
     *
     * @throws IOException when there is none, it may not be read, or is larger than 16 MiB; the message is a sentence
     */
    byte[] read(String path) throws IOException;

    /** The same, but disconnects a caller that does not respond within the limit. */
    default byte[] read(String path, Duration limit) throws IOException {
        return read(path);
    }

    /** Like {@link #read}, but without a size limit where the way in can stream. One file is open at a time. */
    default Input open(String path) throws IOException {
        byte[] content = read(path);
        return new Input(new ByteArrayInputStream(content), OptionalLong.of(content.length));
    }

    /** False once the caller is known to be gone. Never blocks. */
    default boolean isConnected() {
        return true;
    }

    /** Writes a file of the caller. */
    void write(String path, byte[] content) throws IOException;

    /** Where people find a file that was written there. */
    default String place(String path) {
        return path;
    }

    /** Asks the caller's side to run the same command again after so many milliseconds, for a live display. */
    void again(long millis);
}
