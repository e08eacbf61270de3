package org.systole.core.transport.protocol;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.EmptyMessage;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.PhysicalAddress;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FailureDetection.HeartbeatHeader;
import org.jgroups.stack.Protocol;
import org.jgroups.util.ByteArray;
import org.jgroups.util.ByteArrayDataInputStream;
import org.jgroups.util.ByteArrayDataOutputStream;
import org.jgroups.util.MessageBatch;
import org.jgroups.util.TimeScheduler;
import org.jgroups.util.Tuple;
import org.jgroups.util.Util;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.transport.protocol.RelayLink.Limits;

/**
 * Relays messages between nodes whose direct link is broken, so that membership and the replicated log never see a
 * partial partition. It sends nothing while all links work. {@link RelayTable} makes the decisions.
 *
 * <p>A relayed message is also sent directly: the protocols above drop duplicates, and a wrong route then does no harm.
 */
public final class Relay extends Protocol {
    private static final Logger LOG = LoggerFactory.getLogger(Relay.class);
    private static final short ID = 2407;
    private static final short KEEPALIVE_ID = ClassConfigurator.getProtocolId(FD_ALL3.class);

    static {
        ClassConfigurator.addProtocol(ID, Relay.class);
    }

    private final NodeId self;
    private final long created = System.nanoTime();

    /** Guarded by itself. Nothing is sent while it is locked. */
    private final RelayTable table;

    private final Map<NodeId, Address> addresses = new ConcurrentHashMap<>();
    private final Map<Address, NodeId> byPhysicalAddress = new ConcurrentHashMap<>();
    private volatile SortedMap<NodeId, List<NodeId>> routes = new TreeMap<>();
    private volatile Set<NodeId> missing = Set.of();
    private volatile List<BrokenLink> broken = List.of();
    private volatile Predicate<Message> foreign = message -> false;
    private Future<?> ticks;

    public Relay(NodeId self, Collection<NodeId> nodes, Timings timings) {
        this.self = self;
        this.table = new RelayTable(self, nodes, Limits.of(timings));
        setId(ID);
    }

