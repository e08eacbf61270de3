package org.systole.launcher.log;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.systole.support.SecretRule;

/** Formats one line per event: local time, level, the logger's last name, the message; a stack trace below. */
final class LineLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1L;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS");

    private final transient LogSink sink;
    private final int kept;
    private volatile int threshold;
    private volatile int shown;
    private final String shortName;

    /**
     * @param shown from this level on lines go everywhere
     * @param kept from this level on they go to the file
     */
    LineLogger(String name, Level shown, Level kept, LogSink sink) {
        this.name = name;
        this.kept = kept.toInt();
        this.sink = sink;
        this.shortName = name.substring(name.lastIndexOf('.') + 1);
        showFrom(shown);
    }

    void showFrom(Level level) {
        shown = level.toInt();
        threshold = Math.min(level.toInt(), kept);
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return null;
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level, Marker marker, String pattern, Object[] arguments, Throwable throwable) {
        StringBuilder line = new StringBuilder(160)
                .append(level.toInt() == Level.INFO.toInt() || level == Level.WARN ? "  " : " ")
                .append(level)
                .append(' ')
                .append(shortName)
                .append(": ")
                .append(MessageFormatter.basicArrayFormat(pattern, arguments));
        if (throwable != null) {
            StringWriter trace = new StringWriter();
            throwable.printStackTrace(new PrintWriter(trace));
            line.append(System.lineSeparator()).append(trace.toString().stripTrailing());
        }
        sink.write(now(), SecretRule.masked(line.toString()), level.toInt() < shown);
    }

    /** Local time, as lines begin with it. */
    static String now() {
        return TIME.format(LocalDateTime.now());
    }

    @Override
    public boolean isTraceEnabled() {
        return threshold <= Level.TRACE.toInt();
    }

    @Override
    public boolean isDebugEnabled() {
        return threshold <= Level.DEBUG.toInt();
    }

    @Override
    public boolean isInfoEnabled() {
        return threshold <= Level.INFO.toInt();
    }

    @Override
    public boolean isWarnEnabled() {
        return threshold <= Level.WARN.toInt();
    }

    @Override
    public boolean isErrorEnabled() {
        return true;
    }
}
