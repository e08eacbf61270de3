package org.systole.cib.change;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.patch.CibPatch;
import org.systole.cib.view.RebootTurn;
import org.systole.cib.view.Turns;

/**
 * The configuration changes that take, advance and release a {@link RebootTurn}. Each is a patch, which is refused if
 * the turn has changed since it was read. It touches only a plain attribute of the turn's node, which is all that a
 * worker with the workers' key may write.
 */
public record RebootTurnChanges(Element configuration, String user) {
    private static final String SET = "instance_attributes";

    public CibRequest store(RebootTurn turn) {
        return patch(
                turn.node(),
                node -> with(node, turn),
                turn.phase() == RebootTurn.Phase.FAILED
                        ? "failed: " + turn.note()
                        : "phase " + turn.phase().key());
    }

    public CibRequest release(String node, String reason) {
        return patch(node, RebootTurnChanges::withoutTurn, reason);
    }

    /** The {@code <configuration>} without the turn of any node or drill. */
    public static Element withoutTurns(Element configuration) {
        return configuration.mapChildren(section -> switch (section.name()) {
            case "nodes" -> section.mapChildren(RebootTurnChanges::withoutTurn);
            case "constraints" ->
                section.mapChildren(
                        constraint -> Authorship.ofConstraint(constraint) == Authorship.Kind.TURN ? null : constraint);
            default -> section;
        });
    }

    private CibRequest patch(String name, UnaryOperator<Element> edit, String reason) {
        Element nodes = configuration.childOrEmpty("nodes");
        Element edited =
                nodes.mapChildren(node -> node.attribute("uname", node.id()).equals(name) ? edit.apply(node) : node);
        return new CibRequest(
                CibRequest.Operation.PATCH,
                "",
                Optional.of(CibPatch.changes(document(nodes), document(edited))),
                user,
                "systole",
                "reboot of " + name + ": " + reason);
    }

    private static Element document(Element nodes) {
        return Element.of("cib").and(Element.of("configuration").and(nodes));
    }

    private static Element with(Element node, RebootTurn turn) {
        if (node.children(SET).anyMatch(RebootTurnChanges::hasTurn)) {
            return node.mapChildren(set -> hasTurn(set)
                    ? set.mapChildren(pair -> Turns.isRebootTurn(pair) ? pair.with("value", turn.value()) : pair)
                    : set);
        }
        String id = "nodes-" + node.id().replaceAll("[^A-Za-z0-9_.-]", ".") + "-" + RebootTurn.ATTRIBUTE;
        Element pair = Element.of("nvpair", "id", id + "-turn", "name", RebootTurn.ATTRIBUTE, "value", turn.value());
        return node.children(SET).anyMatch(set -> set.id().equals(id))
                ? node.mapChildren(set -> set.id().equals(id) ? set.and(pair) : set)
                : node.and(Element.of(SET, "id", id).and(pair));
    }

    /** An operator may have added attributes to the set, such as {@code standby}. */
    private static Element withoutTurn(Element node) {
        return node.mapChildren(set -> {
            if (!hasTurn(set)) {
                return set;
            }
            List<Element> rest = set.children().stream()
                    .filter(pair -> !Turns.isRebootTurn(pair))
                    .toList();
            return rest.isEmpty() ? null : set.withChildren(rest);
        });
    }

    private static boolean hasTurn(Element set) {
        return set.name().equals(SET) && set.children().stream().anyMatch(Turns::isRebootTurn);
    }
}
