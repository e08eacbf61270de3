package org.systole.notify.webhook;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.ParameterException;
import org.systole.support.Json;

/** What a receiver wants to read. In chat rooms users' text stays text: it calls nobody and marks nothing up. */
enum Format {
    /** Every fact by its name. */
    JSON {
        @Override
        Object body(ClusterEvent event, String chat) {
            return Json.object(
                    "id", event.id(),
                    "time", event.time(),
                    "kind", event.kind().key(),
                    "severity", Severity.of(event),
                    "node", event.node(),
                    "resource", event.resource(),
                    "title", event.title(),
                    "text", event.text(),
                    "details", new TreeMap<>(event.details()));
        }
    },
    /** Also Mattermost and Rocket.Chat. */
    SLACK {
        @Override
        Object body(ClusterEvent event, String chat) {
            String text =
                    plain(event).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
            return Json.object("text", text);
        }
    },
    /** A workflow of Teams that takes webhooks. */
    TEAMS {
        @Override
        Object body(ClusterEvent event, String chat) {
            return Json.object(
                    "type",
                    "message",
                    "attachments",
                    List.of(Json.object(
                            "contentType",
                            "application/vnd.microsoft.card.adaptive",
                            "content",
                            Json.object(
                                    "type", "AdaptiveCard", "version", "1.4", "body", List.of(block(plain(event)))))));
        }

        private Object block(String text) {
            // A run of text shows as it is; a block would read it as Markdown.
            return Json.object(
                    "type", "RichTextBlock", "inlines", List.of(Json.object("type", "TextRun", "text", text)));
        }
    },
    DISCORD {
        @Override
        Object body(ClusterEvent event, String chat) {
            return Json.object(
                    "content",
                    plain(event).replaceAll("([\\\\*_~`|>#\\[\\]])", "\\\\$1"),
                    "allowed_mentions",
                    Json.object("parse", List.of()));
        }
    },
    GOOGLECHAT {
        @Override
        Object body(ClusterEvent event, String chat) {
            return Json.object("text", plain(event).replace("<", "\u2039").replace(">", "\u203a"));
        }
    },
    TELEGRAM {
        @Override
        Object body(ClusterEvent event, String chat) {
            return Json.object("chat_id", chat, "text", plain(event));
        }
    };

    /** Rooms take about 2000 characters, and escaping makes them more. */
    private static final int LONGEST = 1000;

    /** What is sent, of maps, lists and text. */
    abstract Object body(ClusterEvent event, String chat);

    static Format of(String word) {
        return Arrays.stream(values())
                .filter(f -> f.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new ParameterException(
                        "format", "parameter format=" + word + " is invalid; use one of " + words()));
    }

    static String words() {
        return String.join(", ", choices());
    }

    static List<String> choices() {
        return Arrays.stream(values()).map(Format::word).toList();
    }

    private String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    private static String plain(ClusterEvent event) {
        String all = event.message();
        return all.length() > LONGEST ? all.substring(0, LONGEST) + "..." : all;
    }
}
