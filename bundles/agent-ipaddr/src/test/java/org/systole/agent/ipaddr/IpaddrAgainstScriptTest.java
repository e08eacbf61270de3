package org.systole.agent.ipaddr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Ticker;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.InstalledScript;
import org.systole.testkit.NeedsRoot;
import org.systole.testkit.ScriptComparison;

/**
 * Runs the built-in agent and Debian's script, each in new network namespaces, and compares exit codes and addresses.
 * Broadcast addresses are not compared: the built-in agent always sets one.
 */
@Tag("slow")
@NeedsRoot(programs = {IpaddrAgainstScriptTest.SCRIPT, "ip", "arping"})
class IpaddrAgainstScriptTest {
    static final String SCRIPT = "/usr/lib/ocf/resource.d/heartbeat/IPaddr2";
    private static final String IP = "10.99.0.100";

    /** The intended differences, as the traces of the built-in agent. */
    private static final Map<String, String> DIFFERENCES = Map.ofEntries(
            // Both refuse. The script wants CLUSTERIP, and fails even to stop without it.
            Map.entry("clone", "probe=7[] start=6[] stop=0[]"),
            Map.entry("unique address without a clone", "start=6[] stop=0[]"),
            // Both refuse. Another node may have the device, so only this node is ruled out.
            Map.entry("no such device", "start=5[] stop=0[]"),
            // The script adds the address, but can neither find nor remove it.
            Map.entry("alternative name", "start=0[eth0 10.99.0.100/24] monitor=0[eth0 10.99.0.100/24] stop=0[]"),
            // The script adds an address that another host has.
            Map.entry("in use", "start=1[] stop=0[]"),
            // Both refuse, and the built-in agent rules out only this node.
            Map.entry(
                    "late device",
                    "start=5[] stop=0[] start=0[eth2 10.99.0.100/24] monitor=0[eth2 10.99.0.100/24] stop=0[]"),
            // The cluster moves the address if the device stays down. The script fails, and leaves the address.
            Map.entry("device set down", "start=0[eth0 10.99.0.100/24] monitor=0[eth0 10.99.0.100/24] stop=0[]"),
            // The script looks for the subnet before it brings the device up, and fails.
            Map.entry("device is down, no prefix", "start=0[eth0 10.99.0.100/24] stop=0[]"),
            // The script's monitor fails with 1, because it finds no subnet.
            Map.entry(
                    "reloaded addresses",
                    "start=0[eth0 10.99.0.100/24] monitor=7[] stop=0[] start=0[eth0 10.99.0.100/24]"
                            + " monitor=0[eth0 10.99.0.100/24] stop=0[]"),
            // The script takes the device with the higher metric, which the kernel does not use for the subnet.
            Map.entry("subnet on two devices", "start=0[eth0 10.99.0.100/24] monitor=0[eth0 10.99.0.100/24] stop=0[]"),
            // The script reports a stop while the node still has the address.
            Map.entry("on another device", "probe=1[eth1 10.99.0.100/24] stop=0[]"));

    @TempDir
    Path dir;

    private final TwoHosts hosts = new TwoHosts();

    @Test
    void takesEveryParameterOfTheScript() throws Exception {
        assertThat(Settings.PARAMETERS)
                .extracting(Parameter::name)
                .containsAll(new InstalledScript(SCRIPT, CommandRunner.local()).parameterNames());
    }

