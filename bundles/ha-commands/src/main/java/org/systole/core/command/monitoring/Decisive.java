package org.systole.core.command.monitoring;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.systole.api.model.ResourceId;
import org.systole.core.command.session.ResourceTree;
import org.systole.policy.Plan;
import org.systole.policy.reason.Explainer;
import org.systole.policy.reason.Explanation;
import org.systole.policy.reason.Fate;

/** What decides about resources that stop, move or do not run: in words, with what would be without it. */
final class Decisive {
    private final Explainer explainer;
    private final int maxPlans;
    private boolean skipped;

    /** @param maxPlans once that many causes were tried, only these explain further resources */
    Decisive(Explainer explainer, int maxPlans) {
        this.explainer = explainer;
        this.maxPlans = maxPlans;
    }

    /** Whether the limit has left a resource without its lines. */
    boolean hasSkipped() {
        return skipped;
    }

    /**
     * Lines about those of the primitives that the plan stops or moves, or that do not run; resources with one fate for
     * one reason share their lines.
     *
     * @param primitives with whether it runs
     */
    List<String> lines(Map<String, Boolean> primitives) {
        Map<List<String>, List<String>> names = new LinkedHashMap<>();
        Map<List<String>, List<String>> texts = new LinkedHashMap<>();
        primitives.forEach((name, runs) -> explanation(new ResourceId(name), runs)
                .ifPresent(explanation -> {
                    List<String> same = same(explanation);
                    texts.putIfAbsent(same, text(explanation, primitives.keySet()));
                    names.computeIfAbsent(same, s -> new ArrayList<>()).add(name);
                }));
        List<String> lines = new ArrayList<>();
        names.forEach((same, who) -> {
            List<String> text = texts.get(same);
            lines.add(String.join(", ", who) + " " + text.get(0));
            text.stream().skip(1).map(l -> "  " + l).forEach(lines::add);
        });
        return lines;
    }

    private Optional<Explanation> explanation(ResourceId primitive, boolean runs) {
        Fate fate = explainer.fate(primitive);
        if (!fate.stopsOrMoves() && (runs || !fate.comes().isEmpty())) {
            return Optional.empty();
        }
        Optional<Explanation> found =
                explainer.trialPlans() < maxPlans ? Optional.of(explainer.of(primitive)) : explainer.known(primitive);
        skipped |= found.isEmpty();
        return found;
    }

    /** What two resources have in common that share their lines. */
    private static List<String> same(Explanation explanation) {
        List<String> same = new ArrayList<>(
                List.of(explanation.fate().words(), explanation.otherwise().words()));
        explanation.causes().forEach(c -> same.add(c.rule() + " " + c.object() + " " + c.node()));
        return same;
    }

    private static List<String> text(Explanation explanation, Set<String> asked) {
        List<String> lines = new ArrayList<>();
        boolean runs = !explanation.fate().leaves().isEmpty();
        String fate = runs ? "will " + explanation.fate().words() : "will not be started";
        if (explanation.causes().isEmpty()) {
            lines.add(fate + "; there is no single cause, see the factors below.");
            return lines;
        }
        boolean several = explanation.causes().size() > 1;
        lines.add(fate + (several ? "; each of these causes is sufficient:" : " because:"));
        explanation.causes().forEach(c -> lines.add(sentence(c, asked)));
        lines.add((several ? "Without all of them" : "Without that") + " it would "
                + explanation.otherwise().words() + ".");
        return lines;
    }

    /** The sentence about another resource may not name it. */
    private static String sentence(Plan.Reason cause, Set<String> asked) {
        String about = ResourceTree.primitiveId(cause.resource().value());
        String prefix = asked.contains(about) || cause.sentence().contains(about) ? "" : "for " + about + ", ";
        return prefix + cause.sentence() + " [" + cause.rule() + " " + cause.object() + "]";
    }
}
