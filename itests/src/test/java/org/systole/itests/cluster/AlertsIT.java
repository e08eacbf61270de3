package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.IdleResources;
import org.systole.itests.fixture.Shared;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;

/** Debian's snmptrapd, aiosmtpd and nginx are told everything once, though the coordinator dies before it has. */
@Tag("cluster")
@Tag("gate")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class AlertsIT {
    private static final Duration SOON = Duration.ofMinutes(3);

    /** It reads a body only to hand it on, so it hands it to itself. */
    private static final String NGINX = """
            daemon off; master_process off; pid nginx.pid; events {}
            http {
              log_format told escape=none '$request_body';
              access_log off;
              server {
                listen 8080;
                location /taken { return 204; }
                location /each { access_log each told; proxy_pass http://127.0.0.1:8080/taken; }
                location /digest { access_log digest told; proxy_pass http://127.0.0.1:8080/taken; }
              }
            }
            """;

    private static final String ALERTS = """
            <alert id='mail' path='email'><instance_attributes id='m'><nvpair id='m-h' name='smtp_host' value='HOST'/>
              </instance_attributes><recipient id='m-r' value='ops@example.org'/></alert>
            <alert id='traps' path='snmp'><recipient id='t-r' value='HOST'/></alert>
            <alert id='web' path='webhook'><recipient id='w-r' value='http://HOST:8080/each'/>
              <recipient id='w-d' value='http://HOST:8080/digest'>
                <meta_attributes id='d'><nvpair id='d-t' name='digest' value='1h'/></meta_attributes></recipient></alert>
            """;

    @TempDir
    private Path work;

    @Test
    void whatTheCoordinatorCouldNotTellAnyMoreIsToldByTheNext(@Shared TestCluster cluster) throws IOException {
        try (Servers servers = new Servers(cluster.bed()::onClient, work)) {
            Bed bed = cluster.bed();
            listen(servers);
            cluster.configure("alerts", ALERTS.replace("HOST", bed.addresses().client()));
            IdleResources.load(cluster, 1);
            allAreTold(servers, "r0 runs on");
            String first =
                    found("Current DC: (\\w+)", cluster.status().text("node1")).get(0);
            List<String> others =
                    bed.nodes().stream().filter(n -> !n.equals(first)).toList();

            // The moment between an event and its message lasts, as the coordinator cannot reach the servers.
            await().atMost(SOON)
                    .until(() -> cluster.require(first, "ss -Htn state established dport = :25")
                            .isBlank());
            cluster.require(first, "ip route add blackhole " + bed.addresses().client());
            cluster.require(first, "crm_resource -r r0 --meta -p target-role -v Stopped && crm_resource --wait");
            bed.powerCut(first);

            allAreTold(servers, "r0 stopped on");
            allAreTold(servers, "coordinator.changed");
            allAreTold(servers, first + " is down");
            String next = found("(\\w+) is now the coordinator", servers.printed("each"))
                    .get(0);
            others.stream().filter(node -> !node.equals(next)).forEach(bed::powerCut);
            allAreTold(servers, next + " has no quorum");
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(servers.printed("digest"))
                            .contains("r0 has started on", "r0 has stopped on", "has no quorum"));

            // No node is left, and those that come again read the whole log once more.
            bed.powerCut(next);
            others.forEach(bed::boot);
            others.forEach(bed::startNode);
            allAreTold(servers, next + " is online");
        }
    }

    private void listen(Servers servers) throws IOException {
        Files.writeString(work.resolve("nginx.conf"), NGINX);
        Files.writeString(work.resolve("traps.conf"), "authCommunity log public\n");
        servers.start("nginx", 8080, "/usr/sbin/nginx -p $PWD -e stderr -c nginx.conf");
        servers.start("mails", 25, "/usr/bin/python3 -u -m aiosmtpd -n -l 0.0.0.0:25");
        servers.start(
                "traps",
                162,
                "env SNMP_PERSISTENT_DIR=$PWD/snmp /usr/sbin/snmptrapd -f -n -C -c traps.conf -On -m '' -Lo");
    }

    /** All have heard this, and the same events in the same order, each once. */
    private static void allAreTold(Servers servers, String text) {
        await().atMost(SOON).untilAsserted(() -> {
            for (String server : List.of("each", "mails", "traps")) {
                assertThat(servers.printed(server)).as(server).contains(text);
            }
            assertThat(found("\"id\":\"([^\"]+)", servers.printed("each")))
                    .isNotEmpty()
                    .doesNotHaveDuplicates()
                    .isEqualTo(found("event: \\S+ (\\S+)", servers.printed("mails")))
                    .isEqualTo(found("\"event ([^\"]+)", servers.printed("traps")));
        });
    }

    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(m -> m.group(1))
                .toList();
    }
}
