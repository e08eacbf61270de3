package org.systole.core.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.systole.core.executor.ActivityFiles;
import org.systole.core.membership.IncarnationSource;
import org.systole.core.membership.MachineToken;
import org.systole.core.membership.Membership;
import org.systole.core.model.Incarnation;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.rpc.ClusterLink;
import org.systole.core.node.service.BackgroundTask;
import org.systole.core.node.service.NodeServices;
import org.systole.core.replication.ReplicatedLog;
import org.systole.core.settings.AuthKeys;
import org.systole.core.settings.BadSettings;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.machine.ActiveResource;
import org.systole.core.transport.LostNetwork;
import org.systole.core.transport.Messenger;
import org.systole.core.worker.WorkerSession;
import org.systole.support.FileWatch;

/** The link of a worker: a session with the voters, and no Raft log on disk. */
final class WorkerLink implements ClusterLink {
    private static final Duration KEY_INTERVAL = Duration.ofSeconds(1);

    private final NodeSettings settings;
    private final IncarnationSource incarnations;
    private final MachineToken token;
    private final WorkerSession session;
    private volatile KeyRing keys;
    private volatile List<String> keyProblems = List.of();
    private volatile Runnable capabilitiesChanged = () -> {};

    /** The restart must leave the resources running. */
    WorkerLink(NodeSettings settings, Consumer<String> restart) throws IOException {
        this.settings = settings;
        this.keys = settings.keys();
        this.incarnations = new IncarnationSource(settings.base().resolve("var"));
        incarnations.deriveFromMachine();
        Incarnation first = incarnations.next();
        this.token = incarnations.token(first, Path.of("/run/systole-worker"));
        this.session = new WorkerSession(
                settings,
                first,
                token,
                () -> keys,
                () -> restart.accept(
                        "the voters have another Raft log now; this worker must restart, and its resources keep running"));
        ActivityFiles files =
                new ActivityFiles(settings.base(), session.incarnation().boot());
        session.announce(() -> files.read().stream().map(ActiveResource::id).toList());
    }

    @Override
    public void register(NodeServices services) {
        ClusterLink.super.register(services);
        BackgroundTask reload = services.repeatWhile("systole-keys", KEY_INTERVAL, () -> {
            reloadKeys();
            return !keyProblems.isEmpty();
        });
        List<Path> file = List.of(settings.base().resolve("authkeys"));
        FileWatch watch = new FileWatch("systole-keys-watch", () -> file, KEY_INTERVAL, reload::request);
        services.onStart(watch::start);
        services.onClose(watch::close);
        services.onChange(session::keysOfVoters, reload::request);
        services.reportProblems(ProblemCode.NETWORK, session::problems);
        services.reportProblems(ProblemCode.SETTINGS, () -> keyProblems);
    }

    private void reloadKeys() {
        try {
            KeyRing listed = AuthKeys.read(settings.base().resolve("authkeys"));
            List<List<String>> voters = session.keysOfVoters();
            boolean refused = voters.stream()
                    .anyMatch(accepted ->
                            Collections.disjoint(accepted, listed.fingerprints().values()));
            // The previous keys stay until the voters are known to accept another, or no reconnection would succeed.
            if (listed.isForWorkers() == keys.isForWorkers()) {
                keys = voters.isEmpty() || refused ? listed.with(keys) : listed;
            } else if (!refused) {
                keys = listed;
                capabilitiesChanged.run();
            }
            keyProblems = refused
                    ? List.of("authkeys of " + settings.self() + " has no key that all voters accept, so it could not"
                            + " join after a restart; add its key on the voters, or restore the file")
                    : List.of();
        } catch (BadSettings e) {
            keyProblems = e.problems();
        }
    }

    @Override
    public List<LostNetwork> lostNetworks() {
        return session.lostNetworks();
    }

    @Override
    public List<String> learnedNetworks() {
        return session.networkNames();
    }

    @Override
    public List<String> capabilities() {
        List<String> words = new ArrayList<>(token.words(incarnation()));
        if (keys.isForWorkers()) {
            words.add(Capabilities.WORKERS_KEY);
        }
        return words;
    }

    @Override
    public void onCapabilitiesChanged(Runnable listener) {
        capabilitiesChanged = listener;
    }

    @Override
    public Messenger messenger() {
        return session;
    }

    @Override
    public Membership membership() {
        return session;
    }

    @Override
    public Optional<KeyRing> keys() {
        return Optional.of(keys);
    }

    @Override
    public ReplicatedLog log() {
        return session;
    }

    @Override
    public Incarnation incarnation() {
        return session.incarnation();
    }

    @Override
    public void applied(ClusterState state) {
        state.node(settings.self()).incarnation().ifPresent(recorded -> incarnations.recorded(recorded.counter()));
        session.applied(state);
    }

    @Override
    public void use(Duration keepalive, Duration deadtime) {
        session.setTimings(keepalive, deadtime);
    }

    @Override
    public void stayAway() {
        session.suspend();
    }

    @Override
    public Incarnation newLife() throws IOException {
        session.rejoin(incarnations.next());
        return session.incarnation();
    }

    @Override
    public void close() {
        session.close();
    }
}
