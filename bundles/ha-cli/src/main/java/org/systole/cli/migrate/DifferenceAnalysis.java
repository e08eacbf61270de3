package org.systole.cli.migrate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cli.comparison.DeliberateDifference;
import org.systole.cli.comparison.PlanComparison;
import org.systole.cli.comparison.PlanComparison.Level;
import org.systole.cli.comparison.Schedulers;
import org.systole.cli.comparison.SimulationOutput;
import org.systole.policy.Plan;
import org.systole.support.Booleans;

/** Plans an input as a Systole cluster would, and finds the causes of a difference by planning again without them. */
record DifferenceAnalysis(Schedulers schedulers) {
    private static final int REASONS_PER_RESOURCE = 3;
    private static final PlanDifference.Rule NO_FENCING_WITHOUT_QUORUM = new PlanDifference.Rule(
            "no-fencing-without-quorum", "Without quorum, Systole fences no node. What depends on the fencing waits.");

    /** Empty if the actions are the same. */
    Optional<PlanDifference> compare(Element cib, List<ClusterRule> rules, SimulationOutput theirs) {
        Element adapted = apply(cib, rules);
        SimulationOutput planned = schedulers.systole(adapted);
        PlanComparison actual = new PlanComparison(adapted, executable(planned, adapted), theirs);
        if (!actual.differs(Level.ACTIONS)) {
            return Optional.empty();
        }
        List<PlanDifference.Action> actions = Stream.concat(
                        actions("Systole", actual.onlySystole(Level.ACTIONS), actual.ours()),
                        actions("Pacemaker", actual.onlyPacemaker(Level.ACTIONS), theirs))
                .toList();
        if (actual.ours().isCrash()) {
            return Optional.of(new PlanDifference(actions, List.of(), false, List.of()));
        }
        List<PlanDifference.Rule> causes = new ArrayList<>();
        needed(cib, rules, planned).forEach(rule -> causes.add(rule(rule, rule.description())));
        if (!actual.ours().equals(planned)) {
            causes.add(NO_FENCING_WITHOUT_QUORUM);
        }
        PlanComparison plain = new PlanComparison(cib, schedulers.systole(cib), theirs);
        boolean intentional = !plain.differs(Level.ACTIONS);
        if (!intentional) {
            Optional<DeliberateDifference> deliberate = DeliberateDifference.of(plain, schedulers);
            deliberate.ifPresent(rule -> causes.add(rule(rule, rule.description())));
            intentional = deliberate.isPresent();
        }
        Plan plan = schedulers.report(adapted).plan();
        return Optional.of(new PlanDifference(actions, causes, intentional, reasons(plan, actions)));
    }

    /** The controller, not the scheduler, refuses a fencing without quorum. Only the policy "fence" resets a node. */
    private static SimulationOutput executable(SimulationOutput planned, Element cib) {
        boolean quorum = Booleans.isTrue(cib.attribute("have-quorum", "false"));
        return new SimulationOutput(
                planned.summary().stream()
                        .filter(line -> quorum || !line.startsWith("Fence ") || line.endsWith(" quorum'"))
                        .toList(),
                planned.finalState());
    }

    /** Omits each rule without which the plan stays the same. */
    private List<ClusterRule> needed(Element cib, List<ClusterRule> rules, SimulationOutput ours) {
        List<ClusterRule> needed = rules;
        for (ClusterRule rule : rules) {
            List<ClusterRule> others =
                    needed.stream().filter(other -> other != rule).toList();
            if (!new PlanComparison(cib, schedulers.systole(apply(cib, others)), ours).differs(Level.ACTIONS)) {
                needed = others;
            }
        }
        return needed;
    }

    private static Element apply(Element cib, List<ClusterRule> rules) {
        Element result = cib;
        for (ClusterRule rule : rules) {
            result = rule.apply(result);
        }
        return result;
    }

    private static Stream<PlanDifference.Action> actions(
            String scheduler, List<String> lines, SimulationOutput output) {
        return lines.stream().map(line -> new PlanDifference.Action(scheduler, line, output.reason(line)));
    }

    private static PlanDifference.Rule rule(Enum<?> rule, String description) {
        return new PlanDifference.Rule(rule.name().toLowerCase(Locale.ROOT).replace('_', '-'), description);
    }

    /** The leading reasons for each affected resource, those about the affected nodes first. */
    private static List<String> reasons(Plan plan, List<PlanDifference.Action> actions) {
        List<String> names = actions.stream()
                .flatMap(action -> Stream.of(action.action().split(" ")))
                .distinct()
                .toList();
        return names.stream()
                .flatMap(name -> plan.reasons().stream()
                        .filter(reason -> reason.resource().value().equals(name))
                        .sorted(Comparator.comparing(
                                reason -> !reason.node().isEmpty() && !names.contains(reason.node())))
                        .map(reason -> name + ": " + reason.sentence())
                        .distinct()
                        .limit(REASONS_PER_RESOURCE))
                .toList();
    }
}
