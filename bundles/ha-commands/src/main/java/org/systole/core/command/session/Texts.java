package org.systole.core.command.session;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.systole.api.text.FileText;
import org.systole.core.command.ExitCode;
import org.systole.core.host.Packed;

/** Text in the caller's files. */
public final class Texts {
    private Texts() {}

    /** The text of the file, in whichever form an editor saved it. */
    public static String read(Terminal terminal, String path) throws Refusal {
        try {
            return FileText.of(Packed.plain(path, terminal.read(path)));
        } catch (CharacterCodingException e) {
            throw new Refusal(ExitCode.DATA, path + ": " + e.getMessage());
        } catch (IOException e) {
            throw new Refusal(ExitCode.NO_INPUT, e.getMessage());
        }
    }

    /** Writes the text as UTF-8. */
    public static void write(Terminal terminal, String path, String text) throws Refusal {
        try {
            terminal.write(path, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new Refusal(ExitCode.CANNOT_CREATE, e.getMessage());
        }
    }
}
