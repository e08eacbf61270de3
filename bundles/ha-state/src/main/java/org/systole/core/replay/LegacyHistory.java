package org.systole.core.replay;

import java.util.Set;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.History;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;

/** How the earlier levels recorded the results of operations. */
final class LegacyHistory extends History {
    private final int level;

    LegacyHistory(ClusterState state, NodeRecord node, long at) {
        super(state, node, at);
        this.level = state.level();
    }

    @Override
    protected boolean offers(Set<String> agents, ResourceRecord record) {
        return RuleChange.TEMPLATES.isAt(level) ? super.offers(agents, record) : agents.contains(record.agent());
    }

    @Override
    protected ResourceRecord recovered(ResourceRecord record, Entry.Result start) {
        return RuleChange.RECOVERED_FAILURES.isAt(level) ? super.recovered(record, start) : record;
    }

    @Override
    protected boolean isArriving(ResourceRecord record) {
        return RuleChange.STOPPED_MONITORS.isAt(level) && super.isArriving(record);
    }

    @Override
    protected boolean isStopped(ResourceRecord record) {
        return RuleChange.STOPPED_MONITORS.isAt(level) && super.isStopped(record);
    }

    @Override
    protected boolean repeats(OperationRecord line, Entry.Result result, String reason) {
        return RuleChange.UNIQUE_MONITOR_RESULTS.isAt(level)
                && super.repeats(line, result, RuleChange.CHANGED_WARNINGS.isAt(level) ? reason : line.reason());
    }

    /** If the count is no number, the exception makes every node skip the entry. */
    @Override
    protected String incremented(String count) {
        return RuleChange.LENIENT_FAIL_COUNTS.isAt(level)
                ? super.incremented(count)
                : String.valueOf(Long.parseLong(count) + 1);
    }
}
