package org.systole.core.replication;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jgroups.Header;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.stack.Protocol;
import org.jgroups.util.ExtendedUUID;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.replication.storage.FileOperations;
import org.systole.core.replication.storage.LogStore;

/** Three logs in this process whose view has the order in which they were started: nobody is lost, nothing merges. */
final class OrderedCluster implements AutoCloseable {
    static final Duration SOON = Duration.ofSeconds(60);

    private static final List<NodeId> NAMES =
            Stream.of("n1", "n2", "n3").map(NodeId::new).toList();

    private final Path base;
    private final String name = UUID.randomUUID().toString();
    private final SortedMap<Integer, Member> members = new TreeMap<>();

    OrderedCluster(Path base) {
        this.base = base;
    }

    /** One log, and what its engine and election send. */
    final class Member extends Protocol implements RaftLog.Stay, ReplicatedLog.Listener {
        final ListMachine machine = new ListMachine();
        private final Queue<Header> sent = new ConcurrentLinkedQueue<>();
        private RaftLog replicated;
        private JChannel channel;
        private GuardedElection election;
        private GuardedRaft engine;

        private void open(NodeId self) throws Exception {
            LogStore store = LogStore.open(base.resolve(self.value()), FileOperations.REAL, LogStore.Limits.NORMAL);
            replicated = new RaftLog(self, NAMES, store, SOON, this);
            replicated.start(machine, this);
            List<Protocol> top = replicated.protocols();
            election = (GuardedElection) top.get(0);
            engine = (GuardedRaft) top.get(1);
            channel = new JChannel(
                    new SHARED_LOOPBACK(),
                    new SHARED_LOOPBACK_PING(),
                    new NAKACK2().useMcastXmit(false),
                    new UNICAST3(),
                    new STABLE(),
                    new GMS()
                            .setJoinTimeout(members.isEmpty() ? 100 : SOON.toMillis())
                            .printLocalAddress(false),
                    this,
                    election,
                    engine);
            channel.addAddressGenerator(() -> ExtendedUUID.randomUUID(self.value())
                    .put("raft-id", bytes(self))
                    .put("life", bytes(new Incarnation(UUID.randomUUID().toString(), "boot", 1)))
                    .put("disk", bytes(store.disk())));
            channel.connect(name);
        }

        GuardedElection election() {
            return election;
        }

        GuardedRaft engine() {
            return engine;
        }

        Leadership leadership() {
            return replicated.leadership();
        }

        /** How many messages with such a header it has sent. */
        long sent(Predicate<Header> which) {
            return sent.stream().filter(which).count();
        }

        /** What {@code systole give-up} does on the last node. */
        void keepOnlyOwnVote() throws IOException {
            replicated.outlive(List.of(engine.raftId()));
        }

        void write(String text) throws Exception {
            replicated.propose(bytes(text)).get(SOON.toSeconds(), TimeUnit.SECONDS);
        }

        @Override
        public Object down(Message message) {
            sent.addAll(message.getHeaders().values());
            return down_prot.down(message);
        }

        @Override
        public void join() {}

        @Override
        public void leaveForGood() {}

        @Override
        public void leaveUntilSpace() {}

        @Override
        public void leaveWhileBlocked() {}

        @Override
        public void leadershipChanged(Leadership leadership) {}

        @Override
        public void failed(String reason) {}

        @Override
        public void outOfSpace(boolean full) {}
    }

    private static byte[] bytes(Object text) {
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    void start(int... numbers) throws Exception {
        for (int number : numbers) {
            Member member = new Member();
            member.open(NAMES.get(number - 1));
            members.put(number, member);
        }
    }

    void stop(int... numbers) {
        for (int number : numbers) {
            Member member = members.remove(number);
            member.channel.close();
            member.replicated.close();
        }
    }

    Member member(int number) {
        return members.get(number);
    }

    Member leader() {
        List<Member> all = List.copyOf(members.values());
        return await().atMost(SOON)
                .until(() -> all.stream().filter(m -> m.leadership().self()).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    /** Returns when all that run have applied it. */
    void write(String text) throws Exception {
        leader().write(text);
        List<Member> all = List.copyOf(members.values());
        await().atMost(SOON)
                .until(() -> all.stream().allMatch(m -> m.machine.entries().contains(text)));
    }

    @Override
    public void close() {
        List.copyOf(members.keySet()).forEach(this::stop);
    }
}
