package org.systole.simulator;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.api.model.NodeId;
import org.systole.core.request.Verb;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;

/**
 * A fence device that disconnects a machine from the shared storage. The machine keeps running, so {@code on} gives
 * its services their storage back. The device obeys literally: a reboot is {@code off}, a pause, and {@code on}.
 */
final class FabricSwitch {
    static final String DEVICE = "fabric";

    private static final long DWELL_MILLIS = 5000;
    private static final long CONFIRM_RETRY_MILLIS = 3000;

    private final Simulation simulation;
    private final World world;
    /** The boot in which each machine was last fenced. */
    private final SortedMap<NodeId, String> fencedBoots = new TreeMap<>();

    FabricSwitch(Simulation simulation) {
        this.simulation = simulation;
        this.world = simulation.world;
    }

    /** With even seeds, the configuration declares that the device unfences. */
    static String metaAttributes(Options options) {
        return options.supply() == Options.Supply.FABRIC && options.seed() % 2 == 0
                ? "<meta_attributes id='fabric-m'><nvpair id='fabric-p' name='provides' value='unfencing'/>"
                        + "</meta_attributes>"
                : "";
    }

    /** With odd seeds, the driver declares it. */
    static List<String> traits(Options options) {
        return options.supply() == Options.Supply.FABRIC && options.seed() % 2 != 0
                ? List.of(
                        Capabilities.word(Trait.UNFENCES, "simulated"), Capabilities.word(Trait.ON_TARGET, "simulated"))
                : List.of();
    }

    void carryOut(Fencing attempt) {
        if (!attempt.cuts()) {
            connect(attempt.target());
            return;
        }
        disconnect(attempt);
        if (attempt.how().equals("reboot")) {
            simulation.agenda.after(DWELL_MILLIS, () -> connect(attempt.target()));
        }
    }

    private void disconnect(Fencing attempt) {
        World.Machine machine = world.machine(attempt.target());
        simulation.tale(machine.node + " loses its storage");
        machine.storage = false;
        attempt.incarnation().ifPresent(life -> fencedBoots.put(machine.node, life.boot()));
        if (!machine.running.isEmpty()) {
            simulation.coverage.runningMachinesDisconnected++;
        }
        int boot = machine.boot;
        simulation.agenda.within(2000, 15_000, () -> rebootByOperator(machine, boot));
        confirmByOperator(machine);
    }

    /** The cluster cannot identify a machine that has not joined, or whose feature level it does not know. */
    private void confirmByOperator(World.Machine machine) {
        NodeRecord node = simulation.log.committed().node(machine.node);
        boolean unidentified = node.incarnation().isEmpty() || node.level() < LogLevel.MACHINE_IDENTITY;
        boolean stopped = machine.running.isEmpty() && !machine.bootId().equals(fencedBoots.get(machine.node));
        if (node.fenced() && node.fencingEffect() != FencingEffect.POWER_CUT && unidentified && stopped) {
            simulation.operators.ask(new Verb.ConfirmDown(machine.node, "simulator"));
        }
        if (!machine.storage) {
            simulation.agenda.after(CONFIRM_RETRY_MILLIS, () -> confirmByOperator(machine));
        }
    }

    private void rebootByOperator(World.Machine machine, int boot) {
        if (machine.boot == boot && !machine.storage) {
            simulation.powerCut(machine.node);
            simulation.boot(machine.node);
        }
    }

    /** S15: a fenced machine does not get its storage back before it has rebooted. */
    private void connect(NodeId node) {
        World.Machine machine = world.machine(node);
        simulation.tale(node + " gets its storage back");
        machine.storage = true;
        if (machine.power && machine.bootId().equals(fencedBoots.get(node))) {
            world.violation("S15 " + node + " is reconnected in the boot in which it was fenced, and runs "
                    + machine.running.keySet());
        }
    }
}
