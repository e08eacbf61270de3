package org.systole.core.command;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import org.systole.api.model.NodeId;

/** What nodes have to tell when somebody is asked for help: logs, settings, threads, plans, without secrets. */
public interface NodeReports {
    /** Nobody has anything: no node runs. */
    NodeReports NONE = new NodeReports() {
        @Override
        public SortedMap<NodeId, CompletableFuture<Part>> ask(Set<NodeId> nodes, Wanted wanted) {
            return new TreeMap<>();
        }

        @Override
        public UnaryOperator<String> masking() {
            return UnaryOperator.identity();
        }
    };

    /** Asks all of them at once. Each result completes normally, at the latest when that node's time is up. */
    SortedMap<NodeId, CompletableFuture<Part>> ask(Set<NodeId> nodes, Wanted wanted);

    /** Masks the secrets that the node knows now, and those that stand beside their names. */
    UnaryOperator<String> masking();

    /**
     * What is asked for.
     *
     * @param largest bytes that the part of one node may have
     */
    record Wanted(Instant from, Instant to, int largest) {
        public Wanted {
            if (to.isBefore(from) || largest < 1) {
                throw new IllegalArgumentException(from + " to " + to + ", at most " + largest + " bytes");
            }
        }
    }

    /**
     * What a node has sent.
     *
     * @param trouble why some or all files are missing; empty if none is
     */
    record Part(List<PackedFile> files, String trouble) {
        public Part {
            files = List.copyOf(files);
            Objects.requireNonNull(trouble);
        }
    }

    /**
     * A file, packed as {@code gzip} does.
     *
     * @param name its path below the node's folder
     * @param at when it was written, in seconds since the epoch
     */
    record PackedFile(String name, long at, byte[] packed) {
        private static final int LARGEST = 64 << 20;

        /** Packs a content. */
        public static PackedFile of(String name, long at, byte[] content) {
            ByteArrayOutputStream packed = new ByteArrayOutputStream(content.length / 8 + 64);
            try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
                out.write(content);
            } catch (IOException e) {
                throw new UncheckedIOException(e); // memory does not fail so
            }
            return new PackedFile(name, at, packed.toByteArray());
        }

        /**
         * The content as it was.
         *
         * @throws IOException if it came damaged; the message is a sentence
         */
        public byte[] content() throws IOException {
            try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
                byte[] content = in.readNBytes(LARGEST);
                if (in.read() >= 0) {
                    throw new IOException(name + " is larger than " + (LARGEST >> 20) + " MiB");
                }
                return content;
            } catch (EOFException | ZipException e) {
                throw new IOException(name + " is corrupt", e);
            }
        }
    }
}
