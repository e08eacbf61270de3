package org.systole.core.transport.encryption;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.systole.core.settings.KeyRing;
import org.systole.support.Hmac;

/**
 * Derives the keys that messages are sealed with from the seeds of a key ring: HKDF with HMAC-SHA256 (RFC 5869). Each
 * sender and each of its lives has keys of its own, so that no two senders ever share a nonce.
 */
final class SealKeys {
    private static final byte[] SALT = "systole seal 1".getBytes(StandardCharsets.UTF_8);
    private static final int MOST_DERIVED = 4096;

    private final int active;
    private final byte[] cluster;
    private final SortedMap<Integer, byte[]> extracted = new TreeMap<>();
    private final ConcurrentMap<ByteBuffer, LifeKey> derived = new ConcurrentHashMap<>();

    SealKeys(KeyRing ring, String cluster) {
        this.active = ring.active();
        this.cluster = cluster.getBytes(StandardCharsets.UTF_8);
        ring.keys().forEach((number, seed) -> extracted.put(number, Hmac.sha256(SALT, seed)));
    }

    /** Number of the key to send with. */
    int active() {
        return active;
    }

    /** The numbers there are. */
    String numbers() {
        return extracted.keySet().toString();
    }

    /** The key of one sender's life; empty when there is no key of that number. */
    Optional<LifeKey> key(int number, byte[] life) {
        byte[] pseudorandom = extracted.get(number);
        if (pseudorandom == null) {
            return Optional.empty();
        }
        ByteBuffer id = ByteBuffer.allocate(1 + life.length)
                .put((byte) number)
                .put(life)
                .flip();
        LifeKey known = derived.get(id);
        if (known != null) {
            return Optional.of(known);
        }
        byte[] first = Hmac.sha256(pseudorandom, cluster, new byte[] {0}, life, new byte[] {1});
        return Optional.of(
                new LifeKey(first, Hmac.sha256(pseudorandom, first, cluster, new byte[] {0}, life, new byte[] {2})));
    }

    /**
     * Keeps a derived key; only called for lives that proved to know the cluster's key, so strangers cannot fill it.
     */
    void keep(int number, byte[] life, LifeKey key) {
        if (derived.size() >= MOST_DERIVED) {
            derived.clear();
        }
        derived.put(
                ByteBuffer.allocate(1 + life.length)
                        .put((byte) number)
                        .put(life)
                        .flip(),
                key);
    }
}
