package org.systole.core.transport.protocol;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.util.UUID;
import org.systole.api.model.NodeId;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.transport.SuspicionRecorder;
import org.systole.core.transport.TestChannels;

/** Runs under libfaketime: suspects a member, sets the clock back, and fails unless the suspicion is confirmed. */
final class ClockStepChild {
    private ClockStepChild() {}

    public static void main(String[] arguments) throws IOException {
        Path offset = Path.of(System.getenv("FAKETIME_TIMESTAMP_FILE"));
        VERIFY_SUSPECT2 verification = fromStack(offset.getParent());
        SuspicionRecorder recorder = new SuspicionRecorder(verification);
        Address dead = UUID.randomUUID();
        verification.up(new Event(Event.SUSPECT, List.of(dead)));

        long before = System.currentTimeMillis();
        Files.writeString(offset, "-2d\n");
        await("the clock step").until(() -> System.currentTimeMillis() < before);

        await("the confirmation").until(() -> {
            verification.run();
            return recorder.confirmed().contains(dead);
        });
    }

    private static VERIFY_SUSPECT2 fromStack(Path base) throws IOException {
        NodeId self = new NodeId("n1");
        NodeSettings settings = new NodeSettings(
                self,
                List.of(self),
                base,
                Duration.ofMillis(250),
                Duration.ofSeconds(1),
                Duration.ofSeconds(10),
                new NodeSettings.Transport.Unicast("", List.of("127.0.0.1"), 694),
                new KeyRing(1, new TreeMap<>(Map.of(1, "secret".getBytes(StandardCharsets.UTF_8)))));
        return TestChannels.stack(settings, null).stream()
                .filter(VERIFY_SUSPECT2.class::isInstance)
                .map(VERIFY_SUSPECT2.class::cast)
                .findFirst()
                .orElseThrow();
    }
}
