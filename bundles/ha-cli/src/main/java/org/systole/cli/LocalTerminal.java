package org.systole.cli;

import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.core.command.session.FolderView;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.socket.Frame;
import org.systole.core.request.Caller;

/** The terminal and the files of whoever started this process. */
final class LocalTerminal implements Terminal, FolderView {
    private static final int PART_BYTES = 1 << 18;

    private InputStream opened = InputStream.nullInputStream();
    private final OutputStream out;
    private final OutputStream err;
    private final InputStream in;
    private long again = -1;

    /** Before the umask is applied. An existing file keeps its mode. */
    private String newFileMode = "rw-------";

    LocalTerminal(InputStream in, OutputStream out, OutputStream err) {
        this.in = in;
        this.out = out;
        this.err = err;
    }

    /**
     * The process's own: unbuffered output, and the buffered input, because a bare {@code FileInputStream} asks for the
     * position before it reads all, which a pipe does not have.
     */
    static LocalTerminal ofProcess() {
        return new LocalTerminal(
                System.in, new FileOutputStream(FileDescriptor.out), new FileOutputStream(FileDescriptor.err));
    }

    /** What may be done with a file the system decides, not what is written in it. */
    @Override
    public Caller caller() {
        return Caller.administrator(System.getProperty("user.name", "unknown"));
    }

    @Override
    public String way() {
        return "file";
    }

    @Override
    public void out(String text) {
        out(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void err(String text) {
        err(text.getBytes(StandardCharsets.UTF_8));
    }

    void out(byte[] bytes) {
        print(out, bytes);
    }

    void err(byte[] bytes) {
        print(err, bytes);
    }

    private static void print(OutputStream to, byte[] bytes) {
        try {
            to.write(bytes);
            to.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public byte[] read(String path) throws IOException {
        if (path.equals(SCREEN)) {
            return new byte[System.console() == null ? 0 : 1];
        }
        if (path.equals(PASSWORD) && System.console() != null) {
            return password(System.console());
        }
        if (path.equals("-") || path.equals(PASSWORD)) {
            return limited(in.readNBytes(Frame.MAX_FILE + 1), "the standard input");
        }
        if (path.equals(MORE)) {
            return opened.readNBytes(PART_BYTES);
        }
        if (path.startsWith(OPEN)) {
            return openForParts(path.substring(OPEN.length())).getBytes(StandardCharsets.US_ASCII);
        }
        try (InputStream stream = stream(path)) {
            return limited(stream.readNBytes(Frame.MAX_FILE + 1), path);
        }
    }

    /** Returns the size of a regular file. */
    private String openForParts(String path) throws IOException {
        if (!opened.equals(in)) {
            opened.close();
        }
        opened = path.equals("-") ? in : stream(path);
        return !path.equals("-") && Files.isRegularFile(Path.of(path)) ? String.valueOf(Files.size(Path.of(path))) : "";
    }

    private InputStream stream(String path) throws IOException {
        Path file = Path.of(path);
        try {
            if (Files.isDirectory(file)) {
                throw new IOException(path + " is a directory, not a file.");
            }
            return Files.newInputStream(file);
        } catch (NoSuchFileException e) {
            throw new IOException("File not found: " + path + ".", e);
        } catch (AccessDeniedException e) {
            throw new IOException("Cannot read " + path + ": permission denied for user " + user() + ".", e);
        }
    }

    /** Typed twice, and not shown. */
    private static byte[] password(Console console) throws IOException {
        String typed = String.valueOf(console.readPassword("Password: "));
        if (!typed.equals(String.valueOf(console.readPassword("Repeat password: ")))) {
            throw new IOException("The passwords do not match.");
        }
        return typed.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public List<String> list(String directory) throws IOException {
        try (Stream<Path> files = Files.list(Path.of(directory))) {
            return files.filter(Files::isRegularFile)
                    .map(f -> f.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (NoSuchFileException | NotDirectoryException e) {
            throw new IOException("Directory not found: " + directory + ".", e);
        } catch (AccessDeniedException e) {
            throw new IOException(
                    "Cannot read directory " + directory + ": permission denied for user " + user() + ".", e);
        }
    }

    private static byte[] limited(byte[] bytes, String name) throws IOException {
        if (bytes.length > Frame.MAX_FILE) {
            throw new IOException(name + " exceeds the input limit of " + (Frame.MAX_FILE >> 20) + " MiB.");
        }
        return bytes;
    }

    /** For {@code crm_mon}, whose files never hold a secret, and are read by web servers. */
    void createPublicFiles() {
        newFileMode = "rw-rw-rw-";
    }

    @Override
    public void write(String path, byte[] content) throws IOException {
        if (path.equals("-")) {
            out(content);
            return;
        }
        try {
            try (OutputStream file = Channels.newOutputStream(Files.newByteChannel(
                    Path.of(path),
                    Set.of(StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(newFileMode))))) {
                file.write(content);
            }
        } catch (NoSuchFileException e) {
            throw new IOException("The directory of " + path + " does not exist.", e);
        } catch (AccessDeniedException e) {
            throw new IOException("Cannot write " + path + ": permission denied for user " + user() + ".", e);
        }
    }

    @Override
    public void again(long millis) {
        again = millis;
    }

    /** The wait asked for since the last call of this, or -1. */
    long takeAgain() {
        long asked = again;
        again = -1;
        return asked;
    }
}
