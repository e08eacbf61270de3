package org.systole.core.command.yaml;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.text.FileText;
import org.systole.cib.Element;
import org.systole.cib.XmlCharacters;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.support.PastedText;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** YAML text as a tree whose scalars are all strings. No object is ever constructed from the input. */
final class YamlText {
    private static final int MAX_NODES = 200_000;
    private static final int MAX_CHARACTERS = 4 << 20;
    private static final int MAX_LINE = 256 << 10;
    private static final int MAX_DEPTH = 40;
    private static final int MAX_ALIASES = 2000;

    private final String source;
    private int nodes;
    private long characters;

    YamlText(String source) {
        this.source = source;
    }

    /** Takes maps, lists and strings. */
    static String write(Object tree) {
        DumperOptions options = new DumperOptions();
        options.setSplitLines(false);
        options.setIndicatorIndent(2);
        options.setIndentWithIndicator(true);
        StringWriter text = new StringWriter();
        new Yaml(options).serialize(node(tree, false), text);
        return text.toString();
    }

    private static Node node(Object value, boolean inList) {
        if (value instanceof Map<?, ?> map) {
            boolean brief = inList
                    && map.size() > 1
                    && map.values().stream().allMatch(String.class::isInstance)
                    && map.toString().length() < 70;
            return new MappingNode(
                    Tag.MAP,
                    map.entrySet().stream()
                            .map(entry -> new NodeTuple(node(entry.getKey(), false), node(entry.getValue(), false)))
                            .toList(),
                    brief ? FlowStyle.FLOW : FlowStyle.BLOCK);
        }
        if (value instanceof List<?> list) {
            return new SequenceNode(
                    Tag.SEQ, list.stream().map(item -> node(item, true)).toList(), FlowStyle.BLOCK);
        }
        String text = value.toString();
        // YAML would read these as line breaks, and normalize them. Pasted characters need quotes to be read back.
        boolean escaped =
                text.chars().anyMatch(c -> c == '\r' || c == 0x85 || c == 0x2028 || c == 0x2029 || c == 0xfeff)
                        || PastedText.inValue(text).isPresent();
        if (text.equals("=")) {
            // YAML 1.1 gives this scalar a type of its own, which PyYAML cannot load.
            return new ScalarNode(Tag.STR, text, null, null, ScalarStyle.SINGLE_QUOTED);
        }
        return new ScalarNode(
                Tag.STR,
                text,
                null,
                null,
                !escaped && text.startsWith("<") && text.endsWith(">\n")
                        ? ScalarStyle.LITERAL
                        : escaped || text.contains("\n") ? ScalarStyle.DOUBLE_QUOTED : ScalarStyle.PLAIN);
    }

