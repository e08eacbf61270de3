package org.systole.core.transport.protocol;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongFunction;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.util.MessageBatch;
import org.systole.core.heartbeat.Lookouts;

/**
 * Says that this node lives and notices who is silent; how long a silence may be can change while it runs.
 *
 * <p>Only the first member that is left acts on a silence. So in a large view the first three, the lookouts, speak to
 * all, and the others to them alone. Who hears no lookout speaks to all, and who speaks to all is answered: a part that
 * is cut off from the lookouts knows who belongs to it by the time it gives them up.
 *
 * <p>A node that has gone deaf is still heard, and its views are followed. So it acts on a silence only if it has heard
 * somebody since, or when all are silent: that makes a view for itself alone, and costs no healthy node.
 */
public final class SilenceWatch extends FD_ALL3 {
    /** After so many own keepalives without a word of any lookout, one of theirs is missing. */
    private static final int MISSED = 2;

    private final AtomicInteger sinceLookout = new AtomicInteger();

    /** Members that have spoken to all, and for how many more keepalives they are answered. */
    private final Map<Address, Integer> callers = new ConcurrentHashMap<>();

    /** When each member was last heard, or vouched for, in nanoseconds. */
    private final Map<Address, Long> heardAt = new ConcurrentHashMap<>();

    private final DepartedMembers departed = new DepartedMembers();

    /** Those this node relies on; none if it watches everybody itself. */
    private volatile List<Address> lookouts = List.of();

    private volatile Consumer<List<Address>> doubts = silent -> {};
    private volatile Map<Address, MemberAddress> identities = Map.of();
    private volatile ObjLongConsumer<MemberAddress> signsOfLife = (member, nanos) -> {};
    private volatile long deadtimeNanos;

    public SilenceWatch(Timings timings) {
        setId(ClassConfigurator.getProtocolId(FD_ALL3.class)); // the same messages
        setTimeout(timings.silence());
        setInterval(timings.heartbeat());
        deadtimeNanos = TimeUnit.MILLISECONDS.toNanos(timings.deadtime());
    }

    /** From now on; every member begins as if it had just been heard. */
    public void use(Timings timings) {
        boolean says = isHeartbeatSenderRunning();
        boolean looks = isTimeoutCheckerRunning();
        stopTimeoutChecker();
        stopHeartbeatSender();
        setTimeout(timings.silence());
        setInterval(timings.heartbeat());
        deadtimeNanos = TimeUnit.MILLISECONDS.toNanos(timings.deadtime());
        heardAt.replaceAll((member, at) -> System.nanoTime());
        timestamps.replaceAll((member, heard) -> new Bitmap(num_bits).set());
        if (says) {
            startHeartbeatSender();
        }
        if (looks) {
            startTimeoutChecker();
        }
    }

    /** Tells with each keepalive who is silent, on every member and whatever becomes of the view. */
    public void onDoubt(Consumer<List<Address>> listener) {
        doubts = listener;
    }

    public void onHeard(ObjLongConsumer<MemberAddress> listener) {
        signsOfLife = listener;
    }

    private void alive(Address sender, long nanos) {
        MemberAddress member = sender == null ? null : identities.get(sender);
        if (member != null && !departed.contains(sender)) {
            signsOfLife.accept(member, nanos);
        }
    }

    /** How much is left of the {@code deadtime} of a member that is suspected for its silence; otherwise 0. */
    public synchronized long nanosUntilDeadtime(Address member) {
        Long last = heardAt.get(member);
        return last != null && suspected_mbrs.contains(member) ? last + deadtimeNanos - System.nanoTime() : 0;
    }

    public boolean hasSuspects() {
        return has_suspected_mbrs;
    }

    /** The members that count as silent whatever they send. */
    public DepartedMembers departed() {
        return departed;
    }

    @Override
    protected boolean unsuspect(Address member) {
        return !departed.contains(member) && super.unsuspect(member);
    }

