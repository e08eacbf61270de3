package org.systole.simulator.cluster;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.settings.HaCf;

/**
 * The hardware and the files of a simulated cluster: all that no command can change. A setting that is absent has the
 * product's default, or the simplest value.
 *
 * @param seed decides the delays of messages, elections and agents
 */
public record Setup(long seed, SortedMap<String, String> settings) {
    // The names stay the same when a story is shrunk.
    private static final int FIRST_WORKER = 6;
    private static final int FIRST_SPARE = 10;

    private static final int MOST_SPARES = 10;
    private static final int MOST_TIME_UNITS = 1_000_000;

    public Setup {
        settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
    }

    /**
     * A setting is a number if it counts machines, or if its name ends with the unit {@code -s} or {@code -ms}.
     *
     * @throws IllegalArgumentException if there is no such setting, or a number is malformed or out of range
     */
    public static void requireValid(String name, String value) {
        switch (name) {
            case "voters" -> requireNumber(name, value, 1, FIRST_WORKER - 1);
            case "workers" -> requireNumber(name, value, 0, FIRST_SPARE - FIRST_WORKER);
            case "spares" -> requireNumber(name, value, 0, MOST_SPARES);
            case "agent-ms", "boot-ms", "deadtime-ms", "plan-ms", "switch-ms", "watchdog-s" ->
                requireNumber(name, value, 1, MOST_TIME_UNITS);
            case "real" -> requireMatch(name, value, "power|watchdog|sbd");
            case "network" -> requireMatch(name, value, "(mcast|ucast)(-redundant)?(-ipv6)?");
            default -> {
                if (!name.matches("containers|scopes|script-agents|slow-agents|witness|workers-key")) {
                    throw new IllegalArgumentException("there is no setting '" + name + "'; see SetupGenerator");
                }
            }
        }
    }

    private static void requireMatch(String name, String value, String pattern) {
        if (!value.matches(pattern)) {
            throw new IllegalArgumentException(name + " must match " + pattern + ", but is '" + value + "'");
        }
    }

    private static void requireNumber(String name, String value, int least, int most) {
        if (!value.matches("\\d{1,9}") || Integer.parseInt(value) < least || Integer.parseInt(value) > most) {
            throw new IllegalArgumentException(
                    name + " must be a number from " + least + " to " + most + ", but is '" + value + "'");
        }
    }

    public static NodeId node(int number) {
        return new NodeId("node" + number);
    }

    public String text(String name, String otherwise) {
        return settings.getOrDefault(name, otherwise);
    }

    public long number(String name, long otherwise) {
        return settings.containsKey(name) ? Long.parseLong(settings.get(name)) : otherwise;
    }

    public boolean has(String name) {
        return settings.containsKey(name);
    }

    /** Whether the story is for real nodes. Their workers begin at {@code node1}, and the voters follow. */
    public boolean isReal() {
        return has("real");
    }

    public Setup without(String name) {
        SortedMap<String, String> rest = new TreeMap<>(settings);
        rest.remove(name);
        return new Setup(seed, rest);
    }

    /** The nodes of {@code ha.cf}. */
    public List<NodeId> founders() {
        int before = isReal() ? workers().size() : 0;
        return IntStream.rangeClosed(before + 1, before + (int) number("voters", 3))
                .mapToObj(Setup::node)
                .toList();
    }

    /** They are registered and started before the configuration is made. */
    public List<NodeId> workers() {
        return IntStream.range(0, (int) number("workers", 0))
                .mapToObj(index -> node((isReal() ? 1 : FIRST_WORKER) + index))
                .toList();
    }

    /** The founders and the workers. */
    public List<NodeId> members() {
        return Stream.concat(founders().stream(), workers().stream()).toList();
    }

    /** The members, and then the machines that can be added. */
    public List<NodeId> machines() {
        Stream<NodeId> spares =
                IntStream.range(0, (int) number("spares", 0)).mapToObj(index -> node(FIRST_SPARE + index));
        return Stream.concat(members().stream(), spares).toList();
    }

    public boolean isWitness(NodeId node) {
        return text("witness", "").equals(node.value());
    }

    public long deadtimeMillis() {
        return number("deadtime-ms", HaCf.DEADTIME.toMillis());
    }

    public Duration initdead() {
        return Duration.ofMillis(Math.max(HaCf.INITDEAD.toMillis(), 2 * deadtimeMillis()));
    }
}
