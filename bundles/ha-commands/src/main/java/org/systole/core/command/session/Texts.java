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

    /** The text of an XML file. */
    public static String xml(Terminal terminal, String path) throws Refusal {
        return xml(terminal, path, content(terminal, path, InputLimit.CONFIGURATION));
    }

    /** The text of an XML file whose content has been read. */
    public static String xml(Terminal terminal, String path, byte[] content) throws Refusal {
        try {
            String text = Xml.text(content);
            requireParsable(terminal, name(path), text);
            return text;
        } catch (IOException e) {
            throw new Refusal(ExitCode.DATA, name(path) + ": " + e.getMessage());
        }
    }

    /** A command that works on files alone has its own process, and may use more memory. */
    static void requireParsable(Terminal terminal, String source, String text) throws Refusal {
        Optional<String> excess = terminal.way().equals("file") ? Optional.empty() : Xml.tooLargeForNode(source, text);
        if (excess.isPresent()) {
            throw new Refusal(ExitCode.DATA, excess.get());
        }
    }

    /** The text of a file that has no comments, such as a secret. */
    public static String read(Terminal terminal, String path, InputLimit limit) throws Refusal {
        try {
            return FileText.of(content(terminal, path, limit));
        } catch (CharacterCodingException e) {
            throw new Refusal(ExitCode.DATA, name(path) + ": " + e.getMessage());
        }
    }

    /** The text, in which undecodable bytes are {@linkplain FileText#UNDECODABLE marked} for its parser. */
    public static String marked(Terminal terminal, String path, InputLimit limit) throws Refusal {
        return FileText.decode(content(terminal, path, limit), StandardCharsets.UTF_8);
    }

    /** The bytes of the file, unpacked up to the limit. A secret is never taken for a compressed file. */
    public static byte[] content(Terminal terminal, String path, InputLimit limit) throws Refusal {
        boolean offline = limit == InputLimit.CONFIGURATION && terminal.way().equals("file");
        try {
            byte[] content = limit.check(name(path), terminal.read(path));
            return limit == InputLimit.SECRET
                    ? content
                    : Packed.plain(name(path), content, offline ? InputLimit.STORED_PLAN : limit);
        } catch (IOException e) {
            throw new Refusal(ExitCode.NO_INPUT, e.getMessage());
        }
    }

    private static String name(String path) {
        return path.equals("-") || path.equals(Terminal.PASSWORD) ? "the standard input" : path;
    }

    /** Writes the text as UTF-8. */
    public static void write(Terminal terminal, String path, String text) throws Refusal {
        try {
            terminal.write(path, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new Refusal(ExitCode.CANNOT_CREATE, e.getMessage());
        }
    }

    /** A password or another secret value, without its line end. */
    public static String secret(Terminal terminal, String path) throws Refusal {
        return read(terminal, path, InputLimit.SECRET).replaceFirst("\\R$", "");
    }
}
