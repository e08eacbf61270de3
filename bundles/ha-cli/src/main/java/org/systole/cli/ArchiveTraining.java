package org.systole.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.systole.core.command.ExitCode;

/**
 * Runs typical commands on a sample file, so that {@code systole archive} can record the classes that they load. The
 * arguments are the installation and an empty directory.
 */
public final class ArchiveTraining {
    /** The first one adds a status to the sample. No command may use a node, or run an agent. */
    private static final List<String> COMMANDS = List.of(
            "crm_simulate -x FILE -X -q true -u one -u two -u three",
            "crm_simulate -x FILE -X -i web_monitor_10000@one=7",
            "crm_simulate -x FILE -S -s -f two",
            "crm_simulate -x FILE -R --output-as=xml",
            "crm_verify -x FILE -V",
            "crm_mon -1 -x FILE -rfA",
            "crm_mon -1 -x FILE --output-as=xml",
            "crm_resource -x FILE --why",
            "crm_resource -x FILE --locate -r web",
            "crm_diff -o FILE -n FILE",
            "crm_error --exit 64",
            "iso8601 -d 2030-01-31T12:00:00Z -D P1D",
            "cibadmin --empty",
            "cibadmin --query",
            "crm_attribute -n maintenance-mode -v false",
            "systole verify -f FILE",
            "systole simulate -f FILE --node-fail two",
            "systole status",
            "systole status --json",
            "systole config export",
            "systole resource update web fake=changed");

    private ArchiveTraining() {}

    public static void main(String[] arguments) throws IOException {
        List<String> failures = run(Map.of("SYSTOLE_HOME", arguments[0]), Path.of(arguments[1]));
        LocalTerminal terminal = LocalTerminal.ofProcess();
        failures.forEach(terminal::err);
        System.exit(failures.isEmpty() ? 0 : ExitCode.SOFTWARE.number());
    }

    /** Returns each command that has failed, with its messages. */
    static List<String> run(Map<String, String> installation, Path directory) throws IOException {
        Path file = directory.resolve("training.xml");
        try (InputStream sample = ArchiveTraining.class.getResourceAsStream("training.xml")) {
            Files.copy(sample, file);
        }
        Map<String, String> environment = new HashMap<>(installation);
        environment.put("CIB_file", file.toString());
        environment.put("SYSTOLE_BASE", directory.resolve("no-node").toString());
        List<String> failures = new ArrayList<>();
        for (String command : COMMANDS) {
            ByteArrayOutputStream errors = new ByteArrayOutputStream();
            LocalTerminal terminal =
                    new LocalTerminal(InputStream.nullInputStream(), OutputStream.nullOutputStream(), errors);
            List<String> line = Stream.of(command.split(" "))
                    .map(word -> word.equals("FILE") ? file.toString() : word)
                    .toList();
            // With 1, a command reports a finding.
            int code = new Main(environment, terminal, false).run(line);
            if (code > ExitCode.ERROR.number()) {
                failures.add(command + " exited with " + code + "\n" + errors.toString(StandardCharsets.UTF_8));
            }
        }
        return failures;
    }
}
