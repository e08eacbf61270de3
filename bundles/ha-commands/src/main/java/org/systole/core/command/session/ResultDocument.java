package org.systole.core.command.session;

import java.util.List;
import java.util.Map;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.report.JsonText;
import org.systole.core.command.ExitCode;
import org.systole.core.command.words.Codes;
import org.systole.support.Json;

/**
 * The answer of any command for programs: {@code <pacemaker-result>}, API version 2.25, or the same as JSON. What a
 * command says in words only stands in it as the output of a command. Text inside an element is its attribute
 * {@link #TEXT}.
 */
record ResultDocument(String request, List<Element> elements, String text, ExitCode code, String errors) {
    /** The attribute that stands for the text between the tags, which a configuration never has. */
    static final String TEXT = "text()";

    private static final String VERSION = "2.25";

    String xml() {
        StringBuilder out = new StringBuilder(
                open(Element.of("pacemaker-result", "api-version", VERSION, "request", request), ">\n"));
        elements.forEach(e -> print(e, "  ", out));
        if (elements.isEmpty() && !text.isEmpty()) {
            print(
                    Element.of("command", "code", number()).and(Element.of("output", "source", "stdout", TEXT, text)),
                    "  ",
                    out);
        }
        Element status = Element.of("status", "code", number(), "message", meaning());
        print(
                failed() ? status.and(Element.of("errors").and(Element.of("error", TEXT, errors.strip()))) : status,
                "  ",
                out);
        return out.append("</pacemaker-result>\n").toString();
    }

    private static void print(Element element, String indent, StringBuilder out) {
        String content = element.attribute(TEXT, "");
        out.append(indent);
        if (!content.isEmpty()) {
            out.append(open(element.without(TEXT), ">")).append(escaped(content));
        } else if (element.children().isEmpty()) {
            out.append(open(element.without(TEXT), "/>\n"));
            return;
        } else {
            out.append(open(element, ">\n"));
            element.children().forEach(c -> print(c, indent + "  ", out));
            out.append(indent);
        }
        out.append("</").append(element.name()).append(">\n");
    }

    /** The start tag with that end. */
    private static String open(Element element, String end) {
        return Xml.compact(element.withChildren(List.of())).replaceFirst("/>$", end);
    }

    private static String escaped(String content) {
        return content.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    String json(Map<String, Object> data) {
        Map<String, Object> document = Json.object("api-version", VERSION, "request", request);
        if (!elements.isEmpty()) {
            document.put("results", elements.stream().map(JsonText::named).toList());
        } else if (!text.isEmpty()) {
            document.put("output", text);
        }
        if (!data.isEmpty()) {
            document.put("data", data);
            document.put("warnings", failed() ? List.of() : errors.lines().toList());
        }
        Map<String, Object> status = Json.object("code", code.number(), "message", meaning());
        if (failed()) {
            status.put("errors", List.of(errors.strip()));
        }
        document.put("status", status);
        return Json.PLAIN.write(document) + "\n";
    }

    private boolean failed() {
        return code != ExitCode.OK && !errors.isBlank();
    }

    private String number() {
        return String.valueOf(code.number());
    }

    private String meaning() {
        return Codes.of(Codes.Kind.EXIT)
                .find(code.number())
                .map(Codes.Code::meaning)
                .orElse(code.meaning());
    }
}
