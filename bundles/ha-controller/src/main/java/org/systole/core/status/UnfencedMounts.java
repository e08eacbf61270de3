package org.systole.core.status;

import java.util.List;
import java.util.Map;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.CloneSet;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.support.FileSystemTypes;

/** Without fencing, a node that is only cut off keeps its disks mounted while another node mounts them. */
final class UnfencedMounts {
    private UnfencedMounts() {}

    /** Takes the services that the loss of the node affects, with their nodes afterwards. */
    static List<Problem> ifLost(ClusterState state, NodeRecord lost, Map<String, List<String>> destinations) {
        if (state.fencingEnabled()) {
            return List.of();
        }
        Configuration view = state.view();
        return destinations.entrySet().stream()
                .filter(service -> !service.getValue().isEmpty())
                .flatMap(service -> view.resource(new ResourceId(service.getKey())).stream())
                // A clone has such a file system only with force_clones, which declares that each node has its own.
                .filter(service -> !(service instanceof CloneSet))
                .flatMap(service -> service.primitives())
                .filter(primitive -> mountsLocalDisk(primitive) && mayBeActive(primitive, lost))
                .map(primitive -> ProblemCode.UNFENCED_MOUNT.of(
                        primitive.id(),
                        "fencing is disabled, so " + primitive.id() + " would be mounted twice if " + lost.node()
                                + " hung or were cut off"))
                .toList();
    }

    private static boolean mayBeActive(Primitive primitive, NodeRecord node) {
        return node.resources().containsKey(primitive.id())
                && !node.resources().get(primitive.id()).certainlyInactive();
    }

    private static boolean mountsLocalDisk(Primitive primitive) {
        Map<String, String> parameters = primitive.parameters();
        return primitive.type().equals("ZFS")
                || (primitive.type().startsWith("Filesystem")
                        && FileSystemTypes.isForOneMachine(
                                parameters.getOrDefault("fstype", "").strip(),
                                parameters.getOrDefault("device", "").strip(),
                                List.of(parameters
                                        .getOrDefault("options", "")
                                        .strip()
                                        .split(",", -1))));
    }
}
