package org.systole.core.command.session;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.systole.api.text.FileText;
import org.systole.cib.Xml;
import org.systole.core.command.ExitCode;
import org.systole.core.host.Packed;
import org.systole.support.InputLimit;

/** Text in the caller's files. */
public final class Texts {
    private Texts() {}

    /** The text of the file, in whichever form an editor saved it. */
    public static String read(Terminal terminal, String path) throws Refusal {
        return read(terminal, path, InputLimit.CONFIGURATION);
    }

    /** A command that works on files alone has its own process, and may use more memory. */
    static void requireParsable(Terminal terminal, String source, String text) throws Refusal {
        Optional<String> excess = terminal.way().equals("file") ? Optional.empty() : Xml.tooLargeForNode(source, text);
        if (excess.isPresent()) {
            throw new Refusal(ExitCode.DATA, excess.get());
        }
    }

    public static String read(Terminal terminal, String path, InputLimit limit) throws Refusal {
        String name = path.equals("-") || path.equals(Terminal.PASSWORD) ? "the standard input" : path;
        try {
            byte[] content = Packed.plain(path, limit.check(name, terminal.read(path)));
            String text = FileText.of(terminal.way().equals("file") ? content : limit.check(name, content));
            requireParsable(terminal, name, text);
            return text;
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
