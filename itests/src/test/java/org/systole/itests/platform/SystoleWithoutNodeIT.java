package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The installed command answers these on a machine where no node runs. */
class SystoleWithoutNodeIT {
    private static final String CONFIGURATION = """
            <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
              <crm_config/><nodes><node id="1" uname="n1"/></nodes>
              <resources><primitive id="strip" class="stonith" type="apc"><instance_attributes id="a">
                <nvpair id="b" name="ip" value="127.0.0.1"/><nvpair id="c" name="comunity" value="file:/x"/>
              </instance_attributes></primitive>
              <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="d">
                <nvpair id="e" name="ip" value="192.0.2.1"/><nvpair id="f" name="cidr_netmsk" value="24"/>
              </instance_attributes></primitive></resources><constraints/>
            </configuration><status/></cib>
            """;

    @TempDir
    Path work;

    @Test
    void helpAndTheListOfNodes() throws Exception {
        assertThat(NodeUnderTest.run("help", "fence", "confirm").text()).contains("--is-off", "destroy data");
        assertThat(NodeUnderTest.run("node", "list").text()).contains("systole status");
    }

    @Test
    void aFileIsCheckedAgainstTheInstalledPlugInsAndSimulated() throws Exception {
        String file = Files.writeString(work.resolve("cib.xml"), CONFIGURATION).toString();

        assertThat(NodeUnderTest.run("verify", "-f", file).text())
                .contains("comunity", "community", "[unsupported-parameter]", "did you mean 'cidr_netmask'?");
        assertThat(NodeUnderTest.run("simulate", "-f", file, "--node-up", "n1").text())
                .contains("Online: [ n1 ]");
    }
}
