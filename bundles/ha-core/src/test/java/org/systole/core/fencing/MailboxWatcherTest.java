package org.systole.core.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.MailboxDriver.Message;
import org.systole.api.model.NodeId;
import org.systole.cib.Xml;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.registry.Offers;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.Applier;

/** The watcher with its pollers and the real state machine, on a manual clock. */
class MailboxWatcherTest implements MailboxWatcher.Host {
    private static final NodeId SELF = new NodeId("node1");
    private static final Incarnation INCARNATION = new Incarnation("uuid", "boot", 1);

    private final FakeMailboxDriver driver = new FakeMailboxDriver();
    private final Offers<FencingDriver> drivers = new Offers<>("driver", FencingDriver.TYPE);
    private final List<Runnable> blockedReads = new ArrayList<>();
    private final List<Message> resets = new ArrayList<>();
    private final List<String> changedDevices = new ArrayList<>();
    private ClusterState state = ClusterState.empty();
    private MailboxWatcher watcher;
    private boolean commits = true;
    private boolean hangs;
    private Set<String> daemon = Set.of();
    private long index;
    private long now;
    private long fedAt;

    @BeforeEach
    void join() throws Xml.Malformed {
        drivers.add(driver, Map.of(FencingDriver.TYPE, "fence_sbd"));
        String cib =
                "<cib><configuration><resources><primitive id='sbd' class='stonith' type='fence_sbd'/></resources></configuration></cib>";
        commit(new Entry.Barrier(1, SELF, 1));
        commit(new Entry.Seed("id", Xml.parse("test", cib), List.of(SELF), 1));
        commit(new Entry.Joined(1, SELF, INCARNATION, 1));
        useWatchdog(Optional.of(Duration.ofSeconds(5)));
    }

    private void useWatchdog(Optional<Duration> timeout) {
        watcher = new MailboxWatcher(this, drivers, this::execute, timeout);
    }

    private void execute(Runnable read) {
        if (hangs) {
            blockedReads.add(read);
        } else {
            read.run();
        }
    }

    private void commit(Entry entry) {
        if (commits) {
            state = Applier.apply(state, new Position(1, ++index), entry).state();
        }
    }

    private void runFor(int seconds) {
        for (int second = 0; second < seconds; second++) {
            now += 1000;
            watcher.tick();
            watcher.feed(() -> fedAt = now);
        }
    }

    private void assertResetWithinMessageWait() {
        long written = now;
        runFor(60);
        assertThat(fedAt + 5000).isLessThan(written + 20_000);
    }

    @Test
    void aMessageResetsTheMachineAndEndsTheFeedingForGood() {
        runFor(2);
        assertThat(state.node(SELF).armedMailboxes()).containsExactly("node1");
        driver.message = Message.POWER_OFF;
        runFor(2);
        driver.message = Message.NONE;
        runFor(2);
        assertThat(resets).containsExactly(Message.POWER_OFF);
        assertThat(fedAt).isEqualTo(2000);
    }

    @Test
    void aNodeThatReadsItsDiskNeedsNoCommits() {
        runFor(2);
        long entries = index;
        runFor(60);
        assertThat(index).isEqualTo(entries);
        assertThat(fedAt).isEqualTo(now);
    }

    @Test
    void withoutItsDiskANodeSurvivesUntilItIsDeclaredLost() {
        runFor(2);
        driver.lost = true;
        runFor(60);
        assertThat(fedAt).isEqualTo(now);
        assertThat(watcher.problems()).containsExactly("cannot watch /disk of fence device sbd: I/O error");
        commit(new Entry.Lost(1, SELF, Optional.of(INCARNATION), "test", 1));
        assertResetWithinMessageWait();
    }

    @Test
    void reportsEachFailureAndRecoveryOfADiskOnce() {
        runFor(10);
        assertThat(changedDevices).isEmpty();
        driver.lost = true;
        runFor(10);
        assertThat(changedDevices).containsExactly("sbd");
        driver.lost = false;
        runFor(10);
        assertThat(changedDevices).hasSize(2);
        hangs = true;
        runFor(10);
        assertThat(changedDevices).hasSize(3);
    }

