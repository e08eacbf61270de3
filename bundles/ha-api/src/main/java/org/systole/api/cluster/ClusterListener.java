package org.systole.api.cluster;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Is notified when the state of the cluster changes. Register it as an OSGi service; it needs no properties.
 *
 * <p>Each node calls its own listeners, with or without quorum. Each listener has its own thread, so a slow one delays
 * nothing else. Its next call then covers everything since the previous one. An exception is logged, and the calls
 * continue.
 *
 * <p>The node calls at most about twice a second, with the events that JMX clients get. To receive each event once in
 * the cluster, implement {@link org.systole.api.notify.Notifier} instead.
 */
@ConsumerType
public interface ClusterListener {
    /**
     * Is called once after registration, and then whenever the state differs from that of the previous call.
     *
     * @param changes what happened since the previous call. It is empty in the first call, and if only details such as
     *     attributes differ.
     * @throws InterruptedException when the listener is unregistered during the call
     */
    void changed(ClusterStatus status, List<ClusterChange> changes) throws InterruptedException;
}
