package org.systole.simulator.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.simulator.check.Resource;
import org.systole.simulator.cluster.FenceDevices;
import org.systole.simulator.cluster.Setup;
import org.systole.simulator.cluster.SimulatedCluster;

/** Draws the fence devices, their faults, and the commands that concern them. */
final class FencingGenerator {
    /** With {@code start-failure-is-fatal=false}, a broken device would otherwise be started without end. */
    private static final String FEW_STARTS = "migration-threshold=3";

    private final Setup setup;
    private final Dice dice;
    private final List<String> lines = new ArrayList<>();

    private FencingGenerator(Setup setup, Dice dice) {
        this.setup = setup;
        this.dice = dice;
    }

    /** Adds the settings of the switches and watchdogs. */
    static void hardware(Map<String, String> settings, Dice dice) {
        if (dice.chance(0.5)) {
            settings.put("switch-ms", dice.oneOf("1500", "4000", "12000", "12000"));
        }
        // Fewer than three voters do not rely on watchdogs.
        if (dice.chance(Integer.parseInt(settings.get("voters")) > 2 ? 0.3 : 0.1)) {
            settings.put("watchdog-s", dice.oneOf("10", "20"));
        }
    }

    /** Lines for the configuration. Commands that are safe only together share a line. */
    static List<String> configuration(Setup setup, Dice dice) {
        return new FencingGenerator(setup, dice).draw();
    }

    private List<String> draw() {
        if (setup.has("watchdog-s") && dice.chance(0.85)) {
            lines.add("property set stonith-watchdog-timeout=" + dice.oneOf("-1", "-1", "70s"));
            if (dice.chance(0.6)) {
                return lines;
            }
        }
        switch (dice.oneOf("one", "one", "one", "one", "each", "levels", "levels", "feeds", "fabric", "both", "none")) {
            case "one" -> lines.add(power("power", hosts()));
            case "each" -> setup.machines().forEach(node -> lines.add(power("vm-" + node, " pcmk_host_list=" + node)));
            case "levels" -> levels();
            case "feeds" ->
                lines.add(power(FenceDevices.FEEDS.get(0), hosts()) + " ;; "
                        + power(FenceDevices.FEEDS.get(1), hosts())
                        + level(1, node -> String.join(" ", FenceDevices.FEEDS)));
            case "fabric" -> lines.add(fabric());
            case "both" -> lines.add(fabric() + " ;; " + power("power", hosts()) + level(1, node -> "storage power"));
            default -> lines.add("property set stonith-enabled=false");
        }
        if (dice.chance(0.1)) {
            lines.add("property set stonith-action=off");
        }
        if (dice.chance(0.15)) {
            lines.add("property set priority-fencing-delay=" + (setup.deadtimeMillis() / 1000 + 15) + "s");
        }
        return lines;
    }

    private void levels() {
        boolean dead = dice.chance(0.4);
        String first = dead
                ? power("dead", hosts())
                : setup.machines().stream()
                        .map(node -> power("bmc-" + node, " pcmk_host_list=" + node))
                        .collect(Collectors.joining(" ;; "));
        lines.add(first + " ;; " + power("power", hosts()) + level(1, node -> dead ? "dead" : "bmc-" + node)
                + level(2, node -> "power"));
    }

    private String level(int index, Function<NodeId, String> devices) {
        return setup.machines().stream()
                .map(node -> " ;; stonith level add " + index + " " + node + " " + devices.apply(node))
                .collect(Collectors.joining());
    }

    private String hosts() {
        String all = setup.machines().stream().map(NodeId::value).collect(Collectors.joining(","));
        return dice.oneOf(" pcmk_host_check=none", " pcmk_host_list=" + all, "", " pcmk_host_check=dynamic-list");
    }

    private String power(String id, String hosts) {
        return "stonith create " + id + " " + FenceDevices.POWER + hosts
                + dice.maybe(0.25, " login=admin password=right-0")
                + dice.maybe(0.1, " pcmk_delay_base=" + dice.oneOf("2s", "node1:5s", "node2:15s"))
                + dice.maybe(0.1, " pcmk_delay_max=" + dice.oneOf("3s", "10s"))
                + dice.maybe(0.15, " pcmk_action_limit=-1")
                + " meta " + FEW_STARTS;
    }

    private String fabric() {
        return dice.chance(0.5)
                ? "stonith create storage " + FenceDevices.RESERVATION + hosts() + " meta " + FEW_STARTS
                : "stonith create storage " + FenceDevices.FABRIC + hosts() + " meta provides=unfencing " + FEW_STARTS;
    }

    // ---- events

