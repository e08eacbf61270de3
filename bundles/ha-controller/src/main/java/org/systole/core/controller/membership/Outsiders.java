package org.systole.core.controller.membership;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.change.NodesChange;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.WaitList;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Outsider;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;

/** Evaluates the {@link Outsider}s that this voter hears: unregistered workers, and second machines of one name. */
public final class Outsiders {
    /** A refused machine tries again within this time for as long as it runs. */
    private static final long FORGET_MILLIS = 30_000;

    private static final long RETRY_MILLIS = 1000;

    private final Knowledge known;
    /** Kept until the name is registered, because a worker that falls silent still runs its resources. */
    private final SortedMap<NodeId, List<ResourceId>> unregistered = new TreeMap<>();
    /** By name and machine. */
    private final SortedMap<String, Sighting> sightings = new TreeMap<>();

    /** The second machines that may be running resources, by name and machine. One of them may be the real node. */
    private final SortedMap<String, Report> active = new TreeMap<>();

    private final UnrecordedBoots boots;
    private long nextSubmission = Long.MIN_VALUE;

    /**
     * A machine that was heard while another one was the member.
     *
     * @param confirmed whether the member has shown a sign of life since, so that it was not merely replaced
     */
    private record Sighting(Outsider outsider, Incarnation member, long first, long last, boolean confirmed) {}

    private record Report(Outsider outsider, long last) {}

    public Outsiders(Knowledge known) {
        this.known = known;
        this.boots = new UnrecordedBoots(known);
    }

    public void heard(Outsider outsider) {
        NodeId node = outsider.node();
        if (!outsider.boot().isEmpty()) {
            boots.heard(outsider);
            return;
        }
        if (!known.state.nodes().containsKey(node)) {
            if (outsider.resources().isEmpty()) {
                unregistered.remove(node);
            } else if (known.state.seeded()) {
                unregistered.put(node, outsider.resources());
            }
            return;
        }
        String key = node + " " + outsider.machine();
        Sighting before = sightings.get(key);
        Incarnation member = known.view.members().get(node);
        long now = known.nowMillis;
        if (active.containsKey(key) || !outsider.resources().isEmpty()) {
            active.put(key, new Report(outsider, now));
        }
        if (before != null && (before.confirmed() || before.member().equals(member))) {
            // A member that has failed leaves the view within one and a half times deadtime.
            boolean outlasted =
                    now - before.first() >= 2 * known.me().deadtime().toMillis();
            sightings.put(
                    key, new Sighting(outsider, before.member(), before.first(), now, before.confirmed() || outlasted));
        } else if (member != null
                && !member.uuid().equals(outsider.machine())
                && known.state.node(node).isLiving(member)) {
            sightings.put(key, new Sighting(outsider, member, now, now, false));
        }
    }

    /** After a pause, the view is too old to show that a member is alive. */
    public void paused() {
        sightings.values().removeIf(sighting -> !sighting.confirmed());
    }

    public void decide() {
        sightings
                .values()
                .removeIf(sighting -> known.nowMillis - sighting.last() > FORGET_MILLIS
                        || isMember(sighting.outsider())
                        || isMemberRejected(sighting));
        sightings.replaceAll(
                (key, sighting) -> record(sighting).drained(sighting.member()) || hasOutlastedReport(sighting)
                        ? new Sighting(sighting.outsider(), sighting.member(), sighting.first(), sighting.last(), true)
                        : sighting);
        if (known.quorate() && known.nowMillis >= nextSubmission) {
            sightings.values().stream().filter(this::awaitsLog).findFirst().ifPresent(this::submit);
        }
        active.values().removeIf(this::isOver);
        boots.forget(known.nowMillis - FORGET_MILLIS);
        unregistered.keySet().removeIf(this::isAccountedFor);
    }

    /** A second machine that runs resources is recorded even if it has fallen silent, so that they stay blocked. */
    private boolean hasOutlastedReport(Sighting sighting) {
        return !sighting.outsider().resources().isEmpty()
                && sighting.member()
                        .equals(known.view.members().get(sighting.outsider().node()))
                && known.nowMillis - sighting.first()
                        >= 2 * known.me().deadtime().toMillis();
    }

