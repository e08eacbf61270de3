package org.systole.pvfs2.support;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The syntax of a PVFS2 configuration. It keeps every line that has content, and does not judge any. */
public final class Pvfs2Parser {
    private static final Pattern FIELD = Pattern.compile("(#.*)|\"([^\"]*)\"?|'([^']*)'?|([^\\s#]+)");

    private final List<Pvfs2Setting> lines = new ArrayList<>();
    private final Deque<String> sections = new ArrayDeque<>();
    private String server = "";

    private Pvfs2Parser() {}

    public static Pvfs2Configuration parse(String file, String text) {
        Pvfs2Parser parser = new Pvfs2Parser();
        parser.parseFile(file, text);
        return new Pvfs2Configuration(List.copyOf(parser.lines));
    }

    private void parseFile(String file, String text) {
        StringBuilder joined = new StringBuilder();
        int number = 0;
        int first = 1;
        for (String line : (text.replaceFirst("^\uFEFF", "") + "\n\n").lines().toList()) {
            number++;
            if (line.endsWith("\\")) {
                joined.append(line, 0, line.length() - 1);
                continue;
            }
            List<String> fields = fields(joined.append(line).toString());
            if (!fields.isEmpty()) {
                add(new Pvfs2Setting(file + ":" + first, sections.isEmpty() ? "" : sections.peek(), server, fields));
            }
            joined.setLength(0);
            first = number + 1;
        }
    }

    private static List<String> fields(String line) {
        return FIELD.matcher(line)
                .results()
                .takeWhile(field -> field.group(1) == null)
                .map(field -> field.group(2) != null
                        ? field.group(2)
                        : field.group(3) != null ? field.group(3) : field.group())
                .toList();
    }

    private void add(Pvfs2Setting line) {
        lines.add(line);
        if (line.name().startsWith("</")) {
            sections.poll();
            server = sections.isEmpty() ? "" : server;
        } else if (line.isTag()) {
            sections.push(line.name().replaceAll("[<>]", "").toLowerCase(Locale.ROOT));
        } else if (line.hasName("Server") && line.section().equals("serveroptions")) {
            server = line.value();
        }
    }
}
