package org.systole.management.plugin;

import java.util.IdentityHashMap;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.systole.api.cluster.ClusterListener;
import org.systole.core.console.ClusterView;
import org.systole.core.console.Console;
import org.systole.management.event.ClusterWatch;

/** Watches the cluster while any plug-in listens. Immediate, because it provides no service. */
@Component(
        service = {},
        immediate = true)
public final class ClusterListeners {
    private final Console console;

    // Guarded by this.
    private final IdentityHashMap<ClusterListener, ListenerThread> listeners = new IdentityHashMap<>();
    private Optional<ClusterWatch> watch = Optional.empty();

    @Activate
    public ClusterListeners(@Reference Console console) {
        this.console = console;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    synchronized void addListener(ClusterListener listener) {
        listeners.computeIfAbsent(listener, ListenerThread::new);
        if (watch.isEmpty()) {
            ClusterWatch started = new ClusterWatch(console);
            started.listen((view, news) -> offer(view));
            started.start();
            watch = Optional.of(started);
        }
        watch.get().markObserved();
    }

    /** Is also called for each listener when this component is deactivated. */
    synchronized void removeListener(ClusterListener listener) {
        Optional.ofNullable(listeners.remove(listener)).ifPresent(ListenerThread::close);
        if (listeners.isEmpty()) {
            watch.ifPresent(ClusterWatch::close);
            watch = Optional.empty();
        }
    }

    private synchronized void offer(ClusterView view) {
        listeners.values().forEach(thread -> thread.offer(view));
    }
}
