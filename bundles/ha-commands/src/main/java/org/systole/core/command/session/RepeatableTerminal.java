package org.systole.core.command.session;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.systole.core.request.Caller;

/** A terminal for several runs of one command. It reads each file, the standard input and a password only once. */
public final class RepeatableTerminal implements Terminal {
    private static final int MAX_PIPE_BYTES = 16 << 20;

    private final Terminal terminal;
    private final boolean silent;
    private final Map<String, byte[]> contents = new HashMap<>();
    private final Map<String, IOException> failures = new HashMap<>();

    public RepeatableTerminal(Terminal terminal) {
        this(terminal, false);
    }

    /** @param silent whether to discard what is printed */
    RepeatableTerminal(Terminal terminal, boolean silent) {
        this.terminal = terminal;
        this.silent = silent;
    }

    @Override
    public Caller caller() {
        return terminal.caller();
    }

    @Override
    public String way() {
        return terminal.way();
    }

    @Override
    public String from() {
        return terminal.from();
    }

    @Override
    public void out(String text) {
        if (!silent) {
            terminal.out(text);
        }
    }

    @Override
    public void err(String text) {
        if (!silent) {
            terminal.err(text);
        }
    }

    @Override
    public void remark(String text) {
        if (!silent) {
            terminal.remark(text);
        }
    }

    @Override
    public byte[] read(String path) throws IOException {
        if (failures.containsKey(path)) {
            throw failures.get(path);
        }
        if (!contents.containsKey(path)) {
            try {
                contents.put(path, terminal.read(path));
            } catch (IOException e) {
                failures.put(path, e);
                throw e;
            }
        }
        return contents.get(path);
    }

    @Override
    public byte[] read(String path, Duration limit) throws IOException {
        return terminal.read(path, limit);
    }

    /** Only a pipe is kept in memory. */
    @Override
    public Input open(String path) throws IOException {
        if (!contents.containsKey(path) && !failures.containsKey(path)) {
            Input input = terminal.open(path);
            if (input.size().isPresent()) {
                return input;
            }
            try (InputStream content = input.content()) {
                contents.put(path, content.readNBytes(MAX_PIPE_BYTES + 1));
            }
            if (contents.get(path).length > MAX_PIPE_BYTES) {
                failures.put(path, new IOException("With --expect, a pipe may supply 16 MiB; name a file instead."));
            }
        }
        return Terminal.super.open(path);
    }

    @Override
    public boolean isConnected() {
        return terminal.isConnected();
    }

    @Override
    public void write(String path, byte[] content) throws IOException {
        terminal.write(path, content);
    }

    @Override
    public String place(String path) {
        return terminal.place(path);
    }

    @Override
    public void again(long millis) {
        terminal.again(millis);
    }
}
