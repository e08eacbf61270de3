package org.systole.core.command.operation;

import java.util.Optional;
import org.systole.cib.Element;

/**
 * Restricts which {@code nvpair} a name refers to.
 *
 * @param set the id of its set
 * @param id its own id
 * @param setOption the option with which the caller can name a set. If there is one, a name in several sets is refused.
 *     Otherwise it refers to the set without a rule.
 */
public record PairFilter(Optional<String> set, Optional<String> id, Optional<String> setOption) {
    /** For a caller that cannot name a set. */
    public static final PairFilter NONE = new PairFilter(Optional.empty(), Optional.empty(), Optional.empty());

    boolean accepts(Element candidateSet) {
        return set.orElse(candidateSet.id()).equals(candidateSet.id());
    }
}
