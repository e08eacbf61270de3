package org.systole.core.node;

import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.core.fencing.Watchdog;
import org.systole.core.model.Incarnation;
import org.systole.core.node.rpc.ClusterLink;
import org.systole.core.node.sync.ClockRounds;
import org.systole.core.node.sync.Tempo;
import org.systole.core.settings.NodeSettings;
import org.systole.core.state.Capabilities;

/** What a node publishes among its agents: its plug-ins' types, its time zone, its timings and its watchdog. */
record NodeCapabilities(
        NodeSettings settings, PlugIns plugIns, DriverTraits traits, Tempo tempo, LocalFencing localFencing) {
    SortedSet<String> words(boolean witness, ClusterLink link, List<String> updated) {
        Incarnation incarnation = link.incarnation();
        SortedSet<String> offered = new TreeSet<>(witness ? List.of(Capabilities.WITNESS) : plugIns.offered());
        offered.addAll(witness ? List.of() : traits.words());
        offered.add(ClockRounds.zone());
        offered.add(tempo.word());
        offered.addAll(link.capabilities());
        updated.forEach(product -> offered.add(Capabilities.RESTART_DUE + product));
        // In this order, because the controller's thread may open it meanwhile.
        boolean untried =
                !witness && localFencing.watchdog().filter(Watchdog::isUntried).isPresent();
        if (!witness && localFencing.watchdog().filter(Watchdog::guards).isPresent()) {
            Duration needed = settings.watchdog().orElseThrow().certainlyOff(tempo.deadtime());
            offered.add(Capabilities.WATCHDOG + needed.toMillis());
            offered.add(Capabilities.WATCHDOG_BOOT + incarnation.boot());
        }
        if (untried) {
            offered.add(Capabilities.WATCHDOG_UNTRIED);
        }
        localFencing.mailboxes().forEach(id -> offered.add(Capabilities.MAILBOX + incarnation.boot() + ":" + id));
        return offered;
    }
}
