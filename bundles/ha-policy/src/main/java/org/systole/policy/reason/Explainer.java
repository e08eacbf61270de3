package org.systole.policy.reason;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.policy.Plan;
import org.systole.policy.SnapshotInput;

/** Finds the {@link Explanation}s of the resources of one input. They share their plans. Used by one thread. */
public final class Explainer {
    /** How many causes are tried for one resource. */
    private static final int MAX_TRIED = 40;

    /** How many causes may hide behind each other. */
    private static final int MAX_HIDDEN = 8;

    private final SnapshotInput input;
    private final Function<SnapshotInput, Plan> planner;
    private final Plan plan;
    private final Map<String, Fate> fates;
    private final Map<String, List<Plan.Reason>> reasons;

    /** By the subjects that were removed. Empty if the input has none of them. */
    private final Map<List<String>, Optional<Difference>> trials = new LinkedHashMap<>();

    private final List<Proof> proofs = new ArrayList<>();
    private Neighbours neighbours;
    private int trialPlans;

    /** What another plan has instead, by resource. Whole plans would take too much memory. */
    private record Difference(Map<String, Fate> fates, Map<String, List<Plan.Reason>> reasons) {}

    /** A cause that is decisive by itself, and the resources that constraints tie to the one that it concerns. */
    private record Proof(Plan.Reason cause, Set<String> tied) {}

    /** Makes the plan for the input. */
    public Explainer(SnapshotInput input, Function<SnapshotInput, Plan> planner) {
        this.input = input;
        this.planner = planner;
        this.plan = planner.apply(input);
        this.fates = Fate.byName(plan);
        this.reasons = reasonsByName(plan);
    }

    public Plan plan() {
        return plan;
    }

    /** Costs no plan. */
    public Fate fate(ResourceId resource) {
        return fates.getOrDefault(Fate.name(resource), Fate.NONE);
    }

    /** How many plans the explanations have cost so far. */
    public int trialPlans() {
        return trialPlans;
    }

    /** Costs a plan for each cause that has not been tried before. */
    public Explanation of(ResourceId resource) {
        return known(resource).orElseGet(() -> new Search(Fate.name(resource), fate(resource)).run());
    }

    /**
     * Costs no plan: the cause of an earlier explanation, if this resource too would start or stay without it. So one
     * plan explains all that depend on a banned resource.
     */
    public Optional<Explanation> known(ResourceId resource) {
        String name = Fate.name(resource);
        Fate fate = fate(resource);
        for (Proof proof : proofs) {
            Fate otherwise = without(List.of(proof.cause))
                    .map(difference -> difference.fates.get(name))
                    .orElse(fate);
            boolean runs = fate.stopsOrMoves()
                    ? !otherwise.stopsOrMoves() && !otherwise.stays().isEmpty()
                    : fate.comes().isEmpty() && !otherwise.comes().isEmpty();
            Optional<Plan.Reason> cause = runs ? causeFor(name, proof) : Optional.empty();
            if (cause.isPresent()) {
                return Optional.of(new Explanation(List.of(cause.get()), fate, otherwise));
            }
        }
        return Optional.empty();
    }

    /** The resource's own reason has the better sentence. An unrelated cause may only have freed capacity. */
    private Optional<Plan.Reason> causeFor(String name, Proof proof) {
        String subject = Removal.subject(proof.cause);
        return reasons.getOrDefault(name, List.of()).stream()
                .filter(own -> Removal.subject(own).equals(subject))
                .findFirst()
                .or(() -> Optional.of(proof.cause).filter(_ -> proof.tied.contains(name)));
    }

    private Neighbours neighbours() {
        if (neighbours == null) {
            neighbours = Neighbours.of(input.cib());
        }
        return neighbours;
    }

    private Optional<Difference> without(List<Plan.Reason> causes) {
        return trials.computeIfAbsent(causes.stream().map(Removal::subject).toList(), _ -> {
            SnapshotInput other = Removal.ofAll(input, causes);
            if (other.equals(input)) {
                return Optional.empty();
            }
            trialPlans++;
            Plan trial = planner.apply(other);
            return Optional.of(new Difference(
                    changed(fates, Fate.byName(trial), Fate.NONE), changed(reasons, reasonsByName(trial), List.of())));
        });
    }

