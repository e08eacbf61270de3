package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;

class ResourceTypeTest {
    private final EditedCluster cluster = new EditedCluster().withUnits("a", "b", "c");

    @Test
    void createsWithRecommendedOperationsAndUpdates() {
        assertThat(cluster.run(
                                "resource create ip address ip=1 nic=x op monitor interval=5s meta priority=2",
                                "resource update ip ip=2 nic=",
                                "resource show ip")
                        .lines())
                .containsExactly(
                        "resource ip ocf:a:Address",
                        "  parameters ip=2",
                        "  meta priority=2",
                        "  op start interval=0s timeout=90s",
                        "  op monitor interval=5s timeout=40");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "create ip Adress ip=1 | did you mean 'Address'?",
                "create ip Address | requires a value for ip;",
                "create ip Address ip= | requires a value for ip;",
                "create ip Address ip=1 nik=2 | did you mean 'nic'?",
                "create ip Address ip=1 ip=2 | ip is given twice",
                "create a unit | 'a' is already in use",
                "create <b> unit | not a valid name",
                "create db Database | ocf:a:Database or ocf:b:Database",
                "create db ocf:b:Database | not valid XML",
                "create f fence_x | systole stonith create",
                "create d unit --after a | require --group",
                "create d unit clone --group g | cannot contain a clone",
                "update a meta prority=1 | did you mean 'priority'?",
                "update a meta priority=high | priority",
                "update a op moniter | did you mean 'monitor'?",
                "update a op monitor timeout=soon | soon",
                "update a --group g | --group does not apply",
                "delete a b | unexpected argument 'b'",
                "delete absent | no resource 'absent'"
            })
    void badInputChangesNothing(String line, String message) {
        assertThat(cluster.refusal("resource " + line)).contains(message);
    }

    @Test
    void forceAcceptsAnAgentThatIsNotInstalled() {
        assertThat(cluster.run("resource create d ocf:x:Later p=1 --force", "resource list"))
                .contains("d ocf:x:Later");
    }

    @Test
    void fenceDevicesAreListedSeparately() {
        assertThat(cluster.run("stonith create pdu fence_x", "stonith list"))
                .isEqualTo("resource pdu stonith:fence_x\n");
        assertThat(cluster.run("resource list")).doesNotContain("pdu");
    }

    @Test
    void disablingAGroupOverridesItsMembers() {
        cluster.run("resource update a meta target-role=Started", "group create g a b", "resource disable g");
        assertThat(cluster.run("resource show g"))
                .contains("target-role=Stopped")
                .doesNotContain("Started");
        assertThat(cluster.refusal("resource enable a")).contains("g, which is disabled");
        assertThat(cluster.run("resource enable g", "resource show g")).doesNotContain("target-role");
    }

    @Test
    void anActiveResourceIsDeletedOnlyWithAConfirmation() {
        EditedCluster running = new EditedCluster(FakeCluster.document("/commands/healthy.xml"));
        assertThat(running.refusal("resource delete server1")).contains("is active on node2", "add --yes");
        assertThat(running.run("resource delete server1 --dry-run --output-as=json"))
                .contains("\"confirm\":[\"stops\"]");
        assertThat(running.run("resource delete server2 --yes", "resource list"))
                .doesNotContain("server2");
        assertThat(running.run("resource delete server1 --force", "resource list"))
                .doesNotContain("server1");
    }

    @Test
    void aDryRunChangesNothing() {
        assertThat(cluster.run("resource create d unit --dry-run")).contains("primitive d");
        assertThat(cluster.run("resource list")).hasLineCount(3);
    }

    @Test
    void helpNamesTheSubcommands() {
        assertThat(cluster.run("resource --help")).contains("systole resource create NAME AGENT");
    }

    @Test
    void aDiskOrAddressOfAnotherResourceIsRefused() {
        cluster.run(
                "resource create f Filesystem device=/dev/x",
                "resource create g Filesystem device=/dev/y",
                "resource create i IPaddr2 ip=192.0.2.1 nic=eth0");
        assertThat(cluster.refusal("resource create h Filesystem device=/dev/x"))
                .contains("same device");
        assertThat(cluster.refusal("resource update g device=/dev/x")).contains("same device");
        assertThat(cluster.refusal("resource create j IPaddr2 ip=192.0.2.1")).contains("same address");
        assertThat(cluster.run("resource create j IPaddr2 ip=192.0.2.1 nic=eth1 --force", "resource disable j"))
                .contains("changed");
    }

    @ParameterizedTest
    @CsvSource({
        "resource update a meta is-managed=false, true",
        "property set maintenance-mode=true, true",
        "resource update b meta is-managed=false, false"
    })
    void disablingAnUnmanagedResourceWarns(String preparation, boolean warns) {
        cluster.run(preparation);
        FakeTerminal terminal = new FakeTerminal();
        cluster.execute("resource disable a", terminal);
        assertThat(terminal.err().contains("is unmanaged")).isEqualTo(warns);
    }

    @ParameterizedTest
    @CsvSource({"/dev/disk/by-label/x, LABEL=x", "LABEL=x, -Lx", "/dev/disk/by-uuid/1a, UUID=1a", "UUID=1a, -U1a"})
    void anotherSpellingOfALabelOrUuidIsTheSameDisk(String first, String second) {
        cluster.run("resource create f Filesystem device=" + first);
        assertThat(cluster.refusal("resource create g Filesystem device=" + second))
                .contains("same device");
    }

    @Test
    void aRecommendedMonitorGivesUpTheIntervalOfTheUsers() {
        assertThat(cluster.run("resource create db ocf:a:Database op monitor interval=10s", "resource show db")
                        .lines())
                .contains("  op monitor interval=10s", "  op monitor interval=12s role=Promoted");
    }
}
