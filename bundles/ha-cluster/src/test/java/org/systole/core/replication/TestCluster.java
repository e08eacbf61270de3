package org.systole.core.replication;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.systole.api.model.NodeId;
import org.systole.core.TestPorts;
import org.systole.core.membership.IncarnationSource;
import org.systole.core.membership.Passport;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.replication.storage.FileOperations;
import org.systole.core.replication.storage.LogStore;
import org.systole.core.replication.storage.Newcomer;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.NodeSettings.Transport;

/** Nodes in this process, each on a loopback address of its own. */
final class TestCluster implements AutoCloseable {
    private final Path base;
    private final List<NodeId> names = new ArrayList<>();
    private final List<String> addresses = new ArrayList<>();
    private final int port = TestPorts.next();
    private final Map<NodeId, Member> members = new TreeMap<>();
    private final List<String> uncertain = new CopyOnWriteArrayList<>();
    private final LogStore.Limits limits;
    private Function<NodeId, Optional<Incarnation>> recorded = node -> Optional.empty();
    private Optional<Passport> passport = Optional.empty();

    TestCluster(Path base, int size, LogStore.Limits limits) {
        this.base = base;
        this.limits = limits;
        for (int i = 1; i <= size; i++) {
            names.add(new NodeId("n" + i));
            addresses.add("127.0.1." + i);
        }
    }

    /** One running node. */
    static final class Member implements ReplicatedLog.Listener {
        final ClusterNode node;
        final ListMachine machine = new ListMachine();
        final List<String> failures = new CopyOnWriteArrayList<>();
        final List<Boolean> space = new CopyOnWriteArrayList<>();
        final List<Boolean> blocked = new CopyOnWriteArrayList<>();

        Member(ClusterNode node) {
            this.node = node;
            node.log().start(machine, this);
        }

        boolean leads() {
            return node.log().leadership().self();
        }

        @Override
        public void leadershipChanged(Leadership leadership) {}

        @Override
        public void failed(String reason) {
            failures.add(reason);
        }

        @Override
        public void outOfSpace(boolean full) {
            space.add(full);
        }

        @Override
        public void blocked(boolean now) {
            blocked.add(now);
        }
    }

    NodeSettings settings(NodeId name) {
        return new NodeSettings(
                name,
                names,
                base.resolve(name.value()),
                Duration.ofMillis(200),
                Duration.ofSeconds(1),
                Duration.ofSeconds(5),
                new Transport.Unicast("", addresses, port),
                new KeyRing(1, new TreeMap<>(Map.of(1, "secret".getBytes(StandardCharsets.UTF_8)))));
    }

    /** What the nodes show that are started from now on. */
    void startWith(Passport shown) {
        passport = Optional.of(shown);
    }

    /** What the logs of the nodes that are started from now on have recorded of the members. */
    void startWith(Function<NodeId, Optional<Incarnation>> incarnations) {
        recorded = incarnations;
    }

    Member start(int number) {
        return start(number, FileOperations.REAL);
    }

    /** Starts a node that the others do not know from their settings. */
    Member join(int number) throws IOException {
        NodeId name = new NodeId("n" + number);
        names.add(name);
        addresses.add("127.0.1." + number);
        Path mark = Newcomer.mark(base.resolve(name.value()));
        Files.createDirectories(mark.getParent());
        Files.createFile(mark);
        members.values().forEach(member -> member.node.belonging(names));
        return start(number);
    }

    Member start(int number, FileOperations files) {
        NodeId name = names.get(number - 1);
        try {
            NodeSettings settings = settings(name);
            ClusterNode node = ClusterNode.open(
                    settings, new IncarnationSource(settings.base().resolve("var")).next(), files, limits);
            passport.ifPresent(shown -> node.show(() -> shown));
            node.useRecorded(recorded);
            Member member = new Member(node);
            members.put(name, member);
            return member;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void startAll() {
        for (int i = 1; i <= names.size(); i++) {
            start(i);
        }
    }

    void stop(int number) {
        members.remove(names.get(number - 1)).node.close();
    }

    Member member(int number) {
        return members.get(names.get(number - 1));
    }

    List<Member> members() {
        return List.copyOf(members.values());
    }

    Member leader() {
        return await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> members.values().stream().filter(Member::leads).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    /** Waits until every member knows that the logs of all nodes vote. */
    void awaitAllAdmitted() {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> members().stream()
                        .allMatch(member -> ((RaftLog) member.node.log())
                                        .logsOfOthers(List.of())
                                        .size()
                                == names.size()));
    }

    /** Proposes until it is committed. */
    void write(String text) {
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> tryWrite(text));
    }

    boolean tryWrite(String text) throws InterruptedException {
        for (Member member : members.values()) {
            if (member.leads()) {
                try {
                    member.node
                            .log()
                            .propose(text.getBytes(StandardCharsets.UTF_8))
                            .get(5, TimeUnit.SECONDS);
                    return true;
                } catch (ExecutionException | TimeoutException e) {
                    if (!(e.getCause() instanceof ReplicatedLog.NotAccepted)) {
                        uncertain.add(text);
                    }
                    return false;
                }
            }
        }
        return false;
    }

    /** A member's entries, less one copy for each proposal that failed and may still have been committed. */
    List<String> entriesWithoutRetries(Member member) {
        List<String> entries = new ArrayList<>(member.machine.entries());
        for (String text : uncertain) {
            if (entries.indexOf(text) != entries.lastIndexOf(text)) {
                entries.remove(text);
            }
        }
        return entries;
    }

    @Override
    public void close() {
        members.values().forEach(member -> member.node.close());
    }
}
