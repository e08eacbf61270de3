package org.systole.core.alert;

import java.util.List;
import java.util.Set;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.Notifier.Request;
import org.systole.cib.view.Alert;

/**
 * One recipient of one alert.
 *
 * @param isAgent whether the path is a program to run. A deployed notifier whose type is the last part of the path
 *     comes first, as configurations of earlier versions rely on that.
 */
record Destination(Alert alert, Alert.Recipient recipient, boolean isAgent) {
    static List<Destination> allOf(List<Alert> alerts, Set<String> notifierTypes) {
        return alerts.stream()
                .flatMap(alert -> alert.recipients().stream()
                        .map(recipient -> new Destination(
                                alert,
                                recipient,
                                alert.path().startsWith("/") && !notifierTypes.contains(alert.notifierType()))))
                .toList();
    }

    /** The same on every node and in every version; {@link Marks} are stored under it. */
    String name() {
        return alert.id() + " " + recipient.id();
    }

    Request request(ClusterEvent event) {
        return new Request(event, recipient.value(), recipient.parameters(), recipient.timeout());
    }

    boolean isEnabled() {
        return alert.filter().enabled() && recipient.filter().enabled();
    }

    boolean wants(ClusterEvent event) {
        Selection ofAlert = new Selection(alert.filter());
        Selection ofRecipient = new Selection(recipient.filter());
        boolean asked = event.kind() != ClusterEvent.Kind.ATTRIBUTE_CHANGED
                || ofAlert.asksForAttributes()
                || ofRecipient.asksForAttributes();
        return asked && ofAlert.takes(event) && ofRecipient.takes(event);
    }
}
