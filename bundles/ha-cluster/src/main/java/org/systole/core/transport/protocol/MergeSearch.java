package org.systole.core.transport.protocol;

import static org.jgroups.Message.TransientFlag.DONT_BLOCK;
import static org.jgroups.Message.TransientFlag.DONT_LOOPBACK;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.EmptyMessage;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.PhysicalAddress;
import org.jgroups.View;
import org.jgroups.ViewId;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.MERGE3;
import org.systole.core.heartbeat.Lookouts;

/**
 * Looks for members of other views. Where all are alone, as at a cold start, a round costs the square of their number,
 * and rounds are as much rarer. A view that has all nodes only looks for those who hold another one. In a large cluster
 * the first member looks for its whole view; the others do seldom, and at once when they hear that they are behind.
 *
 * <p>Without multicast JGroups asks who is there, tells each who answers, and from then on whoever asks: several
 * messages for one. That brings the parts of a small cluster together sooner; otherwise every known host is just told.
 */
public final class MergeSearch extends MERGE3 {
    private static final long SHORTEST_MILLIS = 120;
    private static final long LONGEST_MILLIS = 300;
    private static final long CHECK_MILLIS = 350;

    /** Those that a view has lost hear of it after this time, however rare the rounds are. */
    private static final long FAREWELL_MILLIS = 1000;

    /** How long the search pauses for a view that is being installed. */
    private static final long INSTALL_MILLIS = 1000;

    private static final int ALL_ARE_HERE = 3;

    /** After this time with a complete view and no report of another one, most rounds are skipped. */
    private static final long STABLE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int ROUNDS_PER_STABLE_INFO = 8;

    private final AtomicBoolean behind = new AtomicBoolean();
    private final LeftBehind leftBehind = new LeftBehind(
            () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
            members -> up_prot.up(new Event(Event.SUSPECT, members)));
    private volatile Supplier<Collection<PhysicalAddress>> hosts;
    private volatile ObjLongConsumer<Address> alone = (sender, viewId) -> {};
    private volatile Consumer<Address> sameView = sender -> {};
    private volatile Future<?> resumption = CompletableFuture.completedFuture(null);
    private volatile int nodes;
    private volatile long stableSince = System.nanoTime();
    private volatile long betweenChecks;
    private volatile long slowestResponseMillis;

    /** This node takes part in one of so many rounds. */
    private volatile int seldom = 1;

    private boolean checksPaused;

    /** @param nodes how many the cluster has */
    public MergeSearch(int nodes) {
        this.nodes = nodes;
        setId(ClassConfigurator.getProtocolId(MERGE3.class)); // the same messages
        pace(1);
    }

    /** Without multicast: where other views may be. */
    public void among(Supplier<Collection<PhysicalAddress>> known) {
        hosts = known;
    }

    /** What makes use of the search to find out that this node was given up. */
    public LeftBehind leftBehind() {
        return leftBehind;
    }

    /** Reports each node that announces that it is alone, with the ID of its view. */
    public void onAlone(ObjLongConsumer<Address> listener) {
        alone = listener;
    }

    /** Reports each node that announces the view that this node has. */
    public void onSameView(Consumer<Address> listener) {
        sameView = listener;
    }

    /** A node that responds quickly enough to stay in a view must also be able to merge with one. */
    public void use(Timings timings) {
        slowestResponseMillis = timings.verify();
    }

    /** Within this time, every other node announces its view about four times. */
    public long longestSilenceMillis() {
        int rounds = Lookouts.isLarge(nodes) ? nodes : ROUNDS_PER_STABLE_INFO;
        return Math.round(4 * rounds * LONGEST_MILLIS * ALL_ARE_HERE * Timings.pairs(nodes));
    }

    /** From now on the cluster has so many nodes; counts from the next view on. */
    public void nodes(int now) {
        nodes = now;
    }

    @Override
    public Object down(Event event) {
        if (event.getType() == Event.VIEW_CHANGE) {
            View next = event.getArg();
            stableSince = System.nanoTime();
            seldom = Lookouts.isLarge(nodes) && !next.getCoord().equals(local_addr) ? next.size() : 1;
            pace(next.size());
            if (Lookouts.isLarge(nodes) && next.getCoord().equals(local_addr) && hasLost(next)) {
                timer.schedule(this::sendInfo, FAREWELL_MILLIS, TimeUnit.MILLISECONDS);
            }
        }
        if (event.getType() == Event.TMP_VIEW) {
            resumption.cancel(false);
            resumption = timer.schedule(this::resume, INSTALL_MILLIS, TimeUnit.MILLISECONDS);
        } else if (event.getType() == Event.DISCONNECT) {
            resumption.cancel(false);
        }
        return super.down(event);
    }

    /**
     * JGroups stops the search when it sends a view, and restarts it when that is installed. A view from an outdated
     * merge never is, and nobody would hear again which view this node holds.
     */
    private void resume() {
        startInfoSender();
        startViewConsistencyChecker();
    }

    private boolean hasLost(View next) {
        View before = view;
        return before != null && !next.containsMembers(before.getMembersRaw());
    }

    @Override
    public void sendInfo() {
        View own = view;
        if (hosts == null && hasLeftAView(own)) {
            down_prot.down(info(null).setFlag(DONT_LOOPBACK));
            return;
        }
        if (hosts == null || own == null || !Lookouts.isLarge(nodes) && own.size() < nodes) {
            super.sendInfo();
            // A node that receives nothing gets no answers, and its former members would never learn that it has left.
            if (hosts == null || !hasLeftAView(own)) {
                return;
            }
        }
        Object home = addressOf(local_addr);
        hosts.get().stream().filter(host -> !host.equals(home)).forEach(this::tell);
    }

