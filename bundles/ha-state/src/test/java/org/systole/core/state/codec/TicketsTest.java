package org.systole.core.state.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.state.StateBuilder.cluster;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.change.TicketChange;
import org.systole.core.model.Position;
import org.systole.core.replay.Replay;
import org.systole.core.replay.RuleChange;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.StateBuilder;

class TicketsTest {
    private final StateBuilder cluster = cluster("n1", "n2").joined("n1").joined("n2");

    private ClusterState says(ClusterState state, String node, int level) {
        return after(
                state,
                new Entry.Agents(
                        new NodeId(node),
                        state.node(new NodeId(node)).incarnation().orElseThrow(),
                        new TreeSet<>(List.of(LogLevel.WORD + level)),
                        100));
    }

    private static ClusterState after(ClusterState state, Entry entry) {
        Entry read = EntryCodec.decode(EntryCodec.encode(entry));
        assertThat(read).isEqualTo(entry);
        return Replay.apply(state, new Position(StateBuilder.TERM, 1000), read).state();
    }

    private ClusterState granted() {
        ClusterState known = says(says(cluster.state(), "n1", LogLevel.NEWEST), "n2", LogLevel.NEWEST);
        TicketChange change =
                new TicketChange("north", new TreeMap<>(Map.of("granted", "true")), new TreeSet<>(), false);
        return after(known, new Entry.Ticket(change, 100));
    }

    @Test
    void aTicketStandsInTheStatusAndInSnapshots() {
        ClusterState state = granted();

        assertThat(CibRendering.cib(state, true).childOrEmpty("status").childOrEmpty("tickets"))
                .isEqualTo(Element.of("tickets").and(Element.of("ticket_state", "id", "north", "granted", "true")));
        assertThat(StateCodec.decode(StateCodec.encode(state)).tickets()).isEqualTo(state.tickets());
    }

    @Test
    void theLastTicketLeavesNothingBehind() {
        TicketChange forget = new TicketChange("north", new TreeMap<>(), new TreeSet<>(), true);
        ClusterState state = after(granted(), new Entry.Ticket(forget, 101));

        assertThat(CibRendering.cib(state, true).childOrEmpty("status").child("tickets"))
                .isEmpty();
    }

    /** Its snapshots do not have them, so all nodes forget them alike. */
    @Test
    void aNodeOfAnEarlierVersionEndsThem() {
        assertThat(says(granted(), "n2", RuleChange.DEFINITIONS.level())
                        .tickets()
                        .children())
                .isEmpty();
    }
}
