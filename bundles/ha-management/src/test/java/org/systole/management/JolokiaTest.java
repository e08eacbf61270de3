package org.systole.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.management.ManagementFactory;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.console.Patience;
import org.systole.core.model.Role;
import org.systole.management.bean.FakeInstruments;
import org.systole.management.event.FakeConsole;
import org.systole.management.login.FakeAccounts;

/** Notifications and refusals, as a viewer gets them. */
class JolokiaTest {
    @TempDir
    private Path base;

    private final FakeConsole console = new FakeConsole();
    private final HttpClient http = HttpClient.newHttpClient();
    private final FakeAccounts accounts = new FakeAccounts().with("vic", Role.VIEWER, "pw");
    private Management management;
    private int port;

    @BeforeEach
    void open() throws Exception {
        try (ServerSocket socket = new ServerSocket(0)) {
            port = socket.getLocalPort();
        }
        Files.writeString(base.resolve("management.conf"), "jmx.port=0\njolokia.port=" + port);
        management = new Management(
                new Management.Node(console, accounts, new FakeInstruments()),
                base,
                ManagementFactory::getPlatformMBeanServer,
                new Calm(() -> false, Duration.ofMillis(1), Patience.of(10)));
        management.awaitOpen();
    }

    @AfterEach
    void close() {
        management.end();
    }

    private HttpRequest.Builder request(String path) {
        String login = Base64.getEncoder().encodeToString("vic:pw".getBytes(StandardCharsets.UTF_8));
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/jolokia/" + path))
                .header("Authorization", "Basic " + login);
    }

    private String post(String json) throws Exception {
        HttpRequest request = request("")
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    private static String field(String json, String name) {
        Matcher found = Pattern.compile("\"" + name + "\":\"([^\"]+)\"").matcher(json);
        assertThat(found.find()).as("%s in %s", name, json).isTrue();
        return found.group(1);
    }

    @Test
    void aViewerPullsEachNotificationOnce() throws Exception {
        String registered = post("{'type':'notification','command':'register'}");
        String client = field(registered, "id");
        String handle = field(subscribe(client, "pull", "org.systole:type=Events"), "value");
        String pull = "{'type':'exec','mbean':'" + field(registered, "store") + "','operation':'pull','arguments':['"
                + client + "','" + handle + "']}";
        assertThat(post(pull)).contains("\"status\":200");

        loseNode2();

        await().untilAsserted(() -> assertThat(post(pull)).contains("org.systole.node.lost", "node2"));
        assertThat(post(pull)).contains("\"status\":200").doesNotContain("node.lost");
    }

    private String subscribe(String client, String mode, String bean) throws Exception {
        return post("{'type':'notification','command':'add','client':'" + client + "','mode':'" + mode + "','mbean':'"
                + bean + "'}");
    }

    private void loseNode2() {
        console.showNode2("OFFLINE");
    }

    @Test
    void serverSentEventsArrive() throws Exception {
        String client = field(post("{'type':'notification','command':'register'}"), "id");
        subscribe(client, "sse", "org.systole:type=Events");

        try (Stream<String> lines = http.send(
                        request("notification/open/" + client + "/sse").build(), HttpResponse.BodyHandlers.ofLines())
                .body()) {
            loseNode2();
            assertThat(lines.filter(line -> line.startsWith("data:")).findFirst())
                    .hasValueSatisfying(line -> assertThat(line).contains("org.systole.node.lost"));
        }
    }

    @Test
    void serverSentEventsEndWhenTheirUserIsRemoved() throws Exception {
        String client = field(post("{'type':'notification','command':'register'}"), "id");
        subscribe(client, "sse", "org.systole:type=Events");

        try (Stream<String> lines = http.send(
                        request("notification/open/" + client + "/sse").build(), HttpResponse.BodyHandlers.ofLines())
                .body()) {
            accounts.remove("vic");
            loseNode2();
            assertThat(lines.filter(line -> line.startsWith("data:")).findFirst())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"java.lang:type=Memory,200", "java.util.logging:type=Logging,403", "*:*,403"})
    void hiddenBeansCannotBeSubscribedTo(String bean, int status) throws Exception {
        String client = field(post("{'type':'notification','command':'register'}"), "id");

        assertThat(subscribe(client, "pull", bean)).contains("\"status\":" + status);
    }

    @ParameterizedTest
    @CsvSource({"read,node=node2,/State", "exec,node=node2,/standby"})
    void aMissingNameSuggestsTheQuotedOne(String type, String key, String rest) throws Exception {
        assertThat(get(type + "/org.systole:type=Node," + key + rest))
                .contains("\"status\":404", "write org.systole:type=Node,node=%22node2%22");
        assertThat(get(type + "/org.systole:type=Node,node=node9" + rest))
                .contains("\"status\":404")
                .doesNotContain("Did you mean");
        assertThat(console.calls()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"read,/Level", "read,''", "exec,/getLoggerNames"})
    void aHiddenBeanIsAsUnknownAsOneThatDoesNotExist(String type, String rest) throws Exception {
        String hidden = get(type + "/java.util.logging:type=Logging" + rest);
        String missing = get(type + "/java.util.logging:type=Nothing" + rest);

        assertThat(field(hidden, "error").replace("Logging", "Nothing")).isEqualTo(field(missing, "error"));
        assertThat(List.of(hidden, missing, get(type + "/org.systole:type=Nothing" + rest)))
                .allSatisfy(answer -> assertThat(answer).contains("\"status\":404", "InstanceNotFoundException"));
    }

    @Test
    void releasedOperationsAreStillCalledByNameAlone() throws Exception {
        assertThat(post("{'type':'exec','mbean':'org.systole:type=Cluster','operation':'run',"
                        + "'arguments':[['systole','status']]}"))
                .contains("\"status\":200");
        assertThat(get("exec/org.systole:type=Cluster/runCommand/systole%20status"))
                .contains("\"status\":200");
        assertThat(console.calls()).hasSize(2).allMatch(call -> call.words().equals(List.of("systole", "status")));
    }

    private String get(String path) throws Exception {
        return http.send(request(path).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Test
    void jolokiasOtherBeansStayClosed() throws Exception {
        assertThat(post("{'type':'search','mbean':'jolokia:*'}")).doesNotContain("type=Config", "type=History");
        assertThat(post("{'type':'exec','mbean':'jolokia:type=Config,agent=systole','operation':'debugInfo'}"))
                .contains("\"status\":40");
    }

    @ParameterizedTest
    @CsvSource({"4,standby,403", "77,standby,403", "4,status,403", "106,standby,500"})
    void aMissingPermissionHasStatus403(int exitCode, String operation, int status) throws Exception {
        console.answering(exitCode, "", "systole: the reason\n");
        String bean = operation.equals("status") ? "type=Cluster" : "type=Node,node=\\'node2\\'";

        assertThat(post("{'type':'exec','mbean':'org.systole:" + bean + "','operation':'" + operation + "'}"))
                .contains("\"status\":" + status, "the reason");
    }
}
