package org.systole.core.alert;

import java.util.Optional;
import org.systole.api.notify.Notifier.Delivery;
import org.systole.api.notify.Notifier.Request;

/** The notifiers of other nodes, for the types that this node lacks. */
public interface RemoteNotifiers {
    /** For a node that is not part of a cluster. */
    RemoteNotifiers NONE = (destination, type, request) -> Optional.empty();

    /**
     * Has another node make one attempt, and waits for the result.
     *
     * @param destination identifies the alert and the recipient
     * @return empty if no reachable node has a notifier of the type
     */
    Optional<Attempt> deliver(String destination, String type, Request request) throws InterruptedException;

    /**
     * On a witness, has another node run an alert agent, because the programs are installed where the resources are.
     *
     * @param number the event's sequence number
     * @return empty if this node is to run it
     */
    default Optional<Attempt> runAgent(String destination, Request request, long number) throws InterruptedException {
        return Optional.empty();
    }

    /**
     * The result of one attempt to deliver a message.
     *
     * @param node the other node that made it; empty for this node
     */
    record Attempt(Delivery delivery, String node) {
        public static Attempt local(Delivery delivery) {
            return new Attempt(delivery, "");
        }
    }
}
