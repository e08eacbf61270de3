package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.patch.CibPatch;
import org.systole.core.command.ExitCode;

/** A change that a command reports as done is in the cluster's state. */
class AcknowledgedChangesTest {
    private static final int CLIENTS = 8;
    private static final int INCREMENTS = 24;

    private SingleNode cluster;

    @BeforeEach
    void start(@TempDir Path base) throws IOException {
        cluster = new SingleNode(base, """
                <primitive id="web" class="ocf" provider="test" type="Demo">
                  <meta_attributes id="m"><nvpair id="pair" name="existing" value="0"/></meta_attributes>
                </primitive>
                """);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Element cib() {
        return cluster.node.snapshot().cib();
    }

    private List<String> values(String name) {
        return cib().descendants()
                .filter(e ->
                        e.name().equals("nvpair") && e.attribute("name", "").equals(name))
                .map(e -> e.attribute("value", ""))
                .toList();
    }

    private void runConcurrently(String... line) throws Exception {
        ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
        try {
            Callable<ExitCode> command = () -> cluster.run(line);
            for (Future<ExitCode> result : clients.invokeAll(Collections.nCopies(INCREMENTS, command))) {
                assertThat(result.get()).isEqualTo(ExitCode.OK);
            }
        } finally {
            clients.shutdownNow();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    c        | 24 | crm_attribute -N n1 -n c -v value++
                    c        | 72 | crm_attribute -N n1 -l reboot -n c -v value+=3
                    c        | 24 | crm_attribute -t rsc_defaults -n c -v value++
                    c        | 24 | attrd_updater -n c -U value++
                    c        | 24 | crm_resource -r web --meta -p c -v value++
                    existing | 48 | crm_attribute --id pair -v value+=2
                    """)
    void concurrentIncrementsAllCount(String name, String expected, String line) throws Exception {
        runConcurrently(line.split(" "));

        assertThat(values(name)).containsExactly(expected);
    }

    @Test
    void cibadminCountsFromZeroInAnObjectThatItCreates() throws Exception {
        runConcurrently(
                "cibadmin",
                "-M",
                "-c",
                "-o",
                "rsc_defaults",
                "-X",
                "<meta_attributes id='d'><nvpair id='d-c' name='c' value='value++'/></meta_attributes>");

        assertThat(values("c")).containsExactly("24");
    }

    @Test
    void aValueThatIsNoNumberCountsAsZeroOnlyOnce() throws Exception {
        cluster.succeed("crm_attribute", "-N", "n1", "-n", "c", "-v", "none");

        runConcurrently("crm_attribute", "-N", "n1", "-n", "c", "-v", "value++");

        assertThat(values("c")).containsExactly("24");
    }

    @Test
    void aRaisedVersionIsKept() {
        cluster.succeed("cibadmin", "-M", "-X", "<cib admin_epoch='5'/>");
        assertThat(CibVersion.of(cib()).adminEpoch()).isEqualTo(5);

        cluster.succeed("cibadmin", "-M", "-X", "<cib epoch='500'/>");
        assertThat(CibVersion.of(cib()).toString()).startsWith("5.500.");

        cluster.succeed("cibadmin", "-R", "-X", Xml.print(cib().with("admin_epoch", "6")));
        assertThat(CibVersion.of(cib()).toString()).startsWith("6.500.");

        Element before = cib();
        cluster.succeed("cibadmin", "-P", "-X", Xml.print(CibPatch.between(before, before.with("admin_epoch", "7"))));
        cluster.succeed("cibadmin", "-B");
        assertThat(CibVersion.of(cib()).toString()).startsWith("7.501.");
    }

    @Test
    void aVersionThatLeavesNoRoomForLaterChangesIsRefused() {
        assertThat(cluster.run("cibadmin", "-M", "-X", "<cib epoch='999999999999999999'/>"))
                .isEqualTo(ExitCode.DATA);
    }
}
