package org.systole.core.state.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Verifier;
import org.systole.cib.view.ClusterOptions;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.TargetRole;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.cib.view.rule.RuleZone;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.replay.Replay;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.SnapshotInput;
import org.systole.policy.state.ClusterReports;

/** For random configurations and times, the scheduler, the node, crm_verify and crm_mon see the same values. */
class OneReaderTest {
    private static final int SEEDS = Integer.getInteger("settings.seeds", 150);
    private static final NodeId NODE = new NodeId("n1");
    private static final Incarnation LIFE = new Incarnation("uuid", "boot", 1);
    private static final ResourceId WEB = new ResourceId("web");
    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

    private long index;

    private ClusterState apply(ClusterState state, Entry entry) {
        return Replay.apply(state, new Position(1, ++index), entry).state();
    }

    private ClusterState started(Element cib) {
        long at = RandomSettings.START;
        ClusterState state = apply(ClusterState.empty(), new Entry.Barrier(1, NODE, at));
        state = apply(state, new Entry.Seed("11111111-2222-3333-4444-555555555555", cib, List.of(NODE), at));
        state = apply(state, new Entry.Joined(1, NODE, LIFE, at));
        List<String> offered = List.of("ocf:x:Y", LogLevel.WORD + LogLevel.NEWEST, Capabilities.ZONE + ZONE);
        return apply(state, new Entry.Agents(NODE, LIFE, new TreeSet<>(offered), at));
    }

    @Test
    void allReadersAgree() throws Xml.Malformed {
        int withoutFencing = 0;
        int ruleChanges = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            String text = new RandomSettings(random).cib();
            ClusterState state = started(Xml.parse("random", text));
            long now = RandomSettings.START;
            for (int step = 0; step < 4; step++) {
                now += random.nextInt(86_400);
                if (state.dateRulesDifferAt(now)) { // as the coordinator does
                    state = apply(state, new Entry.Barrier(1, NODE, now));
                    ruleChanges++;
                }
                compare(state, Instant.ofEpochSecond(now), "seed " + seed + " at " + now + ": " + text);
                withoutFencing += state.fencingEnabled() ? 0 : 1;
            }
        }
        assertThat(withoutFencing).as("cases without fencing").isGreaterThan(SEEDS / 10);
        assertThat(ruleChanges).as("changes of date rules").isGreaterThan(SEEDS);
    }

    private void compare(ClusterState state, Instant now, String story) {
        Element cib = CibRendering.cib(state, true);
        EvaluationTime time = new EvaluationTime(now, RuleZone.of(ZONE));
        Configuration scheduler = ClusterSnapshot.of(new SnapshotInput(cib, true, now, time.zone(), new TreeMap<>()))
                .configuration();
        ClusterOptions options = scheduler.options();
        Primitive web = scheduler.primitive(WEB).orElseThrow();

        for (ClusterState node : List.of(state, StateCodec.decode(StateCodec.encode(state)))) {
            assertThat(node.options().values()).as(story).isEqualTo(options.values());
            Primitive onNode = node.view().primitive(WEB).orElseThrow();
            assertThat(onNode.meta()).as(story).isEqualTo(web.meta());
            assertThat(onNode.parameters()).as(story).isEqualTo(web.parameters());
            ClusterState lost = apply(node, new Entry.Lost(1, NODE, Optional.of(LIFE), "a test", now.getEpochSecond()));
            assertThat(lost.node(NODE).life()).as(story).isEqualTo(options.fencingEnabled() ? Life.UNCLEAN : Life.DOWN);
        }

        List<String> findings = Verifier.verify(cib, org.systole.cib.verify.Known.NOTHING.at(time)).stream()
                .map(Finding::code)
                .toList();
        assertThat(findings.contains("fencing-disabled")).as(story).isEqualTo(!options.fencingEnabled());
        assertThat(findings.contains("no-fence-device"))
                .as(story)
                .isEqualTo(options.fencingEnabled() && !options.reliesOnWatchdogs());

        ClusterReport report = ClusterReports.of(cib, ClusterReport.Surroundings.NONE, time);
        assertThat(report.summary().options()).as(story).containsAllEntriesOf(options.values());
        assertThat(report.instances()).as(story).singleElement().satisfies(shown -> {
            assertThat(shown.managed()).isEqualTo(web.managed() && !options.maintenance());
            assertThat(shown.disabled()).isEqualTo(web.targetRole() == TargetRole.STOPPED);
        });
    }
}
