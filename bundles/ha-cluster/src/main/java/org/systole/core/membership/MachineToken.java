package org.systole.core.membership;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Capabilities;
import org.systole.core.state.NodeRecord;

/**
 * The secret with which a worker proves to the voters that it is the machine that has joined under its name. It derives
 * from the hardware, so that it survives a reboot without a disk. Other workers see only its digest. See decision 0053.
 *
 * @param secret empty from version 0.2.0
 */
public record MachineToken(String secret) {
    static MachineToken of(MachineIdentity machine) {
        return new MachineToken(sha256("machine token\n" + machine.format()));
    }

    /** What the worker publishes among its capabilities. */
    public String word(Incarnation incarnation) {
        return Capabilities.TOKEN_DIGEST + incarnation.uuid() + ":" + sha256(secret);
    }

    /** Whether the node may be running resources, and has published the digest of another token. */
    public boolean isRejectedBy(NodeRecord node) {
        return !node.isDownAndIdle()
                && node.tokenDigest()
                        .filter(digest -> !digest.equals(sha256(secret)))
                        .isPresent();
    }

    private static String sha256(String text) {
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
