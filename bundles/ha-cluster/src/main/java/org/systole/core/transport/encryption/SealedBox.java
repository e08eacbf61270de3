package org.systole.core.transport.encryption;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.settings.KeyRing;

/**
 * Encrypts and decrypts with AES-256-GCM. The header is authenticated but not encrypted: the format's magic bytes, the
 * key's number, the sender's label, its incarnation (identity, epoch, random salt), a counter, and the nonce.
 * Every incarnation has its own key ({@link SealKeys}).
 */
public final class SealedBox {
    private static final Logger log = LoggerFactory.getLogger(SealedBox.class);

    private static final byte[] MAGIC = {'S', 'Y', 2, 0, 0, 0, 2, 0, 0};

    /** Wire format 1 transmits no nonce. Its heartbeats are authenticated only to name the node that is refused. */
    private static final byte[] OLD_MAGIC = {'S', 'Y', 1};

    /** A lower counter makes version 0.3.0 take the sender for 0.1.0, and return to wire format 1. */
    private static final long FIRST_COUNTER = 1L << 62;

    public static final int SENDER = 16;
    private static final int LIFE = SENDER + Long.BYTES + 8;
    private static final int TAG_BITS = LifeKey.TAG_BITS;
    private static final int LONGEST_LABEL = 80;

    private final byte[] label;
    private final String ownId;
    private final SealMemory memory;
    private final AtomicLong counter = new AtomicLong(FIRST_COUNTER);
    private final ReplayGuard guard;
    private final String cluster;
    private volatile SealKeys keys;
    private volatile byte[] ownLife;

    /**
     * @param label who sends and from where, for the other side's messages; goes over the wire in clear
     * @param sender what identifies this node across its lives
     */
    public SealedBox(KeyRing ring, String cluster, String label, String sender, SealMemory memory) {
        this.cluster = cluster;
        this.keys = new SealKeys(ring, cluster);
        byte[] bytes = label.getBytes(StandardCharsets.UTF_8);
        this.label = bytes.length <= LONGEST_LABEL ? bytes : Arrays.copyOf(bytes, LONGEST_LABEL);
        this.ownId = HexFormat.of().formatHex(digest(sender), 0, SENDER);
        this.memory = memory;
        this.ownLife = newLife(ownId, memory.nextOwnEpoch());
        this.guard = new ReplayGuard(memory);
    }

    private static byte[] newLife(String sender, long epoch) {
        byte[] salt = new byte[8];
        new SecureRandom().nextBytes(salt);
        return ByteBuffer.allocate(LIFE)
                .put(HexFormat.of().parseHex(sender))
                .putLong(epoch)
                .put(salt)
                .array();
    }

    /** What came of an attempt to open. */
    public sealed interface Opened {
        /**
         * An authenticated message.
         *
         * @param origin identifies the sender's incarnation
         */
        record Message(byte[] bytes, ByteBuffer origin) implements Opened {}

        /**
         * @param sender what the sender says of itself, unproven and cleaned for printing; empty when it says nothing
         * @param reason why it was not opened
         * @param key the key's number, 0 when there is none
         */
        record Refused(String sender, Reason reason, int key) implements Opened {}
    }

    /** Why a message was refused. */
    public enum Reason {
        NO_KEY,
        KEY_NUMBER_UNKNOWN,
        WRONG_KEY,
        REPLAY,
        OLD_FORMAT
    }

    /** From now on uses these keys. */
    public void use(KeyRing ring) {
        keys = new SealKeys(ring, cluster);
    }

    /** Numbers of the keys in use, and which one is sent with. */
    public String keyNumbers() {
        return keys.numbers() + ", sending with " + keys.active();
    }

    /** By how many bytes sealing makes a message longer. */
    public int overhead() {
        return MAGIC.length + Header.FIELD_BYTES + LifeKey.NONCE_BYTES + label.length + TAG_BITS / 8;
    }

    public byte[] seal(byte[] plain, int offset, int length) {
        SealKeys now = keys;
        byte[] life = ownLife;
        long number = counter.getAndIncrement();
        LifeKey key = now.key(now.active(), life).orElseThrow();
        now.keep(now.active(), life, key);
        ByteBuffer box = ByteBuffer.allocate(overhead() + length);
        box.put(MAGIC).put((byte) now.active()).put((byte) label.length).put(label);
        box.put(life).putLong(number);
        try {
            byte[] nonce = key.nonce(number, plain, offset, length);
            int header = box.put(nonce).position();
            Cipher cipher = key.lend(Cipher.ENCRYPT_MODE, nonce);
            cipher.updateAAD(box.array(), 0, header);
            cipher.doFinal(plain, offset, length, box.array(), header);
            key.takeBack(cipher);
            return box.array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot encrypt a message with AES-256-GCM", e);
        }
    }

