package org.systole.core.command.service;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import org.systole.core.command.session.Terminal;
import org.systole.core.plugin.PluginJar;
import org.systole.core.request.Caller;
import org.systole.support.TrustedWriters;

/** The caller of an installation from {@code deploy/cluster}: it supplies one jar, and keeps the error messages. */
final class InboxTerminal implements Terminal {
    private final Caller caller;
    private final Path jar;
    private final TrustedWriters writers;
    private final StringBuilder errors = new StringBuilder();

    InboxTerminal(Caller caller, Path jar, TrustedWriters writers) {
        this.caller = caller;
        this.writers = writers;
        this.jar = jar;
    }

    String errors() {
        return errors.toString().replaceAll("(?m)^systole: ", "").strip().replaceFirst("\\.$", "");
    }

    @Override
    public Caller caller() {
        return caller;
    }

    @Override
    public String way() {
        return "inbox";
    }

    @Override
    public void out(String text) {
        // The audit log has the outcome.
    }

    @Override
    public void err(String text) {
        errors.append(text);
    }

    /** One byte more than the limit is enough for the command to refuse the jar. */
    @Override
    public byte[] read(String path) throws IOException {
        if (!Files.isRegularFile(jar, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(path + " is not a regular file; copy the jar itself");
        }
        Optional<String> violation = writers.violation(jar);
        if (violation.isPresent()) {
            throw new IOException(path + " is not installed, because " + violation.get());
        }
        try (InputStream in = Files.newInputStream(jar, LinkOption.NOFOLLOW_LINKS)) {
            return in.readNBytes(PluginJar.MAX_BYTES + 1);
        }
    }

    @Override
    public void write(String path, byte[] content) throws IOException {
        throw new IOException("Files cannot be written from the inbox.");
    }

    @Override
    public void again(long millis) {
        // An installation is not a live display.
    }
}
