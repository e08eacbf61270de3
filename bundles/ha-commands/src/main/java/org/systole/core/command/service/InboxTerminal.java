package org.systole.core.command.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.systole.core.command.session.Terminal;
import org.systole.core.request.Caller;
import org.systole.support.TrustedWriters;

/** The caller of an installation from {@code deploy/cluster}: it supplies the files, and keeps the error messages. */
final class InboxTerminal implements Terminal {
    private final Caller caller;
    private final TrustedWriters writers;
    private final StringBuilder errors = new StringBuilder();

    InboxTerminal(Caller caller, TrustedWriters writers) {
        this.caller = caller;
        this.writers = writers;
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

    @Override
    public byte[] read(String path) throws IOException {
        throw new IOException("Only plug-ins can be read from the inbox.");
    }

    /** The inbox has renamed the file for the time of its installation. */
    @Override
    public Input open(String path) throws IOException {
        Path jar = Path.of(path + PluginInbox.INSTALLING);
        if (!Files.isRegularFile(jar, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(path + " is not a regular file; copy the jar itself");
        }
        Optional<String> violation = writers.violation(jar);
        if (violation.isPresent()) {
            throw new IOException(path + " is not installed, because " + violation.get());
        }
        OptionalLong size = OptionalLong.of(Files.size(jar));
        return new Input(Files.newInputStream(jar, LinkOption.NOFOLLOW_LINKS), size);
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
