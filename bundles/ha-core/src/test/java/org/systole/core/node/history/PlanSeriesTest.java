package org.systole.core.node.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.cib.Xml;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Plan;
import org.systole.policy.Scheduler;
import org.systole.policy.SnapshotInput;

/** Of plans that follow each other only what is news counts. */
class PlanSeriesTest {
    private static final Plan NOTHING = new Plan(List.of(), new TreeMap<>(), List.of(), List.of());

    private final PlanSeries series = new PlanSeries();

    /** A cluster of one node that has probed everything, with these resources stopped. */
    private static Plan plan(String... stopped) throws Xml.Malformed {
        StringBuilder resources = new StringBuilder();
        StringBuilder history = new StringBuilder();
        for (String id : stopped) {
            resources.append("<primitive id='" + id + "' class='ocf' provider='x' type='Y'/>");
            history.append("<lrm_resource id='" + id + "' class='ocf' provider='x' type='Y'><lrm_rsc_op id='" + id
                    + "_last_0' operation='monitor' interval='0' call-id='1' rc-code='7' op-status='0'"
                    + " transition-key='1:1:7:1' last-rc-change='1'/></lrm_resource>");
        }
        String cib = "<cib have-quorum='1' dc-uuid='1'><configuration><crm_config><cluster_property_set id='o'>"
                + "<nvpair id='s' name='stonith-enabled' value='false'/></cluster_property_set></crm_config>"
                + "<nodes><node id='1' uname='n1'/></nodes><resources>" + resources
                + "</resources><constraints/></configuration><status><node_state id='1' uname='n1' in_ccm='true'"
                + " crmd='online' join='member' expected='member'><lrm id='1'><lrm_resources>" + history
                + "</lrm_resources></lrm></node_state></status></cib>";
        return new Scheduler()
                .plan(ClusterSnapshot.of(new SnapshotInput(Xml.parse("test", cib), true, Instant.ofEpochSecond(100))));
    }

    @Test
    void aPlanThatGoesOnWithWhatWasBegunIsNone() throws Xml.Malformed {
        assertThat(series.next(NOTHING)).isEqualTo(new PlanSeries.News(false, true, List.of()));
        assertThat(new TreeSet<>(series.next(plan("a", "b")).begins()))
                .containsExactly("start a on n1", "start b on n1");
        assertThat(series.next(plan("b"))).isEqualTo(new PlanSeries.News(false, false, List.of()));
        assertThat(series.next(NOTHING)).isEqualTo(new PlanSeries.News(true, true, List.of()));
    }

    @Test
    void somethingElseTakesItsPlace() throws Xml.Malformed {
        series.next(plan("a"));
        assertThat(series.next(plan("a", "c")))
                .isEqualTo(new PlanSeries.News(true, false, List.of("start a on n1", "start c on n1")));
        series.next(NOTHING);
        assertThat(series.next(plan("a")).begins()).isNotEmpty();
    }
}
