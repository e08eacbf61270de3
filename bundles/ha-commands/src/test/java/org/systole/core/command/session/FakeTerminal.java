package org.systole.core.command.session;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.systole.core.request.Caller;

/** A terminal in memory: user {@code ana}, who may do everything, with a few files. */
public final class FakeTerminal implements Terminal {
    private final StringBuilder out = new StringBuilder();
    private final StringBuilder err = new StringBuilder();
    private final Map<String, byte[]> written = new TreeMap<>();
    private final Map<String, String> files = new TreeMap<>();
    private long again = -1;
    private boolean connected = true;
    private boolean broken;
    private String way = "test";
    private Caller caller = Caller.administrator("ana");

    /** Somebody else calls. */
    public FakeTerminal by(Caller other) {
        caller = other;
        return this;
    }

    public FakeTerminal through(String other) {
        way = other;
        return this;
    }

    public FakeTerminal file(String path, String content) {
        files.put(path, content);
        return this;
    }

    public String out() {
        return out.toString();
    }

    public String err() {
        return err.toString();
    }

    /** Forgets what was printed. */
    public void clear() {
        out.setLength(0);
        err.setLength(0);
    }

    /** What was written there, which need not be text. */
    public byte[] written(String path) {
        return written.get(path);
    }

    public Map<String, String> files() {
        return files;
    }

    public void disconnect() {
        connected = false;
    }

    /** From now on a write to the standard error fails, as on the socket of a client that has gone. */
    public void breakErrorOutput() {
        broken = true;
    }

    @Override
    public boolean isConnected() {
        return connected;
    }

    public long askedAgain() {
        return again;
    }

    @Override
    public Caller caller() {
        return caller;
    }

    @Override
    public String way() {
        return way;
    }

    @Override
    public void out(String text) {
        out.append(text);
    }

    @Override
    public void err(String text) {
        if (broken) {
            throw new UncheckedIOException(new IOException("Broken pipe"));
        }
        err.append(text);
    }

    @Override
    public byte[] read(String path) throws IOException {
        if (!files.containsKey(path)) {
            throw new IOException("There is no file " + path + ".");
        }
        return files.get(path).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void write(String path, byte[] content) {
        files.put(path, new String(content, StandardCharsets.UTF_8));
        written.put(path, content);
    }

    @Override
    public void again(long millis) {
        again = millis;
    }
}
