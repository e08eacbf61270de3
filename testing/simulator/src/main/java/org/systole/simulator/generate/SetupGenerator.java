package org.systole.simulator.generate;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.simulator.cluster.Setup;

/** Draws the layout and the timings of a cluster. */
final class SetupGenerator {
    private SetupGenerator() {}

    /** Two nodes and workers need more than watchdogs. */
    static Setup drawReal(long seed, Dice dice) {
        SortedMap<String, String> settings = new TreeMap<>();
        int voters = dice.pick(List.of(2, 3, 3, 3, 5));
        settings.put("voters", String.valueOf(voters));
        if (voters == 3 && dice.chance(0.15)) {
            settings.put("workers", "4");
        }
        boolean mayUseWatchdogs = voters > 2 && !settings.containsKey("workers");
        settings.put("real", dice.oneOf("power", "power", "sbd", mayUseWatchdogs ? "watchdog" : "power"));
        settings.put(
                "network", dice.oneOf("mcast", "ucast") + dice.maybe(0.5, "-redundant") + dice.maybe(0.5, "-ipv6"));
        if (dice.chance(0.6)) {
            settings.put("deadtime-ms", settings.get("real").equals("power") ? dice.oneOf("6000", "10000") : "6000");
        }
        if (dice.chance(0.4)) {
            settings.put("containers", "true");
        }
        return new Setup(seed, settings);
    }

    static Setup draw(long seed, Dice dice) {
        SortedMap<String, String> settings = new TreeMap<>();
        int voters = dice.pick(List.of(1, 2, 2, 2, 2, 3, 3, 3, 3, 3, 3, 4, 5));
        settings.put("voters", String.valueOf(voters));
        if (voters == 3 && dice.chance(0.2)) {
            settings.put("witness", "node3");
        }
        if (voters != 2 && dice.chance(0.3)) {
            settings.put("workers", dice.oneOf("1", "1", "2", "2", "2", "3", "4"));
            if (dice.chance(0.6)) {
                settings.put("scopes", "true");
            }
        }
        if (dice.chance(0.5)) {
            settings.put("workers-key", "true");
        }
        settings.put("spares", dice.oneOf("1", "1", "2"));
        if (dice.chance(0.4)) {
            settings.put("deadtime-ms", dice.oneOf("1000", "7000", "10000", "20000"));
        }
        if (dice.chance(0.55)) {
            // While a slow plan is made, the coordinator continues the previous one.
            settings.put("plan-ms", dice.oneOf("4", "300", "300"));
        }
        if (dice.chance(0.4)) {
            settings.put("agent-ms", dice.oneOf("200", "1500"));
        }
        if (dice.chance(0.4)) {
            settings.put("boot-ms", dice.oneOf("8000", "30000"));
        }
        if (dice.chance(0.4)) {
            settings.put(
                    "slow-agents",
                    Setup.node(dice.between(1, voters)) + " "
                            + dice.oneOf(
                                    "probe", "probe", "stop", "start", "promote demote", "migrate_to migrate_from"));
        }
        FencingGenerator.hardware(settings, dice.split());
        return new Setup(seed, settings);
    }
}