    private long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - created);
    }

    public void nodes(Collection<NodeId> nodes) {
        synchronized (table) {
            table.nodes(nodes);
        }
    }

    /** The members are in the order of the view. */
    public void members(Set<NodeId> members) {
        synchronized (table) {
            table.members(members, now());
        }
    }

    public synchronized void use(Timings timings) {
        synchronized (table) {
            table.use(Limits.of(timings), now());
        }
        if (ticks != null) {
            stop();
            start();
        }
    }

    /** Relayed messages do not pass the protocols below this one, so their filter is applied here. */
    public void dropIf(Predicate<Message> filter) {
        foreign = filter;
    }

    public List<BrokenLink> brokenLinks() {
        return broken;
    }

    public boolean isRelayed(Address member) {
        synchronized (table) {
            return name(member).filter(node -> table.isRelayed(node, now())).isPresent();
        }
    }

    private static Optional<NodeId> name(Address address) {
        return MemberAddress.of(address).map(MemberAddress::node);
    }

    @Override
    public synchronized void start() {
        long millis;
        synchronized (table) {
            millis = table.limits().tick();
        }
        TimeScheduler timer = getTransport().getTimer();
        Runnable twoTicks = () -> {
            if (!tick()) {
                var _ = timer.schedule(this::tick, millis, TimeUnit.MILLISECONDS, false);
            }
        };
        ticks = timer.scheduleWithFixedDelay(twoTicks, millis, 2 * millis, TimeUnit.MILLISECONDS, false);
    }

    @Override
    public synchronized void stop() {
        if (ticks != null) {
            ticks.cancel(false);
            ticks = null;
        }
    }

    /** Returns whether the next tick can be left out. */
    private boolean tick() {
        boolean calm;
        List<NodeId> helpers;
        List<BrokenLink> nowBroken;
        synchronized (table) {
            long now = now();
            table.tick(now);
            calm = table.isCalm();
            missing = table.missing();
            routes = table.routes();
            helpers = table.helpers(now);
            nowBroken = table.brokenLinks(now);
        }
        helpers.forEach(helper -> send(helper, new RelayFrame.Request(List.copyOf(missing))));
        routes.keySet().forEach(this::keepalive);
        report(nowBroken);
        return calm;
    }

    private void report(List<BrokenLink> now) {
        Set<NodeId> before = broken.stream().map(BrokenLink::peer).collect(Collectors.toSet());
        broken = now;
        for (BrokenLink link : now) {
            if (!before.remove(link.peer())) {
                LOG.warn("SY-1131 {}", link.message());
            }
        }
        before.forEach(peer -> LOG.info("messages between {} and {} are no longer relayed", self, peer));
    }

    /** Over the route, and directly to find out when the link works again. */
    private void keepalive(NodeId target) {
        List<NodeId> path = routes.get(target);
        if (path != null) {
            relay(path, serialize(keepaliveTo(null)));
            Optional.ofNullable(addresses.get(target)).ifPresent(to -> down_prot.down(keepaliveTo(to)));
        }
    }

    private Message keepaliveTo(Address to) {
        return new EmptyMessage(to)
                .setSrc(local_addr)
                .setFlag(Message.TransientFlag.DONT_BLOCK)
                .putHeader(KEEPALIVE_ID, new HeartbeatHeader());
    }

    @Override
    public Object down(Message message) {
        // First, because the protocols below complete the message with its source and the passport.
        Object result = down_prot.down(message);
        Address to = message.getDest();
        if (to == null) {
            relayToAll(message);
            return result;
        }
        NodeId target = name(to).orElseGet(() -> byPhysicalAddress.get(to));
        if (target != null) {
            synchronized (table) {
                table.sent(target, now());
            }
            Optional.ofNullable(routes.get(target)).ifPresent(path -> relay(path, serialize(message)));
        }
        return result;
    }

    private void relayToAll(Message message) {
        SortedMap<NodeId, List<NodeId>> all = routes;
        if (!all.isEmpty()) {
            ByteBuffer payload = serialize(message);
            all.values().forEach(path -> relay(path, payload));
        }
    }

    /** The origin's physical address comes first, as discovery addresses nodes by it. */
    private ByteBuffer serialize(Message message) {
        ByteArrayDataOutputStream out = new ByteArrayDataOutputStream(message.size());
        try {
            Util.writeAddress(getTransport().localPhysicalAddress(), out);
            ByteArray bytes = Util.messageToBuffer(message);
            out.write(bytes.array(), bytes.offset(), bytes.length());
        } catch (Exception e) {
            throw new IllegalStateException("cannot serialize a message: " + message.printHeaders(), e);
        }
        return ByteBuffer.wrap(out.buffer(), 0, out.position());
    }

    private void relay(List<NodeId> path, ByteBuffer payload) {
        send(path.get(1), new RelayFrame.Data(path, missing.contains(path.get(path.size() - 1)), payload));
    }

    private void send(NodeId neighbour, RelayFrame frame) {
        Address to = addresses.get(neighbour);
        if (to != null) {
            down_prot.down(new BytesMessage(to, frame.encode())
                    .setFlag(Message.Flag.OOB)
                    .setFlag(Message.TransientFlag.DONT_BLOCK)
                    .putHeader(ID, new HeartbeatHeader()));
        }
    }

    @Override
    public Object up(Message message) {
        Optional<NodeId> sender = heardDirectly(message.getSrc());
        if (message.getHeader(ID) == null) {
            return up_prot.up(message);
        }
        sender.ifPresent(neighbour -> receive(neighbour, message));
        return null;
    }

    @Override
    public void up(MessageBatch batch) {
        Optional<NodeId> sender = heardDirectly(batch.sender());
        for (Iterator<Message> each = batch.iterator(); each.hasNext(); ) {
            Message message = each.next();
            if (message.getHeader(ID) != null) {
                each.remove();
                sender.ifPresent(neighbour -> receive(neighbour, message));
            }
        }
        if (!batch.isEmpty()) {
            up_prot.up(batch);
        }
    }

    private Optional<NodeId> heardDirectly(Address sender) {
        synchronized (table) {
            Optional<NodeId> node = name(sender).filter(table::knows);
            node.ifPresent(known -> {
                table.heardDirectly(known, now());
                addresses.put(known, sender);
            });
            return node;
        }
    }

    private void receive(NodeId neighbour, Message message) {
        RelayFrame frame = RelayFrame.parse(message.getArray(), message.getOffset(), message.getLength())
                .orElse(null);
        if (frame instanceof RelayFrame.Request request) {
            answer(neighbour, request);
        } else if (frame instanceof RelayFrame.Offer offer) {
            offer.paths().forEach(this::offered);
        } else if (frame instanceof RelayFrame.Data data) {
            int position = data.path().indexOf(self);
            if (position == data.path().size() - 1) {
                deliver(data);
            } else if (position > 0) {
                send(data.path().get(position + 1), data);
            }
        }
    }

    private void answer(NodeId requester, RelayFrame.Request request) {
        List<List<NodeId>> paths;
        synchronized (table) {
            paths = table.offers(requester, request.targets(), now());
        }
        if (!paths.isEmpty()) {
            send(requester, new RelayFrame.Offer(paths));
        }
    }

    private void offered(List<NodeId> fromNeighbour) {
        boolean changed;
        synchronized (table) {
            changed = table.offered(fromNeighbour, now());
            if (changed) {
                routes = table.routes();
            }
        }
        if (changed) {
            LOG.debug("{} has a new route: {}", self, fromNeighbour);
            keepalive(fromNeighbour.get(fromNeighbour.size() - 1));
        }
    }

    private void deliver(RelayFrame.Data data) {
        Address physical;
        Message message;
        try {
            ByteArrayDataInputStream in = new ByteArrayDataInputStream(data.payload());
            physical = Util.readAddress(in);
            message = Util.messageFromBuffer(in.buffer(), in.position(), in.limit() - in.position());
        } catch (Exception e) {
            LOG.debug("cannot read a message that was relayed along {}", data.path(), e);
            return;
        }
        Address to = message.getDest();
        boolean forThisIncarnation = to == null || to instanceof PhysicalAddress || to.equals(local_addr);
        if (!forThisIncarnation || foreign.test(message)) {
            return;
        }
        heardRelayed(data.path().get(0), message.getSrc(), physical);
        if (data.needed()) {
            List<NodeId> back = new ArrayList<>(data.path());
            Collections.reverse(back);
            offered(back.subList(1, back.size()));
        }
        up_prot.up(message);
    }

    private void heardRelayed(NodeId origin, Address logical, Address physical) {
        synchronized (table) {
            table.heardRelayed(origin, now());
        }
        addresses.put(origin, logical);
        if (physical instanceof PhysicalAddress known) {
            byPhysicalAddress.put(known, origin);
            down_prot.down(new Event(Event.ADD_PHYSICAL_ADDRESS, new Tuple<>(logical, known)));
        }
    }
}
