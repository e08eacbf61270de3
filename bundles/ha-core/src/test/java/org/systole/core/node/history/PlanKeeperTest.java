package org.systole.core.node.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.cib.Xml;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;
import org.systole.policy.Plan;

class PlanKeeperTest {
    private static final NodeId SELF = new NodeId("n1");
    private static final NodeId OTHER = new NodeId("n2");
    private static final Plan NOTHING = new Plan(List.of(), new TreeMap<>(), List.of(), List.of());

    private ClusterState state = ClusterState.empty();
    private long index;

    private void apply(Entry entry) {
        state = Applier.apply(state, new Position(1, ++index), entry).state();
    }

    private static Incarnation life(NodeId node) {
        return new Incarnation("uuid-" + node, "boot", 1);
    }

    private void start(String option, int limit) throws Xml.Malformed {
        String cib = """
                <cib><configuration><crm_config><cluster_property_set id="s">
                  <nvpair id="n" name="%s" value="%d"/>
                </cluster_property_set></crm_config>
                <resources><primitive id="power" class="stonith" type="z"/></resources></configuration></cib>""".formatted(option, limit);
        apply(new Entry.Barrier(1, SELF, 100));
        apply(new Entry.Seed("11111111-2222-3333-4444-555555555555", Xml.parse("t", cib), List.of(SELF, OTHER), 100));
        for (NodeId node : List.of(SELF, OTHER)) {
            apply(new Entry.Joined(1, node, life(node), 100));
            apply(new Entry.Agents(
                    node, life(node), new TreeSet<>(List.of("stonith:z", LogLevel.WORD + LogLevel.NEWEST)), 100));
        }
    }

    @ParameterizedTest
    @CsvSource({"pe-input, 2, 2", "pe-input, -1, 3", "pe-warn, 2, 2", "pe-warn, -1, 3"})
    void onlyTheNewestPlansAreKept(String series, int limit, int kept, @TempDir Path base)
            throws IOException, Xml.Malformed {
        start(series + "-series-max", limit);
        if (series.equals("pe-warn")) {
            apply(new Entry.Lost(1, OTHER, Optional.of(life(OTHER)), "a test", 100));
        }
        PlanRequest request = new PlanRequest(1, PlanRequest.Manner.TOGETHER, state, new TreeSet<>(List.of(SELF)), 100);
        PlanMaker maker = new PlanMaker(new PolicyBrain());
        Plan plan = maker.make(request);

        try (PlanKeeper keeper = new PlanKeeper(new PlanFiles(base, SELF))) {
            for (int i = 0; i < 3; i++) {
                keeper.made(request, plan, maker.input());
                keeper.made(request, NOTHING, maker.input());
            }
        }

        try (Stream<Path> files = Files.walk(base)) {
            assertThat(files.filter(file -> file.getFileName().toString().startsWith(series + "-")))
                    .hasSize(kept);
        }
    }
}