    /** A state is a command of {@code ip} on the node. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            plain | | | probe start start monitor stop stop
            device and prefix | nic=eth1 cidr_netmask=28 noprefixroute=true | | start monitor stop
            label | iflabel=web broadcast=+ | | start monitor stop
            label in nic | nic=eth0:web iflabel=other broadcast=- | | start stop
            without effect | clusterip_hash=sourceip mac=01:00:5e:00:00:01 send_arp_opts=-A | | start stop
            announcements | arp_sender=iputils_arping arp_count_refresh=1 run_arping=true | | start monitor stop
            flush | flush_routes=true | | start stop
            IPv6 | ip=fd99::100 nodad=true preferred_lft=0 | | probe start monitor stop
            IPv6 label | ip=fd99::100 nodad=true lvs_ipv6_addrlabel=true lvs_ipv6_addrlabel_value=77 | | start stop
            LVS | lvs_support=true | address add 10.99.0.100/32 dev lo | probe start monitor stop probe
            LVS without loopback | lvs_support=true | | start stop
            hidden on loopback | | address add 10.99.0.100/32 dev lo | probe start stop
            loopback | nic=lo cidr_netmask=32 | | probe start monitor stop
            namespace | network_namespace=$PEER | | probe start monitor stop
            there already | | address add 10.99.0.100/24 dev eth0 | probe start stop
            on another device | nic=eth0 | address add 10.99.0.100/24 dev eth1 | probe stop
            in use | ip=10.99.0.2 | | start stop
            alternative name | nic=enp2s5 cidr_netmask=24 | link property add dev eth0 altname enp2s5 | start monitor stop
            bridge | nic=br0 cidr_netmask=24 check_link_status=false | link add br0 up type bridge | start monitor stop
            no carrier | nic=eth2 cidr_netmask=24 check_link_status=false | link add eth2 up type veth peer eth3 | start monitor stop
            no such device | nic=eth7 | | start stop
            clone | @clone=0 @clone_max=3 @globally_unique=false | | probe start stop
            clone of one | @clone=0 @clone_max=1 @globally_unique=false | | start stop
            unique addresses | @clone=2 @clone_max=3 @globally_unique=true unique_clone_address=true | | start stop
            unique address without a clone | unique_clone_address=true | | start stop
            """)
    void behavesLikeTheScript(String name, String settings, String state, String operations) throws Exception {
        compare(name, settings, (state == null ? "" : "ip " + state + "; ") + operations);
    }

    /** A step is a list of operations, or a command on the node. The peer is at the other end of eth0 and eth1. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            carrier lost | | start; ip -n $PEER link set eth0 down; monitor probe; ip -n $PEER link set eth0 up; \
                monitor stop
            late carrier | | ip -n $PEER link set eth0 down; probe start monitor; ip -n $PEER link set eth0 up; \
                monitor stop
            late carrier, IPv6 | ip=fd99::100 | ip -n $PEER link set eth0 down; start monitor stop
            device set down | | start; ip link set eth0 down; monitor stop
            device is down | nic=eth0 cidr_netmask=24 | ip link set eth0 down; start; ip route get 10.99.0.2; \
                monitor stop
            device is down, no prefix | nic=eth0 | ip link set eth0 down; start stop
            late device | nic=eth2 cidr_netmask=24 | start stop; ip link add eth2 up type veth peer eth3; \
                start monitor stop
            recreated device | nic=eth1 cidr_netmask=24 | start; ip link del eth1; monitor stop; \
                ip link add eth1 up type veth peer eth3; monitor start monitor stop
            reloaded addresses | | start; ip -4 address flush dev eth0; monitor stop; \
                ip address add 10.99.0.1/24 dev eth0; start monitor stop
            route without address | | ip -4 address flush dev eth0; ip route add 10.99.0.0/24 dev eth0; start monitor
            subnet on two devices | | ip address add 10.99.0.3/24 dev eth1 metric 50; start monitor stop
            bridge with a port | | ip link add br0 up type bridge; ip link set eth0 master br0; \
                ip -4 address flush dev eth0; ip address add 10.99.0.1/24 dev br0; probe start monitor stop
            macvlan | nic=eth0.m cidr_netmask=24 | ip link add eth0.m link eth0 up type macvlan; start monitor stop
            tunnel | nic=tun0 cidr_netmask=32 | ip tuntap add tun0 mode tun; ip link set tun0 up; start monitor stop
            without ARP | | ip link set eth0 arp off; start monitor stop
            proxy ARP | | ip -n $PEER route add local 10.99.0.0/24 dev lo; start monitor stop
            proxy ARP for one address | nodad=true | ip -n $PEER route add local 10.99.0.100 dev lo; start monitor stop
            IPv6 with detection | ip=fd99::100 cidr_netmask=64 | start monitor stop
            IPv6 link-local | ip=fe80::fd99:100 nic=eth0 cidr_netmask=64 | start monitor stop
            dotted netmask | cidr_netmask=255.255.255.0 | start monitor stop
            host prefix | cidr_netmask=32 | start monitor stop
            first of its prefix | cidr_netmask=30 | start monitor stop
            newer parameters | check_link_status=true proto=kernel | start monitor stop
            """)
    void behavesLikeTheScriptUnderConditions(String name, String settings, String steps) throws Exception {
        compare(name, settings, steps);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            bond | type bond | ip link set eth1 down; ip link set eth1 master eth2; start monitor stop
            bond without ports | type bond | start monitor stop
            VLAN | link eth1 type vlan id 5 | start monitor; ip -n $PEER link set eth1 down; monitor stop
            """)
    void behavesLikeTheScriptOnOptionalDevices(String name, String device, String steps) throws Exception {
        String creation = "ip link add eth2 up " + device;
        try {
            hosts.make();
            assumeFalse(execute(creation).err().contains("Unknown device type"), "the kernel lacks this device type");
        } finally {
            hosts.delete();
        }
        compare(name, "nic=eth2 cidr_netmask=24", creation + "; " + steps);
    }

    private Command.Completed execute(String command) throws InterruptedException {
        return hosts.commands().run(Command.of("sh", "-c", command), TwoHosts.LONG);
    }

    private void compare(String name, String settings, String steps) throws Exception {
        String all = "ip=" + IP + " arp_count=1 arp_bg=false " + (settings == null ? "" : settings);
        Case given = new Case(all.replace("$PEER", hosts.peer), steps.replace("$PEER", hosts.peer));

        String builtIn = trace(given, commands -> new IpaddrAgent(commands, Ticker.system(), dir));
        String script = trace(given, commands -> new InstalledScript(SCRIPT, withOwnState(commands)));

        ScriptComparison.compare(builtIn, script, DIFFERENCES.getOrDefault(name, ""));
    }

    private record Case(String settings, String steps) {}

    private CommandRunner withOwnState(CommandRunner commands) {
        return (command, limit) -> commands.run(command.environment(Map.of("HA_RSCTMP", dir.toString())), limit);
    }

    private String trace(Case given, Function<CommandRunner, ResourceAgent> agent) throws Exception {
        try {
            hosts.make();
            AgentCalls calls = ScriptComparison.configured(
                    new AgentCalls(agent.apply(hosts.commands()), Map.of()), given.settings());
            List<String> trace = new ArrayList<>();
            for (String step : given.steps().split("; +", -1)) {
                if (step.startsWith("ip ")) {
                    Command.Completed completed = execute(step);
                    assertThat(completed.ok()).as(completed.summary()).isTrue();
                } else {
                    trace.add(ScriptComparison.trace(calls, step, this::addresses));
                }
            }
            return String.join(" ", trace);
        } finally {
            hosts.delete();
        }
    }

    private String addresses() throws InterruptedException {
        return Stream.of(
                        hosts.addresses().lines().filter(line -> line.matches(".* (10.99.0.(10.|2)|.*fd99::?100)/.*")),
                        hosts.on(hosts.peer, "-o", "address")
                                .lines()
                                .filter(line -> line.contains(IP))
                                .map(line -> "0: peer" + line),
                        hosts.on(hosts.node, "addrlabel").lines().filter(line -> line.contains("fd99")))
                .flatMap(lines -> lines)
                .map(IpaddrAgainstScriptTest::essence)
                .collect(Collectors.joining(", "));
    }

    /** Keeps device, address, label and the flags that parameters set. */
    private static String essence(String line) {
        return line.replaceAll("\\\\.*|\\d+: |inet6? |brd \\S+|scope \\S+|secondary|nodad", "")
                .replaceAll("\\s+", " ")
                .strip()
                .replaceFirst(" (eth\\d|lo)$", "");
    }
}
