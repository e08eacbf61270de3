package org.systole.core.command.operation;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.change.Increment;
import org.systole.cib.verify.Values;
import org.systole.cib.view.Turns;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.CallerEnvironment;
import org.systole.core.command.session.ChangeSubmitter;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.request.Verb;

/** One attribute of one node: permanent, in the configuration, or until the node's next boot, in the status. */
public final class NodeAttribute {
    private final Session session;
    private final Element node;
    private final String name;
    private final PairSelection selection;

    public NodeAttribute(Session session, String node, String name) throws Refusal {
        this(session, node, name, false, PairFilter.NONE);
    }

    /** @param utilization whether it is a capacity of the node */
    public NodeAttribute(Session session, String node, String name, boolean utilization, PairFilter filter)
            throws Refusal {
        this.session = session;
        this.node = new ResourceTree(session.cib()).node(node);
        this.name = name;
        String id = "nodes-" + Values.toId(this.node.id());
        this.selection = utilization
                ? new PairSelection(session, this.node, "utilization", id + "-utilization", name, filter)
                : new PairSelection(session, this.node, "instance_attributes", id, name, filter);
    }

    /** Ends the node's standby, whichever lifetime it has. */
    public static ExitCode online(Session session, String node, PairFilter filter) throws Refusal {
        NodeAttribute standby = new NodeAttribute(session, node, "standby", false, filter);
        boolean untilReboot = standby.transientValue().isPresent();
        boolean isSet = standby.selection.value().isPresent() || untilReboot;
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
        return standby.selection.value().isPresent() ? standby.forget(false) : code;
    }

    private String uname() {
        return node.attribute("uname", node.id());
    }

    public PairSelection selection() {
        return selection;
    }

    public Optional<String> transientValue() {
        return Optional.ofNullable(transientValues().get(name));
    }

    /** All of either lifetime, by name. */
    public SortedMap<String, String> all(boolean untilReboot) {
        SortedMap<String, String> all = new TreeMap<>();
        if (untilReboot) {
            return transientValues();
        }
        node.children(selection.kind())
                .filter(selection.filter()::accepts)
                .flatMap(one -> one.children("nvpair"))
                .forEach(p -> all.putIfAbsent(p.attribute("name", ""), p.attribute("value", "")));
        return all;
    }

    private SortedMap<String, String> transientValues() {
        return session.cluster().attributes().getOrDefault(new NodeId(uname()), new TreeMap<>());
    }

    /** Sets the attribute to a value, or applies an {@link Increment} to it. */
    public ExitCode set(String asked, boolean untilReboot) throws Refusal {
        return untilReboot
                ? change(Optional.of(Increment.resolve(asked, transientValue())), Increment.parse(asked))
                : selection.set(asked);
    }

    public ExitCode forget(boolean untilReboot) throws Refusal {
        return untilReboot
                ? change(Optional.empty(), Optional.empty())
                : selection.delete("nodes attribute", "Node " + uname() + " has no permanent attribute '" + name + "'");
    }

    /** An agent has its node see to it; anybody else wants to know what came of it. */
    private ExitCode change(Optional<String> value, Optional<Increment> increment) throws Refusal {
        NodeId of = new NodeId(uname());
        boolean agent = !session.isDryRun()
                && CallerEnvironment.resource(session.terminal()).isPresent();
        return agent
                ? new ChangeSubmitter(session)
                        .take(new Verb.TakeAttribute(of, name, value, session.origin(), Optional.empty(), increment))
                : session.submit(new Verb.SetTransientAttribute(of, name, value, session.origin(), 0, increment));
    }
}
