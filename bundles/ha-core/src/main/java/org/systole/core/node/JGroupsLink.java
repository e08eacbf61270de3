package org.systole.core.node;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.membership.IncarnationSource;
import org.systole.core.membership.Membership;
import org.systole.core.membership.Passport;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Outsider;
import org.systole.core.model.Position;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.rpc.ClusterLink;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.sync.KeyRounds;
import org.systole.core.replication.ClusterNode;
import org.systole.core.replication.ReplicatedLog;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.transport.LostNetwork;
import org.systole.core.transport.Messenger;
import org.systole.core.transport.protocol.BrokenLink;
import org.systole.core.worker.RequestFilter;
import org.systole.core.worker.WorkerGateway;

/** The link over JGroups and the log on this node's disk. */
final class JGroupsLink implements ClusterLink {
    private final NodeId self;
    private final IncarnationSource lives;
    private final ClusterNode node;
    private final KeyRounds keys;
    private final WorkerGateway workers;
    private Incarnation incarnation;

    private JGroupsLink(
            NodeSettings settings, IncarnationSource lives, ClusterNode node, KeyRounds keys, Incarnation incarnation) {
        this.self = settings.self();
        this.workers = new WorkerGateway(
                settings, node.membership(), node.messenger(), node.log()::leadership, keys::used, node.outsiders());
        workers.onOlderPeer(node.olderPeers()::heard);
        keys.waitFor(workers::workersWithoutAnyOf);
        this.lives = lives;
        this.node = node;
        this.keys = keys;
        this.incarnation = incarnation;
    }

    /**
     * Begins a life of the node and opens its log; joins nothing before the log is started.
     *
     * @throws IOException if the node's directory cannot be used, or the log on disk is damaged
     */
    static JGroupsLink open(NodeSettings settings) throws IOException {
        IncarnationSource lives = new IncarnationSource(settings.base().resolve("var"));
        lives.claim(settings.self());
        Incarnation first = lives.next();
        ClusterNode node = ClusterNode.open(settings, first);
        KeyRounds keys = new KeyRounds(
                settings.self(),
                settings.base().resolve("authkeys"),
                settings.keys(),
                node.messenger(),
                node.membership(),
                node::use);
        keys.start();
        return new JGroupsLink(settings, lives, node, keys, first);
    }

    @Override
    public Messenger messenger() {
        return workers;
    }

    @Override
    public Membership membership() {
        return workers.membership();
    }

    @Override
    public void committed(Position position, Optional<byte[]> entry, ClusterState state) {
        workers.applied(position, entry, state);
    }

    @Override
    public void onOutsider(Consumer<Outsider> listener) {
        node.outsiders().listen(listener);
    }

    @Override
    public List<String> voterAddresses() {
        return workers.exchangePresence().join();
    }

    @Override
    public void filterWorkersWith(RequestFilter filter) {
        workers.filterWith(filter);
    }

    @Override
    public void submitWith(Consumer<Entry> submitter) {
        workers.submitWith(submitter);
    }

    @Override
    public Optional<KeyRing> keys() {
        return Optional.of(keys.issued());
    }

    @Override
    public ReplicatedLog log() {
        return node.log();
    }

    @Override
    public synchronized Incarnation incarnation() {
        return incarnation;
    }

    @Override
    public List<LostNetwork> lostNetworks() {
        return workers.lostNetworks(node.lostNetworks());
    }

    @Override
    public boolean hasFirstNetwork() {
        return node.hasFirstNetwork();
    }

    @Override
    public void applied(ClusterState state) {
        state.node(self).incarnation().ifPresent(recorded -> lives.recorded(recorded.counter()));
        node.outsiders().applied(state);
        node.applied(state);
        node.useRecorded(member -> state.node(member).incarnation());
        node.show(() -> Passport.of(state));
    }

    @Override
    public void belonging(Collection<NodeId> nodes) {
        node.belonging(nodes);
    }

    @Override
    public void use(Duration keepalive, Duration deadtime) {
        node.use(keepalive, deadtime);
        workers.setDeadtime(deadtime);
    }

    @Override
    public void outlive(Collection<NodeId> left) throws IOException {
        node.outlive(left);
    }

    @Override
    public Optional<String> takeOver(byte[] entry, long view, boolean giveUpPeerLog) {
        return node.takeOver(entry, view, giveUpPeerLog);
    }

    @Override
    public void register(NodeServices services) {
        ClusterLink.super.register(services);
        services.onRequest(Dispatch.KEYS, (from, report) -> keys.answer(report));
        services.reportProblems(ProblemCode.SETTINGS, keys::problems);
        services.reportProblems(ProblemCode.NETWORK, this::networkProblems);
        services.reportProblems(ProblemCode.DISK, this::reserveProblems);
        services.reportProblems(this::clusterProblems);
    }

    private List<String> reserveProblems() {
        return node.hasCompleteReserve()
                ? List.of()
                : List.of(
                        "the Raft log in var/raft cannot reserve all the space that it needs on a full disk; free some"
                                + " space, or the node leaves the cluster when the log outgrows its reserve");
    }

    private List<String> networkProblems() {
        return Stream.of(
                        lostNetworks().stream().map(LostNetwork::sentence),
                        node.brokenLinks().stream().map(BrokenLink::message),
                        node.narrowNetworks().stream(),
                        node.portProblems().stream(),
                        workers.problems().stream(),
                        node.olderPeers().refusal().stream())
                .flatMap(all -> all)
                .toList();
    }

    private List<Problem> clusterProblems() {
        return Stream.of(
                        node.stalledMembers().stream()
                                .map(name -> ProblemCode.NODE_STALLED.of(
                                        "",
                                        "a write to the Raft log on " + name
                                                + " has not finished for several seconds; check the disk of its var/raft,"
                                                + " and its network")),
                        node.restoredMembers().stream()
                                .map(name -> ProblemCode.NODE_OFFLINE.of(
                                        "",
                                        name + " was restored from a backup or snapshot and may lack changes, so"
                                                + " its vote does not count. Start the other nodes; if they are lost, stop "
                                                + name + " as well and run 'systole give-up'")),
                        workers.refusedCopies().stream(),
                        keys.shortKeyWarning().stream().map(cause -> ProblemCode.SETTINGS.of("authkeys", cause)))
                .flatMap(all -> all)
                .toList();
    }

    @Override
    public void stayAway() {
        node.stayAway();
    }

    @Override
    public synchronized Incarnation newLife() throws IOException {
        incarnation = lives.next();
        node.rejoin(incarnation);
        return incarnation;
    }

    @Override
    public void close() {
        workers.close();
        keys.close();
        node.close();
    }
}
