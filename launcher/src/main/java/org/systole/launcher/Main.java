package org.systole.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.command.words.LocalSubcommands;
import org.systole.core.command.words.Subcommand;
import org.systole.launcher.log.LineLogging;
import org.systole.launcher.log.LineStream;
import org.systole.support.DiskSpace;

/** {@code java -cp lib/* org.systole.launcher.Main HOME [node options]}: one node in the foreground. */
public final class Main {
    private static final Duration FLUSH_LIMIT = Duration.ofSeconds(2);
    private static final long LOG_LIMIT_BYTES = 20L * 1024 * 1024;
    private static final int LOGS_KEPT = 5;

    private static final Logger ERRORS = LoggerFactory.getLogger("stderr");

    private Main() {}

    /** Never returns normally: the process ends through {@link ForegroundProcess}. */
    public static void main(String[] args) throws InterruptedException {
        List<String> words = Arrays.asList(args).subList(1, args.length);
        if (Subcommand.asksForHelp(words)) {
            System.out.print(LocalSubcommands.NODE.help());
            return;
        }
        try {
            run(Options.parse(Path.of(args[0]), words, System.getenv()));
        } catch (Refusal e) {
            LineLogging.sink().write("systole node: " + e.getMessage());
            end(e.code());
        } catch (RuntimeException | Error e) {
            reportFailure(e);
            end(Refusal.SOFTWARE);
        }
    }

    private static void reportFailure(Throwable failure) {
        LoggerFactory.getLogger(Main.class).info("The start failed.", failure);
        LineLogging.sink().write("systole node: the node cannot start: " + failure);
    }

    private static void run(Options options) throws InterruptedException {
        try {
            BaseDirectory base = BaseDirectory.take(options.base());
            logTo(base);
            Thread.setDefaultUncaughtExceptionHandler(new FatalErrorHandler(Main::halt));
            NativeEncoding.problem(System.getProperties())
                    .ifPresent(problem -> LoggerFactory.getLogger(Main.class).warn("SY-1530 {}", problem));
            ForegroundProcess.start(options, base).await();
        } catch (Refusal e) {
            LineLogging.sink().write("systole node: " + e.getMessage());
            end(ExitCodes.of(e.code(), e.getMessage(), options.base()));
        } catch (RuntimeException | Error e) {
            // The framework's threads would keep the process alive.
            reportFailure(e);
            end(ExitCodes.of(Refusal.SOFTWARE, e.toString(), options.base()));
        }
    }

    private static void logTo(BaseDirectory base) throws Refusal {
        Path file = base.resolve("var/log/systole.log");
        try {
            LineLogging.sink().alsoTo(file, LOG_LIMIT_BYTES, LOGS_KEPT);
        } catch (IOException e) {
            if (!DiskSpace.explains(e, file) && !DiskSpace.lacksInodes(base.resolve("var"))) {
                throw new Refusal(Refusal.CANNOT_CREATE, "cannot write the log file: " + e);
            }
        }
        System.setIn(InputStream.nullInputStream()); // a shell among the plug-ins must not read the terminal
        System.setOut(LineStream.printStream(LoggerFactory.getLogger("stdout")::info));
        System.setErr(LineStream.printStream(line -> ERRORS.warn("SY-1912 {}", line)));
    }

    /** The same as {@link #end}, also on a thread that is interrupted. */
    static void halt(int code) {
        try {
            end(code);
        } catch (InterruptedException e) {
            Runtime.getRuntime().halt(code);
        }
    }

    /** Ends the process at once, after the log is written; usable inside a shutdown hook. */
    static void end(int code) throws InterruptedException {
        LineLogging.sink().flush(FLUSH_LIMIT);
        Runtime.getRuntime().halt(code);
    }
}
