package org.systole.simulator;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest;
import org.systole.core.controller.Event;
import org.systole.core.request.Verb;

/** What the administrator of a {@link Site} does, recorded as facts for the {@link AvailabilityCheck}. */
final class SiteOperator {
    private static final String USER = "operator";

    private final Simulation simulation;
    private final World world;
    private final AvailabilityCheck check;

    SiteOperator(Simulation simulation, AvailabilityCheck check) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.check = check;
    }

    void cutPower(NodeId node) {
        keepDown(node);
        simulation.powerCut(node);
    }

    private void keepDown(NodeId node) {
        check.failed.add(node);
        check.mayReboot.add(node);
        world.machine(node).keptDown = true;
    }

    void shutDown(List<NodeId> nodes) {
        for (NodeId node : nodes) {
            keepDown(node);
            simulation.processes().get(node).tell(new Event.DrainSelf());
        }
        // A node whose stop fails stays up until it is fenced.
        List<NodeId> leaving =
                nodes.stream().filter(node -> !world.machine(node).stopsFail).toList();
        check.expect("A5 the shutdown ends", 0, () -> leaving.stream()
                .noneMatch(node -> simulation.processes().containsKey(node)));
        leaving.forEach(simulation::powerCut);
    }

    /** Reconnects the network and starts the machines, but switches no outlet on that the cluster has switched off. */
    void repair() {
        simulation.tale("---- repair");
        simulation.powerSwitch.orElseThrow().reachable = true;
        for (World.Machine machine : world.machines().values()) {
            boolean start = machine.keptDown && machine.withheld.isEmpty();
            machine.group = 0;
            machine.carrier = true;
            machine.keptDown = false;
            if (start) {
                simulation.boot(machine.node);
            }
        }
        check.failed.clear();
        simulation.networkChanged();
    }

    void fence(NodeId node) {
        int boot = world.machine(node).boot;
        check.mayReboot.add(node);
        simulation.operators.ask(new Verb.Fence(node, "reboot", "test", USER));
        check.expect("A5 the requested reboot happens", 0, () -> world.machine(node).boot > boot);
    }

    void inMaintenance(Runnable work) {
        setMaintenance(true);
        work.run();
        setMaintenance(false);
    }

    private void setMaintenance(boolean on) {
        repeat(
                () -> change(Site.pair("o", "maintenance-mode", on)),
                () -> simulation.log.committed().options().maintenance() == on);
    }

    void setManaged(boolean managed) {
        repeat(
                () -> change("<group id='web'><meta_attributes id='w'>" + Site.pair("w", "is-managed", managed)
                        + "</meta_attributes></group>"),
                () -> simulation
                                .log
                                .committed()
                                .view()
                                .primitive(new ResourceId("daemon"))
                                .orElseThrow()
                                .managed()
                        == managed);
    }

    void toggleStandby(NodeId node) {
        boolean on = !check.standby.remove(node) && check.standby.add(node);
        String id = simulation
                .log
                .committed()
                .configuration()
                .childOrEmpty("nodes")
                .children("node")
                .filter(element -> element.attribute("uname", "").equals(node.value()))
                .findFirst()
                .orElseThrow()
                .id();
        change("<node id='%1$s'><instance_attributes id='n%1$s'>%2$s</instance_attributes></node>"
                .formatted(id, Site.pair("n" + id, "standby", on)));
    }

    void join() {
        NodeId node = simulation.machines().stream()
                .filter(machine -> !simulation.names().contains(machine))
                .findFirst()
                .orElseThrow();
        repeat(
                () -> simulation.operators.ask(new Verb.AddNode(node, List.of(), USER, "test")),
                () -> simulation.names().contains(node));
        simulation.boot(node);
    }

    void remove(NodeId node) {
        shutDown(List.of(node));
        check.standby.remove(node);
        repeat(
                () -> simulation.operators.ask(new Verb.RemoveNode(node, USER, "test")),
                () -> !simulation.names().contains(node));
    }

    void change(String xml) {
        Verb verb = new Verb.ChangeConfiguration(
                new CibRequest(CibRequest.Operation.MODIFY, "", Optional.of(Changes.xml(xml)), USER, "test", ""), USER);
        simulation.operators.ask(verb);
        if (simulation.log.leader().isEmpty()) {
            simulation.processes().values().stream()
                    .findFirst()
                    .ifPresent(process -> process.tell(new Event.Asked(-1, verb)));
        }
    }

    /** A command waits for a coordinator, and the operator repeats one whose result is unknown. */
    private void repeat(Runnable command, BooleanSupplier done) {
        check.expect("A5 the command succeeds", 0, () -> {
            command.run();
            check.advance(1000);
            return done.getAsBoolean();
        });
    }
}
