package org.systole.core.controller.event;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.fencing.config.FencingDeviceCache;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.state.ClusterLayout;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.Roll;

/**
 * What the controller has been told so far, and the effects it has decided on in the present step. Owned by the
 * controller's thread; its parts read and write it in turn.
 */
public final class Knowledge {
    private static final ClusterState EMPTY = ClusterState.empty();

    public final ControllerSettings settings;
    public final Brain brain;
    public final ClusterClock clock;
    public final FencingAges fencingAges = new FencingAges(this);
    public Incarnation incarnation;
    public ClusterState state = EMPTY;
    public Position position = Position.NONE;
    public View view = new View(0, new TreeMap<>());
    public Leadership leadership = Leadership.NONE;
    public boolean logUsable = true;
    public boolean serviceNetworkUp = true;
    /** Monotonic time of the present event. */
    public long nowMillis;
    /** Wall time of the present event. */
    public long wallSeconds;

    private final List<Effect> effects = new ArrayList<>();
    private final Map<Long, TicketHolder> tickets = new TreeMap<>();
    private final FencingDeviceCache fencingDevices = new FencingDeviceCache();
    private FencingMethods fencingMethods = new FencingMethods(EMPTY);
    private final Set<List<Object>> unanswered = new LinkedHashSet<>();
    private long lastTicket;
    private long lastPlan;
    private View countedView;
    private Roll countedRoll;
    private Votes votes;
    private ClusterState layoutState;
    private ClusterLayout layout;

    /** Told what came of a submission. */
    public interface TicketHolder {
        void settled(Event.Submission submission);
    }

    public Knowledge(ControllerSettings settings, Brain brain, Incarnation incarnation) {
        this.settings = settings;
        this.brain = brain;
        this.clock = new ClusterClock(settings.self());
        this.incarnation = incarnation;
    }

    public NodeId self() {
        return settings.self();
    }

    public NodeRecord me() {
        return state.node(self());
    }

    /** The same object for as long as the devices and the attributes of the nodes are unchanged. */
    public FencingDevices fencingDevices() {
        return fencingDevices.of(state);
    }

    public FencingMethods fencingMethods() {
        fencingMethods = fencingMethods.at(state, fencingDevices());
        return fencingMethods;
    }

    /** Takes in what the clocks say. */
    public void followClocks() {
        clock.follow(
                nowMillis,
                wallSeconds,
                view.members().keySet(),
                layout().voters().size(),
                state.time());
    }

    /** Cluster time in seconds: never behind what the log has seen. */
    public long at() {
        followClocks();
        return clock.seconds();
    }

    public SortedSet<NodeId> present() {
        return new TreeSet<>(view.members().keySet());
    }

    @SuppressWarnings("ReferenceEquality")
    public // states are immutable
    ClusterLayout layout() {
        if (layoutState != state) {
            layoutState = state;
            layout = isWorker() ? state.layout() : new ClusterLayout(state, settings.voters());
        }
        return layout;
    }

    public boolean inMajority() {
        return logUsable && layout().isMajority(view.members()::containsKey);
    }

    /** Whether the view would have a majority also without these. */
    public boolean inMajorityWithout(Set<NodeId> members) {
        return layout().isMajority(node -> view.members().containsKey(node) && !members.contains(node));
    }

    public Votes votes() {
        if (countedView != view || countedRoll != state.roll()) {
            countedView = view;
            countedRoll = state.roll();
            votes = layout().votes(view.members().keySet());
        }
        return votes;
    }

    public boolean isWorker() {
        return state.isWorker(self());
    }

    /** A time that is made for five nodes, longer in proportion where there are more. */
    public long stretched(long millis) {
        return millis * Math.max(5, layout().voters().size()) / 5;
    }

    /** In a majority that follows a leader which proved itself in its term. */
    public boolean quorate() {
        return inMajority()
                && leadership.leader().isPresent()
                && view.members().containsKey(leadership.leader().get())
                && state.coordinatorTerm() == leadership.term()
                && state.seeded();
    }

    /** Whether all services of the cluster are to be left alone. */
    public boolean inMaintenance() {
        return state.options().maintenance();
    }

    /** Whether this node is the coordinator. It is none while the state has a level that only replay supports. */
    public boolean coordinating() {
        return hasProvedTerm() && !LogLevel.isLegacy(state);
    }

    /** Whether this node leads, and its barrier of this term has been applied. */
    public boolean hasProvedTerm() {
        return leadership.self()
                && state.coordinatorTerm() == leadership.term()
                && state.coordinator().filter(self()::equals).isPresent();
    }

    public void effect(Effect effect) {
        effects.add(effect);
    }

    public void info(String text) {
        effects.add(Effect.Say.info(text));
    }

    public void warn(String text) {
        effects.add(Effect.Say.warn(text));
    }

    public void submit(Entry entry, TicketHolder holder) {
        long ticket = ++lastTicket;
        tickets.put(ticket, holder);
        effects.add(new Effect.Submit(ticket, entry));
    }

    /** Submits the entry unless this proposer still awaits an answer on the subject, and returns whether it did. */
    public boolean submitOnce(Object proposer, Object subject, Entry entry, TicketHolder holder) {
        List<Object> key = List.of(proposer, subject);
        boolean first = unanswered.add(key);
        if (first) {
            submit(entry, answer -> {
                unanswered.remove(key);
                holder.settled(answer);
            });
        }
        return first;
    }

    public boolean submitOnce(Object proposer, Object subject, Entry entry) {
        return submitOnce(proposer, subject, entry, answer -> {});
    }

    /** Whether an entry of {@link #submitOnce} has no answer yet. */
    public boolean isUnanswered(Object proposer, Object subject) {
        return unanswered.contains(List.of(proposer, subject));
    }

    /** Unique in this process, so that a plan for an earlier coordinator is never taken for the awaited one. */
    public long nextPlanNumber() {
        return ++lastPlan;
    }

    public void execute(TakeoverStep step, TicketHolder holder) {
        long ticket = ++lastTicket;
        tickets.put(ticket, holder);
        effects.add(new Effect.TakeOver(ticket, step));
    }

    /** The other node of a cluster of two. */
    public NodeRecord peer() {
        return layout().peerOf(self());
    }

    public boolean seesPeer() {
        return view.members().containsKey(peer().node());
    }

    public void settled(long ticket, Event.Submission submission) {
        TicketHolder holder = tickets.remove(ticket);
        if (holder != null) {
            holder.settled(submission);
        }
    }

    public List<Effect> takeEffects() {
        List<Effect> taken = List.copyOf(effects);
        effects.clear();
        return taken;
    }
}
