package org.systole.core.joining;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.Invitations;
import org.systole.core.membership.IncarnationSource;
import org.systole.core.replication.storage.Newcomer;
import org.systole.core.settings.LocalNetwork;

/** The two sides, in one process on the loopback address. */
class JoinTest implements Reception.Household {
    private static final LocalNetwork NETWORK = new LocalNetwork() {
        @Override
        public SortedMap<String, List<String>> addresses() {
            return new TreeMap<>(java.util.Map.of("lo", List.of("127.0.0.1")));
        }

        @Override
        public Optional<String> resolve(String name) {
            return Optional.empty();
        }
    };

    @TempDir
    Path directory;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final List<String> added = new ArrayList<>();
    private Optional<String> objection = Optional.empty();
    private Optional<String> workerKeyRefusal = Optional.empty();
    private Reception reception;
    private int port;

    @BeforeEach
    void open() throws IOException {
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        reception = Reception.open(this, "127.0.0.1", 0, Duration.ofMinutes(1));
    }

    @AfterEach
    void close() throws IOException {
        reception.close();
    }

    private int join(String token, String... more) {
        List<String> words = new ArrayList<>(List.of(token, "--base", directory + "/base", "--node", "n4"));
        words.addAll(List.of(more));
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        byte[] typed = (reception.token().text() + "\n").getBytes(StandardCharsets.UTF_8);
        return new Join(NETWORK, new ByteArrayInputStream(typed), out, out).run(words);
    }

    @Override
    public List<String> workerKey() throws Invitations.Refused {
        if (workerKeyRefusal.isPresent()) {
            throw new Invitations.Refused(workerKeyRefusal.get());
        }
        return List.of("auth 1", "1 worker derived");
    }

    @Test
    void aWorkerGetsTheClusterKeyOnlyOnRequest() throws IOException {
        Path keys = directory.resolve("base/authkeys");
        workerKeyRefusal = Optional.of("a voter is too old");
        assertThat(join("-", "--worker")).isEqualTo(77);
        assertThat(said()).contains("a voter is too old", "--cluster-key");
        assertThat(added).isEmpty();

        workerKeyRefusal = Optional.empty();
        assertThat(join("-", "--worker")).as(said()).isZero();
        assertThat(said()).contains("It has the workers' key");
        assertThat(keys).hasContent("auth 1\n1 worker derived\n");

        reception.close();
        reception = Reception.open(this, "127.0.0.1", 0, Duration.ofMinutes(1));
        assertThat(join("-", "--again", "--workers-key")).isEqualTo(64);
        assertThat(join("-", "--again", "--cluster-key")).isEqualTo(64);
        assertThat(join("-", "--again", "--worker", "--workers-key", "--cluster-key"))
                .isEqualTo(64);
        assertThat(join("-", "--again", "--worker", "--cluster-key")).as(said()).isZero();
        assertThat(said()).contains("It has the cluster key");
        assertThat(Files.readString(keys, StandardCharsets.ISO_8859_1)).contains("1 sha1 ");
        assertThat(said()).doesNotContain("Warning");
    }

    @Test
    void aJoinedWorkerIsWarnedOfCopies() throws IOException {
        assertThat(join("-", "--worker")).as(said()).isZero();
        assertThat(said()).containsOnlyOnce("can take its place");
    }

    private int joinAsWitness(String... more) throws IOException {
        reception.close();
        reception = Reception.open(this, "127.0.0.1", 0, Duration.ofMinutes(1));
        List<String> words = new ArrayList<>(List.of(reception.token().text(), "--node", "n4", "--witness"));
        words.addAll(List.of(more));
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        WitnessInstances instances = new WitnessInstances(directory.resolve("witnesses"), directory.resolve("base"));
        return new Join(NETWORK, instances, InputStream.nullInputStream(), out, out).run(words);
    }

    @Test
    void aWitnessGetsTheDirectoryOfItsInstance() throws IOException {
        assertThat(joinAsWitness("shop")).as(said()).isZero();

        assertThat(added).containsExactly("n4 at [127.0.0.1] as a witness");
        assertThat(directory.resolve("witnesses/shop/node-name")).hasContent("n4");
        assertThat(said()).contains("systemctl enable --now systole-witness@shop");
        assertThat(joinAsWitness("shop")).isEqualTo(73);
    }

