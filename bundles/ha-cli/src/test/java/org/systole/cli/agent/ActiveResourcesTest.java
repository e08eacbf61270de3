package org.systole.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent.Parameter;

class ActiveResourcesTest {
    private static final String FILESYSTEM = "ocf:heartbeat:Filesystem";

    @TempDir
    Path dir;

    /** The resource {@code r} with one parameter, whose probe on node2 has returned this code. */
    static ActiveResources cluster(String agent, String name, String value, int probed) {
        String[] parts = agent.split(":", -1);
        String type = "class='%s' %s type='%s'"
                .formatted(parts[0], parts.length == 3 ? "provider='" + parts[1] + "'" : "", parts[parts.length - 1]);
        return new ActiveResources(() -> Optional.of("""
                <cib><configuration><nodes><node id="2" uname="node2"/></nodes><resources>
                <primitive id="r" %1$s><instance_attributes id="p"><nvpair id="n" name="%2$s" value="%3$s"/>
                <nvpair id="d" name="directory" value="/srv"/></instance_attributes></primitive>
                </resources></configuration><status>
                <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
                <lrm id="2"><lrm_resources><lrm_resource id="r" %1$s>
                <lrm_rsc_op id="r_last_0" operation="monitor" call-id="1" rc-code="%4$d" op-status="0" interval="0"
                 transition-key="1:1:7:x"/>
                </lrm_resource></lrm_resources></lrm></node_state></status></cib>
                """.formatted(type, name, value, probed)));
    }

    @Test
    void aDiskIsTheSameUnderAnotherNameAndDirectory() throws IOException {
        Path disk = Files.createFile(dir.resolve("disk"));
        Path link = Files.createSymbolicLink(dir.resolve("link"), disk);
        Map<String, String> given = Map.of("device", link.toString(), "directory", "/mnt");

        assertThat(cluster(FILESYSTEM, "device", disk.toString(), 0).conflict(FILESYSTEM, List.of(), given))
                .hasValueSatisfying(text -> assertThat(text).contains("resource r on node2"));
        assertThat(cluster(FILESYSTEM, "device", disk.toString(), 7).conflict(FILESYSTEM, List.of(), given))
                .isEmpty();
        assertThat(cluster(FILESYSTEM, "device", "/dev/other", 0).conflict(FILESYSTEM, List.of(), given))
                .isEmpty();
        assertThat(cluster(FILESYSTEM, "device", "-L data", 0)
                        .conflict(FILESYSTEM, List.of(), Map.of("device", "LABEL=data")))
                .isPresent();
    }

    @Test
    void anAddressIsTheSameWithAnotherAgent() {
        ActiveResources cluster = cluster("ocf:heartbeat:IPaddr", "ip", "192.0.2.7/24", 0);

        assertThat(cluster.conflict("ocf:heartbeat:IPaddr2", List.of(), Map.of("ip", "192.0.2.7")))
                .isPresent();
        assertThat(cluster.conflict("ocf:heartbeat:IPaddr", List.of(), Map.of("ip", "192.0.2.8")))
                .isEmpty();
    }

    @Test
    void aServiceIsTheSameUnlessAParameterDiffers() {
        ActiveResources database = cluster("ocf:heartbeat:pgsql", "pgdata", "/srv/a", 0);

        assertThat(database.conflict("ocf:heartbeat:pgsql", List.of(), Map.of("pgdata", "/srv/a", "directory", "/x")))
                .isPresent();
        assertThat(database.conflict("ocf:heartbeat:pgsql", List.of(), Map.of("pgdata", "/srv/b")))
                .isEmpty();
        assertThat(database.conflict("ocf:heartbeat:mysql", List.of(), Map.of()))
                .isEmpty();
        assertThat(cluster("systemd:db.service", "a", "b", 0).conflict("lsb:db", List.of(), Map.of()))
                .isPresent();
    }

    @Test
    void withoutACommonParameterTheDefaultsDecide() {
        String agent = "ocf:heartbeat:pgsql";
        Parameter port = Parameter.optional("pgport", "5432", "");
        List<Parameter> declared = List.of(Parameter.optional("pgdata", "/srv/default", ""), port);

        assertThat(cluster(agent, "pgdata", "/srv/a", 0).conflict(agent, declared, Map.of("pgport", "5433")))
                .isEmpty();
        assertThat(cluster(agent, "pgport", "5433", 0).conflict(agent, declared, Map.of("pgdata", "/srv/b")))
                .isEmpty();
        assertThat(cluster(agent, "pgport", "5433", 0).conflict(agent, declared, Map.of()))
                .isPresent();
        assertThat(cluster(agent, "pgdata", "/srv/default", 0).conflict(agent, declared, Map.of("pgport", "5433")))
                .isPresent();
        assertThat(cluster(agent, "pgport", "5433", 0).conflict(agent, List.of(port), Map.of()))
                .isEmpty();
        assertThat(cluster(agent, "pgport", "5432", 0).conflict(agent, List.of(port), Map.of()))
                .isPresent();
    }

    @Test
    void aNodeThatRefusesTheQueryMayHaveAnythingActive() {
        assertThat(new ActiveResources(Optional::empty).conflict(FILESYSTEM, List.of(), Map.of()))
                .isPresent();
        assertThat(ActiveResources.NONE.conflict(FILESYSTEM, List.of(), Map.of()))
                .isEmpty();
    }
}
