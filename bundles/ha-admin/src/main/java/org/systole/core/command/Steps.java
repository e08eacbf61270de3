package org.systole.core.command;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.Wait;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/** Steps of a plan in words. */
public final class Steps {
    private static final Set<Action.Operation> STARTS =
            Set.of(Action.Operation.START, Action.Operation.PROMOTE, Action.Operation.MIGRATE_TO);

    private Steps() {}

    /** What the step does, such as {@code start web on node1}; empty for a step that does nothing. */
    public static String text(Plan.Step step) {
        return step.action().accept(new Action.Visitor<>() {
            @Override
            public String operate(Action.ResourceAction operate) {
                boolean tidies = operate.operation() == Action.Operation.CANCEL
                        || operate.operation() == Action.Operation.DELETE;
                if (tidies) {
                    return ""; // nobody waits for it, and it says nothing of a service
                }
                String verb = operate.operation().name().toLowerCase(Locale.ROOT);
                String every = operate.interval().isZero()
                        ? ""
                        : " every " + operate.interval().toSeconds() + "s";
                return verb + " " + operate.instance() + " on " + operate.node() + every;
            }

            @Override
            public String fence(Action.Fence fence) {
                return "fence " + fence.node() + " (" + fence.how() + ")";
            }

            @Override
            public String pseudo(Action.Pseudo pseudo) {
                return "";
            }

            @Override
            public String tell(Action.Notify tell) {
                return "notify " + tell.instance() + " on " + tell.node() + " (" + tell.when() + "-" + tell.about()
                        + ")";
            }

            @Override
            public String chore(Action.ClusterAction chore) {
                return "";
            }
        });
    }

    /** What the plan does and can do, in an order in which it could be done. */
    public static List<String> inOrder(Plan plan) {
        return inOrder(plan, step -> true, Steps::text);
    }

    /** What the cluster is doing: the snapshot's plan without the steps that are suspended. */
    public static List<String> current(ClusterAccess.Snapshot snapshot) {
        return snapshot.plan()
                .map(plan -> inOrder(plan, isExecuted(snapshot, plan), step -> currentText(snapshot, step)))
                .orElse(List.of());
    }

    /** The plan has the default fencing action, but an operator may have requested another. */
    private static String currentText(ClusterAccess.Snapshot snapshot, Plan.Step step) {
        if (!(step.action() instanceof Action.Fence fence && fence.cuts())) {
            return text(step);
        }
        return snapshot.fencing().stream()
                .filter(attempt -> attempt.target().equals(fence.node())
                        && attempt.outcome().equals("pending"))
                .findFirst()
                .map(attempt -> "fence " + fence.node() + " (" + attempt.how() + ")")
                .orElseGet(() -> text(step));
    }

    private static Predicate<Plan.Step> isExecuted(ClusterAccess.Snapshot snapshot, Plan plan) {
        if (!snapshot.quorate() && snapshot.keepsResources()) {
            return Plan.Step::inFlight;
        }
        boolean fencingBlocked = plan.steps().stream().anyMatch(step -> step.action() instanceof Action.Fence)
                && snapshot.status().health().all().anyMatch(problem -> problem.code() == ProblemCode.FENCING_BLOCKED);
        List<Wait> waits = snapshot.waits();
        boolean startsWait = waits.stream().anyMatch(wait -> wait.kind().postponesAllStarts());
        Set<Action> postponed = plan.steps().stream()
                .filter(step -> !step.inFlight())
                .map(Plan.Step::action)
                .filter(action -> switch (action) {
                    case Action.Fence fence -> fence.cuts() && (fencingBlocked || isLossPostponed(fence, waits));
                    case Action.ResourceAction operation -> startsWait && STARTS.contains(operation.operation());
                    default -> false;
                })
                .collect(Collectors.toSet());
        if (postponed.isEmpty()) {
            return step -> true;
        }
        BitSet runnable = new BitSet();
        plan.runnable(postponed::contains).forEach(step -> runnable.set(step.id()));
        return step -> runnable.get(step.id());
    }

    private static boolean isLossPostponed(Action.Fence fence, List<Wait> waits) {
        return waits.stream()
                .anyMatch(wait -> wait.kind().action() == Wait.Action.LOSS
                        && wait.nodes().contains(fence.node().value()));
    }

    private static List<String> inOrder(Plan plan, Predicate<Plan.Step> isShown, Function<Plan.Step, String> text) {
        List<Plan.Step> left = new ArrayList<>(plan.steps());
        Set<Integer> done = new TreeSet<>();
        List<String> out = new ArrayList<>();
        while (!left.isEmpty()) {
            List<Plan.Step> next =
                    left.stream().filter(s -> done.containsAll(s.after())).toList();
            if (next.isEmpty()) {
                throw new IllegalStateException("the plan contains a cycle: " + left);
            }
            next.stream()
                    .filter(s -> s.blocked().isEmpty() && isShown.test(s))
                    .map(text)
                    .filter(t -> !t.isEmpty())
                    .forEach(out::add);
            next.forEach(s -> done.add(s.id()));
            left.removeIf(s -> done.contains(s.id()));
        }
        return out;
    }

    /** Ids of the resources the step is about. */
    public static List<String> about(Plan.Step step) {
        return step.action().accept(new Action.Visitor<>() {
            @Override
            public List<String> operate(Action.ResourceAction operate) {
                return List.of(operate.resource().value(), operate.instance().value());
            }

            @Override
            public List<String> fence(Action.Fence fence) {
                return List.of();
            }

            @Override
            public List<String> pseudo(Action.Pseudo pseudo) {
                return List.of(pseudo.resource().value());
            }

            @Override
            public List<String> tell(Action.Notify tell) {
                return List.of(tell.resource().value(), tell.instance().value());
            }

            @Override
            public List<String> chore(Action.ClusterAction chore) {
                return chore.resource() == null
                        ? List.of()
                        : List.of(chore.resource().value());
            }
        });
    }
}
