package org.systole.core.command.program;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.change.Increment;
import org.systole.cib.view.Turns;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.CallerEnvironment;
import org.systole.core.command.session.ChangeSubmitter;
import org.systole.core.command.session.Pairs;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.request.Verb;

/** One attribute of one node: permanent, in the configuration, or until the node's next boot, in the status. */
final class NodeAttribute {
    private final Session session;
    private final Element node;
    private final String name;

    /** {@code instance_attributes}, or {@code utilization}. */
    private final String set;

    NodeAttribute(Session session, String node, String name) throws Refusal {
        this(session, new ResourceTree(session.cib()).node(node), name, "instance_attributes");
    }

    private NodeAttribute(Session session, Element node, String name, String set) {
        this.session = session;
        this.node = node;
        this.name = name;
        this.set = set;
    }

    /** What the node has of something, or another attribute of it. */
    NodeAttribute named(String other, boolean utilization) {
        return new NodeAttribute(session, node, other, utilization ? "utilization" : "instance_attributes");
    }

    /** Sets standby; off is written down too, so that it wins over a default. */
    static ExitCode standby(Session session, String node, boolean on, boolean untilReboot) throws Refusal {
        return new NodeAttribute(session, node, "standby").set(on ? "on" : "off", untilReboot);
    }

    /** Takes back standby of either lifetime. */
    static ExitCode online(Session session, String node) throws Refusal {
        NodeAttribute standby = new NodeAttribute(session, node, "standby");
        boolean untilReboot = standby.transientValue().isPresent();
        boolean isSet = standby.permanent().isPresent() || untilReboot;
        if (Turns.of(session.cib().childOrEmpty("configuration"))
                .ofNode(standby.uname())
                .isPresent()) {
            String kept = "its turn to reboot keeps " + standby.uname() + " in standby. To end the turn, run:"
                    + " systole reboot release " + standby.uname();
            if (!isSet) {
                throw new Refusal(ExitCode.UNSAFE, "Nothing was changed: " + kept);
            }
            session.warn("Warning: " + kept);
        }
        if (!isSet) {
            return session.unchanged("Node " + standby.uname() + " is not in standby; nothing to do.");
        }
        ExitCode code = untilReboot ? standby.forget(true) : ExitCode.OK;
        return standby.permanent().isPresent() ? standby.forget(false) : code;
    }

    String uname() {
        return node.attribute("uname", node.id());
    }

    PairSelection selection() {
        String id = "nodes-" + Pairs.xmlId(node.id());
        return new PairSelection(session, node, set, set.equals("utilization") ? id + "-utilization" : id, name);
    }

    Optional<String> permanent() throws Refusal {
        return selection().value();
    }

    Optional<String> transientValue() {
        return Optional.ofNullable(transientValues().get(name));
    }

    /** All of either lifetime, by name. */
    SortedMap<String, String> all(boolean untilReboot) {
        SortedMap<String, String> all = new TreeMap<>();
        if (untilReboot) {
            return transientValues();
        }
        node.children(set)
                .filter(one ->
                        session.words().value("set-name").orElse(one.id()).equals(one.id()))
                .flatMap(one -> one.children("nvpair"))
                .forEach(p -> all.putIfAbsent(p.attribute("name", ""), p.attribute("value", "")));
        return all;
    }

    private SortedMap<String, String> transientValues() {
        return session.cluster().attributes().getOrDefault(new NodeId(uname()), new TreeMap<>());
    }

    /** Sets the attribute to a value, or applies an {@link Increment} to it. */
    ExitCode set(String asked, boolean untilReboot) throws Refusal {
        if (untilReboot) {
            return change(Optional.of(Increment.resolve(asked, transientValue())), Increment.parse(asked));
        }
        if (selection().updateAsAgent(asked)) {
            return ExitCode.OK;
        }
        return new PairUpdate(
                        session,
                        Operation.MODIFY_OR_CREATE,
                        selection().setter().andThen(Element.of("node", "id", node.id())::and))
                .submit(asked, permanent());
    }

    ExitCode forget(boolean untilReboot) throws Refusal {
        if (untilReboot) {
            return change(Optional.empty(), Optional.empty());
        }
        Optional<Element> pair = selection().pair();
        if (pair.isEmpty()) {
            return session.unchanged("Node " + uname() + " has no permanent attribute '" + name + "'; nothing to do.");
        }
        ExitCode code = session.change(
                Operation.DELETE, Element.of("nvpair", "id", pair.get().id()));
        session.done("Deleted nodes attribute: id=" + pair.get().id() + " name=" + name);
        return code;
    }

    /** An agent has its node see to it; anybody else wants to know what came of it. */
    private ExitCode change(Optional<String> value, Optional<Increment> increment) throws Refusal {
        NodeId of = new NodeId(uname());
        boolean agent = !session.words().has("dry-run")
                && CallerEnvironment.resource(session.terminal()).isPresent();
        return agent
                ? new ChangeSubmitter(session)
                        .take(new Verb.TakeAttribute(of, name, value, session.origin(), Optional.empty(), increment))
                : session.submit(new Verb.SetTransientAttribute(of, name, value, session.origin(), 0, increment));
    }
}
