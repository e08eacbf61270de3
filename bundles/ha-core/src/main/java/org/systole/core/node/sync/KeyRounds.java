package org.systole.core.node.sync;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.heartbeat.Lookouts;
import org.systole.core.membership.Membership;
import org.systole.core.model.Incarnation;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.BackgroundTask;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.settings.AuthKeys;
import org.systole.core.settings.BadSettings;
import org.systole.core.settings.KeyRing;
import org.systole.core.transport.Messenger;
import org.systole.core.transport.encryption.KeyRotation;
import org.systole.support.FileWatch;

/**
 * Reads {@code authkeys} again when it changes, and talks with the members about their keys as long as something is
 * to be done. A file that is being written is left alone until it says the same twice; of a bad one nothing is used.
 * In a large view a node only compares its keys with those of three members; both ask all if they differ.
 */
public final class KeyRounds implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(KeyRounds.class);
    private static final Duration EVERY = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final NodeId self;
    private final Path file;
    private final FileWatch watch;
    private final Messenger messenger;
    private final Membership membership;
    private final Consumer<KeyRing> use;
    private final KeyRotation rotation;
    private final BackgroundTask task = new BackgroundTask(NodeTimer.SYSTEM, "systole-keys", EVERY, this::look);
    private Reading taken;
    private Reading last;
    /** Whom the last round asked; empty before the first. */
    private Map<NodeId, Incarnation> asked = Map.of();

    private volatile Function<KeyRing, SortedSet<NodeId>> workersWithoutAnyOf = ring -> new TreeSet<>();
    private volatile boolean unlike;
    private volatile List<String> problems = List.of();

    /** What a look at the file gave, told apart by what it says. */
    private record Reading(Optional<KeyRing> ring, String says) {
        static Reading of(KeyRing ring) {
            return new Reading(Optional.of(ring), ring + " " + ring.fingerprints());
        }

        static Reading of(BadSettings bad) {
            return new Reading(Optional.empty(), String.join("; ", bad.problems()));
        }

        boolean same(Reading other) {
            return says.equals(other.says);
        }
    }

    /**
     * @param keys from the file, as read at the start
     * @param use seals and opens with these keys from now on
     */
    public KeyRounds(
            NodeId self, Path file, KeyRing keys, Messenger messenger, Membership membership, Consumer<KeyRing> use) {
        this.self = self;
        this.file = file;
        this.watch = new FileWatch("systole-keys-watch", () -> List.of(file), EVERY, task::request);
        this.messenger = messenger;
        this.membership = membership;
        this.use = use;
        this.rotation = new KeyRotation(self, keys);
        this.taken = Reading.of(keys);
        this.last = taken;
    }

    /** An old key stays in use while the function returns workers that have none of the given keys. */
    public void waitFor(Function<KeyRing, SortedSet<NodeId>> workers) {
        workersWithoutAnyOf = workers;
    }

    public void start() {
        task.start();
        watch.start();
        membership.listen(_ -> task.request());
    }

    /** What an operator should know, in sentences that show no key. */
    public List<String> problems() {
        return problems;
    }

    /** A warning while a key that is too short is accepted. */
    public Optional<String> shortKeyWarning() {
        return used().shortKeyWarning();
    }

    /** Answers a member that told about its keys. */
    public CompletableFuture<byte[]> answer(byte[] report) {
        synchronized (rotation) {
            if (!rotation.agrees(report)) {
                unlike = true;
                task.request();
            }
            return CompletableFuture.completedFuture(rotation.report());
        }
    }

    /** Looks at the file once, and asks the members if there is a reason to. Returns when to look again. */
    Optional<Duration> look() {
        try {
            Reading now = read();
            boolean news = now.same(last) && !now.same(taken);
            last = now;
            if (news) {
                take(now);
            }
            Map<NodeId, Incarnation> members = membership.view().members();
            boolean large = Lookouts.isLarge(members.size());
            if (news || isUnsettled() || (large ? differs(members) : !members.equals(asked))) {
                ask(members);
            }
            return isUnsettled() || !now.same(taken) ? Optional.of(EVERY) : Optional.empty();
        } catch (RuntimeException e) {
            log.error("SY-1118 Cannot check the cluster keys for changes; the current keys stay in use.", e);
            return Optional.of(EVERY);
        }
    }

    private boolean isUnsettled() {
        return unlike || !problems.isEmpty() || !done();
    }

    /** Whether one of the first three has other keys; each is asked once in its life. */
    private boolean differs(Map<NodeId, Incarnation> members) {
        Map<NodeId, Incarnation> first = new TreeMap<>();
        Lookouts.of(members.keySet()).forEach(node -> first.put(node, members.get(node)));
        List<CompletableFuture<byte[]>> asking = first.keySet().stream()
                .filter(node -> !node.equals(self) && !first.get(node).equals(asked.get(node)))
                .map(this::ask)
                .toList();
        asked = first;
        List<byte[]> answers = asking.stream().map(CompletableFuture::join).toList();
        synchronized (rotation) {
            return answers.stream().anyMatch(answer -> answer.length > 0 && !rotation.agrees(answer));
        }
    }

    private Reading read() {
        try {
            return Reading.of(AuthKeys.readAgain(file, used()));
        } catch (BadSettings e) {
            return Reading.of(e);
        }
    }

    public KeyRing used() {
        synchronized (rotation) {
            return rotation.used();
        }
    }

    /** See {@link KeyRotation#issued}. */
    public KeyRing issued() {
        synchronized (rotation) {
            return rotation.issued();
        }
    }

    private boolean done() {
        synchronized (rotation) {
            return rotation.done();
        }
    }

    private void take(Reading reading) {
        taken = reading;
        if (reading.ring().isEmpty()) {
            log.warn("SY-1119 {}", refused(reading));
            return;
        }
        log.info("{} has changed and was reloaded: {}", file, reading.ring().get());
        synchronized (rotation) {
            rotation.list(reading.ring().get());
            use.accept(rotation.used()); // before anybody is told that they are here
        }
    }

    private String refused(Reading reading) {
        return reading.says() + ". Until that is fixed, " + self + " continues to use " + used();
    }

    private void ask(Map<NodeId, Incarnation> members) {
        unlike = false;
        SortedMap<NodeId, CompletableFuture<byte[]>> asking = new TreeMap<>();
        members.keySet().stream().filter(node -> !node.equals(self)).forEach(node -> asking.put(node, ask(node)));
        SortedMap<NodeId, byte[]> answers = new TreeMap<>();
        asking.forEach((node, answer) -> answers.put(node, answer.join()));
        if (!membership.view().members().equals(members)) {
            return; // somebody may have come who was not asked
        }
        KeyRing before = used();
        Optional<String> difference;
        synchronized (rotation) {
            rotation.heard(answers, workersWithoutAnyOf.apply(rotation.listed()));
            difference = rotation.problem();
        }
        KeyRing after = used();
        if (!after.toString().equals(before.toString())) {
            log.info("{} uses {} from now on", self, after);
            use.accept(after);
        }
        asked = members;
        tell(Stream.concat(taken.ring().isEmpty() ? Stream.of(refused(taken)) : Stream.empty(), difference.stream())
                .toList());
    }

    private CompletableFuture<byte[]> ask(NodeId node) {
        byte[] report;
        synchronized (rotation) {
            report = rotation.report();
        }
        return messenger
                .ask(node, Dispatch.prefixed(Dispatch.KEYS, report), TIMEOUT)
                .exceptionally(e -> {
                    log.debug("{} did not report its keys: {}", node, Dispatch.messageOf(e));
                    return new byte[0];
                });
    }

    private void tell(List<String> now) {
        if (!now.equals(problems) && now.isEmpty()) {
            log.info("authkeys is the same on all members.");
        }
        problems = now;
    }

    @Override
    public void close() {
        watch.close();
        task.close();
    }
}
