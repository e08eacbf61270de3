package org.systole.core.command.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.FencingDriver.Metadata;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.FencingTools;
import org.systole.core.model.Leadership;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.DeviceReports;

class AgentCheckTest {
    private static final Metadata STRIP = new Metadata(
            "a strip", List.of(Parameter.required("ip", "its address"), Parameter.optional("switch", "", "the unit")));

    /** Every resource agent declares only {@code ip}. */
    private record Installation(Element cib, Set<String> offered) implements ClusterAccess {
        @Override
        public Snapshot snapshot() {
            NodeId self = new NodeId("node1");
            return new Snapshot(
                    self,
                    cib,
                    Leadership.NONE,
                    false,
                    new TreeSet<>(),
                    Optional.empty(),
                    new TreeMap<>(Map.of(self, new TreeSet<>(offered))),
                    List.of(),
                    List.of());
        }

        @Override
        public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
            throw new AssertionError(verb);
        }

        @Override
        public Optional<String> describe(String agent) {
            return Optional.of("<resource-agent><parameter name='ip'/></resource-agent>");
        }

        @Override
        public FencingTools fencing() {
            return new Drivers();
        }
    }

    private static final class Drivers implements FencingTools {

        @Override
        public Optional<Metadata> metadata(String type) {
            return Optional.of(STRIP).filter(any -> type.equals("strip"));
        }

        @Override
        public SortedSet<String> types() {
            return new TreeSet<>(Set.of("strip"));
        }

        @Override
        public Optional<FencingDriver.Outcome> look(String device, FencingDriver.Kind kind, Duration timeout) {
            throw new AssertionError(device);
        }

        @Override
        public DeviceReports reports() {
            return DeviceReports.NONE;
        }
    }

    private static List<String> findings(String resources, String... offered) {
        Element cib = assertDoesNotThrow(() -> Xml.parse(
                "cib.xml",
                "<cib><configuration><resources>\n" + resources + "</resources></configuration><status/></cib>"));
        Installation cluster = new Installation(cib, Set.of(offered));
        return AgentCheck.verify(cib, cluster, cluster.snapshot()).stream()
                .map(Object::toString)
                .toList();
    }

    private static String parameters(String... names) {
        StringBuilder set = new StringBuilder("<instance_attributes id='set'>");
        for (String name : names) {
            set.append("\n<nvpair id='%s' name='%1$s' value='2'/>".formatted(name));
        }
        return set + "</instance_attributes>";
    }

    private static String device(String type, String content) {
        return "<primitive id='pdu' class='stonith' type='" + type + "'>" + content + "</primitive>";
    }

    private static String resource(String type, String content) {
        return "<primitive id='r' class='ocf' provider='heartbeat' type='" + type + "'>" + content + "</primitive>";
    }

    @Test
    void anUnknownParameterOfADeviceIsAnErrorAtItsLine() {
        assertThat(findings(device("strip", parameters("ip", "swich"))))
                .singleElement()
                .asString()
                .startsWith("cib.xml:4:")
                .contains(
                        "error [fencing-parameter-unknown] fence device pdu: parameter swich=2 is unknown",
                        "did you mean 'switch'?");
    }

    @Test
    void aMissingParameterOfADeviceIsAWarning() {
        assertThat(findings(device("strip", parameters("switch"))))
                .singleElement()
                .asString()
                .contains("warning [fencing-parameter-missing]", "parameter ip is required");
    }

    @Test
    void aDeviceWhoseDriverIsNotInstalledHereIsNotChecked() {
        assertThat(findings(device("other", parameters("swich")))).isEmpty();
    }

    @Test
    void parametersMayComeFromAReferencedSet() {
        String shared = resource("Dummy", parameters("ip", "swich"));

        assertThat(findings(shared + device("strip", "<instance_attributes id-ref='set'/>")))
                .singleElement()
                .asString()
                .contains("swich=2 is unknown");
    }

    @Test
    void namesAParameterThatTheBuiltInAgentRefuses() {
        assertThat(findings(resource("IPaddr", parameters("ip", "local_start_script"))))
                .singleElement()
                .asString()
                .contains("warning [unsupported-parameter]", "local_start_script", "agent-ocf.conf");
        assertThat(findings("<group id='g'>" + parameters("owner") + resource("IPaddr2", "") + "</group>"))
                .singleElement()
                .asString()
                .contains("'owner'");
        assertThat(findings(resource("IPaddr2", parameters("ip")))).isEmpty();
    }

    @Test
    void aScriptIgnoresAnUnknownParameter() {
        assertThat(findings(resource("Dummy", parameters("owner")))).isEmpty();
    }

    @Test
    void aMissingAgentIsAWarningAndAnInstanceNeedsOnlyItsTemplate() {
        String units = "<primitive id='db' class='systemd' type='db@main'/>"
                + "<primitive id='files' class='service' type='smbd'/>";

        assertThat(findings(units, "systemd:db@"))
                .singleElement()
                .asString()
                .contains("warning [agent-missing]", "service:smbd", "install an init script or a systemd unit");
        assertThat(findings(units)).isEmpty();
    }
}
