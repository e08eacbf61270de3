package org.systole.cli.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.support.InputLimit;

/**
 * Pacemaker's {@code crm_simulate}. A CIB may contain secrets, so each run has a private directory, which is removed
 * afterwards. The program's error messages quote the CIB, and are never returned.
 *
 * @param command the program, by an absolute path or a name on the {@code PATH}, and its leading arguments
 * @param timeout the limit for one run
 */
public record PacemakerSimulator(List<String> command, Duration timeout) {
    private static final Pattern VERSION = Pattern.compile("Pacemaker (\\d+\\.\\d+[\\w.+~-]*)");
    private static final String INPUT = "input.xml";

    private record Result(int exit, String out, String err) {}

    /** Empty if the program is not Pacemaker's, as Systole's command of the same name is not. */
    public Optional<String> version() throws IOException, NoPlanException {
        Matcher version = VERSION.matcher(run("", "--version").out());
        return version.lookingAt() ? Optional.of(version.group(1)) : Optional.empty();
    }

    /** Returns the summary, without a final state. Executing a plan takes far longer than making it. */
    public SimulationOutput plan(Element cib) throws IOException, NoPlanException {
        return SimulationOutput.parse(output(cib, "-R", SimulationOutput.SUMMARY));
    }

    /** Returns what {@code crm_simulate -S} prints. */
    public String simulate(Element cib) throws IOException, NoPlanException {
        return output(cib, "-S", SimulationOutput.FINAL_STATE);
    }

    /** Requires the last section's heading, because a missing summary must not pass for an empty plan. */
    private String output(Element cib, String mode, String lastSection) throws IOException, NoPlanException {
        Result result = run(Xml.print(cib), mode, "-x", INPUT);
        if ((result.out() + result.err()).contains("An invalid transition was produced")) {
            throw new NoPlanException("Pacemaker cannot execute its own plan");
        }
        if (result.exit() != 0) {
            throw new NoPlanException("Pacemaker rejects it with exit code " + result.exit()
                    + "; if a later version wrote it, select that version with --crm-simulate");
        }
        if (!result.out().contains(SimulationOutput.SUMMARY) || !result.out().contains(lastSection)) {
            throw new NoPlanException("Pacemaker printed no plan");
        }
        return result.out();
    }

    private Result run(String input, String... arguments) throws IOException, NoPlanException {
        Path directory = Files.createTempDirectory("systole-replay");
        Thread atExit = new Thread(() -> remove(directory));
        Runtime.getRuntime().addShutdownHook(atExit);
        try {
            Files.writeString(directory.resolve(INPUT), input);
            ProcessBuilder builder = new ProcessBuilder(Stream.concat(command.stream(), Stream.of(arguments))
                            .toList())
                    .directory(directory.toFile())
                    .redirectInput(new File("/dev/null"))
                    .redirectOutput(directory.resolve("out").toFile())
                    .redirectError(directory.resolve("err").toFile());
            builder.environment().keySet().removeIf(name -> name.startsWith("CIB_"));
            // It would otherwise write its working copy next to the cluster's CIB.
            builder.environment().put("CIB_shadow_dir", directory.toString());
            builder.environment().put("LC_ALL", "C");
            return new Result(await(builder.start()), read(directory.resolve("out")), read(directory.resolve("err")));
        } finally {
            remove(directory);
            unregister(atExit);
        }
    }

    private static void unregister(Thread atExit) throws InterruptedIOException {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException exiting) {
            throw new InterruptedIOException("interrupted");
        }
    }

    private int await(Process process) throws IOException, NoPlanException {
        try {
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new NoPlanException(
                        "Pacemaker did not finish within " + timeout.toSeconds() + " s; raise --timeout");
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        }
    }

    private static String read(Path file) throws IOException {
        return new String(InputLimit.CONFIGURATION.read(file), UTF_8);
    }

    /** Pacemaker creates no subdirectories. */
    private static void remove(Path directory) {
        Stream.ofNullable(directory.toFile().listFiles()).flatMap(Stream::of).forEach(File::delete);
        directory.toFile().delete();
    }
}