    private boolean isOver(Report report) {
        NodeId node = report.outsider().node();
        if (isMember(report.outsider())) {
            return isAccountedFor(node);
        }
        boolean silent = known.nowMillis - report.last() > FORGET_MILLIS;
        return report.outsider().resources().isEmpty()
                || (silent && !DuplicateMachines.isUnresolved(known.state, node));
    }

    private NodeRecord record(Sighting sighting) {
        return known.state.node(sighting.outsider().node());
    }

    private boolean isMember(Outsider outsider) {
        NodeRecord record = known.state.node(outsider.node());
        return record.life() != Life.DOWN
                && record.incarnation()
                        .filter(recorded -> recorded.uuid().equals(outsider.machine()))
                        .isPresent();
    }

    private boolean isMemberRejected(Sighting sighting) {
        return DuplicateMachines.isListed(
                known.state, sighting.outsider().node(), sighting.member().uuid());
    }

    private boolean isAccountedFor(NodeId worker) {
        NodeRecord record = known.state.node(worker);
        return record.life() == Life.DOWN || !record.agents().isEmpty();
    }

    private boolean awaitsLog(Sighting sighting) {
        Outsider outsider = sighting.outsider();
        return sighting.confirmed()
                && !DuplicateMachines.isListed(known.state, outsider.node(), outsider.machine())
                && record(sighting)
                        .incarnation()
                        .filter(sighting.member()::sameBoot)
                        .isPresent();
    }

    private void submit(Sighting sighting) {
        Outsider outsider = sighting.outsider();
        nextSubmission = known.nowMillis + RETRY_MILLIS;
        NodesChange change = new NodesChange.AddDuplicate(outsider.node(), outsider.machine(), outsider.address());
        known.submit(new Entry.ChangeNodes(change, "", "systole node", known.at()), result -> {});
    }

    /** Whether the machine must not join under this name. */
    public boolean refuses(NodeId node, Incarnation incarnation) {
        Sighting sighting = sightings.get(node + " " + incarnation.uuid());
        return (sighting != null && awaitsLog(sighting))
                || boots.displaces(node, incarnation)
                || DuplicateMachines.refusal(known.state, node, incarnation.uuid())
                        .isPresent();
    }

    public void addStartWaits(WaitList waits) {
        unregistered.forEach((worker, resources) -> addWait(
                waits,
                worker,
                resources,
                "the worker " + worker + " is not a member",
                "Register it: systole worker add " + worker));
        boots.displaced()
                .forEach(outsider -> addWait(
                        waits,
                        outsider.node(),
                        outsider.resources(),
                        "the machine at " + outsider.address() + " has the identifiers of " + outsider.node()
                                + ", and is not the one that has joined",
                        "They may already run twice. Reboot that machine or switch it off, and switch off whichever"
                                + " of the two is the copy."));
        for (Report report : active.values()) {
            Outsider outsider = report.outsider();
            NodeId node = outsider.node();
            String machine = DuplicateMachines.describe(outsider.machine(), outsider.address());
            String remedy = "If it is the real " + node
                    + ", drain the member and run 'systole identify'. Otherwise stop Systole on it.";
            addWait(waits, node, outsider.resources(), "the machine " + machine + " is not the member " + node, remedy);
        }
    }

    private void addWait(WaitList waits, NodeId node, List<ResourceId> resources, String who, String remedy) {
        String names = resources.stream().map(ResourceId::value).collect(Collectors.joining(", "));
        waits.addUnrecorded(
                node, resources, who + ", but may be running " + names + ", which cannot start elsewhere", remedy);
    }

    public List<Problem> problems() {
        return sightings.values().stream()
                .filter(Sighting::confirmed)
                .map(Sighting::outsider)
                .filter(outsider -> !DuplicateMachines.isUnresolved(known.state, outsider.node()))
                .map(outsider -> ProblemCode.DUPLICATE_NAME
                        .of(
                                outsider.node(),
                                "the machine " + DuplicateMachines.describe(outsider.machine(), outsider.address())
                                        + " also runs under the name " + outsider.node())
                        .withRemedy("Rename that machine, or stop Systole on it."))
                .toList();
    }
}
