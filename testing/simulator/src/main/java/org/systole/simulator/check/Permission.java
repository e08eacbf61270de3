package org.systole.simulator.check;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;

/** Whether the configuration lets a primitive run, or be promoted, on a node, whatever runs elsewhere. */
final class Permission {
    private final ObservedFacts facts;
    private final Resource primitive;
    private final NodeId node;
    private final boolean promoted;
    private Optional<String> prohibition = Optional.empty();
    private boolean doubtful;

    Permission(ObservedFacts facts, Resource primitive, NodeId node, boolean promoted) {
        this.facts = facts;
        this.primitive = primitive;
        this.node = node;
        this.promoted = promoted;
        readRoleAndNode();
        facts.configured().constraintsOn(primitive, "rsc_location").forEach(this::readLocation);
        facts.configured().constraintsOn(primitive, "rsc_ticket").forEach(this::readTicket);
    }

    /** Why it certainly must not. */
    Optional<String> prohibition() {
        return prohibition;
    }

    /** Whether it certainly may. */
    boolean isGiven() {
        return prohibition.isEmpty() && !doubtful;
    }

    private void forbidIf(boolean condition, String why) {
        if (condition) {
            prohibition = Optional.of(why);
        }
    }

    private void readRoleAndNode() {
        List<String> roles = primitive.metaValues("target-role");
        forbidIf(!roles.isEmpty() && roles.stream().allMatch("Stopped"::equalsIgnoreCase), "it is disabled");
        doubtful |= roles.stream().anyMatch(role -> !role.equalsIgnoreCase("Started"));
        forbidIf(facts.configured().is("stop-all-resources"), "all resources are to stop");
        forbidIf(facts.isSet(node, "standby"), "the node is in standby");
        doubtful |= facts.hasRejectedValue(primitive) || facts.hasLostSecret(primitive);
        forbidIf(facts.attributes(node).containsKey("systole-reboot"), "the node has the turn to reboot");
        forbidIf(facts.world.isWitness(node), "the node is a witness");
        doubtful |= facts.isSet(node, "maintenance")
                || facts.attributes(node).keySet().stream().anyMatch(name -> name.startsWith("#health"));
        boolean optIn = !Resource.isTrue(facts.configured().option("symmetric-cluster", "true"))
                || facts.configured()
                        .constraints("rsc_location")
                        .anyMatch(location ->
                                location.attribute("resource-discovery", "").equals("exclusive")
                                        && facts.configured()
                                                .resource(location.attribute("rsc", ""))
                                                .filter(other -> other.top()
                                                        .id()
                                                        .equals(primitive.top().id()))
                                                .isPresent());
        doubtful |= optIn
                && facts.configured()
                        .constraintsOn(primitive.top(), "rsc_location")
                        .noneMatch(location -> location.attribute("node", "").equals(node.value())
                                && location.attribute("resource-discovery", "").equals("exclusive"));
    }

    private void readLocation(Element location) {
        Element scored = location.child("rule").orElse(location);
        String role = scored.attribute("role", location.attribute("role", "Started"));
        String score = scored.attribute("score", "0");
        if (!score.startsWith("-") || (role.equals("Promoted") && !promoted)) {
            return;
        }
        Optional<Boolean> applies = location.attribute("node")
                .map(name -> Optional.of(name.equals(node.value())))
                .orElseGet(() -> matches(scored));
        forbidIf(applies.orElse(false) && score.equals("-INFINITY"), "constraint " + location.id() + " bans it");
        doubtful |= applies.orElse(true);
    }

    /** Empty if it depends on the time, or is beyond this reader. */
    private Optional<Boolean> matches(Element rule) {
        List<Optional<Boolean>> parts = rule.children().stream()
                .map(part -> switch (part.name()) {
                    case "rule" -> matches(part);
                    case "expression" -> compare(part);
                    default -> Optional.<Boolean>empty();
                })
                .toList();
        Optional<Boolean> decisive =
                Optional.of(rule.attribute("boolean-op", "and").equals("or"));
        return parts.contains(decisive)
                ? decisive
                : parts.contains(Optional.<Boolean>empty()) ? Optional.empty() : decisive.map(value -> !value);
    }

    private Optional<Boolean> compare(Element expression) {
        String actual = facts.attributes(node).get(expression.attribute("attribute", ""));
        String value = expression.attribute("value", "");
        return switch (expression.attribute("operation", "")) {
            case "defined" -> Optional.of(actual != null);
            case "not_defined" -> Optional.of(actual == null);
            case "eq" -> Optional.of(value.equals(actual));
            case "ne" -> Optional.of(!value.equals(actual));
            case "lt" -> Optional.ofNullable(actual).map(number -> Long.parseLong(number) < Long.parseLong(value));
            default -> Optional.empty();
        };
    }

    private void readTicket(Element constraint) {
        String ticket = constraint.attribute("ticket", "");
        String policy = constraint.attribute("loss-policy", "stop");
        Optional<Boolean> granted = facts.isGranted(ticket);
        boolean ends = policy.matches("stop|fence") || (policy.equals("demote") && promoted);
        forbidIf(
                ends && (granted.equals(Optional.of(false)) || facts.isInStandby(ticket)),
                "the site lacks the ticket " + ticket);
        doubtful |= !granted.orElse(false);
    }
}
