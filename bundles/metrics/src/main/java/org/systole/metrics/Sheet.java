package org.systole.metrics;

import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.OpenMetricsTextFormatWriter;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * What follows from one state of the cluster, as text. It is written and packed once per format, however often it is
 * scraped; what is new at each scrape is put behind it.
 */
final class Sheet {
    private static final byte[] GZIP_HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, 0};
    private static final byte[] END = "# EOF\n".getBytes(StandardCharsets.US_ASCII);

    private final Supplier<List<MetricSnapshot>> families;
    private final Map<Format, Part> parts = new EnumMap<>(Format.class);

    /** The texts that Prometheus reads. */
    enum Format {
        PROMETHEUS(PrometheusTextFormatWriter.create()),
        OPENMETRICS(OpenMetricsTextFormatWriter.create());

        private final ExpositionFormatWriter writer;

        Format(ExpositionFormatWriter writer) {
            this.writer = writer;
        }

        static Format accepted(String accept) {
            return accept.contains("application/openmetrics-text") ? OPENMETRICS : PROMETHEUS;
        }

        String contentType() {
            return writer.getContentType();
        }

        private byte[] text(List<MetricSnapshot> families) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            try {
                writer.write(out, new MetricSnapshots(families));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot write to an in-memory buffer", e);
            }
            return out.toByteArray();
        }
    }

    private record Part(byte[] plain, byte[] packed) {}

    /** @param families asked for when a format is written for the first time */
    Sheet(Supplier<List<MetricSnapshot>> families) {
        this.families = families;
    }

    /** All of it, and the others behind it. */
    byte[] plain(Format format, List<MetricSnapshot> others) {
        byte[] first = part(format).plain();
        byte[] second = format.text(others);
        byte[] all = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, all, first.length, second.length);
        return all;
    }

    /** The same as one gzip member. */
    byte[] packed(Format format, List<MetricSnapshot> others) {
        Part first = part(format);
        byte[] second = format.text(others);
        byte[] packed = deflate(second, true);
        CRC32 sum = new CRC32();
        sum.update(first.plain());
        sum.update(second);
        return ByteBuffer.allocate(GZIP_HEADER.length + first.packed().length + packed.length + 2 * Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(GZIP_HEADER)
                .put(first.packed())
                .put(packed)
                .putInt((int) sum.getValue())
                .putInt(first.plain().length + second.length)
                .array();
    }

    private synchronized Part part(Format format) {
        return parts.computeIfAbsent(format, f -> {
            byte[] text = f.text(families.get());
            byte[] plain = f == Format.OPENMETRICS ? Arrays.copyOf(text, text.length - END.length) : text;
            return new Part(plain, deflate(plain, false));
        });
    }

    /** @param last whether the stream ends here; otherwise another one can follow that knows nothing of this */
    private static byte[] deflate(byte[] text, boolean last) {
        Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
        try {
            deflater.setInput(text);
            if (last) {
                deflater.finish();
            }
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            byte[] buffer = new byte[8192];
            int length;
            do {
                length = deflater.deflate(buffer, 0, buffer.length, last ? Deflater.NO_FLUSH : Deflater.FULL_FLUSH);
                out.write(buffer, 0, length);
            } while (last ? !deflater.finished() : length == buffer.length);
            return out.toByteArray();
        } finally {
            deflater.end();
        }
    }
}
