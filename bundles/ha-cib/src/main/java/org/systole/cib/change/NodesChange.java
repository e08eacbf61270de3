package org.systole.cib.change;

import java.util.List;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;

/** A change to the nodes of a running cluster as a whole; all of them take it up. */
public sealed interface NodesChange {
    /** As it travels and is logged. */
    Element element();

    /** What became of it, in words. */
    String sentence();

    /** What {@link #element} made. */
    static NodesChange of(Element e) {
        return switch (e.name()) {
            case Replace.NAME ->
                new Replace(
                        node(e, "old"),
                        node(e, "next"),
                        e.attribute("reached-at", "").isBlank()
                                ? List.of()
                                : List.of(e.attribute("reached-at", "").split(" ")),
                        Boolean.parseBoolean(e.attribute("standby", "false")));
            case Witness.NAME -> new Witness(node(e, "node"), Boolean.parseBoolean(e.attribute("votes-only", "false")));
            case AddWorkers.NAME ->
                new AddWorkers(
                        e.children("worker").map(worker -> node(worker, "name")).toList(),
                        Boolean.parseBoolean(e.attribute("may-be-active", "false")));
            case AddDuplicate.NAME ->
                new AddDuplicate(node(e, "node"), e.attribute("machine", ""), e.attribute("address", ""));
            case Identify.NAME -> new Identify(node(e, "node"), e.attribute("machine", ""));
            case Pace.NAME -> new Pace(number(e, "keepalive"), number(e, "deadtime"));
            default -> throw new IllegalArgumentException("<" + e.name() + "> is not a valid node change");
        };
    }

    private static NodeId node(Element e, String attribute) {
        return new NodeId(e.attribute(attribute, ""));
    }

    private static long number(Element e, String attribute) {
        return Long.parseLong(e.attribute(attribute, ""));
    }

    /**
     * One machine takes the place of another, and what named the one names the other.
     *
     * @param old a node that is certainly down
     * @param next the same name where only the machine, its disk or its addresses are others
     * @param addresses where the new machine is reached, one for each network in the order of {@code ha.cf}; empty if
     *     it is a node already
     * @param standby whether it runs nothing at first
     */
    record Replace(NodeId old, NodeId next, List<String> addresses, boolean standby) implements NodesChange {
        private static final String NAME = "replace-node";

        public Replace {
            addresses = List.copyOf(addresses);
        }

        /** The same by which the new node runs nothing at first. */
        public Replace inStandby() {
            return new Replace(old, next, addresses, true);
        }

        @Override
        public Element element() {
            return Element.of(NAME, "old", old.value(), "next", next.value())
                    .with("reached-at", String.join(" ", addresses))
                    .with("standby", String.valueOf(standby));
        }

        @Override
        public String sentence() {
            return old.equals(next)
                    ? "a new machine may join as " + next
                    : next + " has replaced " + old + ", which is no longer a node of this cluster";
        }
    }

    /**
     * A node votes and runs nothing, or runs services again.
     *
     * @param votesOnly whether it is a witness from its next start on
     */
    record Witness(NodeId node, boolean votesOnly) implements NodesChange {
        private static final String NAME = "witness";

        @Override
        public Element element() {
            return Element.of(NAME, "node", node.value(), "votes-only", String.valueOf(votesOnly));
        }

        @Override
        public String sentence() {
            return node + (votesOnly ? " is a witness" : " runs resources again") + " from its next start";
        }
    }

    /**
     * How often every node says that it lives, and after which silence it is held dead.
     *
     * @param keepaliveMillis as {@code keepalive} of {@code ha.cf}
     * @param deadtimeMillis as {@code deadtime} of {@code ha.cf}
     */
    record Pace(long keepaliveMillis, long deadtimeMillis) implements NodesChange {
        private static final String NAME = "pace";

        public Pace {
            if (keepaliveMillis <= 0 || deadtimeMillis <= keepaliveMillis) {
                throw new IllegalArgumentException("deadtime " + deadtimeMillis + " ms is not longer than keepalive "
                        + keepaliveMillis
                        + " ms, so every node would be declared lost immediately; use about four times"
                        + " keepalive");
            }
        }

        @Override
        public Element element() {
            return Element.of(
                    NAME, "keepalive", String.valueOf(keepaliveMillis), "deadtime", String.valueOf(deadtimeMillis));
        }

        @Override
        public String sentence() {
            return "every node switches to keepalive " + keepaliveMillis + " ms, deadtime " + deadtimeMillis + " ms";
        }
    }

    /**
     * Registers nodes that run resources without a vote.
     *
     * @param mayBeActive whether they may already run resources, so that each must join or be fenced first
     */
    record AddWorkers(List<NodeId> nodes, boolean mayBeActive) implements NodesChange {
        /** Shown when a worker is added, because the cluster cannot detect such a copy in every case. */
        public static final String COPY_NOTE =
                "Note: if you clone a worker, give the copy its own firmware ID and hardware addresses. Otherwise,"
                        + " while the worker is cut off, the copy can take its place. Without fencing, its"
                        + " resources then run twice.";

        private static final String NAME = "add-workers";

        public AddWorkers {
            nodes = List.copyOf(nodes);
        }

        @Override
        public Element element() {
            return Element.of(NAME, "may-be-active", String.valueOf(mayBeActive))
                    .withChildren(nodes.stream()
                            .map(node -> Element.of("worker", "name", node.value()))
                            .toList());
        }

        @Override
        public String sentence() {
            return nodes.size() == 1 ? nodes.get(0) + " may join as a worker" : nodes.size() + " workers may join";
        }
    }

    /** A machine has run under the name of a node while another machine was the member. */
    record AddDuplicate(NodeId node, String machine, String address) implements NodesChange {
        private static final String NAME = "add-duplicate";

        @Override
        public Element element() {
            return Element.of(NAME, "node", node.value(), "machine", machine, "address", address);
        }

        @Override
        public String sentence() {
            return "a second machine uses the name " + node;
        }
    }

    /**
     * An operator says which of several machines with one name is the node.
     *
     * @param machine its UUID, or the beginning of it
     */
    record Identify(NodeId node, String machine) implements NodesChange {
        private static final String NAME = "identify";

        @Override
        public Element element() {
            return Element.of(NAME, "node", node.value(), "machine", machine);
        }

        @Override
        public String sentence() {
            return node + " is the machine " + machine + "; the others cannot join under that name";
        }
    }
}
