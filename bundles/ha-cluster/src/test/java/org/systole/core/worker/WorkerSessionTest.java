package org.systole.core.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.TestPorts;
import org.systole.core.membership.MachineToken;
import org.systole.core.membership.Membership;
import org.systole.core.membership.OutsiderWatch;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.replication.ReplicatedLog;
import org.systole.core.settings.AuthKeys;
import org.systole.core.settings.BadSettings;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.WorkerKey;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.codec.WorkerViewCodec;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.machine.BackupState;
import org.systole.core.transport.Messenger;
import org.systole.core.transport.Ports;

/** A session and a gateway over a real connection. The test commits the entries. */
@Timeout(60)
class WorkerSessionTest
        implements ReplicatedLog.StateMachine, ViewReceiver, ReplicatedLog.Listener, Membership, Messenger {
    private static final NodeId VOTER = new NodeId("voter");
    private static final NodeId WORKER = new NodeId("worker");
    private static final Incarnation INCARNATION = new Incarnation("uuid", "boot", 1);
    private static final Incarnation REBOOTED = new Incarnation("uuid", "another-boot", 2);
    private static final MachineToken TOKEN = new MachineToken("secret", "first boot");
    private static final MachineToken SAME_HARDWARE = new MachineToken("secret", "second boot");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final int port = TestPorts.next();
    private final NodeSettings voter = settings(VOTER, "right");
    private volatile KeyRing voterKeys = voter.keys();
    private volatile KeyRing workerKeys;
    private final OutsiderWatch outsiders = new OutsiderWatch();
    private final WorkerGateway gateway = new WorkerGateway(
            voter,
            this,
            this,
            () -> new Leadership(1, Optional.of(VOTER), true),
            () -> WorkerSessionTest.this.voterKeys,
            outsiders);
    private final AtomicBoolean diverged = new AtomicBoolean();
    private final AtomicInteger snapshots = new AtomicInteger();
    private WorkerSession session;
    private ClusterState committed = ClusterState.empty();
    private volatile ClusterState followed = ClusterState.empty();
    private long index;

    private NodeSettings settings(NodeId self, String key) {
        return settings(self, key, port);
    }

    private NodeSettings settings(NodeId self, String key, int voterPort) {
        return new NodeSettings(
                self,
                List.of(),
                Path.of("unused"),
                Duration.ofMillis(200),
                Duration.ofSeconds(2),
                TIMEOUT,
                new NodeSettings.Transport.Unicast("127.0.0.1", List.of("127.0.0.1"), voterPort - Ports.WORKERS),
                new KeyRing(1, new TreeMap<>(Map.of(1, key.getBytes(StandardCharsets.UTF_8)))));
    }

    private void commit(Entry entry) {
        Position position = new Position(1, ++index);
        committed = Applier.apply(committed, position, entry).state();
        gateway.applied(position, Optional.of(EntryCodec.encode(entry)), committed);
    }

    private void start(NodeId name, String key) {
        start(name, key, port);
    }

    private void start(NodeId name, String key, int voterPort) {
        gateway.answerWith((from, request) ->
                CompletableFuture.completedFuture(from.value().getBytes(StandardCharsets.UTF_8)));
        commit(new Entry.Seed(
                "cluster",
                Element.of("cib").and(Element.of(BackupState.ELEMENT, "workers", WORKER.value())),
                List.of(VOTER),
                1));
        NodeSettings settings = settings(name, key, voterPort);
        workerKeys = workerKeys == null ? settings.keys() : workerKeys;
        session = new WorkerSession(settings, INCARNATION, TOKEN, () -> workerKeys, () -> diverged.set(true));
        session.answerWith((from, request) -> CompletableFuture.completedFuture(request));
        session.start(this, this);
    }

    private void awaitSameState() {
        await().atMost(Duration.ofSeconds(30)).until(() -> followed.version().equals(committed.version()));
        assertThat(StateCodec.encode(followed)).isEqualTo(StateCodec.encode(committed));
    }

    @AfterEach
    void close() {
        Optional.ofNullable(session).ifPresent(WorkerSession::close);
        gateway.close();
    }

    @Test
    void requestsGoBothWays() {
        start(WORKER, "right");
        await().ignoreExceptions().untilAsserted(() -> {
            assertThat(gateway.ask(WORKER, new byte[] {7}, TIMEOUT).join()).containsExactly(7);
            assertThat(session.ask(VOTER, new byte[1], TIMEOUT).join())
                    .asString()
                    .isEqualTo("worker");
        });
    }

    @Test
    void aWorkerBefore030IsRefusedAndReported() throws IOException {
        List<String> older = new CopyOnWriteArrayList<>();
        gateway.onOlderPeer(older::add);
        start(WORKER, "right");
        awaitSameState();
        byte[] heartbeat = WorkerProtocol.bytes(out -> {
            out.writeUTF(INCARNATION.toString());
            out.writeInt(5);
        });

        try (WorkerChannel channel = new TcpConnector(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .connect(settings(WORKER, "right"), workerKeys, TIMEOUT, (kind, body) -> new CompletableFuture<>())) {
            assertThat(channel.ask(WorkerProtocol.HEARTBEAT, heartbeat))
                    .failsWithin(TIMEOUT)
                    .withThrowableThat()
                    .withMessageContaining("older than 0.3.0");
        }
        assertThat(older).containsExactly("worker");
    }

    @Test
    void aVoterBefore030GrantsNoLease() {
        byte[] lease = new WorkerProtocol.Lease(
                        Leadership.NONE, true, new TreeMap<>(), List.of(), List.of(), List.of(), new TreeMap<>())
                .encode();
        byte[] withoutNetworks = Arrays.copyOf(lease, lease.length - Integer.BYTES);

        assertThatThrownBy(() -> WorkerProtocol.Lease.decode(withoutNetworks))
                .hasMessageContaining("upgrade the cluster to 0.3.0 first");
    }

    @Test
    void aWorkerThatWasAwayForLongGetsASnapshotAndThenEntries() {
        start(WORKER, "right");
        awaitSameState();
        session.suspend();
        await().until(() -> session.view().members().size() == 1
                && gateway.membership().view().members().size() == 1);
        String noise = noise(LogFeed.KEPT_BYTES / 8);
        IntStream.range(0, 10).forEach(count -> commit(new Entry.SetAttribute(VOTER, "large", Optional.of(noise), 1)));
        session.rejoin(INCARNATION);
        awaitSameState();
        commit(new Entry.SetAttribute(VOTER, "large", Optional.empty(), 1));
        awaitSameState();
        assertThat(snapshots).hasValue(2);
    }

    private static String noise(int bytes) {
        byte[] noise = new byte[bytes];
        new Random(1).nextBytes(noise);
        return HexFormat.of().formatHex(noise);
    }

    /** The larger entry is not kept, and so arrives as a snapshot. */
    @ParameterizedTest
    @ValueSource(ints = {100_000, LogFeed.KEPT_BYTES})
    @Tag("extended")
    void aLargeEntryArrivesAlthoughItDelaysTheHeartbeats(int bytes) throws IOException {
        try (StallingProxy proxy = new StallingProxy(port)) {
            start(WORKER, "right", proxy.port());
            awaitSameState();

            commit(new Entry.SetAttribute(VOTER, "large", Optional.of(noise(bytes)), 1));

            awaitSameState();
            assertThat(proxy.stalls()).isPositive();
            await("the replaced connection is closed").until(() -> proxy.openConnections() == 1);
        }
    }

    @Test
    void aLargeRequestIsAnsweredAlthoughItDelaysTheHeartbeats() throws IOException {
        try (StallingProxy proxy = new StallingProxy(port)) {
            start(WORKER, "right", proxy.port());
            awaitSameState();

            assertThat(session.ask(VOTER, new byte[100_000], TIMEOUT).join())
                    .asString()
                    .isEqualTo("worker");
            assertThat(proxy.stalls()).isPositive();
        }
    }

    @Test
    void shorterTimingsTakeEffectBeforeTheNextHeartbeatIsDue() {
        start(WORKER, "right");
        awaitSameState();
        session.setTimings(Duration.ofHours(1), Duration.ofHours(6));
        await().until(() -> !gateway.membership().view().members().containsKey(WORKER));
        session.setTimings(voter.keepalive(), voter.deadtime());
        await().until(() -> gateway.membership().view().members().containsKey(WORKER));
    }

    @Test
    void theVoterLearnsWhichKeysAWorkerHas() {
        start(WORKER, "right");
        awaitSameState();

        await().until(() -> gateway.membership().view().members().containsKey(WORKER)
                && gateway.workersWithoutAnyOf(voter.keys()).isEmpty());
        assertThat(gateway.workersWithoutAnyOf(settings(VOTER, "new").keys())).containsExactly(WORKER);
    }

    @Test
    void aLogThatLacksAppliedEntriesIsDetected() {
        start(WORKER, "right");
        awaitSameState();
        gateway.applied(new Position(2, index), Optional.empty(), committed);
        await().untilTrue(diverged);
    }

    @ParameterizedTest
    @CsvSource({"worker, wrong, the same authkeys", "stranger, right, systole worker add stranger"})
    void anUnknownKeyOrNameGetsNoState(String name, String key, String message) {
        start(new NodeId(name), key);
        await().untilAsserted(() ->
                assertThat(session.problems()).singleElement().asString().contains(message));
        assertThat(gateway.membership().view().members()).containsOnlyKeys(VOTER);
        assertThat(snapshots).hasValue(0);
    }

    private void startWithWorkersKey() throws BadSettings {
        workerKeys = AuthKeys.parse("authkeys", WorkerKey.file(voterKeys));
        start(WORKER, "unused");
        awaitSameState();
    }

    @Test
    void theWorkersKeyGetsViewsAndPassesTheFilter() throws BadSettings {
        startWithWorkersKey();
        commit(new Entry.Secret(new ResourceId("other"), "token", Optional.of("hidden"), 1));
        await().until(() -> followed.version().equals(committed.version()));
        assertThat(followed.secrets().value(new ResourceId("other"), "token")).contains("***");
        assertThat(snapshots).hasValue(0);

        await().untilAsserted(() -> assertThatThrownBy(session.ask(VOTER, new byte[1], TIMEOUT)::join)
                .hasMessageContaining("accepts no requests"));
        gateway.filterWith((worker, state, request, forward) -> forward.apply(request));
        assertThat(session.ask(VOTER, new byte[1], TIMEOUT).join()).asString().isEqualTo("worker");
        assertThatThrownBy(session.ask(VOTER, new byte[4 << 20], TIMEOUT)::join).hasMessageContaining("4 MiB");

        workerKeys = voterKeys;
        commit(new Entry.SetAttribute(WORKER, "after", Optional.of("1"), 1));
        await().until(() -> snapshots.get() == 1);
        awaitSameState();
    }

    @Test
    void theWorkersKeyCannotTakeTheNameOfAConnectedWorker() throws BadSettings {
        startWithWorkersKey();
        try (WorkerSession second = claimName(REBOOTED, new MachineToken("guess", "guess"))) {
            awaitRefusal(second, "another machine is connected");
            assertThat(gateway.membership().view().members()).containsEntry(WORKER, INCARNATION);
        }
    }

    private WorkerSession claimName(Incarnation incarnation, MachineToken token) {
        WorkerSession claimant =
                new WorkerSession(settings(WORKER, "unused"), incarnation, token, () -> workerKeys, () -> {});
        claimant.start(this, this);
        return claimant;
    }

    private static void awaitRefusal(WorkerSession claimant, String text) {
        await().untilAsserted(() ->
                assertThat(claimant.problems()).singleElement().asString().contains(text));
    }

    private void join() {
        commit(new Entry.Barrier(1, VOTER, 1));
        commit(new Entry.Joined(1, WORKER, INCARNATION, 1));
        commit(new Entry.Agents(WORKER, INCARNATION, NewestLevel.with(TOKEN.words(INCARNATION)), 1));
        awaitSameState();
    }

    /** After a power cut, the voter's end of the old connection stays open. */
    @Test
    void aRebootedMachineReplacesItsPreviousBootWithoutBeingAbsent() throws BadSettings {
        startWithWorkersKey();
        join();
        gateway.filterWith((worker, state, request, forward) -> forward.apply(request));
        await().until(() -> gateway.membership().view().members().containsKey(WORKER));
        List<View> views = new CopyOnWriteArrayList<>();
        gateway.membership().listen(views::add);
        gateway.setDeadtime(Duration.ofHours(1));
        session.suspend();
        await().until(() -> !session.view().members().containsKey(VOTER));
        try (WorkerSession second = claimName(REBOOTED, SAME_HARDWARE)) {
            await().until(() -> second.view().members().containsKey(VOTER));
            assertThat(gateway.membership().view().members()).containsEntry(WORKER, INCARNATION);
            assertThat(second.problems()).anyMatch(text -> text.contains("its previous boot has been silent"));

            gateway.setDeadtime(voter.deadtime());
            await().until(() ->
                    REBOOTED.equals(gateway.membership().view().members().get(WORKER)));
            assertThat(views).allMatch(view -> view.members().containsKey(WORKER));
            assertThatThrownBy(second.ask(VOTER, new byte[1], TIMEOUT)::join).hasMessageContaining("has not joined");

            commit(new Entry.Joined(1, WORKER, REBOOTED, 2));
            assertThat(second.ask(VOTER, new byte[1], TIMEOUT).join())
                    .asString()
                    .isEqualTo("worker");
        }
    }

    /** The refusal lasts when the worker is cut off, because its claimed reboot would release its resources. */
    @ParameterizedTest
    @ValueSource(strings = {"uuid/boot/1", "uuid/boot/2", "uuid/another-boot/2"})
    void knowingTheHardwareDoesNotDisplaceARunningWorker(String claimed) throws BadSettings {
        startWithWorkersKey();
        join();
        await().until(() -> gateway.membership().view().members().containsKey(WORKER));
        List<View> views = new CopyOnWriteArrayList<>();
        gateway.membership().listen(views::add);
        try (WorkerSession second = claimName(Incarnation.parse(claimed), SAME_HARDWARE)) {
            await().untilAsserted(() -> assertThat(second.problems()).anyMatch(text -> text.contains("has joined as")));
            assertThat(views).allMatch(view -> INCARNATION.equals(view.members().get(WORKER)));

            session.close();
            await().until(() -> !gateway.membership().view().members().containsKey(WORKER));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, RebootClaims.MAX_FALSE_CLAIMS})
    @Tag("extended")
    void aRebootCountsAfterACopyWasRefusedUnlessThatKeptTrying(int copies) throws BadSettings {
        startWithWorkersKey();
        join();
        for (int boot = 0; boot < copies; boot++) {
            try (WorkerSession copy = claimName(new Incarnation("uuid", "copy-" + boot, 2), SAME_HARDWARE)) {
                awaitRefusal(copy, "with the same identifiers");
            }
        }
        session.close();
        try (WorkerSession second = claimName(REBOOTED, SAME_HARDWARE)) {
            if (copies == 1) {
                await().until(() ->
                        REBOOTED.equals(gateway.membership().view().members().get(WORKER)));
            } else {
                await().until(() -> !gateway.membership().view().members().containsKey(WORKER));
                awaitRefusal(second, "systole fence confirm worker");
            }
        }
    }

    @Test
    void aCopyWithTheClusterKeyDoesNotCountAsARebootWhenTheWorkerIsCutOff() {
        start(WORKER, "right");
        join();
        try (WorkerSession copy = claimName(REBOOTED, SAME_HARDWARE)) {
            awaitRefusal(copy, "with the same identifiers");
            assertThat(gateway.refusedCopies()).hasSize(1);
            session.close();
            await().until(() -> !gateway.membership().view().members().containsKey(WORKER));
        }
    }

    @Test
    void aBootIsProtectedBeforeTheLogHasItsDigest() throws BadSettings {
        startWithWorkersKey();
        try (WorkerSession second = claimName(INCARNATION, SAME_HARDWARE)) {
            awaitRefusal(second, "another machine is connected");
        }
    }

    /** The same incarnation could report a stop, and a new boot would prove that everything has stopped. */
    @ParameterizedTest
    @ValueSource(strings = {"uuid/boot/1", "uuid/another-boot/2", "another-uuid/another-boot/1"})
    void theNameOfADisconnectedWorkerIsFreeOnlyWhenThatIsDown(String claimed) throws BadSettings {
        startWithWorkersKey();
        join();
        session.close();
        await().until(() -> !gateway.membership().view().members().containsKey(WORKER));
        try (WorkerSession second = claimName(Incarnation.parse(claimed), new MachineToken("guess", "guess"))) {
            awaitRefusal(second, "another machine has joined as worker");
            assertThat(gateway.membership().view().members()).containsOnlyKeys(VOTER);

            commit(new Entry.Lost(1, WORKER, Optional.of(INCARNATION), "is absent", 2));
            commit(new Entry.ConfirmDown(WORKER, "root", 2));
            await().until(() -> gateway.membership().view().members().containsKey(WORKER));
        }
    }

    @Test
    void aSessionEndsWhenAnotherMachineHasJoinedThroughAnotherVoter() throws BadSettings {
        startWithWorkersKey();
        gateway.filterWith((worker, state, request, forward) -> forward.apply(request));
        await().until(() -> session.view().members().containsKey(VOTER));
        commit(new Entry.Barrier(1, VOTER, 1));
        commit(new Entry.Joined(1, WORKER, INCARNATION, 1));
        List<String> words = new MachineToken("other", "other").words(INCARNATION);
        commit(new Entry.Agents(WORKER, INCARNATION, NewestLevel.with(words), 1));
        assertThatThrownBy(session.ask(VOTER, new byte[1], TIMEOUT)::join).hasMessageContaining("another machine");
    }

    @Test
    void removingAClusterKeyEndsTheSessionsOfItsWorkersKey() throws BadSettings {
        startWithWorkersKey();
        await().until(() -> gateway.membership().view().members().containsKey(WORKER));
        voterKeys = settings(VOTER, "another").keys();
        await().atMost(Duration.ofSeconds(30))
                .until(() -> !gateway.membership().view().members().containsKey(WORKER));
    }

    @Test
    void randomBytesDisturbNoSession() throws IOException {
        start(WORKER, "right");
        awaitSameState();
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            byte[] bytes = new byte[21 + random.nextInt(300)];
            random.nextBytes(bytes);
            ByteBuffer.wrap(bytes)
                    .put((byte) (random.nextBoolean() ? 1 : WorkerProtocol.WORKERS_KEY | 1))
                    .putInt(17, random.nextBoolean() ? random.nextInt() : random.nextInt(300));
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.getOutputStream().write(bytes);
            }
        }
        commit(new Entry.SetAttribute(WORKER, "after", Optional.of("1"), 1));
        awaitSameState();
    }

    @Override
    public byte[] apply(Position position, byte[] entry) {
        followed = Applier.apply(followed, position, EntryCodec.decode(entry)).state();
        session.applied(followed);
        return new byte[0];
    }

    @Override
    public void restore(Position position, byte[] snapshot) {
        snapshots.incrementAndGet();
        followed = StateCodec.decode(snapshot);
        session.applied(followed);
    }

    @Override
    public void applyView(Position position, byte[] changes) {
        followed = WorkerViewCodec.apply(followed, changes);
        session.applied(followed);
    }

    @Override
    public byte[] snapshot() {
        return StateCodec.encode(followed);
    }

    @Override
    public View view() {
        return new View(1, new TreeMap<>(Map.of(VOTER, INCARNATION)));
    }

    @Override
    public void listen(Consumer<View> listener) {
        listener.accept(view());
    }

    @Override
    public CompletableFuture<byte[]> ask(NodeId node, byte[] question, Duration timeout) {
        return CompletableFuture.failedFuture(new Messenger.NotSent(node));
    }

    @Override
    public void answerWith(BiFunction<NodeId, byte[], CompletableFuture<byte[]>> answerer) {}

    @Override
    public void leadershipChanged(Leadership leadership) {}

    @Override
    public void failed(String reason) {}

    @Override
    public void outOfSpace(boolean full) {}
}
