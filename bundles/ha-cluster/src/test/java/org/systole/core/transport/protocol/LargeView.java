package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.stack.Protocol;
import org.jgroups.util.MessageBatch;

/** Twelve members in this process, numbered from 0 in the order of their first view, on a network that can be cut. */
final class LargeView implements AutoCloseable {
    static final int SIZE = 12;
    static final Duration SOON = Duration.ofSeconds(60);

    private final List<JChannel> channels = new ArrayList<>();
    private final List<Address> addresses = new CopyOnWriteArrayList<>();
    private final Set<List<Integer>> cuts = ConcurrentHashMap.newKeySet();
    private final Queue<Arrival> arrivals = new ConcurrentLinkedQueue<>();
    private final List<List<Integer>> views = new CopyOnWriteArrayList<>();

    private record Arrival(int from, int to, List<String> headers) {}

    /** @param tested gives each member what stands above discovery */
    LargeView(IntFunction<Protocol> tested) throws Exception {
        String name = UUID.randomUUID().toString();
        for (int member = 0; member < SIZE; member++) {
            JChannel channel = new JChannel(
                    new SHARED_LOOPBACK(),
                    new Socket(member),
                    new SHARED_LOOPBACK_PING(),
                    tested.apply(member),
                    new NAKACK2().useMcastXmit(false),
                    new UNICAST3(),
                    new STABLE(),
                    new GMS()
                            .setJoinTimeout(member == 0 ? 100 : SOON.toMillis())
                            .setLeaveTimeout(50)
                            .setViewAckCollectionTimeout(200)
                            .printLocalAddress(false));
            channels.add(channel);
            addresses.add(channel.connect(name).getAddress());
        }
        sees(range(0, SIZE));
        channels.forEach(channel -> channel.setReceiver(new Receiver() {
            @Override
            public void viewAccepted(View view) {
                views.add(numbers(view));
            }
        }));
    }

    static List<Integer> range(int from, int before) {
        return IntStream.range(from, before).boxed().toList();
    }

    private List<Integer> numbers(View view) {
        return view.getMembers().stream().map(addresses::indexOf).sorted().toList();
    }

    /** Waits until these members have a view of themselves. */
    void sees(List<Integer> members) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(members)
                        .map(member -> numbers(channels.get(member).getView()))
                        .containsOnly(members));
    }

    /** Every view that a member has had since all were there. */
    List<List<Integer>> views() {
        return List.copyOf(views);
    }

    /** Nothing passes between these and the others. */
    void cutOff(List<Integer> part) {
        List<List<Integer>> between = new ArrayList<>();
        for (int inside : part) {
            range(0, SIZE).stream()
                    .filter(outside -> !part.contains(outside))
                    .forEach(outside -> between.addAll(List.of(List.of(inside, outside), List.of(outside, inside))));
        }
        cuts.addAll(between);
    }

    /** This member does not hear those, and they hear it. */
    void deafen(int member, List<Integer> unheard) {
        unheard.forEach(other -> cuts.add(List.of(other, member)));
    }

    void heal() {
        cuts.clear();
    }

    /** The first member installs a view without this one. */
    void exclude(int member) {
        GMS first = channels.get(0).getProtocolStack().findProtocol(GMS.class);
        first.up(new Event(Event.SUSPECT, List.of(addresses.get(member))));
    }

    /** Who sent to whom the messages of a kind that arrive while the first member sends so many to the last. */
    List<List<Integer>> during(int messages, String kind) {
        return during(List.of(0, SIZE - 1), messages, kind);
    }

    /** The same while so many go this way. */
    List<List<Integer>> during(List<Integer> pair, int messages, String kind) {
        arrivals.clear();
        await().atMost(SOON).until(() -> of(kind).stream().filter(pair::equals).count() >= messages);
        return of(kind);
    }

    /** The same until one goes this way. */
    List<List<Integer>> until(List<Integer> pair, String kind) {
        return during(pair, 1, kind);
    }

    private List<List<Integer>> of(String kind) {
        return arrivals.stream()
                .filter(arrival -> arrival.headers().stream().anyMatch(header -> header.startsWith(kind)))
                .map(arrival -> List.of(arrival.from(), arrival.to()))
                .toList();
    }

    /** Where a member is plugged in. */
    private final class Socket extends Protocol {
        private final int member;

        Socket(int member) {
            this.member = member;
        }

        private boolean passes(Message message) {
            int from = addresses.indexOf(message.getSrc());
            arrivals.add(new Arrival(
                    from,
                    member,
                    message.getHeaders().values().stream().map(String::valueOf).toList()));
            return !cuts.contains(List.of(from, member));
        }

        @Override
        public Object up(Message message) {
            return passes(message) ? up_prot.up(message) : null;
        }

        @Override
        public void up(MessageBatch batch) {
            batch.removeIf(message -> !passes(message), true);
            if (!batch.isEmpty()) {
                up_prot.up(batch);
            }
        }
    }

    @Override
    public void close() {
        heal();
        channels.parallelStream().forEach(JChannel::close);
    }
}