    @Override
    protected void suspect(List<Address> silent) {
        doubts.accept(silent);
        if (!mayBeDeaf(silent)) {
            super.suspect(silent);
        }
    }

    /** Whether members are left, and none of them was heard clearly later than the silent ones. */
    private boolean mayBeDeaf(List<Address> silent) {
        long now = System.nanoTime();
        long clearly = TimeUnit.MILLISECONDS.toNanos(Math.max(timeout / 2, MISSED * interval));
        ToLongFunction<Address> age = member -> now - heardAt.getOrDefault(member, now);
        long silence = silent.stream().mapToLong(age).min().orElse(0);
        List<Address> rest =
                timestamps.keySet().stream().filter(m -> !silent.contains(m)).toList();
        return !rest.isEmpty() && rest.stream().mapToLong(age).allMatch(other -> silence - other < clearly);
    }

    @Override
    protected void update(Address sender, boolean logged, boolean onlyIfNew) {
        if (departed.contains(sender)) {
            return;
        }
        if (sender != null && !(onlyIfNew && heardAt.containsKey(sender))) {
            heardAt.put(sender, System.nanoTime());
        }
        super.update(sender, logged, onlyIfNew);
    }

    @Override
    protected void handleViewChange(View view) {
        List<Address> first = Lookouts.of(view.getMembers());
        lookouts = first.contains(local_addr) ? List.of() : first;
        Map<Address, MemberAddress> known = new HashMap<>();
        view.getMembers().forEach(member -> MemberAddress.of(member).ifPresent(id -> known.put(member, id)));
        identities = known;
        callers.keySet().retainAll(view.getMembers());
        heardAt.keySet().retainAll(view.getMembers());
        departed.onView(view).forEach(this::vouchedFor);
        super.handleViewChange(view);
    }

    @Override
    public Object up(Message message) {
        heard(message.getSrc(), message.getDest() == null);
        return super.up(message);
    }

    @Override
    public void up(MessageBatch batch) {
        heard(batch.sender(), batch.dest() == null);
        super.up(batch);
    }

    private void heard(Address sender, boolean toAll) {
        long now = System.nanoTime();
        alive(sender, now);
        List<Address> relied = lookouts;
        if (sender == null || relied.isEmpty()) {
            return;
        }
        if (relied.contains(sender)) {
            sinceLookout.set(0);
            timestamps.keySet().stream().filter(m -> !relied.contains(m)).forEach(member -> {
                vouchedFor(member);
                alive(member, now - deadtimeNanos); // or the lookout would have removed it
            });
        } else if (toAll && timestamps.containsKey(sender)) {
            callers.put(sender, num_bits);
        }
    }

    /** The silence of this member counts from now, because a lookout watches it or a merge has taken it back. */
    private void vouchedFor(Address member) {
        update(member, false, false);
        if (has_suspected_mbrs) {
            unsuspect(member);
        }
    }

    @Override
    protected void startHeartbeatSender() {
        lock.lock();
        try {
            if (!isHeartbeatSenderRunning()) {
                heartbeat_sender = timer.scheduleWithFixedDelay(this::speak, 0, interval, TimeUnit.MILLISECONDS, false);
            }
        } finally {
            lock.unlock();
        }
    }

    private void speak() {
        List<Address> relied = lookouts;

        boolean toAll = relied.isEmpty() || sinceLookout.getAndUpdate(n -> Math.min(MISSED, n + 1)) == MISSED;
        if (toAll) {
            keepalive(null);
        } else {
            relied.forEach(this::keepalive);
            callers.keySet().forEach(this::keepalive);
        }
        callers.keySet().forEach(caller -> callers.computeIfPresent(caller, (c, left) -> left > 1 ? left - 1 : null));
    }

    /** @param to null for all */
    private void keepalive(Address to) {
        down_prot.down(new EmptyMessage(to)
                .setFlag(Message.TransientFlag.DONT_LOOPBACK)
                .putHeader(id, new HeartbeatHeader()));
    }
}
