package org.systole.itests.acceptance;

import java.util.List;
import org.systole.itests.fixture.Layout;

/** The part that a node has when a scenario begins. With workers, the first two are workers. */
enum Role {
    /** It runs the service. */
    ACTIVE,

    /** It can take the service over. */
    STANDBY,

    /** A voter or the witness. */
    THIRD,

    ANY;

    /** Empty if the layout has no such node. */
    List<String> nodes(Layout layout) {
        List<String> others = layout.nodes().stream()
                .filter(node -> !node.equals(layout.activeNode()))
                .toList();
        return switch (this) {
            case ACTIVE -> List.of(layout.activeNode());
            case STANDBY -> others.stream().limit(1).toList();
            case THIRD -> others.stream().skip(1).limit(1).toList();
            case ANY -> layout.nodes();
        };
    }

    String node(Layout layout) {
        return nodes(layout).get(0);
    }
}
