package org.systole.core.replay;

import java.util.Optional;
import java.util.Set;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.core.state.ClusterState;
import org.systole.core.state.ResourceFacts;

/** A configuration as it was read below level 5: without scopes, and with the options of clones as written. */
final class LegacyFacts extends ResourceFacts {
    private final Element configuration;

    private LegacyFacts(Element configuration, int level) {
        super(configuration, level);
        this.configuration = configuration;
    }

    /** The state with the facts of its level. */
    static ClusterState in(ClusterState state) {
        return RuleChange.RESOLVED_CLONES_AND_SCOPES.isIn(state) || state.facts() instanceof LegacyFacts
                ? state
                : state.withFacts(new LegacyFacts(state.configuration(), state.level()));
    }

    @Override
    protected ResourceFacts next(Element changed) {
        return new LegacyFacts(changed, level());
    }

    @Override
    protected ResourceFacts at(int next) {
        if (RuleChange.RESOLVED_CLONES_AND_SCOPES.isAt(next)) {
            return of(configuration, next);
        }
        return next == level() ? this : new LegacyFacts(configuration, next);
    }

    @Override
    protected boolean isEnabled(String option, boolean byDefault, EvaluationTime time) {
        if (option.equals("shutdown-lock") && !RuleChange.SHUTDOWN_LOCKS_AND_TICKETS.isAt(level())) {
            return false;
        }
        return RuleChange.RESOLVED_OPTIONS.isAt(level())
                ? super.isEnabled(option, byDefault, time)
                : firstValue(option).map(ClusterState::isTrue).orElse(byDefault);
    }

    /** The first pair with exactly that name, without rules, scores, references or aliases. */
    private Optional<String> firstValue(String option) {
        return configuration
                .childOrEmpty("crm_config")
                .children("cluster_property_set")
                .flatMap(set -> set.children("nvpair"))
                .filter(pair -> pair.attribute("name", "").equals(option))
                .findFirst()
                .flatMap(pair -> pair.attribute("value"));
    }

    @Override
    public Optional<Set<NodeId>> scope(ResourceId resource) {
        return Optional.empty();
    }

    @Override
    public boolean exclusive(ResourceId resource) {
        return of(resource).map(fact -> !fact.anonymous() && !fact.fencing()).orElse(true);
    }
}
