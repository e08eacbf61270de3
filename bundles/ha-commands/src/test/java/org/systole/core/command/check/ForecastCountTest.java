package org.systole.core.command.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.controller.forecast.Incident;
import org.systole.core.controller.forecast.Scenario;
import org.systole.core.state.KeptSecrets;

/** The review of a change plays only the forecasts that can find something. */
class ForecastCountTest {
    private final List<Scenario> played = new ArrayList<>();

    private static Element cib(int services, String constraints, String ticket) {
        String resources = IntStream.range(0, services)
                .mapToObj("<primitive id='r%d' class='systemd' type='unit'/>"::formatted)
                .collect(Collectors.joining());
        return assertDoesNotThrow(() -> Xml.parse("test", """
                <cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0' have-quorum='1'>
                <configuration><crm_config><cluster_property_set id='o'>
                <nvpair id='f' name='stonith-enabled' value='false'/></cluster_property_set></crm_config>
                <nodes><node id='1' uname='node1'/><node id='2' uname='node2'/></nodes>
                <resources>%s</resources><constraints>%s</constraints></configuration>
                <status><tickets><ticket_state id='site' %s/></tickets>
                <node_state id='1' uname='node1' in_ccm='true' crmd='online' join='member' expected='member'/>
                <node_state id='2' uname='node2' in_ccm='true' crmd='online' join='member' expected='member'/>
                </status></cib>""".formatted(resources, constraints, ticket)));
    }

    private List<String> warningsOfLocation(String score) {
        Element before = cib(300, "", "");
        Element after = cib(300, "<rsc_location id='l' rsc='r0' node='node2' score='" + score + "'/>", "");
        Snapshot now = FakeCluster.of(before).snapshot();
        PlanForecast forecast = PlanForecast.withScheduler(FakeCluster.CLOCK);
        return new ServiceImpact(
                        now,
                        new ProposedChange(before, after),
                        new Scenario(after.child("configuration"), KeptSecrets.NONE, List.of()),
                        scenario -> {
                            played.add(scenario);
                            return forecast.after(now, scenario);
                        },
                        true)
                .warnings();
    }

    @Test
    void aHarmlessConstraintAmongManyServicesPlaysNoLoss() {
        assertThat(warningsOfLocation("10")).isEmpty();
        assertThat(played.stream().flatMap(scenario -> scenario.incidents(Incident.Loss.class)))
                .isEmpty();
    }

    @Test
    void aBanAmongManyServicesIsStillReported() {
        assertThat(warningsOfLocation("-INFINITY"))
                .containsExactly("After this change, r0 would not be recovered if node1 failed.");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"granted='true', false", "granted='false', true", "granted='true' expires='1', true"})
    void onlyATicketThatMayBeLostIsACauseOfFencing(String state, boolean possible) {
        Element cib = cib(1, "<rsc_ticket id='t' rsc='r0' ticket='site' loss-policy='fence'/>", state);

        assertThat(CausedFencings.arePossible(FakeCluster.of(cib).snapshot(), cib))
                .isEqualTo(possible);
    }
}
