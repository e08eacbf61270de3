package org.systole.core.command.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.systole.core.command.words.Subcommand.Access.ADMINISTRATOR;
import static org.systole.core.command.words.Subcommand.change;
import static org.systole.core.command.words.Subcommand.query;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.core.command.ExitCode;
import org.systole.core.command.SharedFiles;
import org.systole.core.command.configuration.ObjectCommand;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.SharedFileReport;
import org.systole.core.state.StoredFile;
import org.systole.support.InputLimit;

/** {@code systole file}: lists, prints and changes the files that the cluster keeps identical on all nodes. */
public record FileCommand(Session session) {
    public static void declare(SubcommandTable table) {
        table.add(
                query("file list", "list the stored versions of the shared files", ADMINISTRATOR),
                s -> new FileCommand(s).list());
        table.add(
                query("file show FILE [VERSION]", "print a stored version of a shared file", ADMINISTRATOR),
                s -> new FileCommand(s).show());
        table.add(
                change(
                                "file apply FILE",
                                "make all nodes use this node's shared file",
                                ADMINISTRATOR,
                                ObjectCommand.FORCE)
                        .withDetails("""
    Stores FILE in the cluster, and restarts the resources that are running with another version at once. If one does
    not start, the previous version is restored.
    """),
                s -> new FileCommand(s).apply());
    }

    private ExitCode list() throws Refusal {
        List<Map.Entry<String, StoredFile.Version>> rows =
                FileCopies.require(session).stored().all().entrySet().stream()
                        .flatMap(file ->
                                file.getValue().versions().stream().map(version -> Map.entry(file.getKey(), version)))
                        .toList();
        session.data(
                "versions",
                rows,
                "file version time origin",
                row -> List.of(
                        row.getKey(),
                        row.getValue().number(),
                        time(row.getValue()),
                        row.getValue().origin()));
        rows.forEach(row ->
                session.println(row.getKey() + "  version " + row.getValue().number() + "  "
                        + session.show().time(row.getValue().at()) + "  from "
                        + row.getValue().origin()));
        if (rows.isEmpty()) {
            session.remark("The cluster stores no shared file.");
        }
        return ExitCode.OK;
    }

    private static String time(StoredFile.Version version) {
        return Instant.ofEpochSecond(version.at()).toString();
    }

    private ExitCode show() throws Refusal, UsageError {
        String path = path();
        Optional<String> number = session.words().operands().stream().skip(3).findFirst();
        byte[] content = FileCopies.require(session).stored().of(path).stream()
                .flatMap(file -> file.versions().stream())
                .filter(version ->
                        number.map(String.valueOf(version.number())::equals).orElse(true))
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        ExitCode.NO_SUCH_OBJECT,
                        "The cluster does not store "
                                + number.map(n -> "version " + n + " of ").orElse("") + path
                                + "; see systole file list."))
                .content()
                .orElseThrow(() -> new Refusal(
                        ExitCode.NOT_ALLOWED, "This node has only the workers' key. Run the command on a voter."));
        String text = new String(content, UTF_8);
        session.data("content", text);
        session.print(text);
        return ExitCode.OK;
    }

    private ExitCode apply() throws Refusal, UsageError {
        String path = path();
        SharedFiles files = FileCopies.require(session);
        if (files.readers(path).isEmpty()) {
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    "No agent on this node declares " + path
                            + " as the shared file of a resource; see systole file list.");
        }
        FileCopies copies = new FileCopies(session, files, path);
        Optional<String> own = copies.applyCommand().filter(command -> !command.startsWith("systole file "));
        if (own.isPresent() && !session.isForced()) {
            throw new Refusal(
                    ExitCode.UNSAFE, "Nothing was changed. This file has a command that checks it first: " + own.get());
        }
        Optional<String> unreachable = copies.unreachable();
        if (unreachable.isPresent()) {
            throw new Refusal(ExitCode.UNAVAILABLE, "Nothing was changed: " + unreachable.get() + ".");
        }
        byte[] content = read(path);
        FileRollout rollout = new FileRollout(
                session,
                copies,
                content,
                copies.versionsInUseExcept(SharedFileReport.version(content)).stream()
                        .findFirst());
        rollout.requirePossible();
        boolean applied = rollout.apply();
        return rollout.finish(new ResourceStarts(session)
                        .retryWith(
                                path,
                                files.readers(path).stream()
                                        .map(ResourceId::value)
                                        .toList())
                || applied);
    }

    private byte[] read(String path) throws Refusal {
        try {
            return InputLimit.SETTINGS.check(path, session.terminal().read(path));
        } catch (IOException e) {
            throw new Refusal(ExitCode.NO_INPUT, e.getMessage());
        }
    }

    private String path() throws UsageError {
        return session.words().operands().stream()
                .skip(2)
                .findFirst()
                .filter(operand -> operand.matches("/\\P{Cntrl}{1,4000}"))
                .map(operand -> Path.of(operand).normalize().toString())
                .orElseThrow(() -> new UsageError("specify the absolute path of the file"));
    }
}
