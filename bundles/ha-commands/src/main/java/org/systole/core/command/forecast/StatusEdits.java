package org.systole.core.command.forecast;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.change.TicketChange;
import org.systole.cib.verify.Values;
import org.systole.core.controller.forecast.Incident;
import org.systole.core.controller.forecast.Scenario;
import org.systole.core.request.Verb;
import org.systole.core.status.NodeStates;

/** What the status section would look like after something; for files. */
public final class StatusEdits {
    private StatusEdits() {}

    /** With a transient attribute of a node set or removed. */
    public static Element attribute(Element cib, String node, String name, Optional<String> value) {
        return state(cib, node, state -> {
            Element all = state.childOrEmpty("transient_attributes").with("id", state.id());
            Element set = all.child("instance_attributes")
                    .orElse(Element.of("instance_attributes", "id", "status-" + state.id()));
            if (set.children().stream()
                    .noneMatch(pair -> pair.attribute("name", "").equals(name))) {
                set = set.and(Element.of("nvpair", "id", set.id() + "-" + Values.toId(name), "name", name));
            }
            return state.replacing(all.replacing(set.mapChildren(
                    pair -> pair.attribute("name", "").equals(name)
                            ? value.map(text -> pair.with("value", text)).orElse(null)
                            : pair)));
        });
    }

    /** The document with what the scenario changes in it. It has no cluster that could handle other requests. */
    static Element after(Element cib, Scenario scenario) {
        Element edited = scenario.configuration().map(cib::replacing).orElse(cib);
        for (Incident incident : scenario.incidents()) {
            edited = switch (incident) {
                case Incident.Request(Verb.SetTransientAttribute set) ->
                    attribute(edited, set.node().value(), set.name(), set.value());
                case Incident.Request(Verb.ChangeTicket ticket) -> ticket(edited, ticket.change());
                case Incident.Loss(NodeId node) -> NodeStates.withNodeDown(edited, node.value());
                default -> edited;
            };
        }
        return edited;
    }

    private static Element ticket(Element cib, TicketChange change) {
        Element status = cib.childOrEmpty("status");
        return cib.replacing(status.replacing(change.in(status.childOrEmpty("tickets"))));
    }

    private static String name(Element state) {
        return state.attribute("uname", state.id());
    }

    private static Element state(Element cib, String node, UnaryOperator<Element> edit) {
        return states(cib, s -> name(s).equals(node) ? edit.apply(s) : s);
    }

    private static Element states(Element cib, UnaryOperator<Element> edit) {
        return cib.mapChildren(section -> section.name().equals("status") ? section.mapChildren(edit) : section);
    }
}
