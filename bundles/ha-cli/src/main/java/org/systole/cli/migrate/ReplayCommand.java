package org.systole.cli.migrate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.text.FileText;
import org.systole.cib.Element;
import org.systole.cli.comparison.NoPlanException;
import org.systole.cli.comparison.PacemakerSimulator;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Printout;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.words.Parsed;
import org.systole.core.settings.BadSettings;
import org.systole.core.settings.CorosyncConf;
import org.systole.support.InputLimit;

/** {@code systole migrate replay}: finds the inputs, Pacemaker and {@code corosync.conf}, and prints the report. */
record ReplayCommand(Parsed arguments, Duration timeout, Terminal terminal) {
    private static final String COROSYNC_CONF = "/etc/corosync/corosync.conf";
    /** What {@code systole clients} appends to the names of the files that it replaces. */
    private static final String RENAMED = ".pacemaker";

    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(30);

    private record Pacemaker(PacemakerSimulator simulator, String version) {}

    ExitCode run() {
        try {
            return replay(Path.of(arguments.operands().get(1)));
        } catch (Refusal e) {
            terminal.err("systole migrate: " + printable(e.getMessage()) + "\n");
            return e.code();
        } catch (IOException e) {
            terminal.err("systole migrate: cannot run Pacemaker's crm_simulate in a temporary directory: "
                    + e.getMessage() + "\n");
            return ExitCode.CANNOT_CREATE;
        }
    }

    private ExitCode replay(Path given) throws Refusal, IOException {
        Path directory = directory(given);
        List<Path> files = inputs(directory);
        Optional<Path> conf = corosyncConf(directory);
        Element settings = conf.isPresent() ? parse(conf.get()) : Element.of("corosync");
        Pacemaker pacemaker = findPacemaker();
        String program = pacemaker.simulator().command().get(0);
        print("Comparing with Pacemaker " + pacemaker.version() + " (" + program + ")");
        conf.ifPresent(file -> print("Quorum settings: " + file));

        Replay replay = new Replay(pacemaker.simulator(), new ReplayQuorum(settings));
        CorosyncConf.quorumDifferences(settings).forEach(note -> replay.report().note("corosync.conf", note));
        long reported = System.nanoTime();
        for (int done = 0; done < files.size(); done++) {
            if (System.nanoTime() - reported > PROGRESS_INTERVAL.toNanos()) {
                terminal.remark("Replayed " + done + " of " + files.size() + " inputs\n");
                reported = System.nanoTime();
            }
            replay.add(files.get(done), directory.relativize(files.get(done)).toString());
        }
        replay.report().lines().forEach(this::print);
        if (terminal instanceof Printout printout) {
            Map<String, Object> data = new LinkedHashMap<>();
            data.put("directory", directory);
            data.put("pacemaker", pacemaker.version());
            data.put("crm-simulate", program);
            conf.ifPresent(file -> data.put("corosync-conf", file));
            data.putAll(replay.report().data());
            printout.data("replay", data);
        }
        return replay.report().exitCode(arguments.has("strict"));
    }

    private static Path directory(Path given) throws Refusal {
        try {
            Path directory = given.toRealPath();
            if (!Files.isDirectory(directory)) {
                throw new IOException("it is not a directory");
            }
            return directory;
        } catch (IOException e) {
            throw unreadable(given, e);
        }
    }

    private static List<Path> inputs(Path directory) throws Refusal {
        try {
            List<Path> files = SavedInput.find(directory);
            if (files.isEmpty()) {
                throw new Refusal(
                        ExitCode.NO_INPUT,
                        directory + " has no file named pe-input-N, pe-warn-N or pe-error-N; Pacemaker saves them in"
                                + " /var/lib/pacemaker/pengine, but only on the node that is the coordinator (DC)");
            }
            return files;
        } catch (IOException e) {
            throw unreadable(directory, e);
        }
    }

    private Optional<Path> corosyncConf(Path directory) {
        return arguments
                .value("corosync-conf")
                .map(Path::of)
                .or(() -> Stream.of(
                                directory.resolve("corosync.conf"),
                                Path.of(COROSYNC_CONF + RENAMED),
                                Path.of(COROSYNC_CONF))
                        .filter(Files::isReadable)
                        .findFirst());
    }

    private static Element parse(Path file) throws Refusal {
        try {
            return CorosyncConf.parse(file.toString(), FileText.lines(SavedInput.content(file, InputLimit.SETTINGS)));
        } catch (BadSettings e) {
            throw new Refusal(ExitCode.CONFIGURATION, e.getMessage());
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static Refusal unreadable(Path path, IOException failure) {
        return new Refusal(ExitCode.NO_INPUT, "cannot read " + path + ": " + SavedInput.describe(failure));
    }

    private Pacemaker findPacemaker() throws Refusal, IOException {
        Optional<String> named = arguments.value("crm-simulate");
        for (Path program : named.map(name -> List.of(Path.of(name))).orElseGet(ReplayCommand::candidates)) {
            if (Files.isRegularFile(program) && Files.isExecutable(program)) {
                PacemakerSimulator simulator =
                        new PacemakerSimulator(List.of(program.toAbsolutePath().toString()), timeout);
                Optional<String> version = version(simulator);
                if (version.isPresent()) {
                    return new Pacemaker(simulator, version.get());
                }
            }
        }
        throw new Refusal(
                ExitCode.NOT_INSTALLED,
                named.map(name -> name + " is not Pacemaker's crm_simulate")
                                .orElse("Pacemaker's crm_simulate is not installed")
                        + ", and Systole's command of that name cannot replace it; install the package"
                        + " pacemaker-cli-utils or pacemaker-cli, or give the program's path with --crm-simulate");
    }

    private static Optional<String> version(PacemakerSimulator simulator) throws Refusal, IOException {
        try {
            Optional<String> version = simulator.version();
            if (version.filter(number -> number.matches("([01]\\.|2\\.0\\b).*")).isPresent()) {
                throw new Refusal(
                        ExitCode.NOT_INSTALLED,
                        "Pacemaker " + version.get() + " prints its plans in another format; give the path of the"
                                + " crm_simulate of version 2.1 or later with --crm-simulate");
            }
            return version;
        } catch (NoPlanException e) {
            throw new Refusal(ExitCode.TIMEOUT, e.getMessage());
        }
    }

    private static List<Path> candidates() {
        return Stream.concat(
                        Stream.of("/usr/sbin"),
                        Stream.of(System.getenv().getOrDefault("PATH", "").split(":")))
                .filter(directory -> directory.startsWith("/"))
                .distinct()
                .flatMap(directory -> Stream.of(RENAMED, "").map(suffix -> Path.of(directory, "crm_simulate" + suffix)))
                .toList();
    }

    private void print(String line) {
        terminal.out(printable(line) + "\n");
    }

    /** The names of files and nodes may contain control characters. */
    private static String printable(String line) {
        return line.replaceAll("\\p{Cc}", "?");
    }
}
