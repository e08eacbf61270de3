package org.systole.core.node.snapshot;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.model.Problem;
import org.systole.core.model.Wait;
import org.systole.core.node.service.NodeServices;

/**
 * Tells its listeners that the snapshot for commands may have changed. It builds nothing, and has no thread: a step of
 * the controller signals at once, and everything else at the next {@link #check}. Thread-safe.
 */
public final class ChangeSignal implements NodeServices.Service {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeSignal.class);

    private final Supplier<NodeSnapshot> now;
    private final Function<NodeSnapshot, List<Problem>> localProblems;
    private final Function<NodeSnapshot, List<Wait>> coordinatorWaits;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final Observed problems = new Observed();
    private final Observed waits = new Observed();
    private final Observed expiring = new Observed();
    private final AtomicBoolean differs = new AtomicBoolean();

    /** Of the controller's thread alone. */
    private NodeSnapshot stepped;

    /** A reader may have seen a value that is gone again at the next check, so each reading counts. */
    private final class Observed {
        private Object last;

        synchronized <T> T see(T value) {
            if (!value.equals(last)) {
                last = value;
                differs.set(true);
            }
            return value;
        }
    }

    /** @param localProblems collects the problems that the controller does not know of */
    public ChangeSignal(
            Supplier<NodeSnapshot> now,
            Function<NodeSnapshot, List<Problem>> localProblems,
            Function<NodeSnapshot, List<Wait>> coordinatorWaits) {
        this.now = now;
        this.localProblems = localProblems;
        this.coordinatorWaits = coordinatorWaits;
    }

    @Override
    public void register(NodeServices services) {
        services.onStep(this::stepped);
    }

    /** Adds a listener, which must not block, until the result is closed. */
    public AutoCloseable listen(Runnable listener) {
        Runnable guarded = () -> call(listener);
        listeners.add(guarded);
        return () -> listeners.remove(guarded);
    }

    /** The controller executes the effects of its step after this call, so nothing may escape. */
    private static void call(Runnable listener) {
        try {
            listener.run();
        } catch (RuntimeException | LinkageError | OutOfMemoryError failure) {
            LOG.debug("A listener for changes failed.", failure);
        }
    }

    /** Collects the problems that the controller does not know of. All readers must get them here. */
    public List<Problem> problems(NodeSnapshot source) {
        return problems.see(localProblems.apply(source));
    }

    /** The same for the waits of the coordinator. */
    public List<Wait> waits(NodeSnapshot source) {
        return waits.see(coordinatorWaits.apply(source));
    }

    private void stepped() {
        NodeSnapshot previous = stepped;
        stepped = now.get();
        if (previous == null
                || !previous.showsApartFromTime(stepped)
                || !previous.waits().equals(stepped.waits())) {
            listeners.forEach(Runnable::run);
        }
    }

    /** Signals what changes without a step: problems, the reports of other nodes, and what expires. */
    public void check() {
        NodeSnapshot source = now.get();
        problems(source);
        waits(source);
        expiring.see(source.expiring());
        if (differs.getAndSet(false)) {
            listeners.forEach(Runnable::run);
        }
    }
}