    private Object addressOf(Address member) {
        return down_prot.down(new Event(Event.GET_PHYSICAL_ADDRESS, member));
    }

    private void tell(PhysicalAddress host) {
        down_prot.down(info(host));
    }

    /** A node that has left a view adds the ID of its own as a payload. */
    private Message info(Address recipient) {
        View own = view;
        Message message = hasLeftAView(own)
                ? new BytesMessage(
                        recipient,
                        ByteBuffer.allocate(Long.BYTES)
                                .putLong(own.getViewId().getId())
                                .array())
                : new EmptyMessage(recipient);
        return message.putHeader(id, createInfo()).setFlag(DONT_BLOCK);
    }

    /** The view with which a node starts has the ID 0. */
    private static boolean hasLeftAView(View own) {
        return own != null && own.size() == 1 && own.getViewId().getId() > 0;
    }

    /** The only other payload is a whole view, which is longer. */
    @Override
    protected Object handle(MergeHeader header, Message message) {
        if (message.hasArray() && message.getLength() == Long.BYTES && !local_addr.equals(message.getSrc())) {
            alone.accept(message.getSrc(), ByteBuffer.wrap(message.getArray()).getLong(message.getOffset()));
        } else if (message.getLength() > Long.BYTES && view_rsps.size() == 0) {
            extendResponseTimeout();
        }
        return super.handle(header, message);
    }

    /**
     * Called when a requested view arrives after its round has ended. JGroups waits for a tenth of its check interval,
     * at first 35 ms, so nodes that respond more slowly would never merge. The next view resets the timeout.
     */
    private void extendResponseTimeout() {
        setCheckInterval(Math.min(2 * getCheckInterval(), 10 * Math.max(betweenChecks, slowestResponseMillis)));
    }

    @Override
    protected synchronized void startInfoSender() {
        if (!isInfoSenderRunning()) {
            info_sender_future = timer.scheduleWithDynamicInterval(
                    new InfoSender() {
                        private int round;

                        @Override
                        public void run() {
                            boolean stable = isStable();
                            if (stable) {
                                clearViews(); // as the checks would
                            }
                            if (!stable || ++round % ROUNDS_PER_STABLE_INFO == 0) {
                                sendInfo();
                            }
                        }

                        @Override
                        public long nextInterval() {
                            long interval = seldom * super.nextInterval();
                            return isStable() ? ProtocolTimer.sharedDelayMillis(interval) : interval;
                        }
                    },
                    false);
        }
    }

    @Override
    protected synchronized void startViewConsistencyChecker() {
        if (checksPaused || !isViewConsistencyCheckerRunning()) {
            startChecks(betweenChecks);
        }
    }

    @Override
    protected synchronized void stopViewConsistencyChecker() {
        checksPaused = false;
        super.stopViewConsistencyChecker();
    }

    private void startChecks(long firstMillis) {
        checksPaused = false;
        view_consistency_checker = timer.scheduleWithDynamicInterval(new ViewConsistencyChecker() {
            private final AtomicBoolean first = new AtomicBoolean(true);

            @Override
            public long nextInterval() {
                return first.getAndSet(false) ? firstMillis : untilNextCheck();
            }
        });
    }

    /** A stable view has nothing to be compared with. JGroups ends a task whose interval is 0. */
    private synchronized long untilNextCheck() {
        checksPaused = isStable();
        return checksPaused ? 0 : betweenChecks;
    }

    /** After a pause, the first check comes as soon as it would on average without one. */
    private synchronized void anotherViewWasReported() {
        stableSince = System.nanoTime();
        if (checksPaused) {
            startChecks(betweenChecks / 2);
        }
    }

    @Override
    protected void addInfo(Address sender, ViewId theirs, String name, PhysicalAddress address) {
        View own = view;
        if (hosts != null && own != null && address != null && addressOf(sender) == null) {
            tell(address); // neither knows where the other is, and what is sent to an unknown place is dropped
        }
        super.addInfo(sender, theirs, name, address);
        if (own != null) {
            leftBehind.told(local_addr, own, sender, theirs);
            if (theirs.equals(own.getViewId())) {
                sameView.accept(sender);
            } else {
                anotherViewWasReported();
            }
        }
        if (seldom > 1
                && own != null
                && own.containsMember(sender)
                && theirs.compareToIDs(own.getViewId()) > 0
                && behind.compareAndSet(false, true)) {
            timer.schedule(this::tellThatBehind, getMinInterval(), TimeUnit.MILLISECONDS);
        }
    }

    /** A large cluster has few rounds anyway, and a joining machine listens for those of a single node. */
    private boolean isStable() {
        View own = view;
        return own != null
                && own.size() >= Math.max(2, nodes)
                && !Lookouts.isLarge(nodes)
                && System.nanoTime() - stableSince > STABLE_NANOS;
    }

    private void tellThatBehind() {
        behind.set(false);
        sendInfo();
    }

    /** For a view of so many members. */
    void pace(int members) {
        double slower = Timings.pairs(nodes) * (members >= Math.max(2, nodes) ? ALL_ARE_HERE : 1);
        long longest = Math.round(LONGEST_MILLIS * slower);
        if (longest < getMaxInterval()) { // the view begins them again, without the rest of a long pause
            stopInfoSender();
            stopViewConsistencyChecker();
        }
        setMinInterval(Math.round(SHORTEST_MILLIS * slower));
        setMaxInterval(longest);
        // Where each hears of other views than the next one, they begin merges that refuse each other. So many nodes
        // listen until all have spoken, and wait as long for the answers, for which JGroups takes a tenth of its field.
        boolean large = Lookouts.isLarge(nodes);
        betweenChecks = large ? computeCheckInterval() : Math.round(CHECK_MILLIS * slower);
        setCheckInterval(large ? 10 * betweenChecks : betweenChecks);
    }
}
