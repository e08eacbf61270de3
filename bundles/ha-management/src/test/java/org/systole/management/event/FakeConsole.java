package org.systole.management.event;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.systole.core.console.ClusterView;
import org.systole.core.console.ClusterView.FencingView;
import org.systole.core.console.ClusterView.NodeView;
import org.systole.core.console.ClusterView.PlanView;
import org.systole.core.console.ClusterView.ResourceView;
import org.systole.core.console.Console;
import org.systole.core.model.ClusterHealth;
import org.systole.core.model.EventJournal;
import org.systole.core.model.EventType;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.Votes;

/** A console with a view that tests set, and a record of the commands run. */
public final class FakeConsole implements Console {
    public static final EventJournal JOURNAL = EventJournal.beginningAt(1_800_000_000_000L, true);

    private final List<Call> calls = Collections.synchronizedList(new ArrayList<>());
    private volatile ClusterView view = view(List.of(node("node1", "online"), node("node2", "online")), List.of());
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile Runnable duringRead = () -> {};
    private volatile Reply next = new Reply(0, "done\n", "");

    public static NodeView node(String name, String state) {
        return node(name, state, false);
    }

    public static NodeView node(String name, String state, boolean drained) {
        boolean online = state.equals("online") || state.equals("standby");
        return new NodeView(
                name,
                name.replaceAll("\\D", ""),
                state,
                online,
                state.equals("standby"),
                false,
                state.startsWith("UNCLEAN"),
                false,
                name.equals("node1"),
                online,
                drained,
                List.of(),
                new TreeMap<>(),
                List.of("ocf:heartbeat:IPaddr"));
    }

    public static ResourceView resource(String id, String kind, String role, String... nodes) {
        return new ResourceView(
                id,
                kind,
                "",
                kind.equals("primitive") ? "ocf:heartbeat:IPaddr" : "",
                role,
                List.of(nodes),
                true,
                false,
                role.equals("FAILED"),
                false,
                "",
                0,
                List.of());
    }

    public static ClusterView view(List<NodeView> nodes, List<ResourceView> resources) {
        return view(nodes, resources, List.of(), true, "0.1.0");
    }

    public static ClusterView view(
            List<NodeView> nodes,
            List<ResourceView> resources,
            List<FencingView> fencing,
            boolean quorate,
            String configuration) {
        return new ClusterView(
                "pvfs",
                "node1",
                System.currentTimeMillis(),
                "0.1.0",
                configuration,
                "ana cibadmin",
                "node1",
                7,
                quorate,
                false,
                nodes,
                resources,
                fencing,
                List.of(),
                new PlanView(true, List.of(), List.of(), List.of()),
                new ClusterHealth(quorate ? List.of() : List.of(ProblemCode.NO_QUORUM.of("", "no quorum")), List.of()),
                new Votes((int) nodes.stream().filter(NodeView::present).count(), nodes.size()),
                JOURNAL);
    }

    /** The journal stays as it is. */
    public FakeConsole show(ClusterView other) {
        view = with(other, view.events(), other.health());
        listeners.forEach(Runnable::run);
        return this;
    }

    /** Shows node2 in this state, with the event that the cluster would record. */
    public void showNode2(String state) {
        EventType type = state.equals("online") ? EventType.NODE_ONLINE : EventType.NODE_LOST;
        ClusterView next = view(List.of(node("node1", "online"), node("node2", state)), List.of());
        EventJournal.Event event = new EventJournal.Event(1, type, "node2", "", "node2 is " + state + ".");
        view = with(next, view.events().with(List.of(event)), next.health());
        listeners.forEach(Runnable::run);
    }

    static ClusterView with(ClusterView view, EventJournal events, ClusterHealth health) {
        return new ClusterView(
                view.cluster(),
                view.node(),
                view.taken(),
                view.version(),
                view.configuration(),
                view.changedBy(),
                view.coordinator(),
                view.term(),
                view.quorate(),
                view.maintenance(),
                view.nodes(),
                view.resources(),
                view.fencing(),
                view.failures(),
                view.plan(),
                health,
                view.votes(),
                events);
    }

    public FakeConsole answering(int code, String output, String errors) {
        next = new Reply(code, output, errors);
        return this;
    }

    public List<Call> calls() {
        return List.copyOf(calls);
    }

    public void duringRead(Runnable action) {
        duringRead = action;
    }

    @Override
    public AutoCloseable onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public ClusterView view() {
        duringRead.run();
        return view;
    }

    @Override
    public Reply run(Call call) {
        calls.add(call);
        return next;
    }
}
