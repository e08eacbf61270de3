package org.systole.pvfs2.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.cib.Xml;
import org.systole.cib.view.Configuration;
import org.systole.pvfs2.command.Pvfs2Layout.Disk;
import org.systole.pvfs2.command.file.Pvfs2Server;

class Pvfs2CorrectionsTest {
    private static final String CIB = """
            <cib><configuration><resources><group id="g">
              <primitive id="disk" class="ocf" provider="heartbeat" type="Filesystem"><instance_attributes id="d">
                <nvpair id="d1" name="device" value="/dev/disk/by-label/one"/>
                <nvpair id="d2" name="directory" value="/lun/1"/></instance_attributes></primitive>
              <primitive id="server" class="ocf" provider="external" type="PVFS2"><instance_attributes id="s">
                <nvpair id="s1" name="alias" value="io1"/><nvpair id="s2" name="create_storage" value="%s"/>
                </instance_attributes><meta_attributes id="m">
                <nvpair id="m1" name="pvfs2-initialize" value="%s"/></meta_attributes></primitive>
            </group></resources></configuration></cib>
            """;

    private static Configuration configuration(String parameter, String attribute) throws Xml.Malformed {
        return Configuration.of(Xml.parse("cib.xml", CIB.formatted(parameter, attribute)));
    }

    private static List<String> commands(boolean correctable, String device, String directory, boolean createStorage)
            throws Exception {
        Configuration configuration = configuration("no", "false");
        return new Pvfs2Corrections(
                        configuration, Pvfs2Server.allOf(configuration).get(0), correctable)
                .commands(List.of(new Disk(false, device, Path.of(directory), true)), createStorage);
    }

    @Test
    void aServerThatNeverRanTakesAnotherDiskAndThePermission() throws Exception {
        assertThat(commands(true, "LABEL=two", "/lun", true))
                .containsExactly(
                        "resource update disk device=LABEL=two directory=/lun",
                        "resource update server storage_mount=/lun",
                        "resource meta server pvfs2-initialize=true");
    }

    @Test
    void anyOtherServerGetsNeither() throws Exception {
        assertThat(commands(false, "LABEL=one", "/lun/1", true)).isEmpty();
        assertThatThrownBy(() -> commands(false, "LABEL=two", "/lun/1", false))
                .hasMessageContaining("systole resource update disk device=LABEL=two");
    }

    @Test
    void eitherPermissionIsAProblem() throws Exception {
        assertThat(StorageCreationProblems.of(configuration("no", "false"))).isEmpty();
        assertThat(StorageCreationProblems.of(configuration("yes", "false"))
                        .get(0)
                        .remedy())
                .contains("update server create_storage=no");
        assertThat(StorageCreationProblems.of(configuration("no", "true"))
                        .get(0)
                        .remedy())
                .endsWith("meta server pvfs2-initialize=");
    }
}
