package org.systole.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.systole.cib.Xml;
import org.systole.cli.backup.BackupArchive;
import org.systole.cli.backup.BackupCollector;
import org.systole.cli.backup.BackupRestorer;
import org.systole.cli.backup.BackupWriter;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Terminal;

/** {@code systole backup} and {@code systole restore}. The files are handled here, outside the node's process. */
record BackupCommand(Path base, Terminal terminal) {
    int run(String subcommand, Path file) {
        try {
            return subcommand.equals("backup") ? backup(file) : restore(file);
        } catch (NoSuchFileException e) {
            return fail(ExitCode.NO_INPUT, "no such file or directory: " + e.getFile());
        } catch (AccessDeniedException e) {
            return fail(ExitCode.NO_PERMISSION, "permission denied: " + e.getFile() + "; run this as root");
        } catch (IOException | Xml.Malformed e) {
            return fail(ExitCode.ERROR, e.getMessage());
        }
    }

    private int fail(ExitCode code, String message) {
        terminal.err("systole: Nothing was changed: " + message + "\n");
        return code.number();
    }

    private int backup(Path file) throws IOException, Xml.Malformed {
        ByteArrayOutputStream state = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int code = new NodeClient(base, new LocalTerminal(InputStream.nullInputStream(), state, errors))
                .run(List.of("systole", "backup-state"));
        terminal.err(errors.toString(UTF_8));
        if (code == 0) {
            BackupCollector collector = new BackupCollector(base, Path.of("/"));
            BackupWriter archive = collector.collect(Xml.parseStored("the node's state", state.toString(UTF_8)));
            collector.omissions().forEach(omission -> terminal.err("Warning: " + omission + "\n"));
            archive.write(file);
            terminal.out("Saved " + archive.size() + " files in " + file + ". It contains keys and secrets.\n");
        }
        return code;
    }

    private int restore(Path file) throws IOException {
        BackupRestorer restorer = new BackupRestorer(base, Path.of("/"));
        restorer.restore(BackupArchive.read(file))
                .forEach(kept -> terminal.out("Kept the existing " + kept + ", which differs from the backup.\n"));
        restorer.warnings().forEach(warning -> terminal.err("Warning: " + warning + "\n"));
        restorer.missingSecrets().forEach(missing -> terminal.err("Warning: " + missing + "\n"));
        if (BackupRestorer.hasWorkerSettings(base)) {
            terminal.err("Warning: ha.cf is that of a worker. " + BackupRestorer.WORKER_REMEDY + "\n");
        }
        terminal.out("Restored " + base + ". Restore the other nodes, and start Systole on all of them.\n"
                + "When no old node can run a service: systole property set maintenance-mode=false\n");
        return 0;
    }
}
