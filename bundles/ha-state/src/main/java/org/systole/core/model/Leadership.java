package org.systole.core.model;

import java.util.Optional;
import org.systole.api.model.NodeId;

/** Who leads in which term, as far as this node knows. */
public record Leadership(long term, Optional<NodeId> leader, boolean self) {
    public static final Leadership NONE = new Leadership(0, Optional.empty(), false);
}
