package org.systole.core.state.report;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;

/**
 * The temporary constraint of a move whose command is still running. As for a {@link DrillConstraint}, the id of its
 * rule names the owner and a deadline, so that the coordinator can delete it.
 *
 * @param owner the node that runs the command
 * @param incarnation the counter of that node's incarnation
 * @param deadline the cluster time, in seconds, by which the command has ended
 */
public record MoveConstraint(String resource, String target, NodeId owner, long incarnation, long deadline) {
    /** Begins the id of the constraint of any move. */
    public static final String PREFIX = "cli-prefer-";

    private static final Pattern RULE_ID = Pattern.compile("cli-move-.+-until-([0-9]{1,18})-by-([0-9]{1,18})-(.+)");

    /** Empty for any other constraint, such as one that a move has left on purpose. */
    public static Optional<MoveConstraint> parse(Element constraint) {
        Element rule = constraint.childOrEmpty("rule");
        Matcher id = RULE_ID.matcher(rule.id());
        return constraint.id().startsWith(PREFIX) && id.matches()
                ? Optional.of(new MoveConstraint(
                        constraint.attribute("rsc", ""),
                        rule.childOrEmpty("expression").attribute("value", ""),
                        new NodeId(id.group(3)),
                        Long.parseLong(id.group(2)),
                        Long.parseLong(id.group(1))))
                : Optional.empty();
    }

    public Element element() {
        String id = PREFIX + resource;
        String rule = "cli-move-" + resource + "-until-" + deadline + "-by-" + incarnation + "-" + owner;
        return Element.of("rsc_location", "id", id, "rsc", resource)
                .and(Element.of("rule", "id", rule, "score", "INFINITY")
                        .and(Element.of("expression", "id", id + "-node", "attribute", "#uname")
                                .with("operation", "eq")
                                .with("value", target)
                                .with("type", "string")));
    }
}
