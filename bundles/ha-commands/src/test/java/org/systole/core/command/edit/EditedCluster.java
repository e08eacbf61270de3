package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ExitCode;
import org.systole.core.command.SharedFiles;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.KeptSecrets;

/** Runs {@code systole} commands against the real verifier and patch code, with a few agents. */
final class EditedCluster implements ClusterAccess {
    private static final Map<String, String> AGENTS = Map.of(
            "ocf:a:Address",
            """
        <!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd"><resource-agent><parameters>
        <parameter name="ip" required="1"><longdesc>text</longdesc></parameter>
        <parameter name="nic" required="1"><content default="eth0"/></parameter>
        <parameter name="old" required="1"><deprecated/></parameter><parameter name="password"/>
        </parameters><actions><action name="start" timeout="90s"/><action name="meta-data" timeout="5"/>
        <action name="monitor" interval="60" depth="10"/><action name="monitor" interval="10" timeout="40"/>
        </actions></resource-agent> trailing text""",
            "ocf:a:Database",
            """
        <resource-agent><actions><action name="monitor" interval="10s" role="Master"/>
        <action name="monitor" interval="10s" role="Slave"/></actions></resource-agent>""",
            "ocf:b:Database",
            "<resource-agent>",
            "ocf:heartbeat:Filesystem",
            "<resource-agent><parameter name='device'/></resource-agent>",
            "ocf:heartbeat:IPaddr2",
            "<resource-agent><parameter name='ip'/><parameter name='nic'/></resource-agent>",
            "systemd:unit",
            "<resource-agent/>",
            "stonith:fence_x",
            "<resource-agent/>");

    final List<String> audit = new ArrayList<>();
    private final Map<String, String> agents = new TreeMap<>(AGENTS);
    private final FakeCluster cluster;
    private KeptSecrets secrets = KeptSecrets.NONE;
    private boolean hasSecretStore;
    private Optional<SharedFiles> sharedFiles = Optional.empty();

    EditedCluster() {
        this("<resources/><constraints/>");
    }

    EditedCluster(String sections) {
        this(assertDoesNotThrow(() -> Xml.parse(
                "test",
                "<cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0'><configuration>"
                        + "<crm_config/><nodes><node id='1' uname='node1'/></nodes>" + sections
                        + "</configuration><status><node_state id='1' uname='node1' in_ccm='true' crmd='online'"
                        + " join='member' expected='member'/></status></cib>")));
    }

    EditedCluster(Element cib) {
        cluster = FakeCluster.of(cib);
    }

    EditedCluster withAgent(String type, String... parameters) {
        StringBuilder metadata = new StringBuilder("<resource-agent>");
        List.of(parameters).forEach(name -> metadata.append("<parameter name='" + name + "'/>"));
        agents.put(type, metadata + "</resource-agent>");
        return this;
    }

    EditedCluster withUnits(String... ids) {
        List.of(ids).forEach(id -> run("resource create " + id + " unit"));
        return this;
    }

    @Override
    public Snapshot snapshot() {
        Snapshot now = cluster.snapshot();
        SortedMap<NodeId, SortedSet<String>> offered = new TreeMap<>();
        Stream.concat(Stream.of(now.self()), now.present().stream())
                .forEach(node -> offered.put(node, new TreeSet<>(agents.keySet())));
        return new Snapshot(
                now.self(),
                now.cib(),
                now.leadership(),
                true,
                now.present(),
                now.plan(),
                offered,
                List.of(),
                List.of());
    }

    @Override
    public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        if (verb instanceof Verb.ChangeConfiguration change) {
            for (KeptSecrets.Key key : change.secrets().keys()) {
                secrets = secrets.with(key.owner(), key.name(), change.secrets().value(key.owner(), key.name()));
            }
        }
        return cluster.submit(verb, timeout);
    }

    EditedCluster withSharedFiles(SharedFiles files) {
        sharedFiles = Optional.of(files);
        return this;
    }

    @Override
    public Optional<SharedFiles> sharedFiles() {
        return sharedFiles;
    }

    EditedCluster withSecretStore() {
        hasSecretStore = true;
        return this;
    }

    @Override
    public boolean storesSecretsWithChanges() {
        return hasSecretStore;
    }

    @Override
    public Optional<String> secret(ResourceId resource, String name) {
        return secrets.value(resource, name);
    }

    @Override
    public Optional<String> describe(String agent) {
        return Optional.ofNullable(agents.get(agent));
    }

    ExitCode execute(String line, FakeTerminal terminal) {
        return executeProgram("systole " + line, terminal);
    }

    ExitCode executeProgram(String line, FakeTerminal terminal) {
        Session.Surroundings surroundings = new Session.Surroundings(
                this,
                entry -> audit.add(entry.toString()),
                PlanForecast.withScheduler(FakeCluster.CLOCK),
                FakeCluster.CLOCK);
        return new Commands(surroundings, (program, bug) -> {
                    throw new AssertionError(line, bug);
                })
                .run(List.of(line.split(" ", -1)), terminal);
    }

    /** Returns the output of the last line. All must succeed. */
    String run(String... lines) {
        FakeTerminal terminal = new FakeTerminal().file("-", "from input\r\n");
        for (String line : lines) {
            terminal.clear();
            assertThat(execute(line, terminal))
                    .as("%s: %s", line, terminal.err())
                    .isEqualTo(ExitCode.OK);
        }
        return terminal.out();
    }

    /** Returns the error of a command that must fail and change nothing. */
    String refusal(String line) {
        Element before = snapshot().cib();
        FakeTerminal terminal = new FakeTerminal();
        assertThat(execute(line, terminal)).as(line).isNotEqualTo(ExitCode.OK);
        assertThat(snapshot().cib()).isEqualTo(before);
        return terminal.err();
    }
}
