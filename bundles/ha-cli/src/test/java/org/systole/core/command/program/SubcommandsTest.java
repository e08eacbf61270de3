package org.systole.core.command.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.change.NodesChange;
import org.systole.cib.change.NodesChange.Replace;
import org.systole.core.command.AuditTrail;
import org.systole.core.command.AuditTrail.Change;
import org.systole.core.command.AuditTrail.Kept;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ConfigurationVersions;
import org.systole.core.command.ExitCode;
import org.systole.core.command.Invitations;
import org.systole.core.command.LogLevels;
import org.systole.core.command.LostMajority;
import org.systole.core.command.NotifierType;
import org.systole.core.command.PlanRecords;
import org.systole.core.command.PlanRecords.Made;
import org.systole.core.command.SetAsideLogs;
import org.systole.core.command.SharedFiles;
import org.systole.core.command.TestMessages;
import org.systole.core.command.configuration.FakeSetAsideLog;
import org.systole.core.command.file.FakeSharedFiles;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.monitoring.AvailabilityCommandTest;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakePluginCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.Subcommand;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.Role;
import org.systole.core.request.Answer;
import org.systole.core.request.Caller;
import org.systole.core.request.Verb;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterUsers;
import org.systole.core.state.LogLevel;
import org.systole.core.state.OutageHistory;
import org.systole.core.status.NodeStates;
import org.yaml.snakeyaml.Yaml;

/** What holds for every declared subcommand. Each has a sample call, on a cluster whose node5 is down. */
class SubcommandsTest {
    private static final String SETUP = """
    resource create one lsb:one --force
    resource create two lsb:two clone --force
    resource create three lsb:three --group team --force
    resource create io1 ocf:external:PVFS2 fsconfig=/etc/pvfs2/pvfs2-fs.conf alias=io1
    stonith create second apc pcmk_host_list=node1 --force
    stonith level add 1 node1 strip
    constraint location server1 prefers node3=5000
    alert create mail email recipient a@example.org
    property set batch-limit=3 acknowledged-problems=clock
    property set plugin-crashes=notifier,pager,deliver,mail,demo,abc,node1,p,CRASH,1
    """;

    private static final String FS_CONF = """
            <Defaults>
                BMIModules bmi_tcp
                TCPBindSpecific yes
                ClientRetryLimit 600
                ClientRetryDelayMilliSecs 500
                ClientJobBMITimeoutSecs 30
                ClientJobFlowTimeoutSecs 30
            </Defaults>
            <Aliases>
                Alias io1 tcp://192.0.2.1:3334
            </Aliases>
            <ServerOptions>
                Server io1
                StorageSpace /lun/1
            </ServerOptions>
            <FileSystem>
                Name work
                ID 77
                RootHandle 1048576
                <MetaHandleRanges>
                    Range io1 3-2147483647
                </MetaHandleRanges>
                <DataHandleRanges>
                    Range io1 2147483648-9223372036854775807
                </DataHandleRanges>
                <StorageHints>
                    TroveSyncData yes
                </StorageHints>
            </FileSystem>
            """;

