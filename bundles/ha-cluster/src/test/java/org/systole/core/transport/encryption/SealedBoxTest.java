package org.systole.core.transport.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.crypto.Cipher;
import org.junit.jupiter.api.Test;
import org.systole.core.heartbeat.Beat;
import org.systole.core.settings.KeyRing;
import org.systole.core.transport.encryption.SealedBox.Opened;
import org.systole.core.transport.encryption.SealedBox.Reason;

class SealedBoxTest {
    private static final byte[] TEXT = "switch node2 off".getBytes(StandardCharsets.UTF_8);

    private final List<byte[]> replies = new ArrayList<>();
    private final Memory memory = new Memory();
    private final SealedBox receiver = box("n2", memory, ring(1, 1));

    /** What a node remembers over its restarts. */
    private static final class Memory implements SealMemory {
        private final Map<String, Long> newest = new TreeMap<>();
        private long own;

        @Override
        public long nextOwnEpoch() {
            return ++own;
        }

        @Override
        public void rememberOwnEpoch(long epoch) {
            own = epoch;
        }

        @Override
        public long newestEpoch(String sender) {
            return newest.getOrDefault(sender, Long.MIN_VALUE);
        }

        @Override
        public void rememberEpoch(String sender, long epoch) {
            newest.put(sender, epoch);
        }
    }

    private static KeyRing ring(int active, int... numbers) {
        TreeMap<Integer, byte[]> keys = new TreeMap<>();
        Arrays.stream(numbers).forEach(n -> keys.put(n, ("secret" + n).getBytes(StandardCharsets.UTF_8)));
        return new KeyRing(active, keys);
    }

    private static SealedBox box(String node, SealMemory memory, KeyRing keys) {
        return new SealedBox(keys, "systole", node + "@10.0.0.1", "uuid-" + node, memory);
    }

    private static byte[] seal(SealedBox box) {
        return box.seal(TEXT, 0, TEXT.length);
    }

    private Opened open(byte[] sealed) {
        return open(receiver, sealed);
    }

    private Opened open(SealedBox box, byte[] sealed) {
        return box.open(sealed, 0, sealed.length, replies::add);
    }

    private static Reason reason(Opened opened) {
        assertThat(opened).isInstanceOf(Opened.Refused.class);
        return ((Opened.Refused) opened).reason();
    }

