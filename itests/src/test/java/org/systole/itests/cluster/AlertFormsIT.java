package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.TestCluster;

/** The shipped notifiers describe and check their parameters on a real node. */
@Tag("cluster")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class AlertFormsIT {
    @Test
    void wrongValuesAreRefusedBeforeAnythingIsSent() throws IOException {
        try (TestCluster cluster = TestCluster.start("alert-forms", ClusterSpec.of(Layout.PAIR))) {
            await().untilAsserted(() -> assertThat(cluster.require("node2", "systole notify types --output-as=json"))
                    .contains("\"name\":\"webhook\"", "\"slack\"", "\"starttls\"", "\"sha256\"", "\"program\""));
            Map<String, String> faults = Map.of(
                    "email smtp_port=abc recipient ops@example.org", "smtp_port",
                    "webhook format=slak recipient http://127.0.0.1:9/", "format",
                    "webhook recipient http://ana:hunter22@127.0.0.1:9/", "recipient",
                    "command program=/nonexistent", "program");
            faults.forEach((alert, parameter) -> {
                for (String call : List.of("node1", "node2", "node2 --dry-run")) {
                    String node = call.substring(0, "nodeN".length());
                    String line = "systole alert create a " + alert + call.substring(node.length());
                    assertThat(cluster.run(node, line + " --output-as=json").text())
                            .contains("\"invalid\":[{\"object\":\"a\",\"parameter\":\"" + parameter + "\"")
                            .doesNotContain("hunter22");
                }
            });
            assertThat(cluster.require("node1", "systole alert list")).isBlank();
        }
    }
}
