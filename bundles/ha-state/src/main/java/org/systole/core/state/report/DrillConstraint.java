package org.systole.core.state.report;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.view.Turns;
import org.systole.cib.view.rule.IsoTime;

/**
 * A running drill. One location constraint is all that the cluster stores of it (decision 0057).
 *
 * @param service the top-level resource that is drilled
 * @param owner the node that runs the command
 * @param incarnation the counter of that node's incarnation
 * @param token distinguishes the drills of one incarnation
 * @param deadline when the constraint ceases to apply, in whole seconds
 */
public record DrillConstraint(String service, NodeId owner, long incarnation, long token, Instant deadline) {
    /** The same for every drill, so that the cluster refuses to create a second one. */
    public static final String ID = Turns.DRILL_PREFIX + "preference";

    /** Outweighs stickiness and promotion scores. It is finite, so that an operator's move or ban prevails. */
    private static final String SCORE = "500000";

    private static final Pattern RULE_ID = Pattern.compile("cli-drill-([0-9]{1,18})-([0-9]{1,18})-(.+)");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'").withZone(ZoneOffset.UTC);

    /** The drill's constraint in a {@code <configuration>}, even if it is malformed. */
    public static Optional<Element> elementIn(Element configuration) {
        return configuration
                .childOrEmpty("constraints")
                .children("rsc_location")
                .filter(constraint -> constraint.id().startsWith(Turns.DRILL_PREFIX))
                .findFirst();
    }

    /** The drill that a {@code <configuration>} shows. */
    public static Optional<DrillConstraint> in(Element configuration) {
        return elementIn(configuration).flatMap(DrillConstraint::parse);
    }

    /** Empty if the constraint lacks an owner or a deadline. */
    public static Optional<DrillConstraint> parse(Element constraint) {
        Element rule = constraint.childOrEmpty("rule");
        Matcher id = RULE_ID.matcher(rule.id());
        return rule.childOrEmpty("date_expression")
                .attribute("end")
                .flatMap(IsoTime::instant)
                .filter(any -> id.matches() && !id.group(3).isBlank())
                .map(deadline -> new DrillConstraint(
                        constraint.attribute("rsc", ""),
                        new NodeId(id.group(3)),
                        Long.parseLong(id.group(2)),
                        Long.parseLong(id.group(1)),
                        deadline));
    }

    /** A constraint that moves nothing, for a service that runs on this node. */
    public Element neutral(String node) {
        return location().and(rule(node, "0"));
    }

    /**
     * A constraint that draws the service to a node.
     *
     * @param promotionScores for a promotable clone, the node attributes that hold its agents' scores. The preference
     *     applies only while they are positive, because it would otherwise promote a replica that is not up to date.
     */
    public Element preferring(String node, List<String> promotionScores) {
        Element rule = rule(node, SCORE);
        for (int i = 0; i < promotionScores.size(); i++) {
            rule = rule.and(Element.of("expression", "id", ID + "-score-" + i, "attribute", promotionScores.get(i))
                    .with("operation", "gt")
                    .with("value", "0")
                    .with("type", "number"));
        }
        return (promotionScores.isEmpty() ? location() : location().with("role", "Promoted")).and(rule);
    }

    /** Selects the constraint of this drill, and not that of a later one. */
    public String xpath() {
        return "/cib/configuration/constraints/rsc_location[rule/@id='" + ruleId() + "']";
    }

    private Element location() {
        return Element.of("rsc_location", "id", ID, "rsc", service);
    }

    private String ruleId() {
        return "cli-drill-" + token + "-" + incarnation + "-" + owner;
    }

    private Element rule(String node, String score) {
        return Element.of("rule", "id", ruleId(), "score", score, "boolean-op", "and")
                .and(Element.of("expression", "id", ID + "-node", "attribute", "#uname")
                        .with("operation", "eq")
                        .with("value", node)
                        .with("type", "string"))
                .and(Element.of("date_expression", "id", ID + "-end", "operation", "lt")
                        .with("end", TIME.format(deadline)));
    }
}
