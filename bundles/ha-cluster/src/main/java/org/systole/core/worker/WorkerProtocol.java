package org.systole.core.worker;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.membership.MachineToken;
import org.systole.core.membership.OlderPeers;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.WorkerKey;
import org.systole.core.state.LogLevel;
import org.systole.core.transport.encryption.EncryptedStream;

/** The messages between workers and voters. A reader ignores trailing bytes, so a later version can add fields. */
final class WorkerProtocol {
    /** From a worker: a {@link Heartbeat}. The response is a {@link Lease}, or empty if that is unchanged. */
    static final byte HEARTBEAT = 'H';

    /** From a worker: requests to the {@link LogFeed}. */
    static final byte FETCH = 'F';

    static final byte SNAPSHOT_CHUNK = 'S';

    /** In all directions: a {@link Routed} request. */
    static final byte ROUTED = 'R';

    /** Between voters: the workers that the sender hears. The response lists the receiver's addresses. */
    static final byte PRESENCE = 'P';

    /** Added to the number of the key, which is the first byte of a connection, for the workers' key. */
    static final int WORKERS_KEY = 0x80;

    static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_NAME_BYTES = 256;

    private WorkerProtocol() {}

    /** A heartbeat has come from a version before 0.3.0. */
    static final class OlderWorker extends IOException {
        private static final long serialVersionUID = 1L;

        OlderWorker() {
            super("this worker's version of Systole is older than 0.3.0; update it");
        }
    }

    interface Encoder {
        void write(DataOutputStream out) throws IOException;
    }

    /**
     * What the voters cannot see from a worker's connections.
     *
     * @param keys the fingerprints of its keys
     * @param lostAddresses the addresses that it cannot reach, of voters that it reaches in another network
     */
    record Condition(List<String> keys, List<String> lostAddresses) {
        static final Condition UNKNOWN = new Condition(List.of(), List.of());
    }

    /** @param resources what the worker may be running; sent only until it has a lease and has joined */
    record Heartbeat(
            Incarnation incarnation, int level, List<ResourceId> resources, Condition condition, MachineToken token) {
        byte[] encode() {
            return bytes(out -> {
                out.writeUTF(incarnation.toString());
                out.writeInt(level);
                writeList(out, resources.stream().map(ResourceId::value).toList());
                writeList(out, condition.keys());
                writeList(out, condition.lostAddresses());
                out.writeUTF(token.secret());
                out.writeUTF(token.bootSecret());
            });
        }

        static Heartbeat decode(byte[] bytes) throws IOException {
            DataInputStream in = reader(bytes);
            Incarnation incarnation = Incarnation.parse(in.readUTF());
            int level = in.readInt();
            if (level < LogLevel.OLDEST_PEER) {
                throw new OlderWorker();
            }
            return new Heartbeat(
                    incarnation,
                    level,
                    readList(in).stream().map(ResourceId::new).toList(),
                    new Condition(readList(in), readList(in)),
                    new MachineToken(in.readUTF(), in.readUTF()));
        }
    }

    /**
     * The cluster as one voter sees it.
     *
     * @param members its view without the workers
     * @param absent the workers that are neither down nor in its view
     * @param addresses those of all voters
     * @param keys the fingerprints of the keys that it accepts
     * @param networks the addresses of each voter, in the order of its networks
     */
    record Lease(
            Leadership leadership,
            boolean quorate,
            SortedMap<NodeId, Incarnation> members,
            List<String> absent,
            List<String> addresses,
            List<String> keys,
            SortedMap<NodeId, List<String>> networks) {
        byte[] encode() {
            return bytes(out -> {
                out.writeLong(leadership.term());
                out.writeUTF(leadership.leader().map(NodeId::value).orElse(""));
                out.writeBoolean(quorate);
                writeMembers(out, members);
                for (List<String> list : List.of(absent, addresses, keys)) {
                    writeList(out, list);
                }
                out.writeInt(networks.size());
                for (Map.Entry<NodeId, List<String>> voter : networks.entrySet()) {
                    out.writeUTF(voter.getKey().value());
                    writeList(out, voter.getValue());
                }
            });
        }

        static Lease decode(byte[] bytes) throws IOException {
            DataInputStream in = reader(bytes);
            Leadership leadership = new Leadership(
                    in.readLong(),
                    Optional.of(in.readUTF()).filter(name -> !name.isEmpty()).map(NodeId::new),
                    false);
            return new Lease(
                    leadership,
                    in.readBoolean(),
                    readMembers(in),
                    readList(in),
                    readList(in),
                    readList(in),
                    readNetworks(in));
        }

        private static SortedMap<NodeId, List<String>> readNetworks(DataInputStream in) throws IOException {
            SortedMap<NodeId, List<String>> networks = new TreeMap<>();
            if (in.available() == 0) {
                throw new IOException("this voter " + OlderPeers.REFUSAL);
            }
            for (int left = in.readInt(); left > 0; left--) {
                networks.put(new NodeId(in.readUTF()), readList(in));
            }
            return networks;
        }
    }

