package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.file.FakeSharedFiles;
import org.systole.core.command.session.FakeTerminal;
import org.systole.pvfs2.command.file.Pvfs2FileCheckTest;

/** {@code systole pvfs2 add-server} and {@code verify --repair}, in a cluster with the server io1. */
class Pvfs2CommandsTest {
    private static final String ADD = "pvfs2 add-server /fs.conf ";

    private final FakeTerminal terminal =
            new FakeTerminal().file("/fs.conf", Pvfs2FileCheckTest.VALID.replace("StorageSpace /lun/1", """
                    DataStorageSpace /lun/1/data
                    MetadataStorageSpace /lun/1/meta"""));
    private final EditedCluster cluster = new EditedCluster()
            .withAgent("ocf:heartbeat:Filesystem", "device", "directory", "san_paths", "options")
            .withAgent("ocf:external:PVFS2-client", "fsconfig", "fsname")
            .withAgent("ocf:external:PVFS2", "fsconfig", "alias", "port", "storage_mount", "metadata_mount");

    @BeforeEach
    void setUp() {
        assertThat(systole("pvfs2 setup /fs.conf io1=LABEL=one"))
                .as(terminal.err())
                .isEqualTo(ExitCode.OK);
    }

    private ExitCode systole(String line) {
        terminal.clear();
        return cluster.execute(line, terminal);
    }

    @Test
    void theDryRunOfAnAdditionShowsTheLinesAndTheResources() {
        cluster.withSharedFiles(new FakeSharedFiles());
        Element before = cluster.snapshot().cib();

        assertThat(systole(ADD + "io2=LABEL=two io2:metadata=LABEL=m,/fast --address 192.0.2.2 --dry-run"))
                .as(terminal.err())
                .isEqualTo(ExitCode.OK);

        assertThat(terminal.out())
                .contains("Alias io2 tcp://192.0.2.2:3334", "DataStorageSpace /srv/pvfs2/io2/data")
                .contains("MetadataStorageSpace /fast/meta", "device=LABEL=two directory=/srv/pvfs2/io2 ")
                .contains(
                        "device=LABEL=m directory=/fast ",
                        "pvfs2-initialize=true",
                        "would store this version of /fs.conf");
        assertThat(cluster.snapshot().cib()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "io2=LABEL=two | --address HOST",
                "io2=LABEL=two --address 192.0.2.2:65536 | --address HOST",
                "--address 192.0.2.2 | specify one server",
                "io2= --address 192.0.2.2 | specify one server",
                "io2=LABEL=two io3=LABEL=three --address 192.0.2.2 | specify one server",
                "io#2=LABEL=two --address 192.0.2.2 | specify one server",
                "io2=LABEL=two,/a#b --address 192.0.2.2 | the mount point of io2",
                "io2=LABEL=two,/var --address 192.0.2.2 | cannot have its disk at /var",
                "io1=LABEL=two --address 192.0.2.2 | exists already"
            })
    void aWrongAdditionChangesNothing(String arguments, String message) {
        cluster.withSharedFiles(new FakeSharedFiles());
        Element before = cluster.snapshot().cib();

        assertThat(systole(ADD + arguments)).isNotEqualTo(ExitCode.OK);

        assertThat(terminal.err()).contains(message);
        assertThat(cluster.snapshot().cib()).isEqualTo(before);
    }

    @Test
    void aNodeWithoutACopyUsesTheStoredFile() {
        cluster.run("resource update pvfs2-io1-server fsconfig=/stored.conf");
        systole("verify -V");
        assertThat(terminal.out()).contains("pvfs2-file-missing");

        cluster.withSharedFiles(new FakeSharedFiles());

        systole("verify -V");
        assertThat(terminal.out()).contains("/stored.conf").doesNotContain("pvfs2-file-missing");
        assertThat(systole("pvfs2 setup /stored.conf")).isNotEqualTo(ExitCode.NO_INPUT);
    }

    @Test
    void whoeverCannotWriteTheFileAddsNoServer() {
        assertThat(systole(ADD + "io2=LABEL=two --address 192.0.2.2")).isEqualTo(ExitCode.NOT_ALLOWED);
    }

    @Test
    void allRepairsAreOneAuditedChange() {
        cluster.run("resource update pvfs2-io1-server alias=wrong port=3334");
        cluster.run("resource create other ocf:external:PVFS2 fsconfig=/other.conf alias=io1 port=9");
        terminal.file("/other.conf", Pvfs2FileCheckTest.VALID.replace("192.0.2.1", "192.0.2.7"));
        assertThat(systole("verify")).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(terminal.out()).contains("--repair applies 2 of these");
        Element before = cluster.snapshot().cib();
        assertThat(systole("verify --repair --dry-run")).as(terminal.err()).isEqualTo(ExitCode.OK);
        assertThat(cluster.snapshot().cib()).isEqualTo(before);
        cluster.audit.clear();

        assertThat(systole("verify --repair"))
                .as(terminal.out() + terminal.err())
                .isEqualTo(ExitCode.OK);

        assertThat(terminal.out()).contains("update pvfs2-io1-server alias=io1", "update other port=3334", "no errors");
        assertThat(cluster.audit).singleElement().asString().contains("--repair");
    }
}
