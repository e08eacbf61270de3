package org.systole.web.show;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.systole.core.console.Insight.Constraint;
import org.systole.core.console.Insight.Evidence;
import org.systole.core.console.Insight.Operation;
import org.systole.core.console.Insight.Story;
import org.systole.management.event.Event;
import org.systole.support.Json;

/** What the page asks for when somebody wants to know more; for administrators only. */
public final class Stories {
    private Stories() {}

    /** One resource in full. */
    public static String of(Story story) {
        Map<String, Object> json = Json.object(
                "id", story.id(),
                "operations",
                        story.operations().stream().map(Stories::operation).toList(),
                "causes", story.causes().stream().map(Board::cause).toList(),
                "evidence", story.evidence().stream().map(Stories::evidence).toList(),
                "constraints",
                        story.constraints().stream().map(Stories::constraint).toList());
        story.lastDrill()
                .ifPresent(drill -> json.put(
                        "drill",
                        Json.object(
                                "passed", drill.passed(),
                                "at", drill.at(),
                                "reason", drill.reason(),
                                "fence", drill.fence())));
        return Json.HTML_SAFE.write(json);
    }

    private static Map<String, Object> operation(Operation o) {
        return Json.object(
                "resource", o.resource(),
                "node", o.node(),
                "task", o.task(),
                "every", o.every(),
                "outcome", o.outcome(),
                "failed", o.failed(),
                "reason", o.reason(),
                "at", o.at(),
                "took", o.tookMillis());
    }

    private static Map<String, Object> evidence(Evidence e) {
        return Json.object(
                "node", e.node(), "link", e.link(), "verdict", e.verdict(), "text", e.text(), "age", e.age());
    }

    private static Map<String, Object> constraint(Constraint c) {
        return Json.object("id", c.id(), "kind", c.kind(), "says", c.says(), "leftover", c.leftover());
    }

    /** Events, newest last. */
    public static String of(List<Event> events) {
        return Json.HTML_SAFE.write(events.stream()
                .map(e -> Json.object(
                        "id", e.id(), "at", e.at(), "type", e.type(), "object", e.object(), "message", e.message()))
                .toList());
    }

    /** The events in which all these words occur. */
    public static List<Event> matching(List<Event> events, String words) {
        List<String> wanted = List.of(words.toLowerCase(Locale.ROOT).strip().split("\\s+"));
        return events.stream()
                .filter(e -> {
                    String text =
                            String.join(" ", e.type(), e.object(), e.message()).toLowerCase(Locale.ROOT);
                    return wanted.stream().allMatch(text::contains);
                })
                .toList();
    }

    /** Events as a table for spreadsheets. */
    public static String table(List<Event> events) {
        return events.stream()
                .map(e -> List.of(
                        String.valueOf(e.id()),
                        Instant.ofEpochMilli(e.at()).toString(),
                        e.type(),
                        e.object(),
                        e.message()))
                .map(row -> row.stream().map(Stories::cell).collect(Collectors.joining(",")) + "\r\n")
                .collect(Collectors.joining("", "number,time,type,object,message\r\n", ""));
    }

    /** A spreadsheet takes a cell that begins like a formula for one, and runs it; an apostrophe makes it text. */
    private static String cell(String text) {
        String safe = text.matches("(?s)[\\s\\p{Cntrl}]*[=+\\-@|%\\uFF1D\\uFF0B\\uFF0D\\uFF20].*") ? "'" + text : text;
        return "\"" + safe.replace("\"", "\"\"") + "\"";
    }
}
