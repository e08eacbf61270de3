package org.systole.core.replication;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.systole.api.model.NodeId;
import org.systole.core.model.Position;
import org.systole.core.replication.ReplicatedLog.StateMachine;
import org.systole.core.replication.storage.Electorate;
import org.systole.core.replication.storage.SnapshotFile;

/**
 * The state machine as the engine sees it: the user's, wrapped in what the log itself must remember in the same order
 * on all nodes - which disks are admitted, and which requests were applied, so that none ever is twice.
 */
final class LogMachine {
    private static final byte VERSION = 1;
    /** The same with a list of voters; written only where the log has one. */
    private static final byte WITH_VOTERS = 2;

    private static final int MOST_ORIGINS = 256;
    private static final byte[] NOTHING = new byte[0];

    private final StateMachine user;
    private Position position = Position.NONE;
    private volatile SortedMap<String, Admitted> disks = Collections.emptySortedMap();
    private Optional<Electorate> electorate = Optional.empty();
    /** The highest number applied of each origin, the one that was quiet for longest first. */
    private final Map<UUID, Long> applied = new LinkedHashMap<>();

    /**
     * A disk that votes and counts.
     *
     * @param index the entry that admitted it
     */
    record Admitted(String disk, long index) {}

    LogMachine(StateMachine user) {
        this.user = user;
    }

    /** Up to where entries are applied. */
    synchronized Position position() {
        return position;
    }

    /** The disk of this node that votes and counts, if it has one. */
    synchronized Optional<Admitted> admitted(String node) {
        return Optional.ofNullable(disks.get(node));
    }

    /** The index of the newest entry that admitted a disk; 0 if there is none. Never waits. */
    long newestAdmission() {
        return disks.values().stream().mapToLong(Admitted::index).max().orElse(0);
    }

    /** Whose votes count by the entries up to here; empty while none says so. */
    synchronized Optional<Electorate> electorate() {
        return electorate;
    }

    /** Whose votes count as soon as this stands in the log, if it changes that. */
    Optional<List<String>> votersAfter(byte[] content) {
        return user.votersAfter(content)
                .map(voters -> voters.stream().map(NodeId::value).toList());
    }

    boolean mayLoseVote(String voter) {
        return user.mayLoseVote(new NodeId(voter));
    }

    boolean allowsTakeover() {
        return user.allowsTakeover();
    }

    boolean wantsSnapshot() {
        return user.wantsSnapshot();
    }

    synchronized byte[] apply(Position at, byte[] body) {
        if (at.index() != position.index() + 1 || at.term() < position.term()) {
            throw new IllegalStateException("entry " + at + " cannot follow " + position);
        }
        byte[] answer = Envelope.decode(body).accept(new Envelope.Visitor<>() {
            @Override
            public byte[] barrier(Envelope.Barrier barrier) {
                return NOTHING;
            }

            @Override
            public byte[] command(Envelope.Command command) {
                return isNew(command) ? user.apply(at, command.content()) : NOTHING;
            }

            @Override
            public byte[] admission(Envelope.Admission admission) {
                SortedMap<String, Admitted> next = new TreeMap<>(disks);
                admission.disks().forEach((node, disk) -> next.put(node, new Admitted(disk, at.index())));
                disks = Collections.unmodifiableSortedMap(next);
                return NOTHING;
            }

            @Override
            public byte[] change(Envelope.Change change) {
                electorate = Optional.of(new Electorate(at, change.voters()));
                return command(change.command());
            }
        });
        position = at;
        return answer;
    }

    private boolean isNew(Envelope.Command command) {
        Long before = applied.remove(command.origin());
        applied.put(command.origin(), before == null ? command.number() : Math.max(before, command.number()));
        if (applied.size() > MOST_ORIGINS) {
            applied.remove(applied.keySet().iterator().next());
        }
        return before == null || command.number() > before;
    }

    private static void write(Electorate voters, DataOutputStream out) throws IOException {
        out.writeLong(voters.since().term());
        out.writeLong(voters.since().index());
        out.writeUTF(String.join("\n", voters.names()));
    }

    private static Electorate voters(DataInputStream in) throws IOException {
        Position since = new Position(in.readLong(), in.readLong());
        return new Electorate(since, List.of(in.readUTF().split("\n")));
    }

    synchronized SnapshotFile.Snapshot snapshot() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(electorate.isPresent() ? WITH_VOTERS : VERSION);
            if (electorate.isPresent()) {
                write(electorate.get(), out);
            }
            out.writeInt(disks.size());
            for (Map.Entry<String, Admitted> disk : disks.entrySet()) {
                out.writeUTF(disk.getKey());
                out.writeUTF(disk.getValue().disk());
                out.writeLong(disk.getValue().index());
            }
            out.writeInt(applied.size());
            for (Map.Entry<UUID, Long> origin : applied.entrySet()) {
                out.writeLong(origin.getKey().getMostSignificantBits());
                out.writeLong(origin.getKey().getLeastSignificantBits());
                out.writeLong(origin.getValue());
            }
            byte[] content = user.snapshot();
            out.writeInt(content.length);
            out.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new SnapshotFile.Snapshot(position, bytes.toByteArray());
    }

    synchronized void restore(SnapshotFile.Snapshot snapshot) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(snapshot.data()))) {
            byte version = in.readByte();
            if (version != VERSION && version != WITH_VOTERS) {
                throw new IllegalStateException(
                        "the snapshot has format " + version + ", but this version of Systole supports only " + VERSION
                                + " and " + WITH_VOTERS + "; install the newer version on this node");
            }
            Optional<Electorate> voters = version == WITH_VOTERS ? Optional.of(voters(in)) : Optional.empty();
            SortedMap<String, Admitted> admitted = new TreeMap<>();
            for (int count = in.readInt(); count > 0; count--) {
                admitted.put(in.readUTF(), new Admitted(in.readUTF(), in.readLong()));
            }
            applied.clear();
            for (int count = in.readInt(); count > 0; count--) {
                applied.put(new UUID(in.readLong(), in.readLong()), in.readLong());
            }
            byte[] content = in.readNBytes(in.readInt());
            disks = Collections.unmodifiableSortedMap(admitted);
            electorate = voters;
            user.restore(snapshot.position(), content);
            position = snapshot.position();
        } catch (IOException e) {
            throw new IllegalStateException("the snapshot at " + snapshot.position() + " is truncated", e);
        }
    }
}
