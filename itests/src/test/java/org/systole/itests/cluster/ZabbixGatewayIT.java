package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.IdleResources;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Page;

/** Debian's Zabbix Java gateway, on another machine, reads the items of docs/how-to/monitoring.md over TLS. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ZabbixGatewayIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String PASSWORD = "correct horse battery";

    /** Another value than / is for packages that were unpacked with {@code dpkg -x}. */
    private static final Path ROOT = Path.of(System.getProperty("zabbix.root", "/"));

    private static final Path GATEWAY = ROOT.resolve("usr/sbin/zabbix-java-gateway.jar");
    private static final String MANUAL = Page.of("how-to/monitoring.md").text();

    @TempDir
    private Path work;

    @Test
    void theGatewayReadsEveryItemOfTheManual() throws IOException {
        assumeTrue(Files.exists(GATEWAY), "skipped: zabbix-java-gateway is not installed");
        try (TestCluster cluster = TestCluster.start(
                        "zabbix",
                        ClusterSpec.empty(3)
                                .withFile("management.conf", "jmx.address=0.0.0.0\njolokia.address=0.0.0.0\n"));
                Servers servers = new Servers(cluster.bed()::onClient, work)) {
            IdleResources.load(cluster, 1);
            Files.writeString(cluster.bed().inside("node1", "/var/tmp/password"), PASSWORD);
            cluster.require("node1", "systole user add monitor viewer < /var/tmp/password");
            for (String node : cluster.bed().nodes()) {
                await().atMost(SOON)
                        .untilAsserted(() -> assertThat(cluster.console(node))
                                .anyMatch(line ->
                                        line.contains("Remote JMX is listening") && line.endsWith("with TLS.")));
            }
            List<String> addresses =
                    Stream.of(1, 2, 3).map(cluster.bed().addresses()::node).toList();
            trust(servers, addresses.subList(0, 2));
            startGateway(servers);

            for (String address : addresses.subList(0, 2)) {
                await().atMost(SOON)
                        .untilAsserted(() -> assertThat(read(servers, address, PASSWORD))
                                .startsWith("{\"response\":\"success\",\"data\":[{\"value\":\"0\"},{\"value\":\"0\"},"
                                        + "{\"value\":\"1\"},{\"value\":\"3\"}")
                                .contains("{#JMXRESOURCE}", "r0")
                                .endsWith("{\"value\":\"true\"}]}")
                                .doesNotContain("\"error\""));
            }
            assertThat(read(servers, addresses.get(2), PASSWORD))
                    .as("a node whose certificate is not trusted")
                    .contains("\"response\":\"failed\"", "Signature does not match");
            assertThat(read(servers, addresses.get(1), "wrong")).contains("invalid user name or password");
            assertThat(requestOfTelegraf(servers, addresses.get(0)))
                    .contains("\"HealthCode\":0", "\"ProblemCount\":0", "\"Running\":true", "\"Online\":true")
                    .doesNotContain("\"error\"");

            cluster.bed().powerCut("node3");
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(read(servers, addresses.get(0), PASSWORD))
                            .containsPattern("\\[\\{\"value\":\"[12]\"},\\{\"value\":\"[1-9]\"},\\{\"value\":\"0\"}"));
        }
    }

    /** Types the commands of the manual. */
    private void trust(Servers servers, List<String> addresses) throws IOException {
        String commands = found("(?s)\n```\n(for node in .*?)```").get(0);
        String typed = commands.replaceFirst("in [0-9. ]+;", "in " + String.join(" ", addresses) + ";")
                .replace("/etc/zabbix", work.toString());
        assertThat(servers.ask("bash", "-c", typed)).contains("Certificate was added to keystore");
    }

    private void startGateway(Servers servers) throws IOException {
        String properties = found("(?s)```properties\n(javax.net.ssl.*?)```").get(0);
        Files.writeString(work.resolve("gateway.properties"), properties.replace("/etc/zabbix", work.toString()));
        String libraries = Stream.of("com.android.json", "logback-core", "logback-classic", "slf4j-api")
                .map(name -> ":" + ROOT.resolve("usr/share/java/" + name + ".jar"))
                .collect(Collectors.joining());
        servers.start(
                "gateway",
                10052,
                "java -XX:TieredStopAtLevel=1 -Dzabbix.timeout=30 -Dzabbix.propertiesFile=gateway.properties -cp "
                        + GATEWAY + libraries + " com.zabbix.gateway.JavaGateway");
    }

    /** Sends the gateway what a Zabbix server sends. */
    private String read(Servers servers, String address, String password) throws IOException {
        String keys = found("(?m)^\\| `(jmx[.\\[][^`]+)` \\|").stream()
                .map(key -> key.replace("{#JMXRESOURCE}", "\\\"r0\\\""))
                .map(key -> '"' + key.replace("\\", "\\\\").replace("\"", "\\\"") + '"')
                .collect(Collectors.joining(","));
        byte[] json =
                ("{\"request\":\"java gateway jmx\",\"jmx_endpoint\":\"service:jmx:rmi:///jndi/rmi://%s:8779/jmxrmi\","
                                + "\"username\":\"monitor\",\"password\":\"%s\",\"keys\":[%s]}")
                        .formatted(address, password, keys)
                        .getBytes(StandardCharsets.UTF_8);
        ByteBuffer message = ByteBuffer.allocate(13 + json.length).order(ByteOrder.LITTLE_ENDIAN);
        message.put("ZBXD\1".getBytes(StandardCharsets.US_ASCII)).putLong(json.length);
        Path request = Files.write(work.resolve("request"), message.put(json).array());
        return servers.ask("bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/10052; cat " + request + " >&3; tail -c +14 <&3");
    }

    /** One bulk request with the MBeans and paths of the manual's Telegraf configuration. */
    private String requestOfTelegraf(Servers servers, String address) throws IOException {
        List<String> reads = Pattern.compile("mbean = (\".*\")\\s+paths = (\\[.*])")
                .matcher(MANUAL)
                .results()
                .map(m -> "{\"type\":\"read\",\"mbean\":" + m.group(1) + ",\"attribute\":" + m.group(2) + "}")
                .toList();
        Path login = Files.writeString(work.resolve("login"), "user = \"monitor:" + PASSWORD + "\"");
        String url = "https://" + address + ":8778/jolokia/read";
        return servers.ask("curl", "-sk", "-K", login.toString(), "--json", reads.toString(), url);
    }

    private static List<String> found(String pattern) {
        return Pattern.compile(pattern)
                .matcher(MANUAL)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
