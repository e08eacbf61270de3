package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.membership.LastHeard;
import org.systole.core.membership.Membership;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.EntryStamp;
import org.systole.core.state.LogLevel;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.machine.Reprobe;

class EntryStamperTest {
    private static final NodeId SELF = new NodeId("n1");
    private static final NodeId PEER = new NodeId("n2");
    private static final Incarnation FIRST = new Incarnation("machine", "boot1", 1);
    private static final Incarnation REBOOTED = new Incarnation("machine", "boot2", 2);
    private static final Entry LOST = new Entry.Lost(1, PEER, Optional.of(FIRST), "is gone", 100);
    private static final long EPOCH = 1_800_000_000_000L;

    @TempDir
    private Path base;

    private LastHeard heard;
    private long millis;
    private EntryStamper stamper;

    @BeforeEach
    void startProcess() throws IOException {
        Files.createDirectories(base.resolve("var"));
        heard = new LastHeard();
        Membership membership = new Membership() {
            @Override
            public View view() {
                throw new UnsupportedOperationException();
            }

            @Override
            public void listen(Consumer<View> listener) {}

            @Override
            public OptionalLong lastHeard(NodeId node, Incarnation incarnation) {
                return heard.of(node, incarnation);
            }
        };
        stamper = new EntryStamper(
                SELF, base, membership, resource -> OptionalLong.empty(), this::nanos, () -> EPOCH + millis);
        stamper.applied(state());
    }

    private long nanos() {
        return millis * 1_000_000;
    }

    private static ClusterState state() {
        Element cib = Element.of("cib").and(Element.of("configuration"));
        ClusterState state = ClusterState.empty();
        TreeSet<String> words = new TreeSet<>(List.of(LogLevel.WORD + LogLevel.NEWEST));
        for (Entry entry : List.of(
                new Entry.Barrier(1, SELF, 100),
                new Entry.Seed("id", cib, List.of(SELF, PEER), 100),
                new Entry.Joined(1, SELF, FIRST, 100),
                new Entry.Joined(1, PEER, FIRST, 100),
                new Entry.Agents(SELF, FIRST, words, 100),
                new Entry.Agents(PEER, FIRST, words, 100))) {
            state = Applier.apply(state, new Position(1, 1), entry).state();
        }
        return state;
    }

    private EntryStamp stamp(Entry entry) {
        return EntryStamp.of(stamper.proposed(stamper.submitted(entry, EntryCodec.encode(entry))), entry);
    }

    private void stepAt(long time, boolean keepsResources) {
        millis = time;
        stamper.stepped(OptionalLong.of(EPOCH + 40), keepsResources);
    }

    @Test
    void aNodeThatReturnsQuicklyIsSilentSinceItsPreviousIncarnation() {
        stepAt(1000, true);
        heard.heard(PEER, FIRST, nanos());
        stepAt(3500, true);
        heard.heard(PEER, REBOOTED, nanos());

        assertThat(stamp(new Entry.Joined(1, PEER, REBOOTED, 100)))
                .isEqualTo(new EntryStamp(EPOCH + 3540, OptionalLong.of(3500), 2500));
    }

    @Test
    void afterAllNodesWereOffTheSilenceBeginsWithTheLastActivity() throws IOException {
        stepAt(1000, true);
        stamper.save();
        stepAt(60_000, false);
        stamper.save();
        millis = 3_601_000;

        startProcess();

        assertThat(stamp(LOST)).isEqualTo(new EntryStamp(EPOCH + millis, OptionalLong.of(millis), 3_600_000));
    }

    @Test
    void withoutQuorumTheSilenceBeginsWithItsLoss() {
        stepAt(1000, true);
        stepAt(1100, false);
        stepAt(20_000, false);
        heard.heard(PEER, FIRST, nanos());
        stepAt(31_000, false);

        assertThat(stamp(new Reprobe(SELF, FIRST, 1).entry(100)).silentMillis()).isEqualTo(30_000);
        assertThat(stamp(LOST).silentMillis()).isEqualTo(30_000);
    }
}
