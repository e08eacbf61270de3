package org.systole.cib;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.systole.api.text.FileText;
import org.systole.support.XmlParsers;

/** Text to {@link Element} and back. Document type declarations and external entities are never followed. */
public final class Xml {
    /** How many levels of elements a document may have, as in Pacemaker. Code that walks a document recurses. */
    public static final int MAX_DEPTH = 256;

    /** What is said of a document with more levels. */
    public static final String TOO_DEEP = "elements are nested more than " + MAX_DEPTH
            + " levels deep; reduce the nesting, or add the missing end tags";

    private static final int MAX_TAGS = 400_000;

    private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?(?:-->|\\z)");

    private Xml() {}

    /**
     * The text of an XML file, in the encoding that the parser finds. Only comments may have undecodable bytes.
     *
     * @throws IOException with the line and the remedy, but without the name of the file
     */
    public static String text(byte[] file) throws IOException {
        String text;
        try {
            text = FileText.decode(file, XmlParsers.encoding(file));
        } catch (XMLStreamException | IllegalArgumentException e) {
            throw new IOException(
                    "line 1 has an invalid XML declaration or an unsupported encoding;"
                            + " correct it, and save the file as UTF-8",
                    e);
        }
        return FileText.isIntact(text)
                ? text
                : FileText.requireIntact(COMMENT.matcher(text)
                        .replaceAll(
                                comment -> Matcher.quoteReplacement(XmlCharacters.replaceIllegal(comment.group()))));
    }

    /** Why a node must not parse the text. In memory, a short line or tag takes many times its size. */
    public static Optional<String> tooLargeForNode(String source, String text) {
        boolean excess = text.length() > MAX_TAGS
                && (text.length() > 16 << 20
                        || count(text, '<') > MAX_TAGS
                        || text.lines().count() > MAX_TAGS
                        || count(text, '=') > 3L * MAX_TAGS);
        return excess
                ? Optional.of(source + " exceeds the limit of 16 MiB, " + MAX_TAGS + " lines or tags, and "
                        + 3 * MAX_TAGS + " attributes; is it the right file?")
                : Optional.empty();
    }

    private static long count(String text, char wanted) {
        return text.chars().filter(c -> c == wanted).count();
    }

    /** The text is not well-formed; the message names source, line and column. */
    public static final class Malformed extends Exception {
        private static final long serialVersionUID = 1L;
        private final transient Element.Location location;

        public Malformed(Element.Location location, String what) {
            super(location + ": " + what);
            this.location = location;
        }

        public Element.Location location() {
            return location;
        }
    }

    /**
     * Reads one document.
     *
     * @param source name of the file or peer, for messages
     * @throws Malformed where the text is not well-formed XML, has text between elements, or has more than
     *     {@link #MAX_DEPTH} levels
     */
    public static Element parse(String source, String text) throws Malformed {
        return parse(source, text, false);
    }

    /**
     * Reads a document that a node wrote, without limits. Earlier versions accepted deeper configurations, and log
     * entries and messages add levels of their own. Not for input from users.
     */
    public static Element parseStored(String source, String text) throws Malformed {
        return parse(source, text, true);
    }

    private static Element parse(String source, String text, boolean stored) throws Malformed {
        try {
            XMLStreamReader reader = stored ? XmlParsers.forStored(text) : XmlParsers.forInput(text);
            return read(new Places(source, text), reader, stored ? Integer.MAX_VALUE : MAX_DEPTH);
        } catch (XMLStreamException e) {
            var at = e.getLocation();
            throw new Malformed(
                    at == null
                            ? new Element.Location(source, 1, 1)
                            : new Element.Location(source, at.getLineNumber(), at.getColumnNumber()),
                    sentence(e));
        }
    }

    /** What the reader says, without its full stop, as more may follow; the parser's riddles in plain words. */
    private static String sentence(XMLStreamException e) {
        String message = String.valueOf(e.getMessage());
        int text = message.indexOf("Message: ");
        return (text < 0 ? message : message.substring(text + 9))
                .replaceFirst("^\\S*#AttributeNotUnique\\?(.*)&(.*)$", "<$1> has the attribute $2 twice")
                .replaceFirst(
                        "^The entity \"(.*)\" was referenced, but not declared\\.$",
                        "&$1; is undefined: document types and their entities are not supported; use the literal text")
                .replaceFirst("\\.$", "");
    }

