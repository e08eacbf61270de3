package org.systole.core.membership;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Capabilities;
import org.systole.core.state.NodeRecord;

/**
 * The secrets with which a worker proves to the voters that it is the machine that has joined under its name. Other
 * workers see only their digests. See docs/internals/workers.md.
 *
 * @param secret derives from the hardware, so that it survives a reboot without a disk
 * @param bootSecret is random, and lasts for one boot
 */
public record MachineToken(String secret, String bootSecret) {
    static String secretOf(MachineIdentity machine) {
        return sha256("machine token\n" + machine.format());
    }

    /** What the worker publishes among its capabilities. */
    public List<String> words(Incarnation incarnation) {
        return List.of(
                Capabilities.TOKEN_DIGEST + incarnation.uuid() + ":" + sha256(secret),
                Capabilities.TOKEN_DIGEST + incarnation.boot() + ":" + sha256(bootSecret));
    }

    /** Whether the node may be running resources, and has published another secret for its machine or for this boot. */
    public boolean isRejectedBy(NodeRecord node, Incarnation claimed) {
        Optional<Incarnation> recorded = node.incarnation().filter(any -> !node.isDownAndIdle());
        return differs(recorded.map(Incarnation::uuid).flatMap(node::tokenDigest), secret)
                || differs(
                        recorded.map(Incarnation::boot)
                                .filter(claimed.boot()::equals)
                                .flatMap(node::tokenDigest),
                        bootSecret);
    }

    private static boolean differs(Optional<String> digest, String text) {
        return digest.filter(published -> !published.equals(sha256(text))).isPresent();
    }

    static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime lacks the required SHA-256 algorithm", e);
        }
    }

    @Override
    public String toString() {
        return "MachineToken";
    }
}
