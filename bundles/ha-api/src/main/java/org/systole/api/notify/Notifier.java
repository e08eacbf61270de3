package org.systole.api.notify;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.osgi.annotation.versioning.ConsumerType;
import org.systole.api.agent.ResourceAgent.Parameter;

/**
 * Passes cluster events on to people or programs.
 *
 * <p>Register one OSGi service per type, with the service property {@link #TYPE}. Each event is delivered by one node
 * of the cluster; the core makes one call at a time for each recipient, in order, and repeats an event that failed for
 * an hour with growing pauses. A call is interrupted a second after its timeout, and later calls do not wait for one
 * that ignores the interrupt.
 *
 * <p>The context class loader of a call is that of the plug-in. If it throws an I/O failure, also as a cause, the
 * event is retried; anything else that it throws loses the event. If the process ends during a call, the alert is
 * suspended on all nodes.
 */
@ConsumerType
public interface Notifier {
    /** Service property, mandatory, {@code String}: the type named in the configuration, such as {@code email}. */
    String TYPE = "org.systole.notify.type";

    /** The parameters a recipient takes. Cheap, never blocks. */
    List<Parameter> parameters();

    /** The values that a form offers for a parameter; none if they cannot be listed. Cheap, never blocks. */
    default List<String> choices(String parameter) {
        return List.of();
    }

    /**
     * Checks the recipient and the parameters of an alert that is being created or changed, with the code that
     * {@link #deliver} uses. It may read local files, but sends nothing. The request's event is a placeholder.
     *
     * @throws ParameterException if no event could be delivered
     */
    default void validate(Request request) {}

    /**
     * Delivers one event to one recipient.
     *
     * @return how it ended; never null
     * @throws InterruptedException when the core gives up waiting; release connections and leave
     */
    Delivery deliver(Request request) throws InterruptedException;

    /**
     * One event for one recipient.
     *
     * @param recipient whom to tell, in the notifier's own terms (an address, a URL)
     * @param parameters the notifier's parameters; may hold secrets
     * @param timeout how long the core will wait
     */
    record Request(ClusterEvent event, String recipient, Map<String, String> parameters, Duration timeout) {
        public Request {
            Objects.requireNonNull(event);
            Objects.requireNonNull(recipient);
            parameters = Map.copyOf(parameters);
        }

        /** The parameter's value, or the empty string where it is not given. */
        public String parameter(String name) {
            return parameters.getOrDefault(name, "");
        }
    }

    /** How a delivery ended. */
    sealed interface Delivery {
        /** The next hop took responsibility for the message. */
        record Delivered() implements Delivery {}

        /**
         * It failed in a way that may pass: the core tries again.
         *
         * @param after how long the receiver asked us to wait; zero if it did not ask. The core waits that long, one
         *     hour at most, and does not count the attempt against its limit.
         */
        record TryAgain(String reason, Duration after) implements Delivery {
            public TryAgain {
                Objects.requireNonNull(reason);
                if (after.isNegative()) {
                    throw new IllegalArgumentException("the retry delay is negative: " + after);
                }
            }

            /** The receiver did not say how long to wait. */
            public TryAgain(String reason) {
                this(reason, Duration.ZERO);
            }
        }

        /** It failed in a way that repeating cannot mend, such as a refused recipient. */
        record Refused(String reason) implements Delivery {
            public Refused {
                Objects.requireNonNull(reason);
            }
        }
    }
}
