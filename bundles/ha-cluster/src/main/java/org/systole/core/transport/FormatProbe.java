package org.systole.core.transport;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;

/**
 * What a node reports about its wire format. It is padded to fill a datagram, so that it also tests the path.
 *
 * @param heard the nodes whose probes reach the sender over the first network
 */
record FormatProbe(NodeId sender, Stage stage, Set<NodeId> heard) {
    /** No JGroups packet starts with this. */
    private static final byte MARK = '?';

    enum Stage {
        /** The sender hears a release that supports only format 1. */
        BLOCKED,
        PROBING,
        /** The sender exchanges probes with all nodes. */
        READY,
        SWITCHED
    }

    byte[] encode() {
        String text = (char) MARK + " " + sender + " " + stage + " "
                + heard.stream().map(NodeId::value).collect(Collectors.joining(" "));
        return (text + " ".repeat(Math.max(0, PacketCodec.MAX_DATAGRAM_BYTES - text.length())))
                .getBytes(StandardCharsets.UTF_8);
    }

    static boolean isProbe(byte[] packet) {
        return packet.length > 0 && packet[0] == MARK;
    }

    static Optional<FormatProbe> parse(byte[] packet) {
        List<String> words = Stream.of(
                        new String(packet, StandardCharsets.UTF_8).strip().split(" ", -1))
                .filter(word -> !word.isBlank())
                .toList();
        return Stream.of(Stage.values())
                .filter(stage -> words.size() > 2 && stage.name().equals(words.get(2)))
                .findFirst()
                .map(stage -> new FormatProbe(
                        new NodeId(words.get(1)),
                        stage,
                        words.stream().skip(3).map(NodeId::new).collect(Collectors.toSet())));
    }
}
