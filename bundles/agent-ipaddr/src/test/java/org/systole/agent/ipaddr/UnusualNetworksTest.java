package org.systole.agent.ipaddr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Ticker;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.NeedsRoot;

/** Conditions under which the script {@code IPaddr2} works, with the kernel's own network. */
@NeedsRoot(programs = {"ip", "arping"})
class UnusualNetworksTest {
    private static final String IP = "10.99.0.100";

    @TempDir
    Path records;

    private final TwoHosts hosts = new TwoHosts();
    private IpaddrAgent agent;
    private AgentCalls calls;

    @BeforeEach
    void createHosts() throws InterruptedException {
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
    void anAddressIsAnnouncedWhenTheCarrierReturns() throws Exception {
        AgentCalls announcing = calls.with("arp_count", "1").with("arp_bg", "false");
        hosts.must("ip", "-n", hosts.peer, "link", "set", "eth0", "down");
        assertThat(announcing.start().reason()).isEmpty();
        hosts.must("ip", "-n", hosts.peer, "link", "set", "eth0", "up");
        hosts.misleadPeer(IP);

        await().atMost(TwoHosts.LONG).untilAsserted(() -> {
            assertThat(announcing.monitor().reason()).isEmpty();
            assertThat(hosts.on(hosts.peer, "neighbour", "show", IP)).contains(hosts.mac(hosts.node));
        });
    }

    @Test
    void anAddressIsCheckedWhenTheCarrierReturns() throws Exception {
        assertThat(calls.start().reason()).isEmpty();
        assertThat(calls.monitor().reason()).isEmpty();
        hosts.must("ip", "-n", hosts.peer, "link", "set", "eth0", "down");
        assertThat(calls.monitor().reason()).isEmpty();

        hosts.must("ip", "-n", hosts.peer, "address", "add", IP + "/24", "dev", "eth0");
        hosts.must("ip", "-n", hosts.peer, "link", "set", "eth0", "up");

        await().atMost(TwoHosts.LONG).until(() -> calls.monitor().status() == Status.DEGRADED);
    }

    @Test
    void aStartWaitsForItsDevice() throws Exception {
        AtomicInteger looks = new AtomicInteger();
        CommandRunner late = (command, limit) -> {
            if (command.words().contains("-batch") && looks.incrementAndGet() == 3) {
                hosts.must("ip", "-n", hosts.node, "link", "add", "eth2", "type", "veth", "peer", "eth3");
            }
            return hosts.commands().run(command, limit);
        };
        AgentCalls waiting = new AgentCalls(new IpaddrAgent(late, Ticker.system(), records), calls.parameters());

        assertThat(waiting.with("nic", "eth2").start().reason()).isEmpty();
        assertThat(hosts.on(hosts.node, "-o", "address", "show", "up")).containsPattern("eth2 +inet " + IP);
    }

    @Test
    void aNetworkThatAnswersOnlyForThisAddressIsReportedBeforeAFailure() throws Exception {
        hosts.must("ip", "-n", hosts.peer, "route", "add", "local", IP, "dev", "lo");
        assertThat(calls.withMeta("moved_from", "node2").start().reason()).isEmpty();

        Result warning =
                await().atMost(TwoHosts.LONG).until(calls::monitor, result -> result.status() == Status.DEGRADED);

        assertThat(warning.reason()).containsIgnoringCase(hosts.mac(hosts.peer)).contains("nodad=true");
        assertThat(calls.probe().status()).isEqualTo(Status.OK);
        assertThat(calls.with("nodad", "true").monitor().status()).isEqualTo(Status.OK);
        hosts.must("ip", "-n", hosts.peer, "route", "del", "local", IP, "dev", "lo");
        await().atMost(TwoHosts.LONG).until(() -> calls.monitor().status() == Status.OK);
    }

    /** Linux answers for each of its addresses on every device. */
    @Test
    void aSecondDeviceOnTheSameSwitchIsNoConflictAndHidesNone() throws Exception {
        hosts.must("ip", "-n", hosts.peer, "link", "add", "switch", "up", "type", "bridge");
        for (String port : List.of("eth0", "eth1")) {
            hosts.must("ip", "-n", hosts.peer, "link", "set", port, "master", "switch");
        }
        AgentCalls waiting = calls.withMeta(Request.ONCE, "true");
        assertThat(calls.start().reason()).isEmpty();
        assertThat(waiting.monitor().reason()).isEmpty();

        agent.close(); // forgets the result
        hosts.must("ip", "-n", hosts.peer, "address", "add", IP + "/24", "dev", "switch");

        String other = hosts.on(hosts.peer, "-br", "link", "show", "switch").split(" +", -1)[2];
        await().atMost(TwoHosts.LONG)
                .untilAsserted(() -> assertThat(waiting.monitor().reason()).containsIgnoringCase(other));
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
