package org.systole.core.alert;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.Notifier.Delivery;
import org.systole.core.alert.RemoteNotifiers.Attempt;
import org.systole.core.command.TestMessages.Told;
import org.systole.support.SecretRule;

/**
 * One run of {@code systole notify test}: its recipients, its event, and the wording of its results.
 *
 * @param whom a recipient's value or an alert's id; empty for all
 * @param sender this node's name for the results; empty to leave it out
 */
record TestAlert(Instant time, String whom, String sender) {
    boolean isFor(Destination destination) {
        return whom.isEmpty()
                || whom.equals(destination.recipient().value())
                || whom.equals(shown(destination))
                || whom.equals(destination.alert().id());
    }

    /** The kinds are ones that every notifier or agent knows, and that raise no alarm. */
    ClusterEvent event(Destination destination) {
        String title = "This is a test message from the cluster";
        return new ClusterEvent(
                "test." + time.toEpochMilli(),
                time,
                destination.isAgent() ? ClusterEvent.Kind.ATTRIBUTE_CHANGED : ClusterEvent.Kind.CONFIGURATION_CHANGED,
                "",
                "",
                title,
                "No action is needed. An operator sent this message to test alert delivery.",
                destination.isAgent()
                        ? Map.of("kind", "attribute", "attribute_name", "systole-test", "attribute_value", title)
                        : Map.of("test", "yes"));
    }

    /** A disabled recipient is a failure only if the operator named it. */
    Told disabled(Destination destination) {
        return told(destination, whom.isEmpty(), "not sent: the meta attribute enabled is false");
    }

    Told dryRun(Destination destination) {
        return told(destination, true, "would be notified");
    }

    Told result(Destination destination, Attempt attempt) {
        String node = attempt.node().isEmpty() ? sender : attempt.node();
        String by = node.isEmpty() ? "" : " by " + node;
        if (attempt.delivery() instanceof Delivery.Refused refused) {
            return told(
                    destination, false, "refused" + (node.isEmpty() ? "" : " on " + node) + ": " + refused.reason());
        }
        return attempt.delivery() instanceof Delivery.TryAgain again
                ? told(destination, false, "not delivered" + by + " (a real alert would be retried): " + again.reason())
                : told(destination, true, "delivered" + by);
    }

    /** The test fails while real events do, because a notifier may treat them differently. */
    Told withQueue(Told told, long waiting, Optional<String> obstacle) {
        if (waiting == 0 || obstacle.isEmpty()) {
            return told;
        }
        String events = waiting == 1 ? "1 real event is" : waiting + " real events are";
        return new Told(
                told.alert(), told.recipient(), false, told.outcome() + "; " + events + " waiting: " + obstacle.get());
    }

    Told withLoss(Told told, String reason) {
        return new Told(
                told.alert(), told.recipient(), false, told.outcome() + ", but a real event was lost: " + reason);
    }

    private static Told told(Destination destination, boolean success, String outcome) {
        return new Told(destination.alert().id(), shown(destination), success, outcome);
    }

    private static String shown(Destination destination) {
        return SecretRule.shown(SecretRule.RECIPIENT, destination.recipient().value());
    }
}