    /** A pattern of names, and their operands. The first line that matches counts. */
    private static final String SAMPLES = """
    fence (history|forget)|maintenance .*|attribute list = node2
    availability = --since 30d
    fence confirm = node5 --is-off
    fence release = --reason repaired
    fence( .*)? = node2
    attribute set = node2 rack=8
    attribute delete = node2 rack
    secret stash = second pcmk_host_list
    secret .* = second community
    ticket (grant|revoke) = site --force
    ticket (standby|activate) = site
    constraint ticket = site one
    resource fail = server0_fs node1
    resource failcount|failover check|verify|simulate|help|config xml =
    resource create = new lsb:new --force
    stonith create = new apc --force
    resource remove-op = one monitor
    stonith remove-op = second monitor
    resource update = one meta priority=1
    stonith update = second meta priority=1
    resource meta = one priority=1
    stonith meta = second priority=1
    resource defaults = priority=1
    resource op defaults = timeout=9s
    resource restart = server0
    resource delete|clone create = one
    (resource )?move|resource (ban|clear|cleanup|refresh) = server0 node2
    why = server0
    drill = server0 --yes
    stonith level add = 2 node1 second
    stonith level delete = 1 node1
    .* list|stonith level|status|diagnose|version|history( plans| audit)?|report|config (export|history)|invite|rebalance|fencing .*|notify types =
    resource .*|config blame|group (show|delete) = team
    stonith .* = second
    group (create|add) = new one
    group update = team three one
    group remove = server0 server0_fs
    clone update = two-clone clone-max=2
    clone .* = two-clone
    constraint location = one prefers node1
    constraint colocation = one with team
    constraint order = one then team
    constraint create = order one then team
    constraint update = home0 score=7
    constraint .* = home0
    alert create = new email recipient a@example.org
    alert update = mail from=b@example.org
    alert remove-recipient = mail a@example.org
    alert .*|notify test = mail
    property set = batch-limit=4
    property .* = batch-limit
    history plan = node1/pe-input-1
    config (show|diff) = 0.12
    config rollback = 0.12 --yes
    apply = -f cluster.yaml
    batch = -f lines
    file apply = /etc/pvfs2/pvfs2-fs.conf --force
    file show = /stored.conf
    pvfs2 setup = /fs.conf virtual9=/dev/sdz,/srv --force
    pvfs2 add-server = /etc/pvfs2/pvfs2-fs.conf io2=/dev/sdz --address 192.0.2.2 --force
    pvfs2 apply = /etc/pvfs2/pvfs2-fs.conf --force
    standby|online|drain|reboot release = node2
    reboot =
    (un)?acknowledge = clock
    remove|replace|witness = node5
    worker add = io[1-4]
    worker key =
    log level = org.example debug
    identify = node1 1a2b3c4d
    give-up = node5 --confirm
    set-aside restore = --yes
    set-aside .* =
    timings = deadtime=9s
    plugin install = demo.jar
    plugin .* = demo
    user (add|role) = vera viewer
    user .* = vera
    """;

    /** For subcommands that cannot use {@link #SETUP}. */
    private static final Map<String, String> OTHER_SETUPS =
            Map.of("user list", "user add vera viewer", "drill", "acknowledge node-offline:node5");

    /** What gives these subcommands something to show or to change. */
    private static final Map<String, String> PREPARATIONS = Map.of(
            "secret show", "secret set second community",
            "secret unstash", "secret set second community",
            "attribute list", "attribute set node2 rack=7",
            "attribute delete", "attribute set node2 rack=7",
            "reboot release", "attribute set node2 systole-reboot=unreadable",
            "maintenance off", "maintenance on node2",
            "drill", "resource disable strip",
            "ticket list", "constraint ticket site one",
            "fence history", "fence node2 --no-wait");

    private final FakeCluster cluster =
            FakeCluster.of(NodeStates.withNodeDown(FakeCluster.document("/commands/healthy.xml"), "node5"));
    private final FakePluginCluster plugins = new FakePluginCluster();
    private final List<Object> effects = new ArrayList<>();
    private FakeTerminal terminal;
    private boolean failed;

    private static Element withFailure(Element element) {
        return element.name().equals("lrm_resource")
                ? element.and(Element.of("lrm_rsc_op", "operation", "monitor", "interval", "7", "op-status", "2"))
                : element.mapChildren(SubcommandsTest::withFailure);
    }

    private final class RecordingCluster implements ClusterAccess {
        @Override
        public Snapshot snapshot() {
            Snapshot now = cluster.snapshot();
            Snapshot shown = new Snapshot(
                    now.self(),
                    failed ? withFailure(now.cib()) : now.cib(),
                    now.leadership(),
                    true,
                    now.present().headSet(new NodeId("node5")),
                    now.plan(),
                    new TreeMap<>(Map.of(
                            now.self(),
                            new TreeSet<>(List.of(
                                    Capabilities.word(new NodesChange.Pace(500, 3000)),
                                    LogLevel.WORD + LogLevel.NEWEST,
                                    "ocf:heartbeat:IPaddr2",
                                    "ocf:heartbeat:Filesystem",
                                    "ocf:external:PVFS2")))),
                    now.fencing(),
                    List.of());
            return AvailabilityCommandTest.withOutages(shown, OutageHistory.from(List.of()));
        }

