package org.systole.core.membership;

import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.PING;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.stack.Protocol;
import org.jgroups.util.MessageBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.transport.protocol.MemberAddress;

/**
 * Keeps two clusters apart that have one key and one network. The messages by which nodes find each other carry a
 * {@link Passport}; nothing more is heard of whoever has shown that of another cluster. It stands below discovery.
 */
final class Border extends Protocol {
    private static final Logger LOG = LoggerFactory.getLogger(Border.class);
    private static final short ID = 2406;
    private static final int MOST_STRANGERS = 4096;
    private static final short VIEWS = ClassConfigurator.getProtocolId(GMS.class);
    private static final short[] SEEKING = {
        ClassConfigurator.getProtocolId(PING.class),
        ClassConfigurator.getProtocolId(TCPPING.class),
        ClassConfigurator.getProtocolId(MERGE3.class),
        VIEWS
    };

    static {
        ClassConfigurator.addProtocol(ID, Border.class);
    }

    private final Supplier<Passport> own;
    private volatile LogComparison logs = (sender, shown) -> LogComparison.Result.COMPATIBLE;
    private volatile ObjIntConsumer<String> versions = (node, level) -> {};
    private final Set<Address> strangers = ConcurrentHashMap.newKeySet();

    private final Map<Address, Passport> lastShown = new ConcurrentHashMap<>();

    Border(Supplier<Passport> own) {
        this.own = own;
        setId(ID);
    }

    void compareLogsWith(LogComparison comparison) {
        logs = comparison;
    }

    /** The listener gets the name and the feature level of each node of this cluster that shows its passport. */
    void onVersion(ObjIntConsumer<String> listener) {
        versions = listener;
    }

    @Override
    public Object down(Message message) {
        for (short protocol : SEEKING) {
            if (message.getHeader(protocol) != null) {
                message.putHeader(ID, new Refusal(own.get().text()));
            }
        }
        return down_prot.down(message);
    }

    @Override
    public Object up(Message message) {
        return isForeign(message) ? null : up_prot.up(message);
    }

    @Override
    public void up(MessageBatch batch) {
        for (Iterator<Message> each = batch.iterator(); each.hasNext(); ) {
            if (isForeign(each.next())) {
                each.remove();
            }
        }
        if (!batch.isEmpty()) {
            up_prot.up(batch);
        }
    }

    /** What this process showed in its last discovery or membership message. */
    Optional<Passport> shownBy(Address sender) {
        return Optional.ofNullable(lastShown.get(sender));
    }

    private void remember(Address sender, Passport shown) {
        if (lastShown.size() >= MOST_STRANGERS) {
            lastShown.clear();
        }
        lastShown.put(sender, shown);
    }

    private boolean hasDiverged(Message message, Passport shown) {
        Optional<MemberAddress> sender = MemberAddress.of(message.getSrc());
        return sender.isPresent()
                && switch (logs.compare(sender.get(), shown)) {
                    case COMPATIBLE -> false;
                    case WON -> message.getHeader(VIEWS) != null;
                    case LOST -> true;
                };
    }

    boolean isForeign(Message message) {
        if (strangers.contains(message.getSrc())) {
            return true;
        }
        Refusal header = message.getHeader(ID);
        if (header == null || message.getSrc() == null) {
            return false;
        }
        Passport shown = Passport.parse(header.reason());
        remember(message.getSrc(), shown);
        if (!shown.isForeignTo(own.get())) {
            versions.accept(MemberAddress.nameOf(message.getSrc()), shown.knows());
            return hasDiverged(message, shown);
        }
        if (strangers.size() >= MOST_STRANGERS) {
            strangers.clear();
        }
        if (strangers.add(message.getSrc())) {
            LOG.warn(
                    "SY-1130 {} has this cluster's key, but its Raft log belongs to another cluster ({}, this"
                            + " cluster is {}); ignoring it. Give each cluster its own key and its own multicast group or"
                            + " port. If both should be one cluster, stop the node with the wrong Raft log and move its"
                            + " var/raft away",
                    MemberAddress.nameOf(message.getSrc()),
                    shown.cluster(),
                    own.get().cluster());
        }
        return true;
    }
}
