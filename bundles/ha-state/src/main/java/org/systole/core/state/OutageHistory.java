package org.systole.core.state;

import java.util.List;
import java.util.Optional;

/** The recorded outages of all services. Immutable. */
public final class OutageHistory {
    public static final OutageHistory NONE = new OutageHistory();

    private OutageHistory() {}

    /** Whether outages are being recorded. They are not while a node runs an earlier version. */
    public boolean isRecording() {
        return false;
    }

    /** The outages of all services, ordered by their beginning. */
    public List<OutageRecord> all() {
        return List.of();
    }

    /** The outages of one service, oldest first. Only the last one can be open. */
    public List<OutageRecord> of(String service) {
        return List.of();
    }

    /** The newest outage of the service after which it ran again. */
    public Optional<OutageRecord> lastRecovery(String service) {
        return of(service).stream()
                .filter(outage -> outage.outcome() == OutageRecord.Outcome.RECOVERED)
                .filter(outage -> outage.cause() != OutageRecord.Cause.ENABLED)
                .reduce((older, newer) -> newer);
    }
}
