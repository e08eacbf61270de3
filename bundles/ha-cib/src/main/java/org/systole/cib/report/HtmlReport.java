package org.systole.cib.report;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text report as a page for a browser: its sections are headings, its lines nested lists. */
public final class HtmlReport {
    private static final Pattern LINE = Pattern.compile("( +)\\* (.*)");
    private static final Pattern TITLED = Pattern.compile("(Stack|Current DC|Last updated|Last change): +(.*)");
    private static final Pattern TOGETHER = Pattern.compile("(Online|OFFLINE): \\[ (.*) ]");
    private static final String STYLE = """
            <style>
            body { font-family: sans-serif; max-width: 60em; margin: 2em auto; padding: 0 1em; line-height: 1.5 }
            h1 { font-size: 1.5em } h2 { font-size: 1.15em; border-bottom: 1px solid #ccc }
            ul { list-style: none; padding-left: 1.2em } body > ul { padding-left: 0 }
            .bold { font-weight: bold } .online, .rsc-ok { color: #1a6b2d } .offline, .rsc-failed, .warning { color: #b00020 }
            .other { color: #1e4fa3 }
            </style>
            """;

    private final StringBuilder out = new StringBuilder();
    private int level;

    private HtmlReport() {}

    /**
     * The page.
     *
     * @param text the report, as {@link TextReport} has it
     * @param title of the page
     * @param stylesheet address of one to add; empty for none
     * @param seconds after which a browser loads it anew; 0 for never
     */
    public static String of(String text, String title, String stylesheet, long seconds) {
        HtmlReport page = new HtmlReport();
        page.out
                .append("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n")
                .append("<meta name=\"viewport\" content=\"width=device-width\">\n");
        if (seconds > 0) {
            page.out.append("<meta http-equiv=\"refresh\" content=\"" + seconds + "\">\n");
        }
        page.out.append("<title>" + escaped(title) + "</title>\n").append(STYLE);
        if (!stylesheet.isEmpty()) {
            page.out.append("<link rel=\"stylesheet\" href=\"" + escaped(stylesheet) + "\">\n");
        }
        page.out.append("</head>\n<body>\n<h1>" + escaped(title) + "</h1>\n");
        text.lines().forEach(page::line);
        page.close(0);
        return page.out.append("</body>\n</html>\n").toString();
    }

    private void line(String line) {
        Matcher item = LINE.matcher(line);
        if (item.matches()) {
            open(item.group(1).length() / 2);
            item(item.group(2).strip());
        } else if (line.endsWith(":") && !line.startsWith(" ")) {
            close(0);
            out.append("<h2>" + escaped(line.substring(0, line.length() - 1)) + "</h2>\n");
        } else if (!line.isBlank()) {
            close(0);
            out.append("<p class=\"warning\">" + escaped(line.strip()) + "</p>\n");
        }
    }

    private void open(int wanted) {
        close(wanted);
        while (level < wanted) {
            out.append("<ul>\n");
            level++;
        }
    }

    private void close(int wanted) {
        while (level > wanted) {
            out.append("</ul>\n");
            level--;
        }
    }

    private void item(String text) {
        Matcher together = TOGETHER.matcher(text);
        Matcher titled = TITLED.matcher(text);
        if (together.matches()) {
            String state = together.group(1).toLowerCase(Locale.ROOT);
            String shown = together.group(1).equals("Online") ? "online" : "OFFLINE";
            List.of(together.group(2).split(" "))
                    .forEach(node -> out.append("<li><span class=\"bold\">" + escaped(node) + ":</span> <span class=\""
                            + state + "\">" + shown + "</span></li>\n"));
        } else if (titled.matches()) {
            out.append(
                    "<li><span class=\"bold\">" + titled.group(1) + ":</span> " + escaped(titled.group(2)) + "</li>\n");
        } else {
            out.append("<li" + look(text) + ">" + escaped(text) + "</li>\n");
        }
    }

    private static String look(String text) {
        if (text.matches(".*(FAILED|UNCLEAN|returned '|could not be executed).*")) {
            return " class=\"rsc-failed\"";
        }
        if (text.matches(".*\\):\t.*(Started|Promoted|Unpromoted).*|(Started|Promoted|Unpromoted): \\[.*")) {
            return " class=\"rsc-ok\"";
        }
        return text.matches("Node .*: .*") ? " class=\"other\"" : "";
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
