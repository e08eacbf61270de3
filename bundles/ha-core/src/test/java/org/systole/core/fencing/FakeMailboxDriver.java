package org.systole.core.fencing;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.systole.api.fencing.MailboxDriver;

/** One disk. */
final class FakeMailboxDriver implements MailboxDriver {
    final List<Request> requests = new CopyOnWriteArrayList<>();
    Message message = Message.NONE;
    Duration messageWait = Duration.ofSeconds(20);
    boolean lost;

    @Override
    public Metadata metadata() {
        return new Metadata("test", List.of());
    }

    @Override
    public Outcome fence(Request request) {
        requests.add(request);
        return new Outcome.Confirmed(new TreeMap<>(Map.of("node2", PowerState.OFF)), List.of());
    }

    @Override
    public List<String> disks(Map<String, String> parameters) {
        return List.of("/disk");
    }

    @Override
    public Reading poll(Map<String, String> parameters, String disk, String plug, Set<String> armed)
            throws IOException {
        if (lost) {
            throw new IOException("I/O error");
        }
        return new Reading(plug, 1, messageWait, armed.contains(plug) ? message : Message.NONE);
    }
}
