package org.systole.core.replication;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.model.Position;

/** Remembers every entry, in order; the answer is how many there are. */
final class ListMachine implements ReplicatedLog.StateMachine {
    private final List<String> entries = new ArrayList<>();
    private Position last = Position.NONE;

    @Override
    public synchronized byte[] apply(Position position, byte[] entry) {
        if (position.compareTo(last) <= 0) {
            throw new IllegalStateException(position + " after " + last);
        }
        last = position;
        entries.add(new String(entry, StandardCharsets.UTF_8));
        return Integer.toString(entries.size()).getBytes(StandardCharsets.UTF_8);
    }

    /** {@code voters NAME...} says whose votes count. */
    @Override
    public Optional<List<NodeId>> votersAfter(byte[] entry) {
        String text = new String(entry, StandardCharsets.UTF_8);
        return text.startsWith("voters ")
                ? Optional.of(Stream.of(text.substring("voters ".length()).split(" "))
                        .map(NodeId::new)
                        .toList())
                : Optional.empty();
    }

    /** After the entry {@code two-node}, a voter must have written {@code NAME releases}. */
    @Override
    public synchronized boolean mayLoseVote(NodeId voter) {
        return !allowsTakeover() || entries.contains(voter + " releases");
    }

    @Override
    public synchronized boolean allowsTakeover() {
        return entries.contains("two-node");
    }

    @Override
    public synchronized byte[] snapshot() {
        return String.join("\n", entries).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public synchronized void restore(Position position, byte[] snapshot) {
        entries.clear();
        if (snapshot.length > 0) {
            entries.addAll(List.of(new String(snapshot, StandardCharsets.UTF_8).split("\n")));
        }
        last = position;
    }

    synchronized List<String> entries() {
        return List.copyOf(entries);
    }
}
