package org.systole.core.state.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.cib.verify.Secrets;
import org.systole.cib.view.resource.Digest;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;

/**
 * By which fencing devices a node was switched on in this boot, and with which parameters of theirs: an attribute of
 * the node in Pacemaker's form, {@code DEVICE:TYPE:DIGEST,} for each. What a device had when the attempt began counts:
 * if it was changed meanwhile the node is switched on once more. Secrets do not count: a new password switches nothing,
 * and everybody may read the attribute.
 */
public final class SwitchedOn {
    /** Those that did it. */
    public static final String DEVICES = "#digests-all";

    /** Those that are at it. */
    private static final String BEGUN = "#digests-begun";

    private SwitchedOn() {}

    /** What stands in the attribute for these devices as they are configured. */
    public static String words(ClusterState state, List<String> devices) {
        StringBuilder words = new StringBuilder();
        devices.forEach(d -> word(state, d).ifPresent(w -> words.append(w).append(',')));
        return words.toString();
    }

    /** Whether the device switched the node on as it is configured. */
    public static boolean by(ClusterState state, NodeRecord node, String device) {
        List<String> done = List.of(node.attributes().getOrDefault(DEVICES, "").split(","));
        return word(state, device).filter(done::contains).isPresent();
    }

    private static Optional<String> word(ClusterState state, String device) {
        return state.facts()
                .primitive(new ResourceId(device))
                .map(p -> device + ":" + p.type() + ":" + Digest.ofParameters(Secrets.without(p.parameters())));
    }

    static NodeRecord begun(ClusterState state, NodeRecord node, List<String> devices) {
        return node.withAttribute(BEGUN, Optional.of(words(state, devices)));
    }

    /** The node after what was begun is confirmed; what other devices did before still counts. */
    static NodeRecord confirmed(NodeRecord node) {
        String begun = node.attributes().get(BEGUN);
        if (begun == null) {
            return node;
        }
        List<String> now = new ArrayList<>(List.of(begun.split(",")));
        for (String before : node.attributes().getOrDefault(DEVICES, "").split(",")) {
            String device = before.substring(0, before.indexOf(':') + 1);
            if (!device.isEmpty() && now.stream().noneMatch(w -> w.startsWith(device))) {
                now.add(before);
            }
        }
        return node.withAttribute(BEGUN, Optional.empty())
                .withAttribute(DEVICES, Optional.of(String.join(",", now) + ","));
    }
}
