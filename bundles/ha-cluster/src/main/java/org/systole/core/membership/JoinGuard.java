package org.systole.core.membership;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.EmptyMessage;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.JoinRsp;
import org.jgroups.stack.IpAddress;
import org.jgroups.stack.Protocol;
import org.jgroups.util.MessageBatch;
import org.jgroups.util.Responses;
import org.jgroups.util.Util;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.model.Outsider;
import org.systole.core.model.Votes;
import org.systole.core.state.LogLevel;
import org.systole.core.transport.protocol.MemberAddress;
import org.systole.core.transport.protocol.Ticks;

/**
 * Lets only nodes of the node list into a view, and each name once. It stands directly below the view protocol and
 * intercepts requests to join and to merge. The refused node is told why, so that both sides log it. A member whose
 * version turns out to be too old is ignored and expelled.
 */
public final class JoinGuard extends Protocol {
    private static final Logger LOG = LoggerFactory.getLogger(JoinGuard.class);
    private static final short ID = 2402;
    private static final long REPORT_EVERY_NANOS = 60_000_000_000L;
    private static final int MOST_REPORTS = 256;

    static {
        ClassConfigurator.addProtocol(ID, JoinGuard.class);
        ClassConfigurator.add(Refusal.MAGIC, Refusal.class);
    }

    private static final short VIEWS = ClassConfigurator.getProtocolId(GMS.class);

    private final NodeId self;
    private final Supplier<Collection<NodeId>> nodes;
    private final Supplier<Passport> passport;
    private final Border border;
    private final Map<String, Long> reported = new LinkedHashMap<>();
    private Optional<Listening> listening = Optional.empty();
    private volatile View view;
    private final Ticks versionChecks = new Ticks(1000, this::hasOlderMember, this::expelOutdatedMembers);
    private volatile OutsiderWatch outsiders = new OutsiderWatch();

    private record Listening(OlderPeers peers, Duration time) {}

    /** @param nodes the names that may be members, as far as this node knows now */
    public JoinGuard(NodeId self, Supplier<Collection<NodeId>> nodes) {
        this(self, nodes, () -> Passport.WITHOUT_LOG);
    }

    /** @param passport this node's, as it is now */
    public JoinGuard(NodeId self, Supplier<Collection<NodeId>> nodes, Supplier<Passport> passport) {
        this.passport = passport;
        this.border = new Border(passport);
        this.self = self;
        this.nodes = nodes;
        setId(ID);
    }

    /** Its counterpart below discovery, which shows the passport and keeps other clusters out. */
    public Protocol border() {
        return border;
    }

    /** Keeps a node out whose Raft log has diverged from this node's. */
    public void compareLogsWith(LogComparison comparison) {
        border.compareLogsWith(comparison);
    }

    /** Reports second machines of one name to it, and refuses those that it refuses. */
    public void use(OutsiderWatch watch) {
        outsiders = watch;
    }

    /** Makes the channel listen for this long when it connects, and fail if it hears an older peer. */
    public void listenFirst(OlderPeers peers, Duration time) {
        border.onVersion(peers::shown);
        listening = Optional.of(new Listening(peers, time));
    }

    /** Whether the border keeps out the sender of this message. */
    public boolean isForeign(Message message) {
        return border.isForeign(message);
    }

    @Override
    public void start() {
        versionChecks.start(getTransport().getTimer());
    }

    @Override
    public void stop() {
        versionChecks.stop();
    }

    @Override
    public Object down(Event event) {
        if (event.getType() == Event.VIEW_CHANGE) {
            view = event.getArg();
            versionChecks.wake();
        } else if (event.getType() == Event.FIND_INITIAL_MBRS && listening.isPresent()) {
            return discoverWithoutOlderPeers(event, listening.get());
        }
        return down_prot.down(event);
    }

