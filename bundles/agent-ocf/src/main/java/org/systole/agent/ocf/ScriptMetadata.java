package org.systole.agent.ocf;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import org.systole.api.agent.ResourceAgent.Metadata;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.support.OcfMetadata;
import org.systole.support.SecretNames;

/**
 * The metadata of an OCF script, converted for the plug-in API.
 *
 * @param xml the document, without what was printed before it
 * @param metadata has the defaults only in its descriptions, because a script may treat a parameter differently once
 *     it is set
 * @param oldReload whether the script has {@code reload} in place of {@code reload-agent}
 */
record ScriptMetadata(String xml, Metadata metadata, boolean oldReload) {
    private static final Duration USUAL = Duration.ofSeconds(20);
    private static final Pattern TIME = Pattern.compile("\\s*([0-9]+)\\s*(ms|msec|us|s|sec|m|min|h|hr)?\\s*");

    /** @throws XMLStreamException with the line and the column */
    static ScriptMetadata parse(String printed) throws XMLStreamException {
        int start = printed.indexOf("<?xml");
        start = start < 0 ? printed.indexOf("<resource-agent") : start;
        if (start < 0) {
            throw new XMLStreamException("the <resource-agent> element is missing");
        }
        String xml = printed.substring(start);
        OcfMetadata document = OcfMetadata.parse(xml);
        EnumMap<Operation, Duration> timeouts = usual();
        document.actions()
                .forEach(action -> Operation.of(action.name())
                        .ifPresent(operation -> timeouts.merge(
                                operation,
                                time(action.timeout()).orElse(USUAL),
                                (a, b) -> a.compareTo(b) > 0 ? a : b)));
        List<String> actions =
                document.actions().stream().map(OcfMetadata.Action::name).toList();
        Metadata metadata = new Metadata(
                document.description().isEmpty() ? "an OCF script" : document.description(),
                document.parameters().stream().map(ScriptMetadata::parameter).toList(),
                timeouts);
        return new ScriptMetadata(xml, metadata, actions.contains("reload") && !actions.contains("reload-agent"));
    }

    /** The metadata of a script that prints none. */
    static Metadata unknown(String why) {
        return new Metadata(why, List.of(), usual());
    }

    private static EnumMap<Operation, Duration> usual() {
        return new EnumMap<>(Map.of(Operation.START, USUAL, Operation.STOP, USUAL, Operation.MONITOR, USUAL));
    }

    private static Optional<Duration> time(String text) {
        Matcher matcher = TIME.matcher(text);
        if (!matcher.matches() || matcher.group(1).length() > 9) {
            return Optional.empty();
        }
        long number = Long.parseLong(matcher.group(1));
        String unit = matcher.group(2) == null ? "s" : matcher.group(2);
        Duration time = switch (unit) {
            case "ms", "msec" -> Duration.ofMillis(number);
            case "us" -> Duration.ofNanos(number * 1000);
            case "m", "min" -> Duration.ofMinutes(number);
            case "h", "hr" -> Duration.ofHours(number);
            default -> Duration.ofSeconds(number);
        };
        return time.isZero() ? Optional.empty() : Optional.of(time);
    }

    private static Parameter parameter(OcfMetadata.Parameter declared) {
        String text = Stream.of(
                        declared.shortDescription(), declared.longDescription().replaceFirst("(?<=[.]) .*", ""))
                .filter(candidate -> !candidate.isEmpty())
                .findFirst()
                .orElse(declared.name());
        return new Parameter(
                declared.name(),
                declared.required(),
                SecretNames.holdsSecret(declared.name()),
                "",
                declared.defaultValue().isEmpty() ? text : text + " (default: " + declared.defaultValue() + ")",
                declared.reloadable());
    }
}
