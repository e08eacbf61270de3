package org.systole.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.systole.api.model.NodeId;
import org.systole.core.request.Verb;

/** Ordinary changes and faults that may keep a {@link Site} from surviving the next failure. */
final class SiteChanges {
    private final AvailabilitySimulation site;
    private final Simulation simulation;
    private final Agenda agenda;

    /** The services besides the site's group and clone. */
    final List<String> services = new ArrayList<>();

    private int constraints;

    enum Change {
        ADD_SERVICES,
        BAN,
        PIN,
        BAN_PRIMARY,
        UNMANAGE,
        CRASH_DAEMON,
        REMOVE_AGENT,
        STANDBY,
        SHUT_DOWN,
        MAINTENANCE,
        NODE_MAINTENANCE,
        DISABLE_FENCING,
        DISABLE_TWO_NODE,
        OMIT_HOST,
        BAN_DEVICE,
        BREAK_DEVICE,
        UNCONFIRMED_DEVICE
    }

    SiteChanges(AvailabilitySimulation site) {
        this.site = site;
        this.simulation = site.simulation;
        this.agenda = simulation.agenda;
    }

    <T> T pick(List<T> values) {
        return values.get(agenda.pick(values.size()));
    }

    NodeId runningNode() {
        return pick(List.copyOf(simulation.processes().keySet()));
    }

    void apply(Change change) {
        NodeId node = runningNode();
        List<String> devices = Configurations.devices(simulation.options);
        simulation.tale("---- " + change + " " + node);
        switch (change) {
            case ADD_SERVICES -> IntStream.rangeClosed(0, agenda.pick(4)).forEach(count -> addService());
            case BAN -> location(anyService(), node, "-INFINITY");
            case PIN -> {
                String pinned = anyService();
                simulation.names().stream()
                        .filter(other -> !other.equals(node))
                        .forEach(other -> location(pinned, other, "-INFINITY"));
            }
            case BAN_PRIMARY -> constraint(
                    "rsc_location", "rsc='p' role='Promoted' node='" + node + "' score='-INFINITY'");
            case UNMANAGE -> modify("<group id='web'><meta_attributes id='w'>" + Site.pair("w", "is-managed", false)
                    + "</meta_attributes></group>");
            case CRASH_DAEMON -> site.check
                    .active()
                    .ifPresent(active -> simulation.world.stop(active, Site.identity("daemon")));
            case REMOVE_AGENT -> simulation.deploy(
                    node, !simulation.world.machine(node).running.isEmpty());
            case STANDBY -> site.operator.toggleStandby(node);
            case SHUT_DOWN -> {
                if (simulation.processes().size() == simulation.names().size()
                        && simulation.names().size() > 1) {
                    site.operator.shutDown(List.of(node));
                }
            }
            case MAINTENANCE -> modify(Site.pair("o", "maintenance-mode", true));
            case NODE_MAINTENANCE -> simulation.operators.ask(
                    new Verb.SetTransientAttribute(node, "maintenance", Optional.of("true"), "test"));
            case DISABLE_FENCING -> modify("<cluster_property_set id='options'>"
                    + Site.pair("o", "stonith-enabled", false) + "</cluster_property_set>");
            case DISABLE_TWO_NODE -> simulation
                    .log
                    .committed()
                    .configuration()
                    .descendants()
                    .filter(pair -> pair.attribute("name", "").equals("two-node"))
                    .forEach(pair -> modify("<nvpair id='" + pair.id() + "' value='false'/>"));
            case OMIT_HOST -> devices.forEach(device -> omitHost(device, node));
            case BAN_DEVICE -> devices.forEach(device -> location(device, runningNode(), "-INFINITY"));
            case BREAK_DEVICE -> simulation.powerSwitch.orElseThrow().reachable = false;
            case UNCONFIRMED_DEVICE -> {
                simulation.powerSwitch.orElseThrow().confirms = false;
                simulation.names().forEach(simulation::speak);
                devices.forEach(device -> modify("<primitive id='" + device + "' type='external/simulated'/>"));
            }
        }
    }

    private String anyService() {
        return services.isEmpty() || agenda.chance(0.4) ? "web" : pick(services);
    }

    private void addService() {
        String id = "extra" + services.size();
        String other = anyService();
        modify("<resources>" + site.site.service(id, "") + "</resources>");
        services.add(id);
        switch (agenda.pick(5)) {
            case 0 -> location(id, runningNode(), pick(List.of("50", "500", "-50")));
            case 1 -> constraint(
                    "rsc_colocation",
                    "rsc='" + id + "' with-rsc='" + other + "' score='"
                            + pick(List.of("INFINITY", "-INFINITY", "100", "-100")) + "'");
            case 2 -> constraint("rsc_order", "first='" + other + "' then='" + id + "'");
            case 3 -> constraint(
                    "rsc_colocation", "rsc='" + id + "' with-rsc='p' with-rsc-role='Promoted' score='INFINITY'");
            default -> simulation.tale(id + " has no constraint");
        }
    }

    /** The worker loses its power, and no device covers it any more. */
    void loseUnfenceable(NodeId worker) {
        simulation.tale("---- " + worker + " fails and cannot be fenced");
        Configurations.devices(simulation.options).forEach(device -> omitHost(device, worker));
        site.operator.cutPower(worker);
        site.check.advance(10_000);
    }

    void omitHost(String device, NodeId node) {
        String hosts = simulation.machines().stream()
                .filter(other -> !other.equals(node))
                .map(NodeId::value)
                .collect(Collectors.joining(" "));
        modify("<instance_attributes id='" + device + "-i'>" + Site.pair(device, "pcmk_host_check", "static-list")
                + Site.pair(device, "pcmk_host_list", hosts) + "</instance_attributes>");
    }

    private void location(String resource, NodeId node, String score) {
        constraint("rsc_location", "rsc='" + resource + "' node='" + node + "' score='" + score + "'");
    }

    /** The cluster refuses one for a clone that the site does not have. */
    private void constraint(String kind, String attributes) {
        modify("<constraints><" + kind + " id='c" + constraints++ + "' " + attributes + "/></constraints>");
    }

    private void modify(String xml) {
        site.operator.change(xml);
        site.check.advance(500);
    }
}
