package org.systole.core.alert;

import org.systole.api.notify.ClusterEvent;
import org.systole.core.state.report.DiagnosticText;

/** Agents and devices may say anything, at any length; messages are read on terminals, and servers limit their size. */
final class PlainText {
    private static final int LONGEST_TITLE = 500;

    private PlainText() {}

    static ClusterEvent of(ClusterEvent event) {
        return new ClusterEvent(
                event.id(),
                event.time(),
                event.kind(),
                event.node(),
                event.resource(),
                DiagnosticText.sanitize(event.title(), LONGEST_TITLE),
                DiagnosticText.sanitize(event.text()),
                event.details());
    }
}
