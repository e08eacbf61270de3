package org.systole.simulator.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.systole.simulator.cluster.Setup;

/**
 * Grows a configuration for three real nodes from many draws of {@link ConfigurationGenerator}, for
 * {@code benchmarks/features}. The first draw that fits sets the cluster's options.
 */
public final class SizedConfiguration {
    private static final Pattern RESOURCE = Pattern.compile("\\br\\d+(?=[a-c]?\\b)");
    private static final Pattern OPTION = Pattern.compile("(systole )?property set .*|resource defaults .*");

    /** These would keep most resources from running, or slow their start. */
    private static final Pattern OBSTACLE = Pattern.compile(
            "systole (maintenance|standby) .*|property set (batch|migration)-limit=.*|crm_attribute .* -z .*");

    /** All draws share these. */
    private static final List<String> SHARED = List.of("resource create ping ", "systole ticket grant ");

    private final Setup setup;
    private final Dice dice;
    private final List<String> lines = new ArrayList<>();
    private int units;

    SizedConfiguration(long seed) {
        this.setup = new Setup(seed, new TreeMap<>());
        this.dice = new Dice(seed);
    }

    /** Takes a seed and ascending sizes. Prints the commands that lead to each size, followed by an empty line. */
    public static void main(String[] arguments) {
        SizedConfiguration configuration = new SizedConfiguration(Long.parseLong(arguments[0]));
        for (int index = 1; index < arguments.length; index++) {
            configuration.growTo(Integer.parseInt(arguments[index])).forEach(System.out::println);
            System.out.println();
        }
    }

    /** Returns the further lines, in the form of a story's {@code configure}, that lead to so many primitives. */
    List<String> growTo(int size) {
        int known = lines.size();
        while (primitives(lines) < size) {
            List<String> unit = drawUnit();
            if (primitives(lines) + primitives(unit) <= size) {
                lines.addAll(unit);
                units++;
            }
        }
        return List.copyOf(lines.subList(known, lines.size()));
    }

    private List<String> drawUnit() {
        return new ConfigurationGenerator(setup, dice.split())
                .draw().stream()
                        .filter(OBSTACLE.asMatchPredicate().negate())
                        .filter(line -> units == 0 || !OPTION.matcher(line).matches())
                        .filter(line -> !repeatsShared(line))
                        .map(line -> RESOURCE.matcher(line).replaceAll("u" + units + "$0"))
                        // No monitor is due during a measurement.
                        .map(line -> line.replaceAll("interval=(\\d)s", "interval=$1h"))
                        .toList();
    }

    private boolean repeatsShared(String line) {
        return SHARED.stream()
                .filter(line::startsWith)
                .anyMatch(beginning -> lines.stream().anyMatch(known -> known.startsWith(beginning)));
    }

    private static long primitives(List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith("resource create "))
                .count();
    }
}
