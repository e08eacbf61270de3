package org.systole.core.status;

import java.util.List;
import java.util.Set;
import org.systole.cib.Element;

/** Edits the {@code node_state} elements of a document, which has no controller that could forecast a loss. */
public final class NodeStates {
    private NodeStates() {}

    /** The CIB with these nodes certainly down, and running nothing. */
    public static Element withNodesDown(Element cib, Set<String> nodes) {
        return cib.replacing(cib.childOrEmpty("status")
                .mapChildren(state -> nodes.contains(state.attribute("uname", state.id()))
                        ? state.withChildren(List.of())
                                .with("in_ccm", "false")
                                .with("crmd", "offline")
                                .with("join", "down")
                                .with("expected", "down")
                        : state));
    }
}