        @Override
        public Optional<String> secret(ResourceId resource, String name) {
            return cluster.secret(resource, name);
        }

        @Override
        public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
            effects.add(verb);
            return cluster.submit(verb, timeout);
        }

        @Override
        public ConfigurationVersions versions() {
            return cluster.versions();
        }

        @Override
        public Optional<String> describe(String agent) {
            return Optional.of(Stream.of(
                            "ip cidr_netmask nic device directory fstype fsconfig alias storage_mount san_paths options"
                                    .split(" "))
                    .map(name -> "<parameter name='" + name + "'/>")
                    .collect(Collectors.joining("", "<resource-agent><parameters>", "</parameters></resource-agent>")));
        }

        @Override
        public Optional<SharedFiles> sharedFiles() {
            return Optional.of(new FakeSharedFiles());
        }

        @Override
        public ClusterUsers users() {
            return cluster.users();
        }

        @Override
        public Invitations invitations() {
            return new Invitations() {
                @Override
                public String invite(Duration valid, Optional<Replace> place) {
                    return String.valueOf(effects.add("invitation"));
                }

                @Override
                public List<String> workerKey() {
                    return List.of("auth 1");
                }
            };
        }

        @Override
        public LostMajority lostMajority() {
            return (lost, origin) -> effects.add(lost);
        }

        @Override
        public SetAsideLogs setAsideLogs() {
            return () -> Optional.of(new FakeSetAsideLog(snapshot().cib(), effects::add));
        }

        @Override
        public Optional<LogLevels> logLevels() {
            return Optional.of(new LogLevels() {
                @Override
                public SortedMap<String, String> all() {
                    return new TreeMap<>(Map.of("", "INFO"));
                }

                @Override
                public void set(String prefix, Optional<String> level) {
                    effects.add(level);
                }
            });
        }

        @Override
        public List<NotifierType> notifiers() {
            List<Parameter> parameters = List.of(
                    Parameter.optional("format", "json", "the payload"),
                    Parameter.optional("api_token", "x", "its key"));
            return List.of(new NotifierType("hook", parameters, Map.of("format", List.of("json", "slack"))));
        }

        @Override
        public TestMessages testMessages() {
            return (recipient, sends) ->
                    List.of(new TestMessages.Told("mail", recipient, !sends || effects.add("mail"), "sent"));
        }

        @Override
        public PlanRecords plans() {
            return new PlanRecords() {
                @Override
                public List<Made> all() {
                    return List.of(new Made(new NodeId("node1"), "pe-input-1", 1, 2, "test", List.of()));
                }

                @Override
                public Optional<byte[]> file(NodeId node, String name) {
                    return Optional.of("<cib/>".getBytes(UTF_8));
                }
            };
        }