    /** Discovery makes every node show its passport. Until it returns, this node neither joins nor founds a view. */
    private Object discoverWithoutOlderPeers(Event discovery, Listening first) {
        listening = Optional.empty();
        Responses responses = (Responses) down_prot.down(discovery);
        responses.waitFor(discovery.<Long>getArg());
        responses.done();
        Optional<String> refusal;
        try {
            refusal = first.peers().listen(first.time());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            refusal = Optional.of(self + " is shutting down");
        }
        if (refusal.isPresent()) {
            throw new SecurityException(refusal.get()); // as JGroups reports a refused join
        }
        // Another node may have founded a view in the meantime.
        return first.time().isZero() ? responses : down_prot.down(discovery);
    }

    @Override
    public Object up(Event event) {
        if (event.getType() == Event.MERGE) {
            Map<Address, View> parts = event.getArg();
            Map<Address, View> allowed = new HashMap<>(parts);
            allowed.values().removeIf(part -> part != null && refuses(part.getMembers()));
            return allowed.size() < 2 ? null : up_prot.up(new Event(Event.MERGE, allowed));
        }
        return up_prot.up(event);
    }

    @Override
    public Object up(Message message) {
        return takes(message) ? null : up_prot.up(message);
    }

    @Override
    public void up(MessageBatch batch) {
        for (Iterator<Message> each = batch.iterator(); each.hasNext(); ) {
            if (takes(each.next())) {
                each.remove();
            }
        }
        if (!batch.isEmpty()) {
            up_prot.up(batch);
        }
    }

    /** Whether the message ends here. */
    private boolean takes(Message message) {
        Refusal refusal = message.getHeader(ID);
        if (refusal != null) {
            report(refusal.reason());
            return true;
        }
        GMS.GmsHeader header = message.getHeader(VIEWS);
        if (header == null) {
            return outdated(message.getSrc()).isPresent();
        }
        return switch (header.getType()) {
            case GMS.GmsHeader.JOIN_REQ, GMS.GmsHeader.JOIN_REQ_WITH_STATE_TRANSFER -> refusesJoin(header.getMember());
            case GMS.GmsHeader.MERGE_REQ -> refuses(List.of(message.getSrc()));
            default -> false;
        };
    }

    /**
     * Removes the members whose version is too old from the view. They were admitted before this node had created the
     * cluster, or had replayed its Raft log. Every member checks, because only the first that remains can act.
     */
    private void expelOutdatedMembers() {
        View present = view;
        if (present == null) {
            return;
        }
        for (Address member : present.getMembers()) {
            outdated(member).ifPresent(objection -> {
                report(objection);
                down_prot.down(new EmptyMessage(member).putHeader(ID, new Refusal(objection)));
                up_prot.up(new Event(Event.SUSPECT, List.of(member)));
            });
        }
    }

    private boolean hasOlderMember() {
        View present = view;
        return present != null && present.getMembers().stream().anyMatch(this::isOlder);
    }

    /** Only a passport that was shown counts against a member. */
    private boolean isOlder(Address member) {
        return border.shownBy(member)
                .filter(shown -> shown.knows() < LogLevel.NEWEST)
                .isPresent();
    }

    private Optional<String> outdated(Address member) {
        return Optional.ofNullable(member).filter(this::isOlder).flatMap(this::versionObjection);
    }

    private Optional<String> versionObjection(Address joiner) {
        return border.shownBy(joiner)
                .flatMap(shown -> passport.get().objectionTo(shown))
                .map(why -> self + " refuses " + MemberAddress.nameOf(joiner) + ": " + why);
    }

    private boolean refusesJoin(Address joiner) {
        Optional<String> objection = objection(joiner).or(() -> versionObjection(joiner));
        if (objection.isEmpty()) {
            return false;
        }
        report(objection.get());
        try {
            Message answer = new BytesMessage(joiner, Util.streamableToBuffer(new JoinRsp(objection.get())))
                    .putHeader(VIEWS, new GMS.GmsHeader(GMS.GmsHeader.JOIN_RSP));
            down_prot.down(answer);
        } catch (Exception e) {
            LOG.warn("SY-1109 Cannot notify {} that it was refused: {}", MemberAddress.nameOf(joiner), e.toString());
        }
        return true;
    }

