package org.systole.core.command.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ConfigurationVersions;
import org.systole.core.console.Instruments;
import org.systole.core.console.PluginView;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.request.Verb;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.DeviceReports;
import org.systole.core.state.NodeRecord;

/** Reads them off the node's newest snapshot when they are asked for. */
@Component(service = Instruments.class)
public final class NodeInstruments implements Instruments {
    private static final String PENDING = "-1";
    private static final String JMX_SUBSCRIBERS = NodeRecord.PRIVATE + "#jmx-subscribers";
    private static final Duration PUBLISH_TIMEOUT = Duration.ofSeconds(10);

    private final ClusterAccess cluster;

    @Activate
    public NodeInstruments(@Reference ClusterAccess cluster) {
        this.cluster = cluster;
    }

    @Override
    public Map<String, List<String>> lostNetworks() {
        Map<String, List<String>> lost = new TreeMap<>();
        cluster.measures().lostNetworks().forEach((network, nodes) -> lost.put(network, names(nodes.stream())));
        return lost;
    }

    private static List<String> names(Stream<NodeId> nodes) {
        return nodes.map(NodeId::value).toList();
    }

    @Override
    public long clockAheadSeconds() {
        return cluster.measures().clockAheadSeconds();
    }

    @Override
    public Map<String, String> jmxSubscribers() {
        Map<String, String> reports = new TreeMap<>();
        cluster.attributes()
                .forEach((node, attributes) -> Optional.ofNullable(attributes.get(JMX_SUBSCRIBERS))
                        .ifPresent(report -> reports.put(node.value(), report)));
        return reports;
    }

    @Override
    public void publishJmxSubscribers(String connections) {
        // The node retries until the attribute is written.
        Future<?> unused = cluster.submit(
                new Verb.TakeAttribute(
                        cluster.snapshot().self(), JMX_SUBSCRIBERS, Optional.of(connections), "jmx", Optional.empty()),
                PUBLISH_TIMEOUT);
    }

    @Override
    public boolean isStarting() {
        return cluster.isStarting();
    }

    @Override
    public List<Activity> underWay() {
        return cluster.snapshot()
                .cib()
                .childOrEmpty("status")
                .children("node_state")
                .flatMap(node -> node.childOrEmpty("lrm")
                        .childOrEmpty("lrm_resources")
                        .children("lrm_resource")
                        .flatMap(resource -> resource.children("lrm_rsc_op")
                                .filter(line -> line.attribute("op-status", "").equals(PENDING))
                                .map(line -> activity(node, resource, line))))
                .toList();
    }

    private static Activity activity(Element node, Element resource, Element line) {
        String since = line.attribute("last-rc-change", "0");
        return new Activity(
                resource.id(),
                node.attribute("uname", node.id()),
                line.attribute("operation", ""),
                since.matches("\\d{1,15}") ? Long.parseLong(since) : 0);
    }

    @Override
    public List<Device> devices() {
        DeviceReports reports = cluster.fencing().reports();
        List<Device> all = new ArrayList<>();
        for (FencingDevices.Device device : FencingDevices.of(
                        cluster.snapshot().cib(),
                        cluster.clock().instant(),
                        cluster.clock().getZone())
                .all()) {
            List<DeviceReport> found = reports.on(device.id(), device.digest());
            found.forEach(r -> all.add(new Device(
                    device.id(),
                    device.type(),
                    r.node().value(),
                    r.ok(),
                    names(r.nodes().stream()),
                    r.said(),
                    r.at())));
            if (found.isEmpty()) {
                all.add(new Device(device.id(), device.type(), "", false, List.of(), "not checked yet", 0));
            }
        }
        return all;
    }

    @Override
    public PluginView plugins() {
        return cluster.snapshot().plugins();
    }

    @Override
    public List<Version> versions(int most) {
        List<ConfigurationVersions.Version> all = cluster.versions().all();
        List<Version> newest = new ArrayList<>();
        for (int i = all.size() - 1; i >= Math.max(0, all.size() - most); i--) {
            ConfigurationVersions.Version v = all.get(i);
            String version = v.version().adminEpoch() + "." + v.version().epoch();
            newest.add(new Version(version, v.at(), v.user(), v.client(), v.what(), v.reason()));
        }
        return newest;
    }
}