    @ParameterizedTest
    @CsvSource({
        "witnesses/mail, 0, 127.0.0.1, 77",
        "witnesses/mail, 300, 127.0.0.1, 77",
        "base, 100, 127.0.0.1, 77",
        "witnesses/mail, 1, 127.0.0.1, 0",
        "witnesses/mail, 0, 127.0.0.2, 0"
    })
    void aWitnessKeepsClearOfThePortsOfAStoppedNode(String other, int distance, String address, int exit)
            throws IOException {
        Files.write(
                Files.createDirectories(directory.resolve(other)).resolve("ha.cf"),
                List.of("udpport " + (port - distance), "ucast lo " + address, "node n4"));

        assertThat(joinAsWitness("shop")).as(said()).isEqualTo(exit);
        assertThat(added).hasSize(exit == 0 ? 1 : 0);
    }

    @Test
    void aWitnessCannotUseAPrivilegedPort() throws IOException {
        port = 694;

        assertThat(joinAsWitness("shop")).isEqualTo(77);
        assertThat(said()).contains("694 needs root", "port to 3335");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../shop",
                "Shop",
                "a-name-of-24-characters0",
                "shop --again",
                "shop --worker",
                "shop --base /tmp",
                "shop --address 192.0.2.1"
            })
    void refusesWrongArgumentsForAWitness(String words) throws IOException {
        assertThat(joinAsWitness(words.split(" ", -1))).isEqualTo(64);
        assertThat(added).isEmpty();
    }

    private String said() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aMachineGetsAllThatANodeNeeds() throws IOException {
        assertThat(join("-")).as(said()).isZero();
        Path base = directory.resolve("base");
        assertThat(added).containsExactly("n4 at [127.0.0.1]");
        assertThat(Files.readAllLines(base.resolve("ha.cf"))).contains("ucast lo 127.0.0.1", "node n4");
        assertThat(Files.readString(base.resolve("authkeys"), StandardCharsets.ISO_8859_1))
                .isEqualTo("auth 1\n1 sha1 k\u00e9y<&>\"\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(base.resolve("authkeys"))))
                .isEqualTo("rw-------");
        assertThat(Newcomer.mark(base)).exists();
        assertThat(said()).contains("Next: start the node");
        assertThat(join(reception.token().text())).as("it is a node").isEqualTo(73);
        Files.writeString(base.resolve("ha.cf"), "node n3");
        Files.createDirectories(base.resolve("var/raft/old"));
        reception.close();
        reception = Reception.open(this, "127.0.0.1", 0, Duration.ofMinutes(1));
        assertThat(join("-", "--again")).as(said()).isZero();
        assertThat(base.resolve("ha.cf.before")).hasContent("node n3");
        assertThat(Files.readAllLines(base.resolve("ha.cf"))).contains("node n4");
        assertThat(base.resolve("var/raft")).doesNotExist();
    }

    @Test
    void aRefusalChangesNothing() {
        objection = Optional.of("the cluster has a node n4 already");
        assertThat(join(reception.token().text())).isEqualTo(77);
        assertThat(said()).contains("the cluster has a node n4 already");
        assertThat(added).isEmpty();
        assertThat(directory.resolve("base")).doesNotExist();
        objection = Optional.empty();
        assertThat(join(reception.token().text())).as("the token is still good").isZero();
    }

    @Test
    void aMachineThatJoinsAgainMayHaveAnotherName() throws IOException {
        IncarnationSource lives = new IncarnationSource(directory.resolve("base/var"));
        lives.claim(new NodeId("n3"));
        String before = lives.next().uuid();
        assertThatThrownBy(() -> lives.claim(new NodeId("n4"))).hasMessageContaining("systole replace n3 n4");

        assertThat(join("-", "--again")).as(said()).isZero();

        lives.claim(new NodeId("n4"));
        assertThat(lives.next().uuid()).isNotEqualTo(before);
    }

    private SealedTalk talk() throws IOException {
        return new SealedTalk(new Socket("127.0.0.1", reception.token().port()), reception.token(), true);
    }

    private static Element hello(long secondsAhead) {
        return Element.of(
                "hello", "name", "n4", "time", String.valueOf(System.currentTimeMillis() / 1000 + secondsAhead));
    }

    private ServerSocket atTheNodesPort() throws IOException {
        return new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aJoinThatWasInterruptedIsTypedAgain(int steps) throws IOException {
        try (ServerSocket door = atTheNodesPort();
                SealedTalk talk = talk()) {
            Element ready =
                    Element.of("ready", "addresses", door.getInetAddress().getHostAddress());
            for (Element step : List.of(hello(0), ready).subList(0, steps)) {
                talk.say(step);
                assertThat(talk.hear().name()).isIn("welcome", "files");
            }
        }
        assertThat(join("-")).as(said()).isZero();
        assertThat(directory.resolve("base/ha.cf")).exists();
    }

    @Test
    void aWrongClockAndPortsThatAreClosedOrTakenAreNamed() throws IOException {
        try (SealedTalk talk = talk()) {
            talk.say(hello(600));
            assertThat(talk.hear().attribute("text", "")).containsPattern("its clock is \\d+ s ahead");
        }
        try (SealedTalk talk = talk()) {
            talk.say(hello(0));
            talk.hear();
            talk.say(Element.of("ready", "addresses", "127.0.0.1"));
            assertThat(talk.hear().attribute("text", "")).contains(port + " of 127.0.0.1 cannot be reached");
        }
        try (ServerSocket taken = atTheNodesPort()) {
            assertThat(join("-")).isEqualTo(77);
            assertThat(said()).contains("needs TCP port " + taken.getLocalPort());
        }
        assertThat(added).isEmpty();
    }

    @Test
    void aBlockedUdpPortIsNamed() throws IOException {
        try (ServerSocket tcp = atTheNodesPort();
                SealedTalk talk = talk()) {
            talk.say(hello(0));
            talk.hear();
            talk.say(Element.of("ready", "addresses", "127.0.0.1", "udp-port", String.valueOf(tcp.getLocalPort())));
            assertThat(talk.hear().attribute("text", "")).startsWith("UDP port " + port + " of 127.0.0.1 cannot");
        }
        assertThat(added).isEmpty();
    }

    @Test
    void aWayThatLosesLargeMessagesIsNamed() throws Exception {
        try (ServerSocket narrow = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Token token = Token.at("127.0.0.1", narrow.getLocalPort());
            CompletableFuture<Integer> code = CompletableFuture.supplyAsync(
                    () -> join(token.text()), Thread.ofPlatform().daemon()::start);
            try (SealedTalk talk = new SealedTalk(narrow.accept(), token, false)) {
                assertThat(talk.hear().attribute("text", "")).hasSizeGreaterThan(9000); // and the answer is lost
                assertThat(code.get()).isEqualTo(77);
            }
        }
        assertThat(said()).contains("10000 bytes does not", "mtu");
        assertThat(directory.resolve("base")).doesNotExist();
    }

    @Test
    void aWrongTokenOpensNothing() {
        Token wrong = Token.at("127.0.0.1", reception.token().port());
        assertThat(join(wrong.text())).isEqualTo(69);
        assertThat(join("10.0.0.1")).isEqualTo(64);
        assertThat(join("@" + directory.resolve("missing"))).isEqualTo(66);
        assertThat(said()).doesNotContain(wrong.secret(), reception.token().secret());
        assertThat(added).isEmpty();
    }

    @Override
    public Optional<String> objection(NodeId name, int level) {
        return objection;
    }

    @Override
    public List<String> haCf(NodeId name, List<String> addresses) {
        return List.of("udpport " + port, "ucast lo 127.0.0.1", "node " + name);
    }

    @Override
    public List<String> authKeys() {
        return List.of("auth 1", "1 sha1 k\u00e9y<&>\"");
    }

    @Override
    public List<Integer> ports() {
        return List.of(port);
    }

    @Override
    public Optional<String> add(NodeId name, List<String> addresses, boolean witness) {
        added.add(name + " at " + addresses + (witness ? " as a witness" : ""));
        return Optional.empty();
    }

    @Override
    public Optional<String> addWorker(NodeId name) {
        return add(name, List.of(), false);
    }

    @Override
    public List<String> workerHaCf() {
        return List.of("voters 127.0.0.1");
    }
}
