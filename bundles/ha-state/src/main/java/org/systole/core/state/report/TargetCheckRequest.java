package org.systole.core.state.report;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.core.state.NodeRecord;

/**
 * The last request that a node run its failover checks. The node completes it by naming the ID in its
 * {@link TargetReport}.
 *
 * @param id empty if there was no request
 * @param resources empty for all
 */
public record TargetCheckRequest(String id, List<ResourceId> resources) {
    /** The node attribute that holds the encoded request. */
    public static final String ATTRIBUTE = TargetReport.ATTRIBUTE + "-request";

    public TargetCheckRequest {
        resources = List.copyOf(resources);
    }

    public static TargetCheckRequest of(NodeRecord node) {
        List<String> fields = Stream.of(
                        node.attributes().getOrDefault(ATTRIBUTE, "").split("[| ]", -1))
                .filter(field -> !field.isBlank())
                .toList();
        return new TargetCheckRequest(
                fields.isEmpty() ? "" : fields.get(0),
                fields.stream().skip(1).map(ResourceId::new).toList());
    }

    public String encode() {
        return id + resources.stream().map(resource -> " " + resource).collect(Collectors.joining());
    }
}
