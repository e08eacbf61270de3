package org.systole.policy.placement;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.view.TimedConfiguration;
import org.systole.cib.view.rule.EvaluationTime;

/**
 * The inputs of a placement, apart from what runs. A {@link Pins pin} holds only while they stay as they are, so
 * that it cannot prevent a failover or a requested change. They are read from the CIB, so dry runs see the same.
 */
public final class PinConditions {
    /** Promotion scores are not among these, because agents change them in the operations of a cycle. */
    private static final Pattern BUILT_IN_ATTRIBUTES =
            Pattern.compile("standby|maintenance|shutdown|(#|fail-count-|last-failure-).*");

    private final Set<String> ruleAttributes = new TreeSet<>();

    /** Finds the node attributes that the configuration refers to. */
    public PinConditions(Element configuration) {
        configuration
                .descendants()
                .forEach(element -> Stream.of("attribute", "score-attribute", "node-attribute")
                        .forEach(name -> element.attribute(name).ifPresent(ruleAttributes::add)));
    }

    /** Whether a transient attribute is an input. In a rule, a name with "%" can stand for any attribute. */
    public boolean includes(String attribute) {
        return !attribute.startsWith(Pins.PREFIX)
                && (ruleAttributes.contains(attribute)
                        || BUILT_IN_ATTRIBUTES.matcher(attribute).matches()
                        || ruleAttributes.stream().anyMatch(name -> name.contains("%")));
    }

    /** The value of a pin that holds in this CIB, at this time. */
    public static String digest(Element cib, EvaluationTime time) {
        Element configuration = cib.childOrEmpty("configuration");
        PinConditions conditions = new PinConditions(configuration);
        StringBuilder text = new StringBuilder(Xml.compact(configuration));
        text.append(new TimedConfiguration(configuration).holdingAt(time));
        cib.childOrEmpty("status").descendants().forEach(element -> {
            switch (element.name()) {
                case "node_state" -> append(text, element, "uname", "in_ccm", "crmd", "expected", "missing-agents");
                case "status" -> append(text, element, "missing-secrets", "adopted-without-secret");
                case "ticket_state" -> append(text, element, "id", "granted", "standby");
                case "nvpair" -> {
                    if (conditions.includes(element.attribute("name", ""))) {
                        append(text, element, "name", "value");
                    }
                }
                default -> {}
            }
        });
        return Integer.toHexString(text.toString().hashCode());
    }

    private static void append(StringBuilder text, Element element, String... attributes) {
        Stream.of(attributes).forEach(name -> text.append(' ').append(element.attribute(name, "")));
    }
}
