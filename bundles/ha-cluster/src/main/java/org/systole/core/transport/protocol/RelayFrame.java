package org.systole.core.transport.protocol;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;

/**
 * A message of the {@link Relay} protocol, between two nodes with a direct link. On the wire: one byte for the kind,
 * then lists with a two-byte count. Unknown kinds are ignored, so later versions can add some.
 */
sealed interface RelayFrame {
    int REQUEST = 1;
    int OFFER = 2;
    int DATA = 3;

    /** The sender asks for routes to these nodes. */
    record Request(List<NodeId> targets) implements RelayFrame {}

    /** The sender's routes, each from itself to a target. */
    record Offer(List<List<NodeId>> paths) implements RelayFrame {}

    /**
     * A relayed message.
     *
     * @param path from the origin to the target
     * @param needed whether the origin does not hear the target directly, so that the target must relay too
     */
    record Data(List<NodeId> path, boolean needed, ByteBuffer payload) implements RelayFrame {}

    default byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            if (this instanceof Request request) {
                out.writeByte(REQUEST);
                writeNodes(out, request.targets());
            } else if (this instanceof Offer offer) {
                out.writeByte(OFFER);
                out.writeShort(offer.paths().size());
                for (List<NodeId> path : offer.paths()) {
                    writeNodes(out, path);
                }
            } else if (this instanceof Data data) {
                out.writeByte(DATA);
                writeNodes(out, data.path());
                out.writeBoolean(data.needed());
                ByteBuffer payload = data.payload();
                out.write(payload.array(), payload.arrayOffset() + payload.position(), payload.remaining());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Empty if the bytes are no frame of this version. */
    static Optional<RelayFrame> parse(byte[] bytes, int offset, int length) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes, offset, length))) {
            return switch (in.readUnsignedByte()) {
                case REQUEST -> Optional.of(new Request(readNodes(in)));
                case OFFER -> Optional.of(readOffer(in));
                case DATA -> Optional.of(new Data(readPath(in), in.readBoolean(), ByteBuffer.wrap(in.readAllBytes())));
                default -> Optional.empty();
            };
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Offer readOffer(DataInputStream in) throws IOException {
        List<List<NodeId>> paths = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            paths.add(readPath(in));
        }
        return new Offer(paths);
    }

    private static List<NodeId> readPath(DataInputStream in) throws IOException {
        List<NodeId> path = readNodes(in);
        if (path.size() < 2 || path.stream().distinct().count() < path.size()) {
            throw new IOException("a path needs two ends and must not have a loop: " + path);
        }
        return path;
    }

    private static List<NodeId> readNodes(DataInputStream in) throws IOException {
        List<NodeId> nodes = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            nodes.add(new NodeId(in.readUTF()));
        }
        return nodes;
    }

    private static void writeNodes(DataOutputStream out, List<NodeId> nodes) throws IOException {
        out.writeShort(nodes.size());
        for (NodeId node : nodes) {
            out.writeUTF(node.value());
        }
    }
}
