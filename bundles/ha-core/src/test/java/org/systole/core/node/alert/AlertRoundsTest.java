package org.systole.core.node.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.api.notify.Notifier;
import org.systole.core.executor.OperationLedger;
import org.systole.core.node.LoneLink;
import org.systole.core.node.PlugIns;
import org.systole.core.node.RunningNode;
import org.systole.core.registry.Offers;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.NodeSettings.Transport;

/** A running node passes the events of its log to an alert agent. */
class AlertRoundsTest {
    private static final NodeId SELF = new NodeId("n1");
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String CIB = """
            <cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9">
              <configuration>
                <crm_config><cluster_property_set id="o">
                  <nvpair id="o1" name="stonith-enabled" value="false"/>
                </cluster_property_set></crm_config>
                <nodes><node id="7" uname="n1"/></nodes>
                <resources><primitive id="web" class="ocf" provider="test" type="Failing"/></resources>
                <constraints/>
                <alerts>
                  <alert id="record" path="DIRECTORY/record">
                    <select><select_nodes/><select_resources/><select_attributes/></select>
                    <recipient id="r" value="DIRECTORY/seen"/>
                  </alert>
                  <alert id="absent" path="DIRECTORY/absent"/>
                </alerts>
              </configuration>
              <status/>
            </cib>""";

    @TempDir
    private Path base;

    @TempDir
    private Path directory;

    /** A service that cannot be started. */
    private static final class Failing implements ResourceAgent {
        @Override
        public Metadata metadata() {
            return new Metadata("fails to start", List.of(), Map.of());
        }

        @Override
        public Result run(Request request) {
            return switch (request.operation()) {
                case START -> new Result(Status.NOT_CONFIGURED, "no");
                case STOP, VALIDATE -> Result.ok();
                default -> Result.notRunning("");
            };
        }
    }

    private RunningNode node() throws IOException {
        Files.writeString(base.resolve("cib.xml"), CIB.replace("DIRECTORY", directory.toString()));
        Offers<ResourceAgent> agents = new Offers<>("agent", ResourceAgent.TYPE);
        agents.add(new Failing(), Map.of(ResourceAgent.TYPE, "ocf:test:Failing"));
        NodeSettings settings = new NodeSettings(
                SELF,
                List.of(SELF),
                base,
                Duration.ofMillis(200),
                Duration.ofSeconds(20),
                Duration.ofSeconds(1),
                new Transport.Unicast("", List.of("127.0.0.1"), 1),
                new KeyRing(1, new TreeMap<>(Map.of(1, "secret".getBytes(StandardCharsets.UTF_8)))));
        PlugIns plugIns = new PlugIns(
                agents,
                new Offers<>("driver", FencingDriver.TYPE),
                new Offers<>("notifier", Notifier.TYPE),
                OperationLedger.none());
        return new RunningNode(settings, new LoneLink(SELF), plugIns, false, List::of, Duration.ofSeconds(2));
    }

    @Test
    void anAgentReceivesEventsAndAMissingOneIsPublished() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        Path agent = Files.writeString(
                directory.resolve("record"),
                "#!/bin/sh\necho $CRM_alert_kind $CRM_alert_nodeid $CRM_alert_task $CRM_alert_rc $CRM_alert_desc"
                        + " $CRM_alert_attribute_name $CRM_alert_attribute_value >> \"$CRM_alert_recipient\"\n");
        Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path seen = directory.resolve("seen");
        RunningNode node = node();
        try {
            node.start();

            await().atMost(LIMIT).until(() -> Files.exists(seen));
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(Files.readAllLines(seen))
                            .containsOnlyOnce(
                                    "node 7 member",
                                    "resource start 6 not configured",
                                    "attribute 7 fail-count-web#start_0 INFINITY",
                                    "resource stop 0 ok"));
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(node.snapshot().agents().get(SELF))
                            .filteredOn(word -> word.startsWith("systole:alert:"))
                            .containsExactly("systole:alert:missing:absent"));
        } finally {
            node.close();
        }
    }
}
