package org.systole.core.alert;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.Notifier.Delivery;
import org.systole.api.process.Command;
import org.systole.cib.verify.AlertFault;
import org.systole.cib.view.Alert;
import org.systole.support.TrustedWriters;

/** Runs programs that were written as Pacemaker alert agents. As there, a run that fails is not repeated. */
final class AlertAgents {
    private static final Duration DATE_LIMIT = Duration.ofSeconds(10);
    private static final List<String> FROM_DETAILS = List.of(
            "kind",
            "desc",
            "nodeid",
            "task",
            "interval",
            "rc",
            "target_rc",
            "status",
            "exec_time",
            "attribute_name",
            "attribute_value");

    private AlertAgents() {}

    /**
     * Runs the agent once, and waits for its end.
     *
     * @param sequence grows with each event on this node
     */
    static Delivery run(String path, Alert.Recipient recipient, ClusterEvent event, long sequence)
            throws InterruptedException {
        AgentUser user = AgentUser.lookUp();
        Optional<AlertFault> fault = fault(path, user);
        if (fault.isPresent()) {
            return new Delivery.Refused(fault.get().describe(path));
        }
        Command.Completed done =
                user.command(path, variables(recipient, event, sequence)).run(recipient.timeout());
        if (done.ok()) {
            return new Delivery.Delivered();
        }
        String summary = done.summary();
        return new Delivery.Refused(
                done.notStarted()
                        ? summary
                        : path + summary.substring(done.command().get(0).length()));
    }

    /** Why the user cannot run the program on this node; empty if it can. */
    static Optional<AlertFault> fault(String path, AgentUser user) throws InterruptedException {
        try {
            if (!Files.isRegularFile(Path.of(path))) {
                return Optional.of(AlertFault.MISSING);
            }
            if (new TrustedWriters(Set.of("hacluster"), true)
                    .violationOfEntry(Path.of(path))
                    .isPresent()) {
                return Optional.of(AlertFault.WORLD_WRITABLE);
            }
        } catch (IOException | InvalidPathException e) {
            return Optional.of(AlertFault.MISSING);
        }
        return user.mayExecute(path) ? Optional.empty() : Optional.of(AlertFault.NOT_EXECUTABLE);
    }

    private static Map<String, String> variables(Alert.Recipient recipient, ClusterEvent event, long sequence)
            throws InterruptedException {
        Map<String, String> values = new TreeMap<>(event.details());
        values.keySet().retainAll(FROM_DETAILS);
        values.put("version", "Systole");
        values.put("recipient", recipient.value());
        values.put("node", event.node());
        values.put("node_sequence", String.valueOf(sequence));
        values.put("timestamp", timestamp(event.time(), recipient.timestampFormat()));
        values.put("timestamp_epoch", String.valueOf(event.time().getEpochSecond()));
        values.put("timestamp_usec", String.valueOf(micros(event.time())));
        if (!event.resource().isEmpty()) {
            values.put("rsc", event.resource());
        }
        Map<String, String> all = new TreeMap<>(recipient.parameters());
        all.keySet().removeIf(name -> name.isEmpty() || name.contains("="));
        values.forEach((name, value) -> {
            all.put("CRM_alert_" + name, value);
            all.put("CRM_notify_" + name, value); // the names that programs written for ClusterMon read
        });
        all.put("SYSTOLE_EVENT_ID", event.id());
        return all;
    }

    /** The format is defined as that of date(1), so date(1) applies it, in this node's time zone. */
    private static String timestamp(Instant time, String format) throws InterruptedException {
        String moment = String.format(Locale.ROOT, "@%d.%06d", time.getEpochSecond(), micros(time));
        Command.Completed date = Command.of("date", "-d", moment, "+" + format).run(DATE_LIMIT);
        return date.ok() ? date.out().replaceFirst("\n\\z", "") : time.toString();
    }

    private static int micros(Instant time) {
        return time.get(ChronoField.MICRO_OF_SECOND);
    }
}
