package org.systole.simulator.cluster;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.controller.DryRun;
import org.systole.core.controller.Event;
import org.systole.core.model.Problem;
import org.systole.core.node.rpc.LeaderRequests;
import org.systole.core.node.snapshot.ClusterTime;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.node.snapshot.SnapshotCache;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;

/** What the commands see of one process. A request blocks its caller while virtual time advances. */
public final class SimulatedAccess implements ClusterAccess {
    private final SimulatedCluster cluster;
    private final NodeProcess process;
    private final SnapshotCache snapshots;
    private final SortedMap<Long, Consumer<Answer>> questions = new TreeMap<>();
    private final SortedMap<String, Optional<String>> unwritten = new TreeMap<>();
    private long tickets;

    SimulatedAccess(SimulatedCluster cluster, NodeProcess process) {
        this.cluster = cluster;
        this.process = process;
        this.snapshots = new SnapshotCache(this::reportedProblems, () -> cluster.agenda.now() * 1_000_000);
    }

    private List<Problem> reportedProblems(NodeSnapshot now) {
        return cluster.processes().stream()
                .filter(other -> !other.equals(process) && cluster.network.reaches(process.node(), other.node()))
                .flatMap(other -> other.controller().problems().stream())
                .toList();
    }

    private NodeSnapshot now() {
        return NodeSnapshot.of(process.node(), process.controller());
    }

    void applied(ClusterState state) {}

    void replied(long ticket, Answer answer) {
        Optional.ofNullable(questions.remove(ticket)).ifPresent(then -> process.after(1, () -> then.accept(answer)));
    }

    /** What an agent does with {@code crm_attribute}. */
    void setOwnAttribute(String name, Optional<String> value) {
        boolean sending = unwritten.containsKey(name);
        if (sending
                || !value.equals(Optional.ofNullable(process.controller()
                        .state()
                        .node(process.node())
                        .attributes()
                        .get(name)))) {
            unwritten.put(name, value);
            if (!sending) {
                writeAttribute(name);
            }
        }
    }

    private void writeAttribute(String name) {
        Optional<String> value = unwritten.get(name);
        ask(new Verb.SetTransientAttribute(process.node(), name, value, "agent"), Duration.ofSeconds(5))
                .thenAccept(answer -> {
                    if (!(answer instanceof Answer.Done && unwritten.remove(name, value))) {
                        process.after(200, () -> writeAttribute(name));
                    }
                });
    }

    private CompletableFuture<Answer> ask(Verb verb, Duration timeout) {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        process.after(timeout.toMillis(), () -> answer.complete(new Answer.Unknown("no response")));
        process.after(1, () -> send(verb, answer));
        return answer;
    }

    private void send(Verb verb, CompletableFuture<Answer> answer) {
        Optional<NodeProcess> leader = process.controller()
                .leadership()
                .leader()
                .filter(node -> cluster.network.reaches(process.node(), node))
                .flatMap(cluster::process);
        if (answer.isDone()) {
            return;
        }
        if (leader.isEmpty()) {
            process.after(200, () -> send(verb, answer));
            return;
        }
        SimulatedAccess other = leader.get().access();
        other.questions.put(++other.tickets, given -> {
            if (given instanceof Answer.Refused refused && refused.code() == LeaderRequests.NOT_NOW) {
                process.after(200, () -> send(verb, answer));
            } else {
                completeWhenShown(
                        answer, given, leader.get().controller().position().index());
            }
        });
        leader.get().tell(new Event.Asked(other.tickets, verb));
    }

    private void completeWhenShown(CompletableFuture<Answer> answer, Answer given, long index) {
        if (process.controller().position().index() >= index) {
            answer.complete(given);
        } else if (!answer.isDone()) {
            process.after(10, () -> completeWhenShown(answer, given, index));
        }
    }

    @Override
    public Snapshot snapshot() {
        return snapshots.current(now());
    }

    @Override
    public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        cluster.requests.add(verb);
        Verb sent = verb instanceof Verb.TakeAttribute take
                ? new Verb.SetTransientAttribute(take.node(), take.name(), take.value(), take.origin())
                : verb;
        CompletableFuture<Answer> answer = ask(sent, timeout);
        cluster.advanceUntil(timeout.toMillis() + 1, () -> answer.isDone() || !process.isAlive());
        answer.complete(new Answer.Unknown("the connection was closed"));
        return answer;
    }

    @Override
    public CompletableFuture<Answer> dryRun(Verb verb) {
        NodeSnapshot now = now();
        return CompletableFuture.completedFuture(
                now.quorate()
                        ? DryRun.refusal(verb, now.state(), now.view(), now.time())
                                .orElse(new Answer.Done(""))
                        : new Answer.Refused(ExitCode.NO_QUORUM.number(), "this node has no quorum"));
    }

    @Override
    public Clock clock() {
        return new ClusterTime(this::now);
    }

    @Override
    public Optional<String> describe(String agent) {
        return SimulatedAgent.describe(agent);
    }
}
