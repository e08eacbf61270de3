package org.systole.core.command.service;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.core.command.session.Terminal;
import org.systole.core.request.Caller;
import org.systole.support.AtomicFile;
import org.systole.support.AtomicFile.Durability;

/**
 * A caller inside this process: its output is kept. Its files are what it gives as input, and the archives that the
 * node keeps for it.
 */
final class CapturedTerminal implements Terminal {
    private static final Pattern ARCHIVE = Pattern.compile("\\w[\\w.-]*\\.tar\\.(gz|bz2)");
    private static final Set<PosixFilePermission> OWNER = PosixFilePermissions.fromString("rwx------");
    private static final int KEPT = 5;

    private final Caller caller;
    private final String way;
    private final String from;
    private final String input;
    private final Path archives;
    private final StringBuilder output = new StringBuilder();
    private final StringBuilder errors = new StringBuilder();
    private Optional<Path> upload = Optional.empty();

    /** @param archives the directory for those that are asked for by name */
    CapturedTerminal(Caller caller, String way, String from, String input, Path archives) {
        this.caller = caller;
        this.from = from;
        this.way = way;
        this.input = input;
        this.archives = archives;
    }

    /** Makes this the file that the command opens. */
    void supply(Path file) {
        upload = Optional.of(file);
    }

    @Override
    public Input open(String path) throws IOException {
        if (upload.isEmpty()) {
            return Terminal.super.open(path);
        }
        OptionalLong size = OptionalLong.of(Files.size(upload.get()));
        return new Input(Files.newInputStream(upload.get()), size);
    }

    String output() {
        return output.toString();
    }

    String errors() {
        return errors.toString();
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
    public String from() {
        return from;
    }

    @Override
    public void out(String text) {
        output.append(text);
    }

    @Override
    public void err(String text) {
        errors.append(text);
    }

    /** Whoever calls from here wants to read what was done. */
    @Override
    public void remark(String text) {
        out(text);
    }

    @Override
    public byte[] read(String path) throws IOException {
        if ((path.equals("-") || path.equals(PASSWORD)) && !input.isEmpty()) {
            return input.getBytes(StandardCharsets.UTF_8);
        }
        throw new IOException("Files cannot be read over " + way
                + "; pass the XML with --xml-text, or read - and use the operation execute.");
    }

    @Override
    public void write(String path, byte[] content) throws IOException {
        if (!ARCHIVE.matcher(path).matches() || !caller.administrator()) {
            throw new IOException("Files cannot be written over " + way + "; use the command's output instead.");
        }
        Files.createDirectories(archives, PosixFilePermissions.asFileAttribute(OWNER));
        forgetOld();
        AtomicFile.writeOwnerOnly(archives.resolve(path), archives.resolve(path + ".new"), content, Durability.NONE);
    }

    /** A few are kept, as nobody else tidies up here. */
    private void forgetOld() throws IOException {
        List<Path> all;
        try (Stream<Path> files = Files.list(archives)) {
            all = files.sorted(Comparator.comparing((Path f) -> f.toFile().lastModified()))
                    .toList();
        }
        for (Path old : all.subList(0, Math.max(0, all.size() + 1 - KEPT))) {
            Files.delete(old);
        }
    }

    @Override
    public String place(String path) {
        return archives.resolve(path).toString();
    }

    @Override
    public void again(long millis) {
        // whoever wants it again asks again
    }
}
