package org.systole.cib.verify;

import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.cib.view.rule.EvaluationTime;

/**
 * What the caller knows beside the configuration.
 *
 * @param nodes the nodes of the cluster as {@code ha.cf} lists them; may be empty
 * @param time for date rules; empty for the time that the document records
 */
public record Known(SortedSet<String> nodes, Optional<EvaluationTime> time) {
    public static final Known NOTHING = new Known(new TreeSet<>());

    public Known {
        nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
        Objects.requireNonNull(time);
    }

    public Known(SortedSet<String> nodes) {
        this(nodes, Optional.empty());
    }

    /** The same, with date rules evaluated at this time. */
    public Known at(EvaluationTime now) {
        return new Known(nodes, Optional.of(now));
    }
}
