package org.systole.support;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The syntax of a PVFS2 configuration. Skips what it does not understand, because the server decides what is valid. */
public final class Pvfs2Parser {
    private static final int MAX_INCLUDES = 300;
    private static final int MAX_CHARACTERS = 1 << 20;
    private static final Pattern FIELD = Pattern.compile("(#.*)|\"([^\"]*)\"?|'([^']*)'?|([^\\s#]+)");

    /** Reads an included file. */
    public interface FileSource {
        String read(String path) throws IOException;
    }

    private final FileSource files;
    private final List<Pvfs2Setting> settings = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private final Deque<String> sections = new ArrayDeque<>();
    private String server = "";
    private int includes;
    private long characters;

    private Pvfs2Parser(FileSource files) {
        this.files = files;
    }

    public static Pvfs2Configuration parse(String file, String text, FileSource files) {
        Pvfs2Parser parser = new Pvfs2Parser(files);
        parser.parseFile(file, text);
        return new Pvfs2Configuration(
                List.copyOf(parser.settings),
                parser.errors.stream().distinct().limit(10).toList());
    }

    private void parseFile(String file, String text) {
        characters += text.length();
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

    private void add(Pvfs2Setting setting) {
        String name = setting.fields().get(0);
        if (name.startsWith("</")) {
            sections.poll();
            server = "";
        } else if (name.startsWith("<")) {
            sections.push(name.replaceAll("[<>]", "").toLowerCase(Locale.ROOT));
        } else if (setting.fields().size() > 1) {
            if (setting.hasName("Include")) {
                include(setting);
            } else if (setting.hasName("Server") && setting.section().equals("serveroptions")) {
                server = setting.value();
            } else {
                settings.add(setting);
            }
        }
    }

    private void include(Pvfs2Setting setting) {
        String error = setting.location() + ": Include " + setting.value();
        if (!setting.value().matches("/[^*?\\p{Cntrl}]*")) {
            errors.add(error + " cannot be followed; use an absolute path without wildcards");
        } else if (++includes > MAX_INCLUDES || characters > MAX_CHARACTERS) {
            errors.add(
                    error + " exceeds the limit of " + MAX_INCLUDES + " files or 1 MiB; does a file include itself?");
        } else {
            try {
                parseFile(setting.value(), files.read(setting.value()));
            } catch (IOException e) {
                errors.add(error + " cannot be read: " + e.getMessage() + "; put the file on all nodes");
            }
        }
    }
}