    /** The last argument sends a datagram to where these bytes came from, which is needed for an outdated epoch. */
    public Opened open(byte[] bytes, int offset, int length, Consumer<byte[]> reply) {
        Optional<Header> parsed = Header.parse(bytes, offset, length);
        if (parsed.isEmpty()) {
            return new Opened.Refused("", Reason.NO_KEY, 0);
        }
        Header header = parsed.get();
        SealKeys now = keys;
        Optional<LifeKey> key = now.key(header.key, header.life);
        if (key.isEmpty()) {
            return new Opened.Refused(header.printable(), Reason.KEY_NUMBER_UNKNOWN, header.key);
        }
        byte[] plain;
        try {
            Cipher cipher = key.get().lend(Cipher.DECRYPT_MODE, header.nonce);
            cipher.updateAAD(bytes, offset, header.length);
            plain = cipher.doFinal(bytes, offset + header.length, length - header.length);
            key.get().takeBack(cipher);
        } catch (AEADBadTagException e) {
            return new Opened.Refused(header.printable(), Reason.WRONG_KEY, header.key);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot decrypt a message with AES-256-GCM", e);
        }
        now.keep(header.key, header.life, key.get());
        if (header.oldFormat) {
            return new Opened.Refused(header.printable().split("@", 2)[0], Reason.OLD_FORMAT, header.key);
        }
        // Before the replay check, because two nodes can have refused each other.
        Optional<EpochNotice> notice = EpochNotice.parse(plain);
        notice.ifPresent(received -> advanceEpoch(received, header));
        if (!guard.isNew(header.sender(), header.epoch(), header.life, header.counter)) {
            if (notice.isEmpty() && !guard.hasMet(header.life)) {
                byte[] own = new EpochNotice(header.sender(), memory.newestEpoch(header.sender())).encode();
                reply.accept(seal(own, 0, own.length));
            }
            return new Opened.Refused(header.printable(), Reason.REPLAY, header.key);
        }
        return new Opened.Message(plain, ByteBuffer.wrap(header.life));
    }

    private synchronized void advanceEpoch(EpochNotice notice, Header from) {
        if (notice.sender().equals(ownId)
                && notice.epoch() > ByteBuffer.wrap(ownLife).getLong(SENDER)) {
            memory.rememberOwnEpoch(notice.epoch() + 1);
            ownLife = newLife(ownId, notice.epoch() + 1);
            log.warn(
                    "SY-1230 {} remembers a start of this node at {}, which is later than the current one. This node's"
                            + " clock is or was wrong; its messages now continue after that start",
                    from.printable(),
                    Instant.ofEpochMilli(notice.epoch()));
        }
    }

    private static byte[] digest(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks the required algorithm SHA-256", e);
        }
    }

    private record Header(
            boolean oldFormat, int key, byte[] label, byte[] life, long counter, byte[] nonce, int length) {
        /** The key's number, the label's length, the incarnation and the counter. */
        static final int FIELD_BYTES = 2 + LIFE + Long.BYTES;

        static Optional<Header> parse(byte[] bytes, int offset, int length) {
            boolean old = startsWith(OLD_MAGIC, bytes, offset, length);
            byte[] magic = old ? OLD_MAGIC : MAGIC;
            int nonceBytes = old ? 0 : LifeKey.NONCE_BYTES;
            int fixed = magic.length + FIELD_BYTES + nonceBytes;
            if (length < fixed + TAG_BITS / 8 || !startsWith(magic, bytes, offset, length)) {
                return Optional.empty();
            }
            ByteBuffer box = ByteBuffer.wrap(bytes, offset, length).position(offset + magic.length);
            int key = box.get() & 0xff;
            int labelled = box.get() & 0xff;
            if (length < fixed + labelled + TAG_BITS / 8) {
                return Optional.empty();
            }
            byte[] label = new byte[labelled];
            byte[] life = new byte[LIFE];
            box.get(label).get(life);
            long counter = box.getLong();
            byte[] nonce = LifeKey.nonce(counter);
            box.get(nonce, 0, nonceBytes);
            return Optional.of(new Header(old, key, label, life, counter, nonce, fixed + labelled));
        }

        private static boolean startsWith(byte[] magic, byte[] bytes, int offset, int length) {
            return length >= magic.length
                    && Arrays.equals(bytes, offset, offset + magic.length, magic, 0, magic.length);
        }

        String sender() {
            return HexFormat.of().formatHex(life, 0, SENDER);
        }

        long epoch() {
            return ByteBuffer.wrap(life).getLong(SENDER);
        }

        String printable() {
            return new String(label, StandardCharsets.UTF_8).replaceAll("[^\\p{Alnum} .:@_/\\[\\]-]", "?");
        }
    }
}
