package org.systole.api.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.osgi.annotation.versioning.ProviderType;

/**
 * What a file says that a person has saved, in whichever form the editor wrote it: with or without a byte order mark,
 * in UTF-16 or UTF-32, or in the encoding that its XML declaration names. All else is UTF-8.
 */
@ProviderType
public final class FileText {
    /** A mark, or the zero bytes of a first letter that is ASCII; longer ones first. */
    private enum Form {
        UTF_32BE("UTF-32BE", 4, 0x00, 0x00, 0xFE, 0xFF),
        UTF_32LE("UTF-32LE", 4, 0xFF, 0xFE, 0x00, 0x00),
        UTF_8("UTF-8", 3, 0xEF, 0xBB, 0xBF),
        UTF_16BE("UTF-16BE", 2, 0xFE, 0xFF),
        UTF_16LE("UTF-16LE", 2, 0xFF, 0xFE),
        BARE_UTF_16BE("UTF-16BE", 0, 0x00, ANY, 0x00, ANY),
        BARE_UTF_16LE("UTF-16LE", 0, ANY, 0x00, ANY, 0x00);

        private final Charset charset;
        private final int mark;
        private final int[] start;

        Form(String charset, int mark, int... start) {
            this.charset = Charset.forName(charset);
            this.mark = mark;
            this.start = start;
        }

        boolean begins(byte[] file) {
            boolean same = file.length >= start.length;
            for (int i = 0; same && i < start.length; i++) {
                same = start[i] == ANY ? file[i] != 0 : (file[i] & 0xFF) == start[i];
            }
            return same;
        }
    }

    private static final int ANY = -1;

    /** How much of a file an XML declaration may take. */
    private static final int DECLARATION = 200;

    private static final Pattern ENCODING =
            Pattern.compile("^<\\?xml\\s[^>]*?encoding\\s*=\\s*[\"']([A-Za-z0-9._:-]+)[\"']");

    private FileText() {}

    /**
     * The text.
     *
     * @throws CharacterCodingException where it is none; the message tells the line and what to do
     */
    public static String of(byte[] file) throws CharacterCodingException {
        byte[] plain = plain(file);
        Charset charset = plain == file ? declared(file) : StandardCharsets.UTF_8;
        CharsetDecoder decoder = charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        ByteBuffer in = ByteBuffer.wrap(plain);
        CharBuffer out = CharBuffer.allocate((int) Math.ceil(plain.length * (double) decoder.maxCharsPerByte()) + 1);
        if (decoder.decode(in, out, true).isError()) {
            throw new NoText(
                    charset, 1 + out.flip().chars().filter(c -> c == '\n').count());
        }
        return out.flip().toString();
    }

    /** The lines of plain text; one that is not UTF-8 is taken for ISO 8859-1, as older editors wrote it. */
    public static List<String> lines(byte[] file) {
        String text;
        try {
            text = of(file);
        } catch (CharacterCodingException e) {
            text = new String(plain(file), StandardCharsets.ISO_8859_1);
        }
        return text.lines().toList();
    }

    /** The same without a mark, and in UTF-8 where it was in UTF-16 or UTF-32; all other bytes are as they were. */
    public static byte[] plain(byte[] file) {
        for (Form form : Form.values()) {
            if (form.begins(file)) {
                byte[] text = Arrays.copyOfRange(file, form.mark, file.length);
                return form == Form.UTF_8 ? text : new String(text, form.charset).getBytes(StandardCharsets.UTF_8);
            }
        }
        return file;
    }

    /** What the XML declaration names. One that can be read byte by byte is not in UTF-16, whatever it says. */
    private static Charset declared(byte[] file) throws NoText {
        String start = new String(file, 0, Math.min(file.length, DECLARATION), StandardCharsets.ISO_8859_1);
        Matcher encoding = ENCODING.matcher(start.stripLeading());
        if (!encoding.find() || encoding.group(1).matches("(?i)utf-?(8|16|32).*|ucs-?[24].*")) {
            return StandardCharsets.UTF_8;
        }
        try {
            return Charset.forName(encoding.group(1));
        } catch (IllegalArgumentException e) {
            throw new NoText("its XML declaration names the encoding " + encoding.group(1)
                    + ", which is not supported; save it as UTF-8");
        }
    }

    private static final class NoText extends CharacterCodingException {
        private static final long serialVersionUID = 1L;
        private final String message;

        NoText(String message) {
            this.message = message;
        }

        NoText(Charset charset, long line) {
            this("line " + line + " is not " + charset.name()
                    + " text; save it as UTF-8, for example with iconv -t utf-8");
        }

        @Override
        public String getMessage() {
            return message;
        }
    }
}
