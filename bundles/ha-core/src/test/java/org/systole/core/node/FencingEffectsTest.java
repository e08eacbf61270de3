package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.core.controller.NodeController;
import org.systole.core.controller.event.ControllerSettings;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.controller.event.TakeoverStep;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.fencing.FencingWorker;
import org.systole.core.model.Incarnation;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.registry.Offers;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.operation.IntentId;

class FencingEffectsTest implements FencingEffects.PairLink {
    private static final NodeId SELF = new NodeId("node1");
    private static final FencingOrder ORDER = new FencingOrder(
            new NodeId("node2"),
            Optional.empty(),
            "reboot",
            List.of("pdu"),
            SELF,
            new Incarnation("uuid", "boot", 1),
            1000,
            "a test",
            "tester",
            100);

    private final FencingWorker worker = new FencingWorker(new Offers<>("Fencing driver", FencingDriver.TYPE));
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final NodeController controller = new NodeController(
            ControllerSettings.of(SELF, List.of(SELF, ORDER.target()), Duration.ofSeconds(30)),
            new PolicyBrain(),
            ORDER.executorLife());
    private final FencingEffects effects = new FencingEffects(
            worker, this, () -> NodeSnapshot.of(SELF, controller), events::add, (least, bound) -> least);

    private CompletableFuture<Optional<String>> written = CompletableFuture.completedFuture(Optional.empty());

    @Override
    public boolean hasLeft() {
        return true;
    }

    @Override
    public CompletableFuture<Optional<String>> proveWrite() {
        return written;
    }

    @Override
    public Optional<String> becomeSoleVoter(TakeoverStep.BecomeSoleVoter step) {
        throw new IllegalStateException("the disk is full");
    }

    @AfterEach
    void close() {
        worker.close();
    }

    @Test
    void anAttemptWithADeviceThatIsNotConfiguredFailsAndIsFinished() {
        Fencing attempt = new Fencing(new IntentId(1, 7), ORDER, Fencing.Outcome.PENDING, "", 0);
        effects.fence(new Effect.Fence(attempt, false));
        assertThat(((Event.FencingEnded) events.remove()).outcome()).isEqualTo(Fencing.Outcome.FAILED);
        assertThat(events).containsExactly(new Event.FencingFinished(attempt.id()));
    }

    @Test
    void aNodeThatHasLeftDoesNotSwitchItsPeerOff() throws InterruptedException {
        assertThat(refusal(new TakeoverStep.PowerOff(ORDER))).contains("has left the cluster");
    }

    @Test
    void aNodeThatCannotWriteDoesNotSwitchItsPeerOff() throws InterruptedException {
        written = CompletableFuture.completedFuture(Optional.of("Read-only file system"));
        assertThat(refusal(new TakeoverStep.PowerOff(ORDER))).isEqualTo("Read-only file system");
        assertThat(refusal(new TakeoverStep.CheckDevices(ORDER))).isEqualTo("Read-only file system");
    }

    @Test
    void anExceptionInATakeoverIsReportedAsItsResult() throws InterruptedException {
        Entry.Voters entry = new Entry.Voters(1, new TreeSet<>(List.of(SELF)), 100);
        assertThat(refusal(new TakeoverStep.BecomeSoleVoter(entry, 1, false))).contains("the disk is full");
    }

    private String refusal(TakeoverStep step) throws InterruptedException {
        effects.takeOver(new Effect.TakeOver(1, step));
        Event.Submission result = ((Event.Submitted) events.poll(60, TimeUnit.SECONDS)).submission();
        assertThat(result.how()).isEqualTo(How.REFUSED);
        return result.text();
    }
}
