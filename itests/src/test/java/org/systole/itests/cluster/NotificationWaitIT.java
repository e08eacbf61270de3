package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;

/** Agents such as MariaDB's choose the next primary in a notification, which {@code --wait} must therefore cover. */
@Tag("cluster")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class NotificationWaitIT {
    private static final String SLOW_NOTIFICATION = """
            #!/bin/sh
            case $1 in
            meta-data) echo '<resource-agent name="Slow"><actions><action name="notify" timeout="20"/></actions>'
                echo '</resource-agent>' ;;
            start) touch /var/tmp/slow ;;
            stop) rm -f /var/tmp/slow ;;
            monitor) [ -e /var/tmp/slow ] || exit 7 ;;
            notify)
                if [ "$OCF_RESKEY_CRM_meta_notify_type-$OCF_RESKEY_CRM_meta_notify_operation" = post-stop ]; then
                    sleep 3
                    touch /var/tmp/notified
                fi ;;
            esac
            """;

    @Test
    void aCommandWaitsForTheNotificationsAfterTheLastAction() throws IOException {
        ClusterSpec spec = ClusterSpec.empty(2).withAgent("test/Slow", SLOW_NOTIFICATION);
        try (TestCluster cluster = TestCluster.start("notification-wait", spec)) {
            cluster.configure("resources", """
                    <clone id="c"><primitive id="slow" class="ocf" provider="test" type="Slow"/>
                      <meta_attributes id="c-m"><nvpair id="c-n" name="notify" value="true"/></meta_attributes>
                    </clone>""");
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(
                            () -> cluster.members().forEach(node -> cluster.require(node, "test -e /var/tmp/slow")));
            cluster.require("node1", "systole wait");

            String files = cluster.require("node1", "systole standby node2 --wait; ls /var/tmp");

            assertThat(files).contains("notified");
        }
    }
}
