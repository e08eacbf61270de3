package org.systole.simulator.generate;

import java.util.List;
import org.systole.simulator.cluster.Setup;

/** Draws the fence devices, their faults, and the commands that concern them. */
final class FencingGenerator {
    private FencingGenerator() {}

    /** Lines for the configuration. */
    static List<String> configuration(Setup setup, Dice dice) {
        return List.of("stonith create power simulated pcmk_host_check=none");
    }

    static List<EventKind> events() {
        return List.of(
                EventKind.of(moment ->
                        moment.command("systole fence " + moment.node() + moment.dice.maybe(0.5, " --no-wait"))),
                EventKind.of(moment -> moment.dice.oneOf("break-devices", "repair-devices", "repair-devices")));
    }
}
