package org.systole.core.status;

import java.util.List;
import org.systole.cib.Element;

/** Edits the {@code node_state} elements of a document, which has no controller that could forecast a loss. */
public final class NodeStates {
    private NodeStates() {}

    /** The CIB with a node certainly down, and running nothing. */
    public static Element withNodeDown(Element cib, String node) {
        return cib.replacing(cib.childOrEmpty("status")
                .mapChildren(state -> node.equals(state.attribute("uname", state.id()))
                        ? state.withChildren(List.of())
                                .with("in_ccm", "false")
                                .with("crmd", "offline")
                                .with("join", "down")
                                .with("expected", "down")
                        : state));
    }
}
