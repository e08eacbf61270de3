package org.systole.itests.policy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.systole.cli.comparison.DeliberateDifference;
import org.systole.cli.comparison.PlanComparison;
import org.systole.cli.comparison.PlanComparison.Level;
import org.systole.cli.comparison.Schedulers;

/** Compares the schedulers on many inputs. Run by {@code benchmarks/policy-differences}. */
final class DifferentialRun {
    private final Schedulers schedulers;
    private final Schedulers unvalidated;
    private final Map<String, PlanComparison> unexplained = new LinkedHashMap<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private int compared;

    DifferentialRun(ReferenceScheduler reference) {
        this.schedulers = reference.validating();
        this.unvalidated = reference.unvalidated();
    }

    /**
     * Exits with 1 if the actions differ, without a deliberate reason, for more than 1% of the inputs.
     *
     * @param arguments the reference program; the output directory; "generated", "dense", "situations" or a folder of CIBs to mutate;
     *     the first seed; the number of seeds; how many differences to shrink; and the features of generated CIBs
     */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[1]);
        Path cache = Files.createDirectories(directory.resolve("cache"));
        DifferentialRun run = new DifferentialRun(new ReferenceScheduler(arguments[0], cache));
        List<Path> files = Set.of("generated", "dense", "situations").contains(arguments[2])
                ? List.of()
                : CibFiles.list(Path.of(arguments[2]));
        List<Feature> named = Stream.of(arguments).skip(6).map(Feature::valueOf).toList();
        Set<Feature> features = named.isEmpty() ? EnumSet.allOf(Feature.class) : EnumSet.copyOf(named);
        int first = Integer.parseInt(arguments[3]);
        for (int seed = first; seed < first + Integer.parseInt(arguments[4]); seed++) {
            if (arguments[2].equals("situations")) {
                run.compare(SituationCib.name(seed), SituationCib.of(seed));
            } else if (files.isEmpty()) {
                run.compare(
                        arguments[2] + "-" + seed,
                        arguments[2].equals("dense") ? DenseCib.of(seed) : RandomCib.of(seed, features));
            } else {
                Path file = files.get(seed % files.size());
                run.compare(
                        file.getFileName().toString().replace(".xml", "-" + seed),
                        ChangedCib.of(CibFiles.read(file), seed));
            }
        }
        System.out.println(run.compared + " inputs compared");
        run.counts.forEach((outcome, count) -> System.out.printf("%6d %s%n", count, outcome));
        run.printCauses(directory, Integer.parseInt(arguments[5]));
        System.exit(run.compared > 0 && run.unexplained.size() * 100 <= run.compared ? 0 : 1);
    }

    void compare(String name, Tag cib) {
        counts.merge(
                schedulers
                        .compare(cib.element())
                        .map(c -> classify(name, c))
                        .orElse("not compared: Pacemaker has no plan"),
                1,
                Integer::sum);
    }

    int compared() {
        return compared;
    }

    /** The names of the inputs whose actions differ without a deliberate reason. */
    Set<String> unexplained() {
        return unexplained.keySet();
    }

    private String classify(String name, PlanComparison comparison) {
        compared++;
        if (!comparison.differs(Level.ACTIONS)) {
            if (comparison.differs(Level.FINAL_STATE)) {
                counts.merge("same actions: of these, with another final state", 1, Integer::sum);
            }
            if (comparison.differs(Level.REASONS)) {
                counts.merge("same actions: of these, with other reasons", 1, Integer::sum);
            }
            return "same actions";
        }
        Optional<DeliberateDifference> rule = DeliberateDifference.of(comparison, schedulers);
        if (rule.isEmpty()) {
            unexplained.put(name, comparison);
        }
        return "other actions: " + rule.map(DeliberateDifference::name).orElse("unexplained");
    }

    private void printCauses(Path directory, int limit) throws IOException {
        Map<String, List<String>> byCause = new TreeMap<>();
        for (String name : unexplained.keySet().stream().limit(limit).toList()) {
            PlanComparison minimal = shrink(unexplained.get(name), Level.ACTIONS);
            Path file = Files.writeString(
                    directory.resolve(name + ".xml"), Tag.of(minimal.cib()).xml());
            byCause.computeIfAbsent(DifferenceCause.of(Tag.of(minimal.cib())), cause -> new ArrayList<>())
                    .add("  " + file + "\n    " + String.join("\n    ", minimal.differences(Level.ACTIONS)));
        }
        byCause.entrySet().stream()
                .sorted(Comparator.comparingInt(group -> -group.getValue().size()))
                .forEach(group -> System.out.printf(
                        "%n%d with: %s%n%s%n",
                        group.getValue().size(), group.getKey(), String.join("\n", group.getValue())));
    }

    /** A smaller input must keep one of the differing lines, or it might show an unrelated difference. */
    PlanComparison shrink(PlanComparison original, Level level) {
        List<String> lines = original.differences(level);
        Predicate<PlanComparison> same = c -> c.level().equals(original.level())
                && c.differences(level).stream().anyMatch(lines::contains);
        Tag fast = CibShrinker.shrink(
                Tag.of(original.cib()),
                cib -> unvalidated.compare(cib.element()).filter(same).isPresent());
        return schedulers
                .compare(fast.element())
                .filter(same)
                .orElseGet(() -> schedulers
                        .compare(CibShrinker.shrink(
                                        Tag.of(original.cib()),
                                        cib -> schedulers
                                                .compare(cib.element())
                                                .filter(same)
                                                .isPresent())
                                .element())
                        .orElseThrow());
    }
}
