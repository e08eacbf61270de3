package org.systole.agent.ipaddr;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.process.Ticker;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.NeedsRoot;

/** Conditions under which the script {@code IPaddr2} works, with the kernel's own network. */
@NeedsRoot(programs = {"ip", "arping"})
class UnusualNetworksTest {
    private static final String IP = "10.99.0.100";

    private final TwoHosts hosts = new TwoHosts();
    private IpaddrAgent agent;
    private AgentCalls calls;

    @BeforeEach
    void createHosts(@TempDir Path records) throws InterruptedException {
        hosts.make();
        agent = new IpaddrAgent(hosts.commands(), Ticker.system(), records);
        calls = new AgentCalls(agent, Map.of("ip", IP, "arp_count", "0"));
    }

    @AfterEach
    void deleteHosts() throws InterruptedException {
        agent.close();
        hosts.delete();
    }

    private void assertWorks(AgentCalls resource) throws Exception {
        assertThat(resource.start().reason()).isEmpty();
        assertThat(hosts.addresses()).containsPattern("eth0 +inet " + IP + "/24");
        assertThat(resource.start().reason()).isEmpty();
        assertThat(resource.monitor().reason()).isEmpty();
        assertThat(resource.stop().reason()).isEmpty();
        assertThat(hosts.addresses()).doesNotContain(IP + "/");
    }

    @Test
    void aDeviceIsFoundByItsAlternativeName() throws Exception {
        String name = "enP1234p5678s90f1np1";
        hosts.must("ip", "-n", hosts.node, "link", "property", "add", "dev", "eth0", "altname", name);

        assertWorks(calls.with("nic", name).with("proto", "kernel"));
    }

    @Test
    void theLinkCheckCanBeDisabled() throws Exception {
        hosts.must("ip", "-n", hosts.peer, "link", "set", "eth0", "down");

        assertThat(calls.start().reason()).contains("no carrier", "check_link_status=false");
        assertWorks(calls.with("check_link_status", "false"));
    }

    @Test
    void aNetworkThatAnswersForUnusedAddressesIsNoConflict() throws Exception {
        for (String range : List.of("10.99.0.64/26", "10.99.0.128/26")) {
            hosts.must("ip", "-n", hosts.peer, "route", "add", "local", range, "dev", "lo");
        }

        assertWorks(calls);
    }

    @Test
    void aHostWithSeveralNeighbouringAddressesIsAConflict() throws Exception {
        hosts.must("ip", "-n", hosts.peer, "route", "add", "local", "10.99.0.96/27", "dev", "lo");

        assertThat(calls.start().reason()).contains("in use");
    }
}
