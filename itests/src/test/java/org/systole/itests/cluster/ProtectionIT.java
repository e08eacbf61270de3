package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;

/** ACLs survive a rollback, and no agent is started with a missing secret. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class ProtectionIT {
    private static final String AGENT = """
            #!/bin/sh
            case $1 in
            meta-data) echo '<resource-agent name="App"><parameters><parameter name="password"/></parameters>
                </resource-agent>' ;;
            start) echo "start $OCF_RESOURCE_INSTANCE $OCF_RESKEY_password" >> /var/tmp/calls
                touch /var/tmp/running-$OCF_RESOURCE_INSTANCE ;;
            stop) echo "stop $OCF_RESOURCE_INSTANCE $OCF_RESKEY_password" >> /var/tmp/calls
                rm -f /var/tmp/running-$OCF_RESOURCE_INSTANCE ;;
            monitor) [ -e /var/tmp/running-$OCF_RESOURCE_INSTANCE ] || exit 7 ;;
            esac
            """;
    private static final String READ_ONLY = """
            getent group haclient || groupadd --system haclient
            useradd --no-create-home --groups haclient ana
            cibadmin --modify --allow-create --xml-text '<configuration><acls>
              <acl_role id="reader"><acl_permission id="all" kind="read" xpath="/cib"/></acl_role>
              <acl_target id="ana"><role id="reader"/></acl_target></acls></configuration>'
            """;
    private static final String AS_ANA = "setpriv --reuid=ana --regid=ana --init-groups ";

    private TestCluster cluster;

    @Test
    void aRollbackKeepsTheAclsAndAMissingSecretBlocksTheStart() throws IOException {
        try (TestCluster started =
                TestCluster.start("protection", ClusterSpec.empty(2).withAgent("test/App", AGENT))) {
            cluster = started;
            run("systole property set stonith-enabled=false");
            aRollbackKeepsTheAcls();
            aRenameKeepsTheSecret();
            aMissingSecretBlocksTheStart();
        }
    }

    private void aRollbackKeepsTheAcls() {
        run(READ_ONLY);
        String version = run("systole config history | tail -1 | cut -d' ' -f1").strip();
        run("systole property set enable-acl=true batch-limit=7");

        assertThat(run("systole config rollback " + version)).contains("Kept", "enable-acl");

        assertThat(run(AS_ANA + "cibadmin -Q")).contains("enable-acl").doesNotContain("batch-limit");
        assertThat(run(AS_ANA + "systole resource create own ocf:test:App || echo exit $?"))
                .contains("permission denied", "exit 4");
    }

    private void aRenameKeepsTheSecret() {
        run("echo violet | systole resource create app ocf:test:App password=- --wait");
        run("systole config export | sed 's/\\bapp\\b/shop/' > /var/tmp/renamed.yaml");

        run("systole apply -f /var/tmp/renamed.yaml --prune --yes --wait");

        assertThat(calls()).containsExactlyInAnyOrder("start app violet", "stop app violet", "start shop violet");
    }

    private void aMissingSecretBlocksTheStart() {
        run("sed 's/\\bshop\\b/copy/' /var/tmp/renamed.yaml > /var/tmp/copy.yaml");
        String remedy = "systole secret set copy password";
        assertThat(run("systole apply -f /var/tmp/copy.yaml || echo exit $?")).contains(remedy, "exit 107");

        run("systole apply -f /var/tmp/copy.yaml --yes && systole wait");

        assertThat(run("systole status || echo exit $?")).contains("secret-missing:copy", remedy, "exit 1");
        assertThat(calls()).hasSize(3);
        run("echo indigo | " + remedy);
        await().atMost(TestCluster.LONG_LIMIT)
                .untilAsserted(() -> assertThat(calls()).hasSize(4).contains("start copy indigo"));
    }

    private String run(String script) {
        return cluster.require("node1", "exec 2>&1\n" + script);
    }

    private List<String> calls() {
        return cluster.members().stream()
                .flatMap(node -> cluster.run(node, "cat /var/tmp/calls 2>/dev/null")
                        .text()
                        .lines())
                .toList();
    }
}
