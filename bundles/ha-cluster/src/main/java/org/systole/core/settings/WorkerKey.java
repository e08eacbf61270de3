package org.systole.core.settings;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.SecureRandom;
import java.security.Security;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.crypto.KeyAgreement;
import org.systole.support.Hmac;

/**
 * The workers' key, which is derived from a cluster key and does not reveal it. Its text has three parts: the
 * fingerprint of the cluster key, a secret that all workers share, and the voters' public X25519 key. The private key
 * needs the cluster key, so one worker can neither pose as a voter nor read the connection of another.
 */
public final class WorkerKey {
    /** Its method in {@code authkeys}. */
    static final String METHOD = "worker";

    public static final int PUBLIC_BYTES = 32;

    private static final int SECRET_BYTES = 32;
    private static final int FINGERPRINT_DIGITS = 16;
    private static final byte[] BASE_POINT = Arrays.copyOf(new byte[] {9}, PUBLIC_BYTES);

    private WorkerKey() {}

    /** The lines of a worker's {@code authkeys}, with a key for each of these cluster keys. */
    public static List<String> file(KeyRing cluster) {
        List<String> lines = new ArrayList<>(List.of("# The workers' key. The same file suits all workers."));
        lines.add("auth " + cluster.active());
        cluster.keys()
                .forEach((number, key) -> lines.add(number + " " + METHOD + " "
                        + cluster.fingerprints().get(number)
                        + HexFormat.of().formatHex(sharedSecret(key))
                        + HexFormat.of().formatHex(multiply(privateKey(key), BASE_POINT))));
        return lines;
    }

    /** Why this Java runtime cannot use the workers' key, and the remedy; empty if it can. */
    public static Optional<String> unsupportedReason() {
        return Security.getProviders("KeyAgreement.X25519") != null
                ? Optional.empty()
                : Optional.of("the workers' key needs X25519, which this node's Java runtime lacks, as in FIPS mode;"
                        + " copy a voter's authkeys to the workers instead");
    }

    static boolean isValid(String text) {
        return text.matches("[0-9a-f]{" + (FINGERPRINT_DIGITS + 2 * (SECRET_BYTES + PUBLIC_BYTES)) + "}");
    }

    /** That of the cluster key from which it was derived. */
    static String fingerprint(byte[] workerKey) {
        return new String(workerKey, 0, FINGERPRINT_DIGITS, StandardCharsets.US_ASCII);
    }

    /**
     * A worker's side of one connection. Its text form shows nothing.
     *
     * @param offer what the worker sends to the voter
     * @param secret what the connection is encrypted with
     */
    public record Agreement(ByteBuffer offer, ByteBuffer secret) {}

    public static Agreement agreeAsWorker(byte[] workerKey) {
        ByteBuffer parts = ByteBuffer.wrap(HexFormat.of()
                .parseHex(new String(workerKey, StandardCharsets.US_ASCII).substring(FINGERPRINT_DIGITS)));
        byte[] shared = new byte[SECRET_BYTES];
        byte[] voters = new byte[PUBLIC_BYTES];
        parts.get(shared).get(voters);
        byte[] ephemeral = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(ephemeral);
        return new Agreement(
                ByteBuffer.wrap(multiply(ephemeral, BASE_POINT)),
                ByteBuffer.wrap(Hmac.sha256(shared, multiply(ephemeral, voters))));
    }

    /**
     * The secret of the connection whose worker has sent this offer.
     *
     * @throws IllegalArgumentException if the offer is no public key
     */
    public static byte[] agreeAsVoter(byte[] clusterKey, byte[] offer) {
        return Hmac.sha256(sharedSecret(clusterKey), multiply(privateKey(clusterKey), offer));
    }

    private static byte[] sharedSecret(byte[] clusterKey) {
        return Hmac.sha256(clusterKey, "systole workers' secret".getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] privateKey(byte[] clusterKey) {
        return Hmac.sha256(clusterKey, "systole voters' private key".getBytes(StandardCharsets.US_ASCII));
    }

    /** The function X25519 of RFC 7748, whose points are little-endian. */
    static byte[] multiply(byte[] scalar, byte[] point) {
        byte[] bigEndian = new byte[PUBLIC_BYTES];
        for (int i = 0; i < PUBLIC_BYTES; i++) {
            bigEndian[i] = point[PUBLIC_BYTES - 1 - i];
        }
        BigInteger u = new BigInteger(1, bigEndian).clearBit(PUBLIC_BYTES * Byte.SIZE - 1);
        try {
            KeyFactory keys = KeyFactory.getInstance("X25519");
            KeyAgreement agreement = KeyAgreement.getInstance("X25519");
            agreement.init(keys.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, scalar)));
            agreement.doPhase(keys.generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, u)), true);
            return agreement.generateSecret();
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("X25519 has failed: " + e.getMessage(), e);
        }
    }
}