    @Test
    void opensWhatAMemberSealedAndShowsNothingOfItOnTheWay() {
        SealedBox sender = box("n1", new Memory(), ring(1, 1));
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < 50; i++) {
            byte[] sealed = seal(sender);
            assertThat(((Opened.Message) open(sealed)).bytes()).isEqualTo(TEXT);
            assertThat(new String(sealed, StandardCharsets.ISO_8859_1)).doesNotContain("node2");
            seen.add(Arrays.toString(Arrays.copyOfRange(sealed, sealed.length - 32, sealed.length)));
        }
        assertThat(seen).as("the same text never looks the same").hasSize(50);
    }

    @Test
    void sealsAMessageWithoutContentAsWell() {
        byte[] sealed = box("n1", new Memory(), ring(1, 1)).seal(new byte[0], 0, 0);
        assertThat(((Opened.Message) open(sealed)).bytes()).isEmpty();
        assertThat(reason(open(new byte[0]))).isEqualTo(Reason.NO_KEY);
    }

    @Test
    void refusesWhatHasNoSealTheWrongKeyOrAnUnknownNumber() {
        assertThat(reason(open(TEXT))).isEqualTo(Reason.NO_KEY);
        TreeMap<Integer, byte[]> other = new TreeMap<>(Map.of(1, "guess".getBytes(StandardCharsets.UTF_8)));
        Opened wrong = open(seal(box("n9", new Memory(), new KeyRing(1, other))));
        assertThat(reason(wrong)).isEqualTo(Reason.WRONG_KEY);
        assertThat(((Opened.Refused) wrong).sender()).isEqualTo("n9@10.0.0.1");
        Opened unknown = open(seal(box("n1", new Memory(), ring(2, 1, 2))));
        assertThat(reason(unknown)).isEqualTo(Reason.KEY_NUMBER_UNKNOWN);
        assertThat(((Opened.Refused) unknown).key()).isEqualTo(2);
    }

    @Test
    void wireFormat1IsRefusedAndNamesItsSenderOnlyWithTheKey() throws GeneralSecurityException {
        byte[] life = new byte[32];
        byte[] header = ByteBuffer.allocate(56)
                .put("SY\1\1\13n1@10.0.0.1".getBytes(StandardCharsets.US_ASCII))
                .put(life)
                .putLong(7)
                .array();
        Cipher cipher = new SealKeys(ring(1, 1), "systole")
                .key(1, life)
                .orElseThrow()
                .lend(Cipher.ENCRYPT_MODE, LifeKey.nonce(7));
        cipher.updateAAD(header);
        byte[] encrypted = cipher.doFinal(TEXT);
        byte[] sealed = ByteBuffer.allocate(header.length + encrypted.length)
                .put(header)
                .put(encrypted)
                .array();

        assertThat(open(sealed)).isEqualTo(new Opened.Refused("n1", Reason.OLD_FORMAT, 1));
        sealed[sealed.length - 1]++;
        assertThat(reason(open(sealed))).isEqualTo(Reason.WRONG_KEY);
    }

    @Test
    void refusesAMessageWithAnyBitChanged() {
        byte[] sealed = seal(box("n1", new Memory(), ring(1, 1)));
        for (int bit = 0; bit < sealed.length * 8; bit++) {
            byte[] changed = sealed.clone();
            changed[bit / 8] ^= (byte) (1 << bit % 8);
            assertThat(open(changed)).as("bit " + bit).isInstanceOf(Opened.Refused.class);
        }
        for (int length = 0; length < sealed.length; length++) {
            assertThat(receiver.open(sealed, 0, length, replies::add))
                    .as("cut at " + length)
                    .isInstanceOf(Opened.Refused.class);
        }
        assertThat(open(sealed)).as("none of them used the number up").isInstanceOf(Opened.Message.class);
    }

    @Test
    void refusesARepeatedMessageButNotALateOne() {
        SealedBox sender = box("n1", new Memory(), ring(1, 1));
        byte[] first = seal(sender);
        byte[] second = seal(sender);
        assertThat(open(second)).isInstanceOf(Opened.Message.class);
        assertThat(open(first)).as("overtaken on the way").isInstanceOf(Opened.Message.class);
        assertThat(reason(open(first))).isEqualTo(Reason.REPLAY);
        assertThat(reason(open(second))).isEqualTo(Reason.REPLAY);
        byte[] old = seal(sender);
        for (int i = 0; i < 9000; i++) {
            open(seal(sender));
        }
        assertThat(reason(open(old))).as("too late to tell").isEqualTo(Reason.REPLAY);
        assertThat(replies).isEmpty();
    }

    @Test
    void refusesARecordingOfAnEarlierLifeAlsoAfterItsOwnRestart() {
        Memory ofSender = new Memory();
        SealedBox former = box("n1", ofSender, ring(1, 1));
        byte[] recorded = seal(former);
        byte[] alsoRecorded = seal(former);
        assertThat(open(recorded)).isInstanceOf(Opened.Message.class);
        assertThat(open(seal(box("n1", ofSender, ring(1, 1))))).isInstanceOf(Opened.Message.class);

        SealedBox restarted = box("n2", memory, ring(1, 1));
        assertThat(reason(open(restarted, recorded))).isEqualTo(Reason.REPLAY);
        assertThat(reason(open(restarted, alsoRecorded))).isEqualTo(Reason.REPLAY);
    }

    private static SealedBox withEpoch(String node, long epoch) {
        return box(node, new SealRecollection(epoch), ring(1, 1));
    }

    @Test
    void aSenderWithAnOutdatedEpochAdvancesAndRecordingsStayRefused() {
        byte[] recorded = seal(withEpoch("n1", 500));
        open(seal(withEpoch("n1", 1000)));
        Memory restored = new Memory();
        SealedBox sender = box("n1", restored, ring(1, 1));
        byte[] refused = seal(sender);
        assertThat(reason(open(refused))).isEqualTo(Reason.REPLAY);

        open(sender, replies.get(0));

        assertThat(open(seal(sender))).isInstanceOf(Opened.Message.class);
        assertThat(restored.own).isEqualTo(1001);
        assertThat(reason(open(refused))).isEqualTo(Reason.REPLAY);
        assertThat(reason(open(recorded))).isEqualTo(Reason.REPLAY);
    }

    @Test
    void aNoticeHasNoEffectOnOtherNodesOrWhenReplayed() {
        open(seal(withEpoch("n1", 1000)));
        SealedBox sender = withEpoch("n1", 1);
        open(seal(sender));
        byte[] notice = replies.get(0);
        Memory ofOther = new Memory();

        byte[] plain = ((Opened.Message) open(box("n3", ofOther, ring(1, 1)), notice)).bytes();
        open(sender, notice);
        Opened.Message first = (Opened.Message) open(seal(sender));
        open(sender, notice);

        assertThat(ofOther.own).isEqualTo(1);
        assertThat(((Opened.Message) open(seal(sender))).origin()).isEqualTo(first.origin());
        assertThat(Beat.parse(plain)).isEmpty();
    }

    @Test
    void aNoticeFromAnOutdatedNodeCountsAndIsNotAnswered() {
        open(seal(withEpoch("n1", 1000)));
        SealedBox sender = withEpoch("n1", 1);
        open(sender, seal(withEpoch("n2", 1000)));
        open(seal(sender));

        assertThat(reason(open(sender, replies.get(0)))).isEqualTo(Reason.REPLAY);

        assertThat(replies).hasSize(1);
        assertThat(open(seal(sender))).isInstanceOf(Opened.Message.class);
    }

    @Test
    void acceptsOldAndNewKeyWhileKeysAreRotated() {
        SealedBox sender = box("n1", new Memory(), ring(1, 1));
        receiver.use(ring(1, 1, 2));
        assertThat(open(seal(sender))).isInstanceOf(Opened.Message.class);
        sender.use(ring(2, 1, 2));
        assertThat(open(seal(sender))).isInstanceOf(Opened.Message.class);
        sender.use(ring(1, 1));
        assertThat(open(seal(sender))).as("a node that is behind").isInstanceOf(Opened.Message.class);
        receiver.use(ring(2, 2));
        assertThat(reason(open(seal(sender)))).as("the old key is gone").isEqualTo(Reason.KEY_NUMBER_UNKNOWN);
        sender.use(ring(2, 2));
        assertThat(open(seal(sender))).isInstanceOf(Opened.Message.class);
    }

    @Test
    void showsNothingDangerousOfAStrangersName() {
        TreeMap<Integer, byte[]> other = new TreeMap<>(Map.of(1, "guess".getBytes(StandardCharsets.UTF_8)));
        SealedBox stranger =
                new SealedBox(new KeyRing(1, other), "systole", "n1\u001b[2J\nERROR", "uuid", new Memory());
        assertThat(((Opened.Refused) open(seal(stranger))).sender()).isEqualTo("n1?[2J?ERROR");
    }
}
