package org.systole.core.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import org.systole.support.DaemonThreads;
import org.systole.support.InputLimit;

/** Files as Pacemaker and its clients pack them: by the program {@code bzip2}. */
public final class Packed {
    /** A small request can unpack to the whole limit, so the requests take turns. */
    private static final Semaphore UNPACKING = new Semaphore(1, true);

    private Packed() {}

    /** Whether the content is packed. */
    public static boolean is(byte[] content) {
        return content.length > 3 && content[0] == 'B' && content[1] == 'Z' && content[2] == 'h';
    }

    /** @throws IOException if {@code bzip2} is not there, or fails; the message is a sentence */
    public static byte[] pack(byte[] content) throws IOException {
        return through(content, InputLimit.STORED_PLAN, "bzip2", "-c");
    }

    /** As {@link #plain(String, byte[], InputLimit)}, for a file that a node has stored. */
    public static byte[] plain(String path, byte[] content) throws IOException {
        return plain(path, content, InputLimit.STORED_PLAN);
    }

    /** The content as it was before it was packed; what is not packed, as it is. Unpacking ends at the limit. */
    public static byte[] plain(String path, byte[] content, InputLimit limit) throws IOException {
        if (!is(content)) {
            return content;
        }
        UNPACKING.acquireUninterruptibly();
        try {
            return through(content, limit, "bzip2", "-dc");
        } catch (IOException e) {
            throw new IOException(path + " cannot be unpacked: " + e.getMessage(), e);
        } finally {
            UNPACKING.release();
        }
    }

    private static byte[] through(byte[] content, InputLimit limit, String... program) throws IOException {
        Process process = new ProcessBuilder(program)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        CompletableFuture<Void> fed =
                CompletableFuture.runAsync(() -> feed(process, content), DaemonThreads.perTask("systole-unpack"));
        try (InputStream out = process.getInputStream()) {
            byte[] result = limit.read("its content", out);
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

    private static void feed(Process process, byte[] content) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // it has ended already, and its exit code says why
        }
    }
}