    @Test
    void anOutdatedStateAndASlowReadAreNoEvidence() {
        runFor(2);
        commits = false;
        hangs = true;
        assertResetWithinMessageWait();
        assertThat(watcher.problems()).singleElement().asString().contains("does not respond");
        assertThat(blockedReads).hasSize(1);
        blockedReads.get(0).run();
        runFor(1);
        assertThat(fedAt).isLessThan(now);
    }

    @Test
    void aSlowAllocationDoesNotInterruptTheFeeding() {
        hangs = true;
        runFor(30);
        blockedReads.get(0).run();
        watcher.feed(() -> fedAt = -1);
        assertThat(fedAt).isNegative();
    }

    @Test
    void aPauseBetweenTheDecisionAndTheFeedingResetsTheMachine() {
        runFor(2);
        now += 13_000;
        watcher.feed(() -> now += 4000);
        assertThat(resets).containsExactly(Message.RESET);
    }

    @Test
    void aMissingOrSlowWatchdogIsReportedAndNothingIsPublished() {
        useWatchdog(Optional.empty());
        runFor(2);
        assertThat(watcher.problems()).singleElement().asString().contains("has no watchdog");
        useWatchdog(Optional.of(Duration.ofSeconds(16)));
        runFor(2);
        assertThat(watcher.problems()).singleElement().asString().contains("needs at least 21 s");
        assertThat(state.node(SELF).mailboxes()).isEmpty();
    }

    @Test
    void aFencingTimeoutThatIsTooShortIsReportedBeforeItMatters() {
        driver.messageWait = Duration.ofSeconds(60);
        runFor(2);
        assertThat(watcher.problems()).singleElement().asString().contains("set pcmk_off_timeout=70s");
    }

    @Test
    void aDaemonThatWatchesOtherDisksIsReported() {
        daemon = Set.of("/other");
        runFor(2);
        assertThat(watcher.problems()).singleElement().asString().contains("watches [/other]", "lists [/disk]");
    }

    @Test
    void theSlotIsLeftToARunningSbdDaemon() {
        daemon = Set.of("/disk");
        runFor(2);
        assertThat(watcher.offered()).isEmpty();
        assertThat(watcher.problems()).isEmpty();
    }

    @Test
    void mailboxesCountOnlyWithAWatchdogAndInTheirOwnBoot() {
        runFor(2);
        commit(new Entry.Agents(
                SELF,
                INCARNATION,
                new TreeSet<>(Set.of(Capabilities.MAILBOX + "boot:node1", LogLevel.WORD + LogLevel.NEWEST)),
                1));
        assertThat(state.node(SELF).armedMailboxes()).isEmpty();
        mailboxesChanged();
        commit(new Entry.Joined(1, SELF, new Incarnation("uuid", "next-boot", 2), 1));
        assertThat(state.node(SELF).armedMailboxes()).isEmpty();
    }

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public Optional<NodeRecord> online() {
        return Optional.of(state.node(SELF)).filter(NodeRecord::online);
    }

    @Override
    public long monotonicMillis() {
        return now;
    }

    @Override
    public Set<String> daemonDisks() {
        return daemon;
    }

    @Override
    public void setAttribute(String name, String value) {
        commit(new Entry.SetAttribute(SELF, name, Optional.of(value), 1));
    }

    @Override
    public void mailboxesChanged() {
        SortedSet<String> words =
                new TreeSet<>(Set.of(Capabilities.WATCHDOG + 12_000, LogLevel.WORD + LogLevel.NEWEST));
        watcher.offered().forEach(id -> words.add(Capabilities.MAILBOX + "boot:" + id));
        commit(new Entry.Agents(SELF, INCARNATION, words, 1));
    }

    @Override
    public void deviceChanged(String device) {
        changedDevices.add(device);
    }

    @Override
    public void reset(Message message, String reason) {
        resets.add(message);
    }
}
