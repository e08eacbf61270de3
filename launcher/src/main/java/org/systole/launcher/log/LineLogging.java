package org.systole.launcher.log;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.nio.file.Path;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.helpers.BasicMDCAdapter;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Binds SLF4J to {@link LogSink}; found by SLF4J through {@code META-INF/services}. SLF4J makes the one instance, so
 * the sink and the loggers are reached through it: {@code (LineLogging) LoggerFactory.getProvider()} is not public
 * there, hence they are static. The initial levels are those of the environment variable {@code SYSTOLE_LOG}.
 */
public final class LineLogging implements SLF4JServiceProvider {
    private static final LogSink SINK = new LogSink(JournalStream.open(
            new FileOutputStream(FileDescriptor.err), Path.of("/proc/self/fd/2"), System.getenv("JOURNAL_STREAM")));

    private static final Loggers LOGGERS = new Loggers(SINK, initialThreshold());

    private final IMarkerFactory markers = new BasicMarkerFactory();
    private final MDCAdapter context = new BasicMDCAdapter();

    /** The sink of this process. */
    public static LogSink sink() {
        return SINK;
    }

    /** The loggers of this process. */
    public static Loggers loggers() {
        return LOGGERS;
    }

    private static Threshold initialThreshold() {
        String wish = System.getenv().getOrDefault("SYSTOLE_LOG", "");
        try {
            return Threshold.parse(wish);
        } catch (IllegalArgumentException e) {
            SINK.write("SYSTOLE_LOG=" + wish + " is ignored: " + e.getMessage());
            return Threshold.parse("");
        }
    }

    @Override
    public void initialize() {
        // The state is static.
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return LOGGERS;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return context;
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0.99";
    }
}
