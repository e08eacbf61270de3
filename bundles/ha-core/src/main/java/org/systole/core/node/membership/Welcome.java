package org.systole.core.node.membership;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.api.text.FileText;
import org.systole.cib.change.NodesChange;
import org.systole.cib.change.NodesChange.Replace;
import org.systole.core.command.Invitations;
import org.systole.core.joining.Reception;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.settings.NodeLines;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.NodeSettings.Transport;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.UnrecordedActivity;
import org.systole.core.transport.Ports;
import org.systole.support.InputLimit;

/** What one invited machine is told and given, and what the cluster is asked for it. */
final class Welcome implements Reception.Household {
    private static final Logger log = LoggerFactory.getLogger(Welcome.class);
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String USER = "root";
    private static final String CLIENT = "systole join";

    private final NodeSettings settings;
    private final Supplier<NodeSnapshot> now;
    private final BiFunction<Verb, Duration, CompletableFuture<Answer>> submit;
    private final Supplier<List<String>> voterAddresses;
    private final Optional<Replace> place;
    private final Invitations invitations;

    /** @param place whose place the machine is to take */
    Welcome(
            NodeSettings settings,
            Supplier<NodeSnapshot> now,
            BiFunction<Verb, Duration, CompletableFuture<Answer>> submit,
            Supplier<List<String>> voterAddresses,
            Optional<Replace> place,
            Invitations invitations) {
        this.invitations = invitations;
        this.settings = settings;
        this.now = now;
        this.submit = submit;
        this.voterAddresses = voterAddresses;
        this.place = place;
    }

    @Override
    public Optional<String> objection(NodeId name, int level) {
        ClusterState state = now.get().state();
        NodeRecord record = state.nodes().get(name);
        if (place.filter(p -> !p.next().equals(name)).isPresent()) {
            return Optional.of("this invitation is for " + place.get().next() + ", as a replacement for "
                    + place.get().old() + ", but this machine is named " + name + "; rename it, or specify --node "
                    + place.get().next());
        }
        boolean itself = place.filter(p -> p.old().equals(name)).isPresent();
        if (UnrecordedActivity.isReportDue(state, name)) {
            return Optional.of("the worker " + name + " may still be running resources. If that machine is off or has"
                    + " rebooted, first run on a voter: systole fence confirm " + name);
        }
        boolean replacesWorker = state.isWorker(name)
                && (record.isDownAndIdle() || record.incarnation().isEmpty());
        if (record != null && !record.isAwaited() && !itself && !replacesWorker) {
            return Optional.of("the cluster already has a node " + name
                    + "; to replace it with this machine, run 'systole replace " + name
                    + "' on another node; otherwise choose another name with --node");
        }
        return level < state.level()
                ? Optional.of("its version of Systole is older than the cluster's; install the same version")
                : Optional.empty();
    }

    @Override
    public List<String> haCf(NodeId name, List<String> addresses) throws IOException {
        TreeSet<NodeId> all = new TreeSet<>(now.get().state().fullMembers());
        place.map(Replace::old).ifPresent(all::remove);
        all.add(name);
        return NodeLines.of(lines("ha.cf"), all, Map.of(name, addresses));
    }

    @Override
    public List<String> authKeys() throws IOException {
        byte[] plain = FileText.plain(InputLimit.SETTINGS.read(settings.base().resolve("authkeys")));
        return new String(plain, StandardCharsets.ISO_8859_1).lines().toList();
    }

    @Override
    public List<String> workerKey() throws Invitations.Refused {
        return invitations.workerKey();
    }

    private List<String> lines(String name) throws IOException {
        Path file = settings.base().resolve(name);
        return FileText.lines(InputLimit.SETTINGS.read(file));
    }

    @Override
    public List<Integer> ports() {
        int port = settings.transport().port();
        return settings.transport() instanceof Transport.Unicast
                ? List.of(port, port + Ports.BESIDE)
                : List.of(port + Ports.BESIDE);
    }

    @Override
    public Optional<String> add(NodeId name, List<String> addresses, boolean witness) {
        ClusterState state = now.get().state();
        Optional<NodeId> regular = place.map(Replace::old)
                .filter(old -> state.nodes().containsKey(old)
                        && !state.roll().witnesses().contains(old));
        if (witness && regular.isPresent()) {
            return Optional.of("this invitation replaces " + regular.get() + ", which is not a witness; first run on"
                    + " another node: systole witness " + regular.get());
        }
        boolean taken = state.node(name).isAwaited(); // who was cut off after that comes once more
        Verb verb = place.filter(p -> !taken || state.nodes().containsKey(p.old()))
                .<Verb>map(p -> new Verb.ChangeNodes(new Replace(p.old(), name, addresses, false), USER, CLIENT))
                .orElseGet(() -> new Verb.AddNode(name, addresses, witness, USER, CLIENT));
        return request(verb);
    }

    @Override
    public Optional<String> addWorker(NodeId name) {
        return request(new Verb.ChangeNodes(new NodesChange.AddWorkers(List.of(name), false), USER, CLIENT));
    }

    @Override
    public List<String> workerHaCf() throws IOException {
        return Stream.concat(
                        Stream.of(
                                "# The same file suits all workers.",
                                "udpport " + settings.transport().port(),
                                "voters " + String.join(" ", voterAddresses.get())),
                        lines("ha.cf").stream()
                                .filter(line -> line.matches("(?i)\\s*(keepalive|deadtime|initdead)\\s.*")))
                .toList();
    }

    private Optional<String> request(Verb verb) {
        Answer answer = submit.apply(verb, PATIENCE).join();
        if (answer instanceof Answer.Done done) {
            log.info("{}", done.sentence());
            return Optional.empty();
        }
        return Optional.of(
                answer instanceof Answer.Refused refused
                        ? refused.sentence()
                        : ((Answer.Unknown) answer).sentence() + "; invite it again");
    }
}