    /** The text in the encoding that the parser finds: UTF-8, or UTF-16 after a byte order mark. */
    static String text(byte[] file) {
        try (UnicodeReader reader = new UnicodeReader(new ByteArrayInputStream(file))) {
            var _ = reader.read(new char[0], 0, 0); // examines the mark
            return FileText.decode(file, Charset.forName(reader.getEncoding()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The top-level entries of all documents, without the {@code x-} keys, which only hold anchors. */
    Map<String, Node> read(String text) throws Refusal {
        if (text.length() > MAX_CHARACTERS || text.lines().anyMatch(line -> line.length() > MAX_LINE)) {
            throw tooLarge();
        }
        Map<String, Node> entries = new LinkedHashMap<>();
        for (Node document : documents(JsonText.toYaml(text))) {
            for (Map.Entry<String, Node> entry : mapping(document).entrySet()) {
                String key = entry.getKey();
                if (!key.startsWith("x-")) {
                    entries.put(key, combine(key, entries.get(key), entry.getValue()));
                }
            }
        }
        return entries;
    }

    /** The value of a key that an earlier document may have too. */
    private Node combine(String key, Node earlier, Node later) throws Refusal {
        if (earlier == null || isBlank(earlier)) {
            return later;
        }
        if (earlier instanceof SequenceNode first && later instanceof SequenceNode second) {
            return new SequenceNode(
                    Tag.SEQ,
                    true,
                    concat(first.getValue(), second.getValue()),
                    first.getStartMark(),
                    null,
                    FlowStyle.AUTO);
        }
        if (earlier instanceof MappingNode first && later instanceof MappingNode second) {
            return new MappingNode(
                    Tag.MAP,
                    true,
                    concat(first.getValue(), second.getValue()),
                    first.getStartMark(),
                    null,
                    FlowStyle.AUTO);
        }
        if (isBlank(later)
                || (earlier instanceof ScalarNode first
                        && later instanceof ScalarNode second
                        && first.getValue().equals(second.getValue()))) {
            return earlier;
        }
        throw error(later, "'" + key + "' has another value in an earlier document; merge the two");
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private List<Node> documents(String marked) throws Refusal {
        // The parser would refuse the marks in comments too. It counts positions in code points.
        BitSet undecodable = new BitSet();
        StringBuilder replaced = new StringBuilder(marked.length());
        var codePoints = marked.codePoints().iterator();
        for (int position = 0; codePoints.hasNext(); position++) {
            int c = codePoints.nextInt();
            undecodable.set(position, c == FileText.UNDECODABLE);
            replaced.appendCodePoint(c == FileText.UNDECODABLE ? 0xFFFD : c);
        }
        String text = replaced.toString();
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(MAX_CHARACTERS);
        options.setNestingDepthLimit(MAX_DEPTH);
        options.setMaxAliasesForCollections(MAX_ALIASES);
        try {
            // Counted first, because the tree needs far more memory than its text.
            int events = 0;
            int depth = 0;
            for (Event event : new Yaml(options).parse(new StringReader(text))) {
                depth += switch (event.getEventId()) {
                    case MappingStart, SequenceStart -> 1;
                    case MappingEnd, SequenceEnd -> -1;
                    default -> 0;
                };
                if (++events > MAX_NODES || depth > MAX_DEPTH) {
                    throw tooLarge();
                }
                if (event instanceof ScalarEvent scalar) {
                    checkCharacters(scalar, text, undecodable);
                }
            }
            List<Node> documents = new ArrayList<>();
            for (Node document : new Yaml(options).composeAll(new StringReader(text))) {
                checkExpanded(document, 0);
                if (!isBlank(document) && !isNull(document)) {
                    documents.add(document);
                }
            }
            if (documents.isEmpty()) {
                throw new Refusal(
                        ExitCode.DATA, source + " is empty; systole config export prints a file to begin with.");
            }
            return documents;
        } catch (MarkedYAMLException e) {
            // The library's message quotes the line, and an unquoted secret can look like an alias or a tag.
            throw new Refusal(
                    ExitCode.DATA,
                    at(e.getProblemMark()) + ": invalid YAML: "
                            + e.getProblem().replaceFirst("(?s)(alias|tag)[ :].*", "$1")
                            + "; indent with spaces, and quote values that contain punctuation.");
        } catch (YAMLException e) {
            throw new Refusal(ExitCode.DATA, source + ": invalid YAML: " + e.getMessage());
        }
    }

    private void checkCharacters(ScalarEvent scalar, String text, BitSet undecodable) throws Refusal {
        int start = scalar.getStartMark().getIndex();
        int offset = undecodable.get(start, scalar.getEndMark().getIndex()).nextSetBit(0);
        if (offset >= 0) {
            long line = text.codePoints()
                            .limit((long) start + offset)
                            .filter(c -> c == '\n')
                            .count()
                    + 1;
            throw new Refusal(ExitCode.DATA, source + ": line " + line + " " + FileText.NOT_TEXT);
        }
        Optional<String> pasted = scalar.isPlain() ? PastedText.inValue(scalar.getValue()) : Optional.empty();
        if (pasted.isPresent()) {
            throw new Refusal(
                    ExitCode.DATA,
                    at(scalar.getStartMark()) + ": the text has " + pasted.get()
                            + "; type it again as ASCII, or put the value in ASCII quotes to keep it");
        }
    }

    /** An alias counts as what it stands for. */
    private void checkExpanded(Node node, int depth) throws Refusal {
        characters += node instanceof ScalarNode scalar ? scalar.getValue().length() : 0;
        if (++nodes > MAX_NODES || depth > MAX_DEPTH || characters > MAX_CHARACTERS) {
            throw tooLarge();
        }
        if (node.getTag().isSecondary() || node.getTag().equals(Tag.BINARY)) {
            throw error(node, "tags are not supported; quote a value that begins with '!'");
        }
        List<Node> children = node instanceof SequenceNode list
                ? list.getValue()
                : node instanceof MappingNode map
                        ? map.getValue().stream()
                                .flatMap(entry -> Stream.of(entry.getKeyNode(), entry.getValueNode()))
                                .toList()
                        : List.of();
        for (Node child : children) {
            checkExpanded(child, depth + 1);
        }
    }

    private Refusal tooLarge() {
        return new Refusal(
                ExitCode.DATA,
                source + " exceeds a limit for YAML: 4 MiB, 256 KiB in a line, " + MAX_NODES + " items or " + MAX_DEPTH
                        + " levels, with aliases expanded. Split it, or use XML.");
    }

    /** A key whose value is {@code null} or {@code ~} is omitted, even if a merged mapping has it. */
    Map<String, Node> mapping(Node node) throws Refusal {
        Map<String, Node> entries = entries(node);
        entries.values().removeIf(YamlText::isNull);
        return entries;
    }

    private Map<String, Node> entries(Node node) throws Refusal {
        Map<String, Node> entries = new LinkedHashMap<>();
        if (isBlank(node)) {
            return entries;
        }
        if (!(node instanceof MappingNode map)) {
            throw error(node, "expected lines of the form 'name: value'");
        }
        List<Node> merged = new ArrayList<>();
        for (NodeTuple entry : map.getValue()) {
            Node value = entry.getValueNode();
            if (entry.getKeyNode().getTag().equals(Tag.MERGE)) {
                merged.addAll(value instanceof SequenceNode list ? list.getValue() : List.of(value));
            } else if (entries.put(scalar(entry.getKeyNode()), value) != null) {
                throw error(entry.getKeyNode(), "'" + scalar(entry.getKeyNode()) + "' is given twice; remove one");
            }
        }
        for (Node other : merged) {
            entries(other).forEach(entries::putIfAbsent);
        }
        return entries;
    }

    List<Node> list(Node node) throws Refusal {
        if (node instanceof SequenceNode list) {
            return list.getValue();
        }
        if (isBlank(node)) {
            return List.of();
        }
        throw error(node, "expected a list; begin each item with '- '");
    }

    String string(Node node) throws Refusal {
        if (isNull(node)) {
            throw error(node, "expected a value, but null stands for none; remove it, or quote it");
        }
        return scalar(node);
    }

    private String scalar(Node node) throws Refusal {
        if (!(node instanceof ScalarNode scalar) || isBlank(node)) {
            throw error(node, "expected a single value; quote it if it is empty or begins with punctuation");
        }
        if (!XmlCharacters.areLegal(scalar.getValue())) {
            throw error(node, "a control character cannot be stored; remove it");
        }
        return scalar.getValue();
    }

    /** A blank is not taken for null, because it is more often a forgotten value, or one that begins with '#'. */
    private static boolean isNull(Node node) {
        return node.getTag().equals(Tag.NULL) && !isBlank(node);
    }

    private static boolean isBlank(Node node) {
        return node instanceof ScalarNode scalar
                && scalar.isPlain()
                && scalar.getValue().isEmpty();
    }

    Element.Location at(Mark mark) {
        return new Element.Location(source, mark.getLine() + 1, mark.getColumn() + 1);
    }

    Refusal error(Node node, String message) {
        return new Refusal(ExitCode.DATA, at(node.getStartMark()) + ": " + message);
    }
}
