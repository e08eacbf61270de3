package org.systole.core.node.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.api.notify.Notifier;
import org.systole.boot.NodePlugins.Service;
import org.systole.cib.Xml;
import org.systole.core.executor.OperationLedger;
import org.systole.core.executor.OperationRunner;
import org.systole.core.fencing.FencingWorker;
import org.systole.core.model.Position;
import org.systole.core.registry.Offers;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.Applier;

/** Fencing drivers and notifiers. {@code MistakesIT} tries agents on running resources. */
class UpdateTrialTest {
    private static final Service DRIVER = new Service("fencing", "strip");
    private static final Service NOTIFIER = new Service("notifier", "pager");
    private static final String CIB = """
            <cib><configuration><resources><primitive id="power" class="stonith" type="strip">
              <instance_attributes id="p"><nvpair id="p1" name="host" value="a"/></instance_attributes>
            </primitive></resources><alerts><alert id="night" path="pager"><recipient id="r" value="1"/>
              <instance_attributes id="a"><nvpair id="a1" name="host" value="a"/></instance_attributes>
            </alert></alerts></configuration></cib>""";

    private record Driver(String parameter, boolean works) implements FencingDriver {
        @Override
        public FencingDriver.Metadata metadata() {
            return new FencingDriver.Metadata("a strip", new Pager(parameter).parameters());
        }

        @Override
        public FencingDriver.Outcome fence(FencingDriver.Request request) {
            return works && request.kind() == FencingDriver.Kind.MONITOR
                    ? new FencingDriver.Outcome.Confirmed(new TreeMap<>(), List.of())
                    : new FencingDriver.Outcome.Failed("no login", List.of());
        }
    }

    private record Pager(String parameter) implements Notifier {
        @Override
        public List<Parameter> parameters() {
            return List.of(Parameter.optional(parameter, "", "a host"));
        }

        @Override
        public Notifier.Delivery deliver(Notifier.Request request) {
            throw new AssertionError("a trial must send nothing");
        }
    }

    private static String refusal(Service previous, Map<Service, Object> candidates) throws Exception {
        NodeId self = new NodeId("n1");
        ClusterState state = Applier.apply(
                        ClusterState.empty(),
                        new Position(1, 1),
                        new Entry.Seed("id", Xml.parse("test", CIB), List.of(self), 1))
                .state();
        Offers<ResourceAgent> agents = new Offers<>("Agent", ResourceAgent.TYPE);
        Offers<FencingDriver> drivers =
                new Offers<FencingDriver>("Driver", FencingDriver.TYPE).only("strip", new Driver("host", true));
        Offers<Notifier> notifiers = new Offers<Notifier>("Notifier", Notifier.TYPE).only("pager", new Pager("host"));
        try (OperationRunner runner = new OperationRunner(agents, OperationLedger.none());
                FencingWorker fencing = new FencingWorker(drivers)) {
            return new UpdateTrial(
                            self, () -> state, new RolloutActivity(), agents, runner, drivers, fencing, notifiers)
                    .refusal(List.of(previous), candidates)
                    .orElse("");
        }
    }

    @Test
    void aDriverMustKeepItsTypeItsParametersAndItsDevice() throws Exception {
        assertThat(refusal(DRIVER, Map.of(DRIVER, new Driver("host", true)))).isEmpty();
        assertThat(refusal(DRIVER, Map.of())).contains("fence device power", "no longer provides strip");
        assertThat(refusal(DRIVER, Map.of(DRIVER, new Driver("ip", true)))).contains("parameter host");
        assertThat(refusal(DRIVER, Map.of(DRIVER, new Driver("host", false)))).contains("no login");
    }

    @Test
    void aNotifierMustKeepItsTypeAndItsParameters() throws Exception {
        assertThat(refusal(NOTIFIER, Map.of(NOTIFIER, new Pager("host")))).isEmpty();
        assertThat(refusal(NOTIFIER, Map.of())).contains("alert night");
        assertThat(refusal(NOTIFIER, Map.of(NOTIFIER, new Pager("ip")))).contains("parameter host");
        assertThat(refusal(new Service("notifier", "unused"), Map.of())).isEmpty();
    }
}
