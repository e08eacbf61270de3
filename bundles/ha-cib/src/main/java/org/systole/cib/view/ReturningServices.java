package org.systole.cib.view;

import java.util.List;
import org.systole.cib.Element;

/**
 * The services that a node's {@link RebootTurn} has displaced, and that may move back after it. They are stored as a
 * permanent attribute of that node, which outlasts the turn (decision 0058).
 */
public record ReturningServices(String node, List<String> services) {
    public static final String ATTRIBUTE = "systole-reboot-return";

    public ReturningServices {
        services = List.copyOf(services);
    }

    /** Those of the nodes whose turn has ended. Takes the {@code <configuration>} element. */
    public static List<ReturningServices> due(Element configuration) {
        Turns turns = Turns.of(configuration);
        return configuration.childOrEmpty("nodes").children().stream()
                .flatMap(node -> node.children("instance_attributes")
                        .flatMap(set -> set.children("nvpair"))
                        .filter(ReturningServices::isAttribute)
                        .limit(1)
                        .map(pair -> new ReturningServices(
                                node.attribute("uname", node.id()),
                                List.of(pair.attribute("value", "").split(" ", -1)))))
                .filter(returning -> turns.ofNode(returning.node()).isEmpty())
                .toList();
    }

    public static boolean isAttribute(Element pair) {
        return pair.attribute("name", "").equals(ATTRIBUTE);
    }
}
