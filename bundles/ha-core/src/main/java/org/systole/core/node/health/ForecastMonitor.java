package org.systole.core.node.health;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.status.StatusModel;
import org.systole.support.DeferredTask;

/**
 * On the coordinator, finds the services that would not be recovered, for all nodes to show. That costs a plan for
 * each node, so it waits for a quiet moment after a change, and takes at most a tenth of one core.
 */
public final class ForecastMonitor implements NodeServices.Service {
    private static final Logger LOG = LoggerFactory.getLogger(ForecastMonitor.class);
    private static final Duration QUIET = Duration.ofSeconds(1);
    private static final int PAUSE_FACTOR = 9;

    /** A cluster that keeps changing gets a forecast after this many checks. */
    private static final int MAX_POSTPONED = 30;

    private final Supplier<NodeSnapshot> now;
    private final Supplier<StatusModel> status;
    private final LongSupplier nanoTime;
    private final DeferredTask task = new DeferredTask("systole-forecast", this::check);
    private volatile List<Problem> problems = List.of();

    /** A former coordinator needs one more check, which discards its forecast. */
    private volatile boolean leads;

    private List<Object> previous = List.of();
    private List<Object> evaluated = List.of();
    private int postponed;
    private long notBefore;

    public ForecastMonitor(Supplier<NodeSnapshot> now, Supplier<StatusModel> status, LongSupplier nanoTime) {
        this.now = now;
        this.status = status;
        this.nanoTime = nanoTime;
        this.notBefore = nanoTime.getAsLong();
    }

    @Override
    public void register(NodeServices services) {
        services.onClose(task::close);
        services.reportProblems(this::problems);
    }

    List<Problem> problems() {
        return now.get().leadership().self() ? problems : List.of();
    }

    /** The status may have changed. Never waits. */
    public void changed() {
        if (leads || now.get().leadership().self()) {
            leads = true;
            task.runWithin(QUIET);
        }
    }

    private void check() {
        leads = false;
        NodeSnapshot snapshot = now.get();
        if (!snapshot.leadership().self() || !snapshot.quorate()) {
            problems = List.of();
            evaluated = List.of();
            return;
        }
        leads = true;
        List<Object> inputs = List.of(snapshot.state().version(), snapshot.view(), snapshot.expiring());
        boolean unchanged = inputs.equals(previous);
        previous = inputs;
        if (!inputs.equals(evaluated)
                && nanoTime.getAsLong() - notBefore >= 0
                && ((unchanged && !snapshot.hasPendingOperations()) || ++postponed >= MAX_POSTPONED)) {
            postponed = 0;
            evaluated = inputs;
            long started = nanoTime.getAsLong();
            problems = forecast();
            long ended = nanoTime.getAsLong();
            notBefore = ended + PAUSE_FACTOR * (ended - started);
        }
        if (!inputs.equals(evaluated)) {
            task.runWithin(QUIET);
        }
    }

    private List<Problem> forecast() {
        try {
            return status.get().healthWithForecasts().problems().stream()
                    .filter(StatusModel::needsForecast)
                    .toList();
        } catch (RuntimeException e) {
            LOG.warn("SY-1320 Cannot compute where the services would go after a node failure.", e);
            return List.of(ProblemCode.STATUS_INCOMPLETE.of(
                    "", "the failover forecast failed; see the coordinator's log file"));
        }
    }
}
