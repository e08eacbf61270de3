package org.systole.api.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The text of a file that a person has saved: UTF-8, with or without a byte order mark. No other encoding is guessed.
 * Undecodable bytes are marked, so that a parser can ignore them in a comment and refuse them in a value.
 */
@ProviderType
public final class FileText {
    /** What to say of a line that is not {@linkplain #isIntact intact}, after its name or number. */
    public static final String NOT_TEXT = "is not UTF-8 text; convert the file, for example with iconv -t utf-8";

    /** Stands for undecodable bytes. Unlike U+FFFD, this half of a surrogate pair is in no valid text. */
    public static final char UNDECODABLE = 0xDC80;

    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private FileText() {}

    /** The text, with {@link #UNDECODABLE} marks. Only the parser of a format, such as XML, names another charset. */
    public static String decode(byte[] file, Charset charset) {
        try {
            String text = charset.newDecoder()
                    .onMalformedInput(CodingErrorAction.REPLACE)
                    .onUnmappableCharacter(CodingErrorAction.REPLACE)
                    .replaceWith(String.valueOf(UNDECODABLE))
                    .decode(ByteBuffer.wrap(file))
                    .toString();
            return text.startsWith("\uFEFF") ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            throw new IllegalStateException("a decoder that replaces errors has reported one", e);
        }
    }

    /** The lines. The caller checks that those parts are {@linkplain #isIntact intact} that are not comments. */
    public static List<String> lines(byte[] file) {
        return decode(file, StandardCharsets.UTF_8).lines().toList();
    }

    /** Whether the text has neither undecodable bytes nor NUL, which is what remains of UTF-16. */
    public static boolean isIntact(String text) {
        // The same char can be the second half of a valid character.
        return text.indexOf(0) < 0
                && (text.indexOf(UNDECODABLE) < 0 || text.codePoints().noneMatch(c -> c == UNDECODABLE));
    }

    /**
     * The text of a file without comments.
     *
     * @throws CharacterCodingException as {@link #requireIntact}
     */
    public static String of(byte[] file) throws CharacterCodingException {
        return requireIntact(decode(file, StandardCharsets.UTF_8));
    }

    /**
     * Returns the text if it is intact.
     *
     * @throws CharacterCodingException otherwise; the message tells the line and what to do
     */
    public static String requireIntact(String text) throws CharacterCodingException {
        if (!isIntact(text)) {
            throw new NoText(
                    "line " + (text.lines().takeWhile(FileText::isIntact).count() + 1) + " " + NOT_TEXT);
        }
        return text;
    }

    /** The bytes after the byte order mark, for content that is never decoded, such as a key. */
    public static byte[] plain(byte[] file) {
        int length = BYTE_ORDER_MARK.length;
        return Arrays.equals(Arrays.copyOf(file, length), BYTE_ORDER_MARK)
                ? Arrays.copyOfRange(file, length, file.length)
                : file;
    }

    private static final class NoText extends CharacterCodingException {
        private static final long serialVersionUID = 1L;
        private final String message;

        NoText(String message) {
            this.message = message;
        }

        @Override
        public String getMessage() {
            return message;
        }
    }
}