        @Override
        public AuditTrail audit() {
            return new AuditTrail() {
                @Override
                public void keep(Change change) {
                    effects.add(change);
                }

                @Override
                public List<Kept> all() {
                    return List.of(
                            new Kept(new NodeId("node1"), new Change(Instant.EPOCH, "ana", "socket", "", "x", "done")));
                }
            };
        }
    }

    static Stream<String> names() {
        return declarations()
                .filter(declaration -> declaration.access() != Subcommand.Access.LOCAL)
                .map(Subcommand::name)
                .filter(name -> !name.equals("wait")); // this cluster never acts; the transcripts cover it
    }

    private static Stream<Subcommand> declarations() {
        return Subcommands.ALL.below(List.of()).stream().map(SubcommandTable.Entry::declaration);
    }

    private ExitCode run(String line, Role role) {
        terminal = new FakeTerminal()
                .by(Caller.of("ana", role))
                .through(line.startsWith("worker key") ? "socket" : "test")
                .file("setup", SETUP)
                .file("lines", "resource delete server0 --force")
                .file("cluster.yaml", "properties: {batch-limit: 5}")
                .file("demo.jar", "PK")
                .file(Terminal.PASSWORD, "correct horse")
                .file("/etc/pvfs2/pvfs2-fs.conf", FS_CONF)
                .file(
                        "/fs.conf",
                        "<Defaults>\nDataStorageSpace /srv/d\nMetadataStorageSpace /srv/m\n</Defaults>\n<Aliases>\nAlias virtual9 tcp://192.0.2.9:3334\n</Aliases>\n");
        Commands commands = line.startsWith("plugin") && !line.startsWith("plugin resume")
                ? plugins.commands()
                : new Commands(
                        new Session.Surroundings(
                                new RecordingCluster(),
                                entry -> {},
                                PlanForecast.withScheduler(FakeCluster.CLOCK),
                                FakeCluster.CLOCK),
                        (program, bug) -> {
                            throw bug;
                        });
        return commands.run(List.of(("systole " + line).split(" ")), terminal);
    }

    @ParameterizedTest
    @MethodSource("names")
    void keepsToItsDeclaration(String name) throws Exception {
        Subcommand declaration =
                Subcommands.ALL.require(List.of(name.split(" "))).declaration();
        String line = name
                + SAMPLES.lines()
                        .map(sample -> sample.split(" =", 2))
                        .filter(sample -> name.matches(sample[0]))
                        .findFirst()
                        .orElseThrow()[1];
        assertThat(run(OTHER_SETUPS.getOrDefault(name, "batch -f setup"), Role.ADMINISTRATOR))
                .as(terminal.err())
                .isEqualTo(ExitCode.OK);
        if (PREPARATIONS.containsKey(name)) {
            assertThat(run(PREPARATIONS.get(name), Role.ADMINISTRATOR))
                    .as(terminal.err())
                    .isEqualTo(ExitCode.OK);
        }
        effects.clear();
        failed = name.equals("status");
        Role role = Role.valueOf(declaration.access().name());

        ExitCode code = run(line + " --dry-run --output-as=json", role);
        assertThat(code)
                .as(terminal.err())
                .isEqualTo(name.matches("status|diagnose|fencing check") ? ExitCode.ERROR : ExitCode.OK);
        Map<?, ?> data = data();
        assertThat(terminal.written(String.valueOf(data.get("file")))).isNull();
        assertThat(run(line + " stray stray --dry-run", role))
                .as("extra operands")
                .isNotIn(ExitCode.OK, ExitCode.ERROR);
        if (role != Role.VIEWER && !Boolean.FALSE.equals(data.get("changed"))) {
            assertThat(run(line, role == Role.OPERATOR ? Role.VIEWER : Role.OPERATOR))
                    .as("with a lower role")
                    .isEqualTo(ExitCode.NOT_ALLOWED);
        }
        assertThat(effects).isEmpty();
        assertThat(plugins.requests).isEmpty();
        assertThat(plugins.stored).isEmpty();

        assertThat(data.containsKey("preview_token")).isEqualTo(declaration.accepts("dry-run"));
        boolean hasPlan = data.containsKey("plan");
        if (name.matches("fencing drill|failover check")) {
            run(line + " --timeout=1 --output-as=json", role);
            data = data();
        }
        assertThat(fields(data).stream().filter(field -> !field.matches("preview_token|confirm")))
                .containsExactlyInAnyOrderElementsOf(documented(declaration));
        assertThat(data.isEmpty()).isEqualTo(name.matches("help|config xml|secret show"));

        if (declaration.accepts("expect")) {
            effects.clear();
            assertThat(run(line + " --expect 0123456789abcdef --output-as=json", role))
                    .isEqualTo(ExitCode.PREVIEW_DIFFERS);
            assertThat(data().get("preview_token")).isNotNull();
            assertThat(data().containsKey("plan")).isEqualTo(hasPlan);
            assertThat(effects).isEmpty();
        }
        assertThat(run(line + " stray stray --output-as=json", role).number()).isEqualTo(statusCode());
    }

    private Object statusCode() {
        return new Yaml()
                .<Map<String, Map<?, ?>>>load(terminal.out())
                .get("status")
                .get("code");
    }

    @Test
    void notifiersAreListedForForms() {
        assertThat(run("notify types hook --output-as=json", Role.VIEWER)).isEqualTo(ExitCode.OK);
        assertThat(data().get("types"))
                .hasToString("[{name=hook, parameters=["
                        + "{name=format, description=the payload, required=false, default=json, secret=false,"
                        + " choices=[json, slack]}, {name=api_token, description=its key, required=false, default=,"
                        + " secret=true, choices=[]}]}]");

        assertThat(run("notify types hok", Role.VIEWER)).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(terminal.err()).contains("'hook'");
    }

    /** JSON is YAML. */
    private Map<?, ?> data() {
        return new Yaml().<Map<String, Map<?, ?>>>load(terminal.out()).getOrDefault("data", Map.of());
    }

    private static List<String> fields(Map<?, ?> data) {
        return data.entrySet().stream()
                .map(field -> field.getKey()
                        + (field.getValue() instanceof List<?> list
                                        && !list.isEmpty()
                                        && list.get(0) instanceof Map<?, ?> item
                                ? item.keySet().stream()
                                        .map(Object::toString)
                                        .collect(Collectors.joining(" ", "(", ")"))
                                : ""))
                .toList();
    }

    private static List<String> documented(Subcommand declaration) throws IOException {
        List<String[]> rows = Files.readString(Path.of("../../docs/how-to/automation.md"))
                .split("Further fields of", 2)[1]
                .lines()
                .filter(row -> row.startsWith("| "))
                .map(row -> row.split(" \\| ", 2))
                .toList();
        String fields = Stream.of(declaration.name(), declaration.name().replaceFirst(".* (show|list|level)$", "$1"))
                .flatMap(name -> rows.stream().filter(row -> row[0].contains("`" + name + "`")))
                .map(row -> row[1])
                .findFirst()
                .orElse("");
        return Pattern.compile("`(.+?)`")
                .matcher(fields + (declaration.changes() ? "`changed` `dry_run` `plan`" : ""))
                .results()
                .map(field -> field.group(1))
                .toList();
    }

    @Test
    void theClientScriptRunsExactlyTheLocalOnesItself() throws IOException {
        String script = Files.readString(Path.of("../../distribution/src/bin/systole"));

        assertThat(script.replaceFirst("(?s).*first =~ /\\\\A\\(\\?:(.*?)\\).*", "$1")
                        .split("\\|"))
                .containsExactlyInAnyOrderElementsOf(declarations()
                        .filter(declaration -> declaration.access() == Subcommand.Access.LOCAL)
                        .map(Subcommand::name)
                        .toList());
    }

    @Test
    void aRebalanceThatTimesOutLeavesNoConstraint() {
        run("batch -f setup", Role.ADMINISTRATOR);

        assertThat(run("rebalance --timeout=1", Role.OPERATOR)).isEqualTo(ExitCode.TIMEOUT);

        run("constraint list", Role.VIEWER);
        assertThat(terminal.out()).contains("home0").doesNotContain("cli-prefer");
    }

    @Test
    void aLocalOneRefusesADryRunThatItCannotMake() {
        declarations()
                .filter(declaration -> declaration.access() == Subcommand.Access.LOCAL)
                .forEach(declaration -> assertThatThrownBy(() -> declaration.parse(List.of("--dry-run")))
                        .isInstanceOf(UsageError.class));
    }

    @Test
    void theHelpFitsOneScreenAndAnIrrelevantOptionDrawsAWarning() {
        run("--help", Role.VIEWER);
        assertThat(terminal.out().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);

        assertThat(run("version --prune", Role.VIEWER)).isEqualTo(ExitCode.OK);
        assertThat(terminal.err()).contains("--prune has no effect");
    }
}
