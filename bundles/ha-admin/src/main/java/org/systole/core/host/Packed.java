package org.systole.core.host;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Files as Pacemaker and its clients pack them: by the program {@code bzip2}. */
public final class Packed {
    private static final int LARGEST = 64 << 20;

    private Packed() {}

    /** Whether the content is packed. */
    public static boolean is(byte[] content) {
        return content.length > 3 && content[0] == 'B' && content[1] == 'Z' && content[2] == 'h';
    }

    /** @throws IOException if {@code bzip2} is not there, or fails; the message is a sentence */
    public static byte[] pack(byte[] content) throws IOException {
        return through(content, "bzip2", "-c");
    }

    /** The content as it was before it was packed; what is not packed, as it is. */
    public static byte[] plain(String path, byte[] content) throws IOException {
        try {
            return is(content) ? through(content, "bzip2", "-dc") : content;
        } catch (IOException e) {
            throw new IOException(path + " cannot be unpacked: " + e.getMessage(), e);
        }
    }

    private static byte[] through(byte[] content, String... program) throws IOException {
        Process process = new ProcessBuilder(program)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        CompletableFuture<Void> fed = CompletableFuture.runAsync(() -> feed(process, content));
        try (InputStream out = process.getInputStream()) {
            byte[] result = read(out);
            fed.join();
            if (process.waitFor() != 0) {
                throw new IOException("bzip2 reports corrupt data");
            }
            return result;
        } catch (CompletionException e) {
            throw new IOException("bzip2 reports corrupt data", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the operation was interrupted", e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static byte[] read(InputStream out) throws IOException {
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        byte[] part = new byte[1 << 16];
        for (int n = out.read(part); n >= 0; n = out.read(part)) {
            result.write(part, 0, n);
            if (result.size() > LARGEST) {
                throw new IOException("it is larger than " + (LARGEST >> 20) + " MiB");
            }
        }
        return result.toByteArray();
    }

    private static void feed(Process process, byte[] content) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // it has ended already, and its exit code says why
        }
    }
}
