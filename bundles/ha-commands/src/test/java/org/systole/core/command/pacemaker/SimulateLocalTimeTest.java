package org.systole.core.command.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.command.ExitCode;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;

/**
 * What crm_simulate of Pacemaker 2.1.5 answers with TZ=Europe/Berlin, on a file that keeps a service away from 10 to
 * 11.
 */
class SimulateLocalTimeTest {
    private static final String FILE = """
            <cib validate-with='pacemaker-3.9' have-quorum='1' %s><configuration><crm_config>
            <cluster_property_set id='o'><nvpair id='s' name='stonith-enabled' value='false'/></cluster_property_set>
            </crm_config><nodes><node id='1' uname='n1'/></nodes><resources>
            <primitive id='web' class='ocf' provider='pacemaker' type='Dummy'/></resources><constraints>
            <rsc_location id='l' rsc='web'><rule id='r' score='-INFINITY'><date_expression id='d' operation='date_spec'>
            <date_spec id='h' hours='10'/></date_expression></rule></rsc_location></constraints></configuration>
            <status><node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'/></status></cib>
            """;

    @ParameterizedTest
    @CsvSource({
        "execution-date='1593592200', '', false", // 08:30 UTC in summer
        "execution-date='1593599400', '', true", // 10:30 UTC in summer
        "'', 2020-07-01 10:30:00, false",
        "'', 2020-07-01 08:30:00Z, true",
        "'', 2020-07-01 10:30:00Z, false",
        "'', 2020-07-01 10:30:00+05:00, false"
    })
    void startsWhereTheClockOnTheWallAllows(String root, String moment, boolean starts) {
        FakeTerminal terminal = new FakeTerminal();
        terminal.file("cib.xml", FILE.formatted(root));
        var berlin = FakeCluster.CLOCK.withZone(ZoneId.of("Europe/Berlin"));
        FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
        List<String> line = new ArrayList<>(List.of("crm_simulate", "-S", "-x", "cib.xml"));
        line.addAll(moment.isEmpty() ? List.of() : Arrays.asList("-t", moment));

        ExitCode code = new Commands(
                        new Session.Surroundings(cluster, entry -> {}, PlanForecast.withScheduler(berlin), berlin),
                        (program, bug) -> {
                            throw bug;
                        })
                .run(line, terminal);

        assertThat(code).as(terminal.err()).isEqualTo(ExitCode.OK);
        assertThat(terminal.out().contains("* Start ")).as(terminal.out()).isEqualTo(starts);
    }
}