    /** An element whose end has not been read yet. */
    private record Open(String name, Map<String, String> attributes, List<Element> children, Element.Location at) {
        Element close() {
            return Element.of(name, attributes, children, at);
        }
    }

    /** Where the start tags are, one after the other: the reader tells only where they end. */
    private static final class Places {
        private final Lines lines;
        private final List<Integer> tags;
        private int next;

        Places(String source, String text) {
            lines = new Lines(source, text);
            tags = Lines.startTags(text);
        }

        Element.Location nextTag(XMLStreamReader reader) {
            return next < tags.size() ? lines.location(tags.get(next++)) : here(reader);
        }

        Element.Location here(XMLStreamReader reader) {
            return new Element.Location(
                    lines.source(),
                    reader.getLocation().getLineNumber(),
                    reader.getLocation().getColumnNumber());
        }
    }

    private static Element read(Places places, XMLStreamReader reader, int maxDepth)
            throws XMLStreamException, Malformed {
        Deque<Open> open = new ArrayDeque<>();
        Element root = null;
        while (reader.hasNext()) {
            switch (reader.next()) {
                case XMLStreamConstants.START_ELEMENT -> {
                    open.push(start(places, reader));
                    if (open.size() > maxDepth) {
                        throw new Malformed(open.peek().at(), TOO_DEEP);
                    }
                }
                case XMLStreamConstants.END_ELEMENT -> {
                    Element closed = open.pop().close();
                    if (open.isEmpty()) {
                        root = closed;
                    } else {
                        open.peek().children.add(closed);
                    }
                }
                case XMLStreamConstants.CHARACTERS -> refuseText(places, reader);
                default -> {
                    // comments, processing instructions and white space carry nothing
                }
            }
        }
        return root;
    }

    private static void refuseText(Places places, XMLStreamReader reader) throws Malformed {
        if (!reader.isWhiteSpace()) {
            throw new Malformed(
                    places.here(reader),
                    "text '" + reader.getText().strip() + "' between elements; a CIB has only elements and attributes");
        }
    }

    private static Open start(Places places, XMLStreamReader reader) {
        Map<String, String> attributes = new LinkedHashMap<>();
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            String prefix = reader.getAttributePrefix(i);
            String local = reader.getAttributeLocalName(i);
            attributes.put(
                    prefix == null || prefix.isEmpty() ? local : prefix + ":" + local, reader.getAttributeValue(i));
        }
        return new Open(reader.getLocalName(), attributes, new ArrayList<>(), places.nextTag(reader));
    }

    /** The element as XML, two blanks a level, without a declaration, ending with a line feed. */
    public static String print(Element element) {
        StringBuilder out = new StringBuilder();
        print(element, 0, out);
        return out.toString();
    }

    private static void print(Element element, int level, StringBuilder out) {
        out.append("  ".repeat(level));
        tag(element, out);
        if (element.children().isEmpty()) {
            out.append("/>\n");
            return;
        }
        out.append(">\n");
        element.children().forEach(c -> print(c, level + 1, out));
        out.append("  ".repeat(level)).append("</").append(element.name()).append(">\n");
    }

    /** The element as XML on one line without blanks between elements. */
    public static String compact(Element element) {
        StringBuilder out = new StringBuilder();
        compact(element, out);
        return out.toString();
    }

    private static void compact(Element element, StringBuilder out) {
        tag(element, out);
        if (element.children().isEmpty()) {
            out.append("/>");
            return;
        }
        out.append('>');
        element.children().forEach(c -> compact(c, out));
        out.append("</").append(element.name()).append('>');
    }

    private static void tag(Element element, StringBuilder out) {
        out.append('<').append(element.name());
        element.attributes().forEach((name, value) -> {
            out.append(' ').append(name).append("=\"");
            escape(XmlCharacters.replaceIllegal(value), out);
            out.append('"');
        });
    }

    private static void escape(String value, StringBuilder out) {
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            switch (c) {
                case '&' -> out.append("&amp;");
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '"' -> out.append("&quot;");
                case '\n' -> out.append("&#10;");
                case '\r' -> out.append("&#13;");
                case '\t' -> out.append("&#9;");
                default -> out.append(c);
            }
        }
    }
}
