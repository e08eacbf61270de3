package org.systole.testbed.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.testbed.operator.ConfigurationTest.SUPPLIES;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ExpectedTest {
    private final Configuration first = ConfigurationTest.first();

    private List<Expected> with(String id, String parameter, String value) {
        List<Resource> resources = new ArrayList<>();
        for (Resource resource : first.resources()) {
            SortedMap<String, String> parameters = new TreeMap<>(resource.parameters());
            if (resource.id().equals(id)) {
                parameters.put(parameter, value);
            }
            resources.add(new Resource(
                    resource.id(), resource.group(), resource.type(), parameters, resource.meta(), resource.banned()));
        }
        return Expected.of(
                new Configuration(resources, first.nodes(), first.online(), first.standby(), first.options()),
                new Soundness(SUPPLIES));
    }

    @Test
    void wantsAllOfASoundGroupWithTheValuesItHas() {
        assertThat(with("disk0", "options", "noatime,nodev"))
                .contains(new Expected(
                        "server1",
                        List.of(
                                "address 10.77.0.102/24 eth0",
                                "mount label1 /san/1",
                                "server virtual2 /run/virtual2.pvfs2.pid"),
                        first.nodes()))
                .contains(new Expected("disk0", List.of("mount label4 /san/4 noatime,nodev"), first.nodes()));
    }

    @Test
    void wantsNothingOfWhatWasMistypedNorOfWhatStandsOnIt() {
        assertThat(with("server0_fs", "fstype", "ext44").get(0).things())
                .containsExactly("address 10.77.0.101/24 eth0");
        assertThat(with("server0_address", "ip", "10.77.0.1011").get(0).things())
                .isEmpty();
        assertThat(with("server0_daemon", "create_storage", "maybe").get(0).things())
                .hasSize(2);
        assertThat(with("address0", "cidr_netmask", "244").get(3).things()).isEmpty();
    }

    @Test
    void leavesOutNodesThatMayNotRunIt() {
        Resource banned = new Resource(
                "x",
                "",
                "IPaddr",
                new TreeMap<>(java.util.Map.of("ip", "10.77.0.130")),
                new TreeMap<>(),
                new TreeSet<>(List.of("node2")));
        Configuration now = new Configuration(
                List.of(banned),
                first.nodes(),
                new TreeSet<>(List.of("node1", "node2", "node3")),
                new TreeSet<>(List.of("node3")),
                new TreeMap<>());

        assertThat(Expected.of(now, new Soundness(SUPPLIES)).get(0).nodes()).containsExactly("node1");
    }
}
