package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;

/** Nodes of two versions apply one log alike, and the operator learns what the older ones misread. */
class OptionCompatibilityTest {
    private static final NodeId NODE = new NodeId("n1");
    private static final Incarnation LIFE = new Incarnation("uuid", "boot", 1);

    private long index;

    private ClusterState apply(ClusterState state, Entry entry) {
        return Applier.apply(state, new Position(1, ++index), entry).state();
    }

    private ClusterState cluster(int level, String name, String value) throws Xml.Malformed {
        Element cib = Xml.parse(
                "test",
                "<cib><configuration><crm_config><cluster_property_set id='s'><nvpair id='n' name='" + name
                        + "' value='" + value + "'/></cluster_property_set></crm_config></configuration></cib>");
        ClusterState state = apply(ClusterState.empty(), new Entry.Barrier(1, NODE, 100));
        state = apply(state, new Entry.Seed("11111111-2222-3333-4444-555555555555", cib, List.of(NODE), 100));
        state = apply(state, new Entry.Joined(1, NODE, LIFE, 100));
        return apply(state, new Entry.Agents(NODE, LIFE, new TreeSet<>(List.of(LogLevel.WORD + level)), 100));
    }

    @ParameterizedTest
    @CsvSource({
        "3, fencing-enabled, false, UNCLEAN",
        "4, fencing-enabled, false, DOWN",
        "3, stonith-enabled, ture, DOWN",
        "4, stonith-enabled, ture, UNCLEAN"
    })
    void entriesOfAnOlderLevelAreAppliedAsTheyWere(int level, String name, String value, Life life)
            throws Xml.Malformed {
        ClusterState state = apply(cluster(level, name, value), new Entry.Lost(1, NODE, Optional.of(LIFE), "", 100));

        assertThat(state.node(NODE).life()).isEqualTo(life);
    }

    @ParameterizedTest
    @CsvSource({
        "fencing-enabled, false, stonith-enabled",
        "fencing-watchdog-timeout, 30, stonith-watchdog-timeout",
        "stonith-watchdog-timeout, PT30S, stonith-watchdog-timeout",
        "startup-fencing, #default, startup-fencing"
    })
    void aMisreadOptionIsAProblem(String name, String value, String reported) throws Xml.Malformed {
        assertThat(OptionCompatibility.problem(cluster(3, name, value)))
                .hasValueSatisfying(
                        problem -> assertThat(problem).startsWith(reported).contains("n1"));

        assertThat(OptionCompatibility.problem(cluster(4, name, value))).isEmpty();
    }

    @Test
    void anOptionThatAllReadAlikeIsNoObstacle() throws Xml.Malformed {
        assertThat(OptionCompatibility.problem(cluster(3, "stonith-watchdog-timeout", "30s")))
                .isEmpty();
    }
}
