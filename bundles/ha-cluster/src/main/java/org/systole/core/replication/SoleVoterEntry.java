package org.systole.core.replication;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.systole.core.replication.storage.LogFailed;
import org.systole.core.replication.storage.LogStore;

/**
 * Makes this node the only voter by appending that list to its own log, without a leader. Two voters commit only what
 * both have stored, so nothing is lost. The caller must know that the other voter is off; see docs/internals/pairs.md.
 */
final class SoleVoterEntry {
    private final GuardedRaft engine;

    /** Runs after all checks have passed, and before the entry is written. */
    interface Preparation {
        void run() throws IOException;
    }

    SoleVoterEntry(GuardedRaft engine) {
        this.engine = engine;
    }

    /**
     * Returns why nothing was appended, or empty when the entry is on disk.
     *
     * @param stillAlone whether this node has been alone ever since it set out to switch the other one off
     */
    Optional<String> append(byte[] content, BooleanSupplier stillAlone, Preparation preparation) {
        try {
            return engine.alone(() -> refusal(stillAlone).or(() -> write(content, preparation)));
        } catch (LogFailed e) {
            return Optional.of(e.getMessage());
        }
    }

    private Optional<String> refusal(BooleanSupplier stillAlone) {
        List<String> voters = engine.electorate().names();
        if (engine.halted() || engine.admissions().own() == 0) {
            return Optional.of("the Raft log of " + engine.self() + " is closed or incomplete");
        }
        if (!engine.machine().allowsTakeover() || voters.size() > 2) {
            return Optional.of("the cluster is not in two-node mode");
        }
        if (voters.equals(List.of(engine.self().value()))) {
            return Optional.of(engine.self() + " is already the only voter");
        }
        return stillAlone.getAsBoolean()
                ? Optional.empty()
                : Optional.of("the other node has been reachable meanwhile");
    }

    private Optional<String> write(byte[] content, Preparation preparation) {
        Envelope.Command command = new Envelope.Command(UUID.randomUUID(), 1, content);
        byte[] body = new Envelope.Change(command, List.of(engine.self().value())).encode();
        long index = engine.store().last() + 1;
        if (!engine.store().reserve(index, 1, body.length)) {
            return Optional.of("the disk of " + engine.self() + " is full");
        }
        try {
            preparation.run();
        } catch (IOException e) {
            return Optional.of(e.toString());
        }
        // This node skips the entry's term, so that no leader can be elected in it and write a different entry.
        long term = engine.currentTerm() + 1;
        engine.setLeaderAndTerm(null, term + 1);
        List<LogStore.Entry> entries = List.of(new LogStore.Entry(term, body));
        engine.store().append(index, entries);
        engine.appended(index, entries);
        engine.hear(engine.electorate(), true);
        return Optional.empty();
    }
}
