package org.systole.core.command.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.Xml;
import org.systole.core.command.ExitCode;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.controller.forecast.Forecast;

/** The question for {@code --yes} when every forecast ends at its limit, without a stop or a fencing so far. */
class IncompleteForecastTest {
    private static final String ONLINE = "in_ccm='true' crmd='online' join='member' expected='member'";
    private static final String DOWN = "in_ccm='false' crmd='offline' join='down' expected='down'";

    private final FakeTerminal terminal = new FakeTerminal();

    private ExitCode run(boolean nodeDown, String sections, String... options) throws Xml.Malformed {
        FakeCluster cluster = FakeCluster.of(Xml.parse("test", """
                <cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0' have-quorum='1'>
                <configuration><crm_config/>
                <nodes><node id='1' uname='node1'/><node id='2' uname='node2'/><node id='3' uname='node3'/></nodes>
                <resources><primitive id='app' class='systemd' type='unit'/>
                <primitive id='power' class='stonith' type='fence_x'/></resources><constraints/></configuration>
                <status><node_state id='1' uname='node1' %1$s>
                <lrm id='1'><lrm_resources><lrm_resource id='app' class='systemd' type='unit'>
                <lrm_rsc_op id='app_last_0' operation_key='app_start_0' operation='start' call-id='1' rc-code='0'
                  op-status='0' interval='0' transition-key='1:1:0:x' transition-magic='0:0;1:1:0:x'/>
                </lrm_resource></lrm_resources></lrm></node_state>
                <node_state id='2' uname='node2' %1$s/>
                <node_state id='3' uname='node3' %2$s/></status></cib>
                """.formatted(ONLINE, nodeDown ? DOWN : ONLINE)));
        Session.Forecast real = PlanForecast.withScheduler(FakeCluster.CLOCK);
        Session.Forecast incomplete = (Session.Forecast) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Session.Forecast.class}, (_, method, arguments) -> {
                    Object result = method.invoke(real, arguments);
                    return result instanceof Forecast f
                            ? new Forecast(f.plan(), f.nodes(), true, f.reset(), List.of("limit"), f.refusal(), false)
                            : result;
                });
        List<String> line = Stream.concat(Stream.of("systole", "apply", "-f", "-", "--force"), Stream.of(options))
                .toList();
        return new Commands(new Session.Surroundings(cluster, _ -> {}, incomplete, FakeCluster.CLOCK), (_, bug) -> {
                    throw bug;
                })
                .run(line, terminal.file("-", "<configuration>" + sections + "</configuration>"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            false|<constraints><rsc_location id='l' rsc='app' node='node1' score='5'/></constraints>|may stop running
            false|<resources><primitive id='new' class='systemd' type='unit'/></resources>|
            true|<resources><primitive id='new' class='systemd' type='unit'/></resources>|a node may be fenced
            false|<resources><primitive id='new' class='systemd' type='unit'/></resources><constraints>\
            <rsc_location id='l' rsc='new' node='node1' score='5'/></constraints>|
            false|<resources><primitive id='new' class='systemd' type='unit'/></resources><constraints>\
            <rsc_colocation id='c' rsc='new' with-rsc='app' score='5'/></constraints>|may stop running
            """)
    void asksOnlyWhereAStopOrAFencingIsPossible(boolean nodeDown, String xml, String reason) throws Xml.Malformed {
        assertThat(run(nodeDown, xml)).isEqualTo(reason == null ? ExitCode.OK : ExitCode.UNSAFE);
        if (reason != null) {
            assertThat(terminal.out() + terminal.err()).contains("outcome is not known", reason, "--yes");
            assertThat(run(nodeDown, xml, "--yes")).isEqualTo(ExitCode.OK);
        }
    }
}