    private boolean refuses(Collection<Address> members) {
        boolean refused = false;
        for (Address member : members) {
            View present = view;
            if (present != null && present.containsMember(member)) {
                continue;
            }
            Optional<String> objection =
                    versionObjection(member).or(() -> mayBeOutOfDate() ? Optional.empty() : objection(member));
            if (objection.isPresent()) {
                refused = true;
                report(objection.get());
                down_prot.down(new EmptyMessage(member).putHeader(ID, new Refusal(objection.get())));
            }
        }
        return refused;
    }

    /** Who was cut off without a majority has perhaps not heard of nodes that came meanwhile. */
    private boolean mayBeOutOfDate() {
        View present = view;
        Collection<NodeId> known = nodes.get();
        // The membership is below the log, so this counts the nodes of ha.cf and not the voters.
        return present != null
                && !Votes.isMajority(
                        present.getMembers().stream()
                                .flatMap(address -> MemberAddress.of(address).stream())
                                .filter(member -> known.contains(member.node()))
                                .count(),
                        known.size());
    }

    private Optional<String> objection(Address joiner) {
        Optional<MemberAddress> found = MemberAddress.of(joiner);
        if (found.isEmpty()) {
            return Optional.of(self + " refuses " + joiner + ": it is not a Systole node");
        }
        MemberAddress member = found.get();
        Collection<NodeId> known = nodes.get();
        if (!known.contains(member.node())) {
            return Optional.of(self + " refuses " + member.node() + ": this cluster's nodes are " + known
                    + ". Add it with 'systole invite' here and 'systole join' there, or correct its name");
        }
        String machine = member.incarnation().uuid();
        Optional<String> conflict = outsiders
                .refusal(member.node(), machine)
                .map(why -> self + " refuses " + member.node() + ": " + why)
                .or(() -> namesake(joiner, member).map(other -> sameName(member, other)));
        if (conflict.isPresent()) {
            Object physical = down_prot.down(new Event(Event.GET_PHYSICAL_ADDRESS, joiner));
            String address =
                    physical instanceof IpAddress ip ? ip.getIpAddress().getHostAddress() : "";
            outsiders.heard(new Outsider(member.node(), machine, address, List.of()));
        }
        return conflict;
    }

    private Optional<MemberAddress> namesake(Address joiner, MemberAddress member) {
        return Optional.ofNullable(view).stream()
                .flatMap(present -> present.getMembers().stream())
                .filter(address -> !address.equals(joiner))
                .flatMap(address -> MemberAddress.of(address).stream())
                .filter(other -> other.node().equals(member.node()))
                .findFirst();
    }

    private String sameName(MemberAddress joiner, MemberAddress present) {
        if (Objects.equals(joiner.incarnation().uuid(), present.incarnation().uuid())) {
            return self + " still sees a previous incarnation of " + joiner.node()
                    + "; it can join when that one has left. If this persists, two machines are running with clones"
                    + " of one disk: stop one";
        }
        return self + " refuses a second node named " + joiner.node()
                + ": a node with that name is already a member (uuid "
                + present.incarnation().uuid() + ", the new one "
                + joiner.incarnation().uuid() + "). Give every node its own name";
    }

    private void report(String refusal) {
        if (isNews(refusal, System.nanoTime())) {
            LOG.warn("SY-1110 {}", refusal);
        }
    }

    /** The same refusal is told once a minute; another one at once, also of the same node. */
    boolean isNews(String refusal, long nanos) {
        synchronized (reported) {
            Long before = reported.get(refusal);
            if (before != null && nanos - before < REPORT_EVERY_NANOS) {
                return false;
            }
            if (reported.size() >= MOST_REPORTS) {
                reported.clear();
            }
            reported.put(refusal, nanos);
            return true;
        }
    }
}
