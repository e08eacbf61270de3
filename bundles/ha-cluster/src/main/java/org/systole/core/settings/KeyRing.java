package org.systole.core.settings;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.support.Hmac;

/**
 * The cluster's keys by number, 1 to 15. A node seals what it sends with the active key and accepts all of them, so
 * keys are rotated by adding the new one everywhere, then making it active, then removing the old one; {@code
 * KeyRotation} sees to the order.
 */
public final class KeyRing {
    /** A shorter key could be guessed from a captured packet. */
    static final int MIN_KEY_LENGTH = 16;

    private static final int FINGERPRINT = 8;

    private final int active;
    private final boolean forWorkers;
    private final SortedMap<Integer, byte[]> keys;
    private final SortedMap<Integer, String> fingerprints;

    /**
     * @param active number of the key to send with
     * @param keys the key material by number, as written in {@code authkeys}; seeds, never used directly
     */
    public KeyRing(int active, SortedMap<Integer, byte[]> keys) {
        this(active, keys, false);
    }

    KeyRing(int active, SortedMap<Integer, byte[]> keys, boolean forWorkers) {
        this.forWorkers = forWorkers;
        if (!keys.containsKey(active)) {
            throw new IllegalArgumentException("auth " + active + " refers to an undefined key; keys in the file: "
                    + keys.keySet() + "; add a line '" + active + " sha1 KEY' or change the auth line");
        }
        this.active = active;
        SortedMap<Integer, byte[]> copy = new TreeMap<>();
        SortedMap<Integer, String> prints = new TreeMap<>();
        keys.forEach((number, key) -> {
            copy.put(number, key.clone());
            prints.put(number, forWorkers ? WorkerKey.fingerprint(key) : fingerprint(key));
        });
        this.keys = Collections.unmodifiableSortedMap(copy);
        this.fingerprints = Collections.unmodifiableSortedMap(prints);
    }

    /** Whether these are {@link WorkerKey}s. They have the numbers and fingerprints of their cluster keys. */
    public boolean isForWorkers() {
        return forWorkers;
    }

    public int active() {
        return active;
    }

    /** The numbers and seeds; do not print. */
    public SortedMap<Integer, byte[]> keys() {
        return keys;
    }

    /** A warning if one of the keys is too short. It shows neither the key nor its length. */
    public Optional<String> shortKeyWarning() {
        return keys.entrySet().stream()
                .filter(key -> key.getValue().length < MIN_KEY_LENGTH)
                .findFirst()
                .map(key -> "key " + key.getKey() + " in authkeys has fewer than " + MIN_KEY_LENGTH
                        + " characters and could be guessed; rotate the cluster key, see docs/reference/security.md");
    }

    /** These keys and those of another ring, sending with the active one of the other; of equal numbers these count. */
    public KeyRing with(KeyRing other) {
        SortedMap<Integer, byte[]> all = new TreeMap<>(other.keys);
        all.putAll(keys);
        return new KeyRing(other.active, all, forWorkers);
    }

    /** The same keys, sending with another one of them. */
    public KeyRing sendingWith(int number) {
        return number == active ? this : new KeyRing(number, keys, forWorkers);
    }

    /** What tells two keys apart without telling the keys; for members of the cluster only. */
    public SortedMap<Integer, String> fingerprints() {
        return fingerprints;
    }

    private static String fingerprint(byte[] key) {
        byte[] whole = Hmac.sha256(key, "systole fingerprint".getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(Arrays.copyOf(whole, FINGERPRINT));
    }

    /** Says which numbers there are; never the keys. */
    @Override
    public String toString() {
        return "keys " + keys.keySet() + ", sending with " + active;
    }
}
