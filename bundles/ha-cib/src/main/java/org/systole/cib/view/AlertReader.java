package org.systole.cib.view;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.systole.cib.Element;
import org.systole.cib.settings.Literals;
import org.systole.cib.view.rule.AttributeSets;
import org.systole.cib.view.rule.IdIndex;
import org.systole.cib.view.rule.RuleContext;
import org.systole.support.Booleans;

/** Reads the {@code <alerts>} section. */
final class AlertReader {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LONGEST = Duration.ofDays(1);
    private static final String DEFAULT_TIMESTAMP_FORMAT = "%H:%M:%S.%06N";
    private static final String META = "meta_attributes";
    private static final String INSTANCE = "instance_attributes";

    private final AttributeSets sets;
    private final RuleContext context;

    private AlertReader(AttributeSets sets, RuleContext context) {
        this.sets = sets;
        this.context = context;
    }

    static List<Alert> read(Element configuration, RuleContext context) {
        AlertReader reader = new AlertReader(new AttributeSets(new IdIndex(configuration)), context);
        return configuration
                .childOrEmpty("alerts")
                .children("alert")
                .map(reader::alert)
                .toList();
    }

    private Alert alert(Element alert) {
        List<Element> written = alert.children("recipient").toList();
        List<Element> recipients = written.isEmpty() ? List.of(Element.of("recipient")) : written;
        return new Alert(
                alert.id(),
                alert.attribute("path", ""),
                filter(alert),
                recipients.stream().map(r -> recipient(alert, r)).toList());
    }

    private Alert.Recipient recipient(Element alert, Element recipient) {
        SortedMap<String, String> meta = inherited(alert, recipient, META);
        Duration timeout = span(meta, "timeout");
        return new Alert.Recipient(
                recipient.id(),
                recipient.attribute("value", ""),
                inherited(alert, recipient, INSTANCE),
                filter(recipient),
                timeout.isZero() ? DEFAULT_TIMEOUT : timeout,
                meta.getOrDefault("timestamp-format", DEFAULT_TIMESTAMP_FORMAT),
                span(meta, "digest"));
    }

    private SortedMap<String, String> inherited(Element alert, Element recipient, String setName) {
        SortedMap<String, String> values = sets.of(recipient, setName, context);
        sets.addTo(values, alert, setName, context);
        return values;
    }

    private static Duration span(Map<String, String> meta, String name) {
        Duration span = Literals.duration(meta.getOrDefault(name, "")).orElse(Duration.ZERO);
        return span.compareTo(LONGEST) > 0 ? LONGEST : span;
    }

    private Alert.Filter filter(Element owner) {
        SortedMap<String, String> meta = sets.of(owner, META, context);
        Element select = owner.childOrEmpty("select");
        return new Alert.Filter(
                Booleans.parse(meta.getOrDefault("enabled", ""), true),
                select.children().stream()
                        .map(c -> c.name().replaceFirst("^select_", ""))
                        .toList(),
                select.childOrEmpty("select_attributes")
                        .children("attribute")
                        .map(a -> a.attribute("name", ""))
                        .toList(),
                words(meta, "kinds"),
                words(meta, "nodes"),
                words(meta, "resources"),
                meta.getOrDefault("severity", "").strip());
    }

    private static List<String> words(Map<String, String> meta, String name) {
        return Arrays.stream(meta.getOrDefault(name, "").split("[\\s,]+"))
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
