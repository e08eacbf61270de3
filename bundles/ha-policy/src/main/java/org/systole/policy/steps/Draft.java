package org.systole.policy.steps;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.systole.policy.Action;
import org.systole.policy.Plan;
import org.systole.policy.steps.actions.BlockReason;

/** A plan's steps while they are put in order. */
final class Draft {
    private final List<Action> actions = new ArrayList<>();
    private final List<SortedSet<Integer>> after = new ArrayList<>();
    private final List<SortedSet<Integer>> rather = new ArrayList<>();
    private final Map<Integer, SortedSet<Integer>> waivable = new TreeMap<>();
    private final List<Boolean> inFlight = new ArrayList<>();
    private final List<BlockReason> blocked = new ArrayList<>();
    private final List<String> reasons = new ArrayList<>();

    /** Adds a step that nothing keeps from being done, and returns its id. */
    int add(Action action) {
        return add(action, false, BlockReason.NONE, "");
    }

    /** Adds a step and returns its id. */
    int add(Action action, boolean underWay, BlockReason obstacle, String reason) {
        actions.add(action);
        after.add(new TreeSet<>());
        rather.add(new TreeSet<>());
        inFlight.add(underWay);
        blocked.add(underWay ? BlockReason.NONE : obstacle);
        reasons.add(reason);
        return actions.size() - 1;
    }

    int size() {
        return actions.size();
    }

    Action action(int step) {
        return actions.get(step);
    }

    boolean underWay(int step) {
        return inFlight.get(step);
    }

    /** Whether something the step needs will not be, so that what it is part of is not begun either. */
    boolean lacking(int step) {
        BlockReason obstacle = blocked.get(step);
        return obstacle.lack() || obstacle.is(BlockReason.Kind.QUORUM);
    }

    boolean blocked(int step) {
        return !blocked.get(step).none();
    }

    /** The fencings the step waits for, which bring it about. */
    List<Integer> fencings(int step) {
        return after.get(step).stream()
                .filter(f -> actions.get(f) instanceof Action.Fence cut && cut.cuts()
                        || actions.get(f) instanceof Action.Pseudo p && p.fences())
                .toList();
    }

    /** Lets one step wait for another; what has begun came after it only as far as the two make no circle. */
    void orderMandatory(int first, int then) {
        if (inFlight.get(then)) {
            orderOptional(first, then);
        } else if (first != then) {
            after.get(then).add(first);
        }
    }

    /** The same as an order, but only as long as the first can be done and the wait makes no circle. */
    void orderOptional(int first, int then) {
        if (first != then) {
            rather.get(then).add(first);
        }
    }

    /** Withdraws the optional orders before a step whose first step matches. */
    void dropOptional(int then, Predicate<Integer> first) {
        rather.get(then).removeIf(first);
    }

    /** The steps that this one is to wait for so far, including optional orders. */
    List<Integer> awaited(int step) {
        return Stream.concat(after.get(step).stream(), rather.get(step).stream())
                .toList();
    }

    /** Drops an order between the two steps if the first turns out to wait for a fencing. */
    void waiveDuringFencing(int first, int then) {
        waivable.computeIfAbsent(then, step -> new TreeSet<>()).add(first);
    }

    private void waive() {
        List<List<Integer>> then = followers();
        BitSet waiting = new BitSet();
        Deque<Integer> open = new ArrayDeque<>();
        IntStream.range(0, actions.size())
                .filter(step -> actions.get(step) instanceof Action.Fence fence && fence.cuts())
                .forEach(open::add);
        while (!open.isEmpty()) {
            int first = open.remove();
            for (int next : then.get(first)) {
                if (waivable.containsKey(next) && waivable.get(next).contains(first)) {
                    after.get(next).remove(first);
                } else if (!waiting.get(next)) {
                    waiting.set(next);
                    open.add(next);
                }
            }
        }
    }

    List<Plan.Step> steps() {
        wish();
        if (!waivable.isEmpty()) {
            waive();
        }
        List<Plan.Step> steps = new ArrayList<>();
        for (int i = 0; i < actions.size(); i++) {
            steps.add(new Plan.Step(
                    i,
                    actions.get(i),
                    after.get(i),
                    inFlight.get(i),
                    blocked.get(i).toString(),
                    reasons.get(i)));
        }
        return steps;
    }

    /** Makes the wishes binding that can be kept. */
    private void wish() {
        boolean[] dead = dead();
        for (int i = 0; i < actions.size(); i++) {
            after.get(i).addAll(rather.get(i).stream().filter(f -> !dead[f]).toList());
        }
        uncircle();
    }

    private boolean[] dead() {
        boolean[] dead = new boolean[actions.size()];
        List<List<Integer>> then = followers();
        Deque<Integer> queue = new ArrayDeque<>();
        for (int i = 0; i < dead.length; i++) {
            if (blocked(i)) {
                dead[i] = true;
                queue.add(i);
            }
        }
        while (!queue.isEmpty()) {
            for (int next : then.get(queue.remove())) {
                if (!dead[next]) {
                    dead[next] = true;
                    queue.add(next);
                }
            }
        }
        return dead;
    }

    private List<List<Integer>> followers() {
        List<List<Integer>> then = new ArrayList<>();
        actions.forEach(a -> then.add(new ArrayList<>()));
        for (int i = 0; i < actions.size(); i++) {
            for (int first : after.get(i)) {
                then.get(first).add(i);
            }
        }
        return then;
    }

    /** Gives up wishes, last step first, until no circle is left that a wish is part of. */
    private void uncircle() {
        List<List<Integer>> then = followers();
        int[] waits = new int[actions.size()];
        Deque<Integer> ready = new ArrayDeque<>();
        SortedSet<Integer> left = new TreeSet<>();
        for (int i = 0; i < waits.length; i++) {
            waits[i] = after.get(i).size();
            left.add(i);
            if (waits[i] == 0) {
                ready.add(i);
            }
        }
        while (!left.isEmpty()) {
            while (!ready.isEmpty()) {
                int step = ready.remove();
                left.remove(step);
                then.get(step).stream()
                        .filter(t -> after.get(t).contains(step) && --waits[t] == 0)
                        .forEach(ready::add);
            }
            int freed = release(circles(left));
            if (freed < 0) {
                return;
            }
            waits[freed] =
                    (int) after.get(freed).stream().filter(left::contains).count();
            if (waits[freed] == 0) {
                ready.add(freed);
            }
        }
    }

    /** Those of the steps left over that others of them wait for: the rest merely comes after a circle. */
    private NavigableSet<Integer> circles(SortedSet<Integer> left) {
        NavigableSet<Integer> circles = new TreeSet<>(left);
        int[] followers = new int[actions.size()];
        left.forEach(s -> after.get(s).forEach(f -> followers[f]++));
        Deque<Integer> last = new ArrayDeque<>();
        left.stream().filter(s -> followers[s] == 0).forEach(last::add);
        while (!last.isEmpty()) {
            int step = last.remove();
            circles.remove(step);
            after.get(step).stream()
                    .filter(f -> --followers[f] == 0 && left.contains(f))
                    .forEach(last::add);
        }
        return circles;
    }

    /** Drops the wishes of the last step that waits for some of them; -1 where there is none. */
    private int release(NavigableSet<Integer> left) {
        for (int step : left.descendingSet()) {
            boolean gave = after.get(step).removeIf(f -> rather.get(step).remove(f) && left.contains(f));
            if (gave) {
                return step;
            }
        }
        return -1;
    }
}
