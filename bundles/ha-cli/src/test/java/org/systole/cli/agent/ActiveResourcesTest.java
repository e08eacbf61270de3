package org.systole.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

        assertThat(cluster(FILESYSTEM, "device", disk.toString(), 0).conflict(FILESYSTEM, given))
                .hasValueSatisfying(text -> assertThat(text).contains("resource r on node2"));
        assertThat(cluster(FILESYSTEM, "device", disk.toString(), 7).conflict(FILESYSTEM, given))
                .isEmpty();
        assertThat(cluster(FILESYSTEM, "device", "/dev/other", 0).conflict(FILESYSTEM, given))
                .isEmpty();
        assertThat(cluster(FILESYSTEM, "device", "-L data", 0).conflict(FILESYSTEM, Map.of("device", "LABEL=data")))
                .isPresent();
    }

    @Test
    void anAddressIsTheSameWithAnotherAgent() {
        ActiveResources cluster = cluster("ocf:heartbeat:IPaddr", "ip", "192.0.2.7/24", 0);

        assertThat(cluster.conflict("ocf:heartbeat:IPaddr2", Map.of("ip", "192.0.2.7")))
                .isPresent();
        assertThat(cluster.conflict("ocf:heartbeat:IPaddr", Map.of("ip", "192.0.2.8")))
                .isEmpty();
    }

    @Test
    void aServiceIsTheSameUnlessAParameterDiffers() {
        ActiveResources database = cluster("ocf:heartbeat:pgsql", "pgdata", "/srv/a", 0);

        assertThat(database.conflict("ocf:heartbeat:pgsql", Map.of())).isPresent();
        assertThat(database.conflict("ocf:heartbeat:pgsql", Map.of("pgdata", "/srv/a", "directory", "/x")))
                .isPresent();
        assertThat(database.conflict("ocf:heartbeat:pgsql", Map.of("pgdata", "/srv/b")))
                .isEmpty();
        assertThat(database.conflict("ocf:heartbeat:mysql", Map.of())).isEmpty();
        assertThat(cluster("systemd:db.service", "a", "b", 0).conflict("lsb:db", Map.of()))
                .isPresent();
    }

    @Test
    void aNodeThatRefusesTheQueryMayHaveAnythingActive() {
        assertThat(new ActiveResources(Optional::empty).conflict(FILESYSTEM, Map.of()))
                .isPresent();
        assertThat(ActiveResources.NONE.conflict(FILESYSTEM, Map.of())).isEmpty();
    }
}