    /** A request of a {@link Messenger} that voters pass on. */
    record Routed(NodeId from, NodeId to, Duration timeout, ByteBuffer body) {
        byte[] encode() {
            return bytes(out -> {
                out.writeUTF(from.value());
                out.writeUTF(to.value());
                out.writeLong(timeout.toMillis());
                out.writeInt(body.limit());
                out.write(body.array(), body.arrayOffset(), body.limit());
            });
        }

        static Routed decode(byte[] bytes) throws IOException {
            DataInputStream in = reader(bytes);
            return new Routed(
                    new NodeId(in.readUTF()),
                    new NodeId(in.readUTF()),
                    Duration.ofMillis(in.readLong()),
                    ByteBuffer.wrap(in.readNBytes(in.readInt())));
        }
    }

    /** Authenticates a worker's connection with the key of this number. */
    static RpcChannel connect(Socket socket, KeyRing ring, int number, NodeId self) throws IOException {
        byte[] secret = ring.keys().get(number);
        if (ring.isForWorkers()) {
            WorkerKey.Agreement agreement = WorkerKey.agreeAsWorker(secret);
            socket.getOutputStream().write(bytes(out -> {
                out.write(WORKERS_KEY | number);
                out.write(agreement.offer().array());
            }));
            secret = agreement.secret().array();
        } else {
            socket.getOutputStream().write(number);
        }
        return handshake(
                socket,
                secret,
                self,
                new WorkerChannel.Access(
                        true, ring.isForWorkers(), ring.fingerprints().get(number)));
    }

    /** The voter's side of {@link #connect}. */
    static RpcChannel accept(Socket socket, KeyRing ring, NodeId self) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int first = in.readUnsignedByte();
        int number = first & ~WORKERS_KEY;
        byte[] secret = ring.keys().get(number);
        if (secret == null) {
            throw new EncryptedStream.AuthenticationException();
        }
        if (first != number) {
            byte[] offer = new byte[WorkerKey.PUBLIC_BYTES];
            in.readFully(offer);
            secret = WorkerKey.agreeAsVoter(secret, offer);
        }
        return handshake(
                socket,
                secret,
                self,
                new WorkerChannel.Access(
                        false, first != number, ring.fingerprints().get(number)));
    }

    /** Both sides send their names. The worker goes first, so a voter encrypts nothing for a stranger. */
    private static RpcChannel handshake(Socket socket, byte[] key, NodeId self, WorkerChannel.Access access)
            throws IOException {
        boolean worker = access.onWorker();
        socket.setTcpNoDelay(true);
        EncryptedStream stream = new EncryptedStream(socket, key, "systole worker 1", worker);
        byte[] name = self.value().getBytes(StandardCharsets.UTF_8);
        if (worker) {
            stream.write(name);
        }
        NodeId peer = new NodeId(new String(stream.read(MAX_NAME_BYTES), StandardCharsets.UTF_8));
        if (!worker) {
            stream.write(name);
        }
        return new RpcChannel(peer, socket.getInetAddress().getHostAddress(), stream, access);
    }

    static IOException noRouteToWorkers(NodeId worker) {
        return new IOException(worker + " has only the workers' key, so it cannot send requests to other workers");
    }

    static byte[] bytes(Encoder encoder) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            encoder.write(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static DataInputStream reader(byte[] bytes) {
        return new DataInputStream(new ByteArrayInputStream(bytes));
    }

    static void writeList(DataOutputStream out, Collection<String> list) throws IOException {
        out.writeInt(list.size());
        for (String text : list) {
            out.writeUTF(text);
        }
    }

    static List<String> readList(DataInputStream in) throws IOException {
        List<String> list = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            list.add(in.readUTF());
        }
        return list;
    }

    static void writeMembers(DataOutputStream out, Map<NodeId, Incarnation> members) throws IOException {
        out.writeInt(members.size());
        for (Map.Entry<NodeId, Incarnation> member : members.entrySet()) {
            out.writeUTF(member.getKey().value());
            out.writeUTF(member.getValue().toString());
        }
    }

    static SortedMap<NodeId, Incarnation> readMembers(DataInputStream in) throws IOException {
        SortedMap<NodeId, Incarnation> members = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            members.put(new NodeId(in.readUTF()), Incarnation.parse(in.readUTF()));
        }
        return members;
    }

    static byte[] compress(byte[] plain) {
        return bytes(out -> {
            try (OutputStream compressing = new DeflaterOutputStream(out)) {
                compressing.write(plain);
            }
        });
    }

    static byte[] decompress(byte[] compressed) throws IOException {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
            return in.readAllBytes();
        }
    }
}
