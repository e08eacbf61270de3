package org.systole.cib.change;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.patch.CibPatch;
import org.systole.cib.view.RebootTurn;
import org.systole.cib.view.ReturningServices;
import org.systole.cib.view.Turns;

/**
 * The configuration changes that take, advance and release a {@link RebootTurn}. Each is a patch, which is refused if
 * the turn has changed since it was read. It touches only a plain attribute of the turn's node, which is all that a
 * worker with the workers' key may write.
 */
public record RebootTurnChanges(Element configuration, String user) {
    private static final String SET = "instance_attributes";

    public CibRequest store(RebootTurn turn) {
        return store(turn, List.of());
    }

    /** The same, and if there are any, the {@link ReturningServices}. */
    public CibRequest store(RebootTurn turn, List<String> returning) {
        return patch(
                turn.node(),
                node -> {
                    Element taken = with(node, RebootTurn.ATTRIBUTE, "turn", turn.value());
                    return returning.isEmpty()
                            ? taken
                            : with(taken, ReturningServices.ATTRIBUTE, "return", String.join(" ", returning));
                },
                turn.phase() == RebootTurn.Phase.FAILED
                        ? "failed: " + turn.note()
                        : "phase " + turn.phase().key());
    }

    public CibRequest release(String node, String reason) {
        return patch(node, element -> without(element, Turns::isRebootTurn), reason);
    }

    /** The {@code <configuration>} without the node's {@link ReturningServices}. */
    public static Element withoutReturning(Element configuration, String node) {
        return configuration.replacing(
                edit(configuration, node, element -> without(element, ReturningServices::isAttribute)));
    }

    /** The {@code <configuration>} without the turn of any node or drill. */
    public static Element withoutTurns(Element configuration) {
        return configuration.mapChildren(section -> switch (section.name()) {
            case "nodes" ->
                section.mapChildren(
                        node -> without(node, pair -> Turns.isRebootTurn(pair) || ReturningServices.isAttribute(pair)));
            case "constraints" ->
                section.mapChildren(
                        constraint -> Authorship.ofConstraint(constraint) == Authorship.Kind.TURN ? null : constraint);
            default -> section;
        });
    }

    private CibRequest patch(String name, UnaryOperator<Element> edit, String reason) {
        Element nodes = configuration.childOrEmpty("nodes");
        Element edited = edit(configuration, name, edit);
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

    private static Element edit(Element configuration, String name, UnaryOperator<Element> edit) {
        return configuration
                .childOrEmpty("nodes")
                .mapChildren(node -> node.attribute("uname", node.id()).equals(name) ? edit.apply(node) : node);
    }

    private static Element with(Element node, String name, String suffix, String value) {
        Predicate<Element> named = pair -> pair.attribute("name", "").equals(name);
        if (node.children().stream().anyMatch(set -> has(set, named))) {
            return node.mapChildren(set -> has(set, named)
                    ? set.mapChildren(pair -> named.test(pair) ? pair.with("value", value) : pair)
                    : set);
        }
        String id = "nodes-" + node.id().replaceAll("[^A-Za-z0-9_.-]", ".") + "-" + RebootTurn.ATTRIBUTE;
        Element pair = Element.of("nvpair", "id", id + "-" + suffix, "name", name, "value", value);
        return node.children(SET).anyMatch(set -> set.id().equals(id))
                ? node.mapChildren(set -> set.id().equals(id) ? set.and(pair) : set)
                : node.and(Element.of(SET, "id", id).and(pair));
    }

    /** An operator may have added attributes to the set, such as {@code standby}. */
    private static Element without(Element node, Predicate<Element> pairs) {
        return node.mapChildren(set -> {
            if (!has(set, pairs)) {
                return set;
            }
            List<Element> rest = set.children().stream().filter(pairs.negate()).toList();
            return rest.isEmpty() ? null : set.withChildren(rest);
        });
    }

    private static boolean has(Element set, Predicate<Element> pairs) {
        return set.name().equals(SET) && set.children().stream().anyMatch(pairs);
    }
}
