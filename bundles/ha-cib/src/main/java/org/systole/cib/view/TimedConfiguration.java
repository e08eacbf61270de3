package org.systole.cib.view;

import java.util.BitSet;
import java.util.List;
import org.systole.cib.Derived;
import org.systole.cib.Element;
import org.systole.cib.view.rule.DateRules;
import org.systole.cib.view.rule.EvaluationTime;

/**
 * One version of a configuration, to be read at changing times. It is resolved again only when one of its date
 * expressions has changed its value. Any thread may use it; two threads may resolve it twice.
 */
public final class TimedConfiguration {
    private static final Derived<List<Element>> DATE_EXPRESSIONS = new Derived<>(section -> section.descendants()
            .filter(e -> e.name().equals("date_expression"))
            .toList());

    private final Element configuration;
    private volatile List<Element> dateExpressions;
    private volatile Evaluated evaluated;
    private volatile Resolved<ClusterOptions> options;
    private volatile Resolved<Configuration> view;
    private volatile Resolved<FenceDevices> fenceDevices;

    /** Which date expressions hold at a time. */
    private record Evaluated(EvaluationTime time, BitSet holding) {}

    private record Resolved<T>(BitSet holding, T value) {}

    /** Takes the {@code <configuration>} element; reads nothing yet. */
    public TimedConfiguration(Element configuration) {
        this.configuration = configuration;
    }

    /** Whether it has date expressions. */
    public boolean dependsOnTime() {
        return !dateExpressions().isEmpty();
    }

    /** Whether some date expression holds at one of the times and not at the other. */
    public boolean differs(EvaluationTime one, EvaluationTime other) {
        return !holding(one).equals(holding(other));
    }

    /** The positions of the date expressions that hold at a time. */
    public List<Integer> holdingAt(EvaluationTime time) {
        return holding(time).stream().boxed().toList();
    }

    /** The cluster options; much cheaper than {@link #view}. */
    public ClusterOptions options(EvaluationTime time) {
        BitSet holding = holding(time);
        Resolved<ClusterOptions> last = options;
        if (last == null || !last.holding().equals(holding)) {
            last = new Resolved<>(holding, ClusterOptions.of(configuration, time));
            options = last;
        }
        return last.value();
    }

    /** The whole configuration; the same object for as long as no date expression changes its value. */
    public Configuration view(EvaluationTime time) {
        BitSet holding = holding(time);
        Resolved<Configuration> last = view;
        if (last == null || !last.holding().equals(holding)) {
            last = new Resolved<>(holding, Configuration.of(Element.of("cib").and(configuration), time));
            view = last;
        }
        return last.value();
    }

    /** The fence devices; the same object for as long as no date expression changes its value. */
    public FenceDevices fenceDevices(EvaluationTime time) {
        BitSet holding = holding(time);
        Resolved<FenceDevices> last = fenceDevices;
        if (last == null || !last.holding().equals(holding)) {
            Element cib = Element.of("cib").and(configuration);
            last = new Resolved<>(holding, FenceDevices.of(cib, time.instant(), time.zone()));
            fenceDevices = last;
        }
        return last.value();
    }

    private BitSet holding(EvaluationTime time) {
        Evaluated last = evaluated;
        if (last == null || !last.time().equals(time)) {
            List<Element> expressions = dateExpressions();
            BitSet holding = new BitSet();
            for (int i = 0; i < expressions.size(); i++) {
                holding.set(i, DateRules.hold(expressions.get(i), time.instant(), time.zone()));
            }
            last = new Evaluated(time, holding);
            evaluated = last;
        }
        return last.holding();
    }

    private List<Element> dateExpressions() {
        List<Element> found = dateExpressions;
        if (found == null) {
            found = configuration.children().stream()
                    .flatMap(section -> DATE_EXPRESSIONS.of(section).stream())
                    .toList();
            dateExpressions = found;
        }
        return found;
    }

    /** Whether this section of a configuration has a date rule. */
    public static boolean hasDateExpression(Element section) {
        return !DATE_EXPRESSIONS.of(section).isEmpty();
    }
}
