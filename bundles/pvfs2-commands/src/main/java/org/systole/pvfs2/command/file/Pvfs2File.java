package org.systole.pvfs2.command.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.SharedFileReport;
import org.systole.pvfs2.support.Pvfs2Configuration;
import org.systole.pvfs2.support.Pvfs2Parser;
import org.systole.support.InputLimit;

/** One version of a PVFS2 configuration file. It is read as a server reads it, without any conversion. */
public final class Pvfs2File {
    private final String path;
    private final byte[] content;
    private final Pvfs2Configuration settings;

    public Pvfs2File(String path, byte[] content) {
        this.path = path;
        this.content = content.clone();
        this.settings = Pvfs2Parser.parse(path, text());
    }

    static Pvfs2File read(FileSource files, String path) throws IOException {
        return new Pvfs2File(path, InputLimit.SETTINGS.check(path, files.read(path)));
    }

    /** The file that the operand after a subcommand of {@code systole pvfs2} names. */
    public static Pvfs2File ofOperand(FileSource files, String operand) throws Refusal, UsageError {
        if (!operand.matches("/\\P{Cntrl}{1,4000}") || operand.contains("/../")) {
            throw new UsageError("specify the absolute path of the file system's configuration");
        }
        try {
            return read(files, Pvfs2Server.normalized(operand));
        } catch (IOException e) {
            throw new Refusal(ExitCode.NO_INPUT, e.getMessage());
        }
    }

    public String path() {
        return path;
    }

    public byte[] content() {
        return content.clone();
    }

    public String text() {
        return new String(content, StandardCharsets.UTF_8);
    }

    public String version() {
        return SharedFileReport.version(content);
    }

    public Pvfs2Configuration settings() {
        return settings;
    }
}
