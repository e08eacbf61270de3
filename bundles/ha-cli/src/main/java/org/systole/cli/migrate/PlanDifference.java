package org.systole.cli.migrate;

import java.util.List;

/**
 * How the plans for one input differ, and why.
 *
 * @param rules the intentional differences that contribute
 * @param intentional whether they explain all of it
 * @param reasons why Systole places the affected resources as it does
 */
record PlanDifference(List<Action> actions, List<Rule> rules, boolean intentional, List<String> reasons) {
    /** An action that only one scheduler plans, with that scheduler's reason, which may be empty. */
    record Action(String scheduler, String action, String reason) {}

    record Rule(String id, String description) {}

    /** Differences with equal keys are reported once. The reasons may vary among them. */
    List<Object> key() {
        return List.of(
                intentional,
                rules,
                actions.stream()
                        .map(action -> action.scheduler() + " " + action.action())
                        .sorted()
                        .toList());
    }
}