    static List<EventKind> orders() {
        return List.of(
                EventKind.of(moment -> order(moment, "systole fence", "systole fence reboot", "stonith_admin --reboot"))
                        .times(4),
                EventKind.of(moment -> order(moment, "systole fence off", "systole fence off", "stonith_admin --fence"))
                        .times(2),
                EventKind.of(moment -> order(moment, "systole fence on", "stonith_admin --unfence")),
                EventKind.ifPossible(FencingGenerator::confirm),
                EventKind.of(FencingGenerator::bookkeeping));
    }

    static List<EventKind> ofDevices() {
        return List.of(
                EventKind.ifPossible(FencingGenerator::edit),
                EventKind.of(moment -> "break-devices"),
                EventKind.ifPossible(moment -> device(moment)
                        .map(id -> "break-device " + id + " "
                                + moment.dice.oneOf("unreachable", "hangs", "ignores", "unconfirmed"))),
                EventKind.of(moment -> "slow-devices " + moment.dice.oneOf("300", "4000", "12000")));
    }

    /** A node that is not running is a likely target, because a request for it races with its join. */
    private static String order(Moment moment, String... commands) {
        NodeId target = moment.node(node -> moment.simulated().process(node).isEmpty())
                .filter(node -> moment.dice.chance(0.5))
                .orElseGet(moment::victim);
        String command = moment.dice.oneOf(commands);
        return moment.command(command + " " + target
                + moment.dice.maybe(0.5, " --no-wait")
                + moment.dice.maybe(
                        command.startsWith("systole") ? 0 : 0.3, " --delay " + moment.dice.oneOf("-1", "5")));
    }

    /** The machine must stay off until the command has ended, so the operator has disconnected it. */
    private static Optional<String> confirm(Moment moment) {
        return moment.node(node -> moment.cluster.machine(node).broken && !moment.cluster.machine(node).power)
                .map(node -> moment.command(moment.dice.oneOf(
                        "systole fence confirm " + node + " --is-off", "stonith_admin --confirm " + node)));
    }

    private static String bookkeeping(Moment moment) {
        return moment.command(moment.dice.oneOf(
                "systole fence release --reason checked",
                "stonith_admin --release-brake --reason checked",
                "systole fence forget",
                "systole fence forget " + moment.node(),
                "stonith_admin --history " + moment.node() + " --cleanup",
                "systole fence history",
                "systole fencing drill",
                "systole fencing check",
                "stonith_admin --list " + moment.node()));
    }

    private static Optional<String> device(Moment moment) {
        return moment.dice.any(moment.configured.devices()).map(Resource::id).filter(id -> !id.equals("spare"));
    }

    private static Optional<String> edit(Moment moment) {
        if (moment.configured.resource("spare").isPresent() && moment.dice.chance(0.6)) {
            return Optional.of(moment.change(moment.dice.oneOf(
                    "systole stonith delete spare",
                    "systole stonith level add 3 " + moment.node() + " spare",
                    "systole stonith level delete 3 " + moment.node())));
        }
        return device(moment)
                .map(id -> moment.change(moment.dice.oneOf(
                        "systole stonith update " + id + " note=" + moment.dice.between(1, 9),
                        "systole stonith meta " + id + " resource-stickiness=" + moment.dice.between(1, 9),
                        id.equals("power")
                                ? "systole stonith create spare " + FenceDevices.POWER + " unit=power meta "
                                        + FEW_STARTS
                                : "systole stonith update " + id + " pcmk_action_limit=2")));
    }

    /** Something that happens to the executor or the target of a pending attempt. */
    static Optional<String> interference(Moment moment) {
        return moment.dice
                .any(List.copyOf(moment.simulated().log.committed().fencings().values()))
                .map(attempt -> moment.simulated().process(attempt.target()).isEmpty()
                                && !moment.follows("repair")
                                && moment.dice.chance(0.8)
                        ? "repair " + attempt.target()
                        : moment.dice.oneOf(
                                "reset " + attempt.executor(),
                                "reset " + attempt.executor(),
                                "kill " + attempt.executor(),
                                "shut-down " + attempt.executor(),
                                moment.dice.chance(0.5)
                                        ? "repair " + attempt.target()
                                        : moment.command("systole fence off " + attempt.target() + " --no-wait")));
    }

    /** Repairs the devices, or switches a node on that was left off. */
    static Optional<String> repair(Moment moment) {
        SimulatedCluster cluster = moment.simulated();
        if (cluster.devices.hasFault()) {
            return Optional.of("repair-devices");
        }
        return moment.node(node -> !cluster.devices.suppliesPower(cluster.machine(node)))
                .map(node -> cluster.leader().isPresent() && moment.dice.chance(0.8)
                        ? moment.command("systole fence on " + node + moment.dice.maybe(0.5, " --no-wait"))
                        : "switch-on " + node);
    }
}
