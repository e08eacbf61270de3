package org.systole.core.status;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;

/**
 * A call into a plug-in during which a node ended. They are stored in a cluster option, separated by spaces.
 *
 * @param kind {@code agent}, {@code fencing driver} or {@code notifier}
 * @param subject the resource, fence device or alert; may be empty
 * @param plugin the symbolic name of the bundle; empty if unknown
 * @param checksum a prefix of the jar's SHA-256; empty if unknown
 * @param process distinguishes the processes of a node
 * @param time cluster time in seconds
 */
public record PluginCrash(
        String kind,
        String type,
        String operation,
        String subject,
        String plugin,
        String checksum,
        String node,
        String process,
        Evidence evidence,
        long time) {
    public static final String OPTION = "plugin-crashes";

    private static final int FIELDS = 10;
    private static final String DEFAULT_SET = "cib-bootstrap-options";

    /** What is known about the end of the node. */
    public enum Evidence {
        /** The plug-in called {@code System.exit}. */
        EXIT,
        /** The process ended while the machine kept running, or its heap was nearly full. */
        CRASH,
        /** The node fell silent, as after a power cut. This is never stored. */
        SILENCE
    }

    /** Reads {@link #format}, and skips unreadable entries. */
    public static List<PluginCrash> parse(String text) {
        if (text.isEmpty()) {
            return List.of(); // as nearly always, and it is asked after every change
        }
        return Stream.of(text.split("\\s+"))
                .flatMap(entry -> parseEntry(entry).stream())
                .toList();
    }

    private static Optional<PluginCrash> parseEntry(String entry) {
        try {
            String[] f = Stream.of(entry.split(",", -1))
                    .map(field -> field.replace("%20", " ").replace("%2C", ",").replace("%25", "%"))
                    .toArray(String[]::new);
            return f.length < FIELDS
                    ? Optional.empty()
                    : Optional.of(new PluginCrash(
                            f[0],
                            f[1],
                            f[2],
                            f[3],
                            f[4],
                            f[5],
                            f[6],
                            f[7],
                            Evidence.valueOf(f[8]),
                            Long.parseLong(f[9])));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** One line of text. */
    public static String format(Collection<PluginCrash> crashes) {
        return crashes.stream().map(PluginCrash::encode).collect(Collectors.joining(" "));
    }

    private String encode() {
        return Stream.of(kind, type, operation, subject, plugin, checksum, node, process, evidence.name(), "" + time)
                .map(field -> field.replace("%", "%25").replace(",", "%2C").replaceAll("[\\s\\p{Cntrl}]", "%20"))
                .collect(Collectors.joining(","));
    }

    /** The payload of a change that stores exactly these crashes in the configuration. */
    public static Element setting(Element configuration, Collection<PluginCrash> crashes) {
        String setId = DEFAULT_SET;
        String pairId = DEFAULT_SET + "-" + OPTION;
        for (Element set : configuration.childOrEmpty("crm_config").children()) {
            for (Element pair : set.children()) {
                if (pair.attribute("name", "").equals(OPTION)) {
                    setId = set.id();
                    pairId = pair.id();
                }
            }
        }
        return Element.of("crm_config")
                .and(Element.of("cluster_property_set", "id", setId)
                        .and(Element.of("nvpair", "id", pairId, "name", OPTION, "value", format(crashes))));
    }

    /** The same call, with what has become known. */
    public PluginCrash with(Evidence found, long seconds) {
        return new PluginCrash(kind, type, operation, subject, plugin, checksum, node, process, found, seconds);
    }

    /** The same for all reports of one call in one process. */
    public String id() {
        return with(Evidence.CRASH, 0).encode();
    }

    /** Such as "deliver for ops in notifier pager of plug-in com.example.pager". */
    public String call() {
        return operation + (subject.isEmpty() ? "" : " for " + subject) + " in " + kind + " " + type
                + (plugin.isEmpty() ? "" : " of plug-in " + plugin);
    }

    /** What happened, as a sentence without a full stop. */
    public String describe() {
        String what = switch (evidence) {
            case EXIT -> "System.exit was called on " + node;
            case CRASH -> "the process of " + node + " ended";
            case SILENCE -> node + " stopped responding";
        };
        return what + " during the call " + call();
    }
}