    private static <T> Map<String, T> changed(Map<String, T> before, Map<String, T> after, T absent) {
        Map<String, T> changed = new LinkedHashMap<>();
        Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(name -> !before.getOrDefault(name, absent).equals(after.getOrDefault(name, absent)))
                .forEach(name -> changed.put(name, after.getOrDefault(name, absent)));
        return changed;
    }

    /** Only the reasons that name something. */
    private static Map<String, List<Plan.Reason>> reasonsByName(Plan plan) {
        return plan.reasons().stream()
                .filter(reason -> !reason.object().isEmpty())
                .collect(Collectors.groupingBy(
                        reason -> Fate.name(reason.resource()), LinkedHashMap::new, Collectors.toList()));
    }

    /** One search tries only the first reason of each kind, so that it also reaches the causes further away. */
    private static String kind(Plan.Reason reason) {
        boolean there = List.of("FAIL-COUNT", "AGENT-MISSING", "TARGET-CHECK").contains(reason.rule());
        String where = there ? reason.resource() + " " + reason.node() : "";
        return reason.rule() + " " + reason.object() + " " + where;
    }

    /** The search for the causes of one resource's fate. */
    private final class Search {
        private final String name;
        private final Fate fate;

        Search(String name, Fate fate) {
            this.name = name;
            this.fate = fate;
        }

        Explanation run() {
            List<Plan.Reason> candidates = candidates();
            return alone(candidates)
                    .or(this::hidden)
                    .or(() -> decisive(candidates).map(this::fewest))
                    .orElse(new Explanation(List.of(), fate, fate));
        }

        /** The causes that the plan names for the resource, decisive ones first, then those of its neighbours. */
        private List<Plan.Reason> candidates() {
            Set<String> known = new LinkedHashSet<>();
            List<Plan.Reason> found = new ArrayList<>();
            Set<String> met = new LinkedHashSet<>(List.of(name));
            List<String> open = new ArrayList<>(met);
            for (int i = 0; i < open.size() && found.size() < MAX_TRIED; i++) {
                List<Plan.Reason> about = reasons.getOrDefault(open.get(i), List.of());
                about.stream()
                        .filter(reason -> known.add(kind(reason)))
                        .limit(MAX_TRIED - found.size())
                        .forEach(found::add);
                about.stream().map(Plan.Reason::object).filter(met::add).forEach(open::add);
                neighbours().of(open.get(i)).stream().filter(met::add).forEach(open::add);
            }
            return found;
        }

        private Optional<Explanation> decisive(List<Plan.Reason> causes) {
            return without(causes)
                    .map(difference -> difference.fates.get(name))
                    .map(otherwise -> new Explanation(causes, fate, otherwise));
        }

        /** The first that is enough by itself. */
        private Optional<Explanation> alone(List<Plan.Reason> candidates) {
            for (Plan.Reason cause : candidates) {
                Optional<Explanation> found = decisive(List.of(cause));
                if (found.isPresent()) {
                    proofs.add(new Proof(cause, neighbours().tiedTo(name)));
                    return found;
                }
            }
            return Optional.empty();
        }

        /** Behind a cause that forbids the resource altogether, another may show only once the first is gone. */
        private Optional<Explanation> hidden() {
            List<Plan.Reason> own = reasons.getOrDefault(name, List.of());
            List<Plan.Reason> gone = new ArrayList<>();
            List<Plan.Reason> left = own;
            while (gone.size() < MAX_HIDDEN) {
                List<String> known = gone.stream().map(Explainer::kind).toList();
                Optional<Plan.Reason> next = left.stream()
                        .filter(reason -> !known.contains(kind(reason)))
                        .findFirst();
                if (next.isEmpty()) {
                    break;
                }
                gone.add(next.get());
                Optional<Explanation> found = decisive(gone);
                if (found.isPresent()) {
                    return found.map(this::fewest);
                }
                left = without(gone)
                        .map(difference -> difference.reasons.getOrDefault(name, own))
                        .orElse(List.of());
            }
            return Optional.empty();
        }

        /** As few of the causes as suffice. */
        private Explanation fewest(Explanation all) {
            Explanation needed = all;
            for (Plan.Reason cause : all.causes()) {
                List<Plan.Reason> fewer = new ArrayList<>(needed.causes());
                fewer.remove(cause);
                needed = decisive(fewer).orElse(needed);
            }
            return needed;
        }
    }
}
