package org.systole.core.transport.protocol;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.MergeView;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.util.Digest;
import org.jgroups.util.MergeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.model.Votes;

/**
 * JGroups' membership protocol, with merges that keep the majority together. JGroups leaves a member out of a merged
 * view if it does not respond within half the merge timeout. A returning node could so get healthy members fenced,
 * regardless of {@code deadtime}. Here the node that leads such a merge cancels it, and the next round retries it.
 */
public final class GuardedGms extends GMS {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedGms.class);

    private record MergeRequest(GmsHeader header, Message message) {}

    private final MergeRetries retries = new MergeRetries();
    private volatile MergeRequest lastMergeRequest;
    private volatile List<View> reportedViews = List.of();
    private volatile int nodes;
    private volatile long silenceMillis;

    public GuardedGms(int nodes, Timings timings) {
        setId(ClassConfigurator.getProtocolId(GMS.class)); // the wire format is unchanged
        nodes(nodes);
        use(timings);
    }

    public void nodes(int count) {
        nodes = count;
    }

    public void use(Timings timings) {
        silenceMillis = timings.silence();
        setViewAckCollectionTimeout(timings.viewAck());
    }

    @Override
    public Object up(Event event) {
        if (event.getType() == Event.MERGE && !merger.isMergeTaskRunning()) {
            Map<Address, View> views = event.getArg();
            reportedViews = views.values().stream().toList();
        }
        return super.up(event);
    }

    @Override
    protected Object handle(GmsHeader header, Message message) {
        View current = view();
        if (header.getType() == GmsHeader.MERGE_REQ) {
            lastMergeRequest = new MergeRequest(header, message);
        } else if (header.getType() == GmsHeader.GET_DIGEST_REQ
                && current != null
                && current.getCoord().equals(message.getSrc())) {
            return joinMergeOfCoordinator(header, message);
        }
        return super.handle(header, message);
    }

    /**
     * JGroups announces the end of a failed merge only to coordinators. Their members would ignore the next merge for
     * seconds, and be left out of it.
     *
     * <p>A node with an outdated view must also respond to the leader of the merge. That request usually arrives first,
     * and JGroups discards it while the previous merge is pending. Unless it is handled here, the node misses this
     * merge, which is then pending when the next one begins, and so on indefinitely.
     */
    private Object joinMergeOfCoordinator(GmsHeader header, Message digestRequest) {
        MergeId pending = merger.getMergeId();
        if (pending == null || pending.equals(header.getMergeId())) {
            return super.handle(header, digestRequest);
        }
        merger.handleMergeCancelled(pending);
        super.handle(header, digestRequest);
        MergeRequest request = lastMergeRequest;
        return request != null && request.header().getMergeId().equals(header.getMergeId())
                ? super.handle(request.header(), request.message())
                : null;
    }

    /** JGroups ends a merge only on the members of the merged view. The others would ignore the next one. */
    @Override
    public void installView(View next, Digest digest) {
        super.installView(next, digest);
        if (next instanceof MergeView && !next.containsMember(local_addr) && !merger.isMergeTaskRunning()) {
            LOG.info("{} was left out of a merge of views, and waits for the next", MemberAddress.nameOf(local_addr));
            cancelMerge();
        }
    }

    /** Called on the node that leads a merge, with the members that responded. An empty result cancels the merge. */
    @Override
    protected List<Address> computeNewMembership(Collection<Collection<Address>> subviews) {
        List<Address> merged = super.computeNewMembership(subviews);
        List<Address> majority = newestMajority();
        if (majority.stream().noneMatch(merged::contains)) {
            return merged;
        }
        List<Address> missing = majority.stream()
                .filter(member -> !merged.contains(member) && !suspected_mbrs.contains(member))
                .toList();
        List<Address> awaited = retries.record(missing, 1 + silenceMillis / (getMergeTimeout() / 2));
        if (awaited.isEmpty()) {
            return merged;
        }
        LOG.info(
                "{} retries a merge of views, because {} did not respond in time",
                MemberAddress.nameOf(local_addr),
                awaited.stream().map(MemberAddress::nameOf).toList());
        return new ArrayList<>(); // JGroups modifies it
    }

    /** The members of the newest known view that has most nodes of ha.cf, voters or not; empty if there is none. */
    private List<Address> newestMajority() {
        return Stream.concat(Stream.of(view()), reportedViews.stream())
                .filter(Objects::nonNull)
                .filter(candidate -> Votes.isMajority(candidate.size(), nodes))
                .max(Comparator.comparingLong(candidate -> candidate.getViewId().getId()))
                .map(View::getMembers)
                .orElse(List.of());
    }
}
