package org.systole.agent.ocf;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Optional;
import org.systole.api.agent.AgentGone;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.support.CommandLines;
import org.systole.support.TrustedWriters;

/**
 * A program on disk that is an agent.
 *
 * @param type as configurations name it, such as {@code ocf:heartbeat:Dummy}, {@code lsb:cron}, {@code systemd:nginx}
 * @param file the program; for systemd the unit file
 * @param stamp changes when the file is another one
 */
record Script(String type, Path file, String stamp) {
    /** @return empty when it is no file that could be run, or is gone */
    static Optional<Script> of(String type, Path file) {
        try {
            PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
            boolean program = attributes.isRegularFile() && (Files.isExecutable(file) || beginsAsScript(file));
            return program ? Optional.of(new Script(type, file, stamp(attributes))) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** A unit is text that somebody else reads. */
    static Optional<Script> unit(String type, Path file) {
        try {
            PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
            return attributes.isRegularFile() // a masked unit is a link to /dev/null
                    ? Optional.of(new Script(type, file, stamp(attributes)))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Whether the file is that of a systemd service. */
    boolean isService() {
        return file.getFileName().toString().endsWith(UnitNames.SERVICE);
    }

    private static String stamp(PosixFileAttributes attributes) {
        return attributes.lastModifiedTime().toMillis() + " " + attributes.size() + " " + attributes.fileKey();
    }

    private static boolean beginsAsScript(Path file) throws IOException {
        try (InputStream stream = Files.newInputStream(file)) {
            return stream.read() == '#' && stream.read() == '!';
        }
    }

    /**
     * Why it must not be run; asked at each call, because it may change while resources run.
     *
     * @throws AgentGone if it is not there any more
     */
    Optional<Result> refusal() {
        if (!Files.exists(file)) {
            throw new AgentGone(file + ", the script of agent " + type + ", is missing; reinstall it");
        }
        try {
            Optional<Result> open = TrustedWriters.NODE
                    .violation(file)
                    .map(why -> new Result(Status.INSUFFICIENT_PRIVILEGES, file + " is not run, because " + why));
            return open.isPresent() || Files.isExecutable(file)
                    ? open
                    : Optional.of(new Result(
                            Status.NOT_INSTALLED,
                            file + " is not executable; run: chmod 0755 " + CommandLines.quote(file)));
        } catch (IOException e) {
            return Optional.of(new Result(
                    Status.NOT_INSTALLED, file + ", the script of agent " + type + ", cannot be accessed: " + e));
        }
    }
}
