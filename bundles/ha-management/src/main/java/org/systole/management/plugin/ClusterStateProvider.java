package org.systole.management.plugin;

import java.util.List;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.systole.api.cluster.ClusterProblem;
import org.systole.api.cluster.ClusterStateService;
import org.systole.api.cluster.ClusterStatus;
import org.systole.core.console.ClusterView;
import org.systole.core.console.Console;

/** Gives plug-ins the console's view in the types of the plug-in API. */
@Component(service = ClusterStateService.class)
public final class ClusterStateProvider implements ClusterStateService {
    /** Optional, so that a plug-in that needs this service can be activated before the node has started. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    volatile Console console;

    public ClusterStateProvider() {}

    @Override
    public ClusterStatus status() {
        return statusOf(view());
    }

    @Override
    public List<ClusterProblem> problems() {
        return view().health().details();
    }

    private ClusterView view() {
        Console present = console;
        try {
            return present == null ? ClusterView.unknown("the node is not running", 0) : present.view();
        } catch (IllegalStateException e) {
            return ClusterView.unknown(String.valueOf(e.getMessage()), 0);
        }
    }

    static ClusterStatus statusOf(ClusterView view) {
        return new ClusterStatus(
                view.cluster(),
                view.node(),
                view.coordinator(),
                view.quorate(),
                view.maintenance(),
                view.nodes().stream()
                        .map(n -> new ClusterStatus.Node(
                                n.name(), n.online(), n.standby(), n.maintenance(), n.unclean(), n.attributes()))
                        .toList(),
                view.resources().stream()
                        .map(r -> new ClusterStatus.Resource(
                                r.id(), r.parent(), r.agent(), r.role(), r.nodes(), r.disabled(), r.failed()))
                        .toList(),
                view.problems());
    }
}
