package org.systole.core.node.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.PlanRecords;
import org.systole.core.command.PlanRecords.Made;
import org.systole.core.host.Packed;

/** A node remembers its plans, and only so many. */
class PlanFilesTest {
    private static final NodeId SELF = new NodeId("node1");

    @TempDir
    private Path base;

    private Made keep(PlanFiles files, int kept, String... actions) throws IOException {
        Made made = new Made(SELF, "", 100, 0, "a\ttab\nand <more>", List.of(actions));
        return files.keep(made, Element.of("cib", "epoch", "7"), kept);
    }

    @Test
    void rememberWhatAPlanWasMadeOfAndWhatFor() throws IOException {
        PlanFiles files = new PlanFiles(base, SELF);
        Made first = keep(files, 10, "start web on node1", "start mail on node2");
        files.ended(first.input(), 107);
        Made second = keep(new PlanFiles(base, SELF), 10, "fence node2 (reboot)");

        assertThat(first.input()).isEqualTo("pe-input-0.bz2");
        assertThat(second.input()).isEqualTo("pe-warn-1.bz2");
        assertThat(PlanFiles.read(SELF, files.index()))
                .containsExactly(
                        new Made(
                                SELF,
                                "pe-input-0.bz2",
                                100,
                                107,
                                "a tab and <more>",
                                List.of("start web on node1", "start mail on node2")),
                        new Made(SELF, "pe-warn-1.bz2", 100, 0, "a tab and <more>", List.of("fence node2 (reboot)")));
        byte[] input = Packed.plain("it", files.file(first.input()).orElseThrow());
        assertThat(new String(input, StandardCharsets.UTF_8)).isEqualTo("<cib epoch=\"7\"/>\n");
    }

    @Test
    void theOldestOfASeriesMakeRoom() throws IOException {
        PlanFiles files = new PlanFiles(base, SELF);
        keep(files, 3, "fence node2 (off)");
        for (int i = 0; i < 5; i++) {
            keep(files, 3, "start web on node1");
        }
        assertThat(PlanFiles.read(SELF, files.index()))
                .extracting(Made::input)
                .containsExactly("pe-warn-0.bz2", "pe-input-3.bz2", "pe-input-4.bz2", "pe-input-5.bz2");
        assertThat(files.file("pe-input-1.bz2")).isEmpty();
    }

    @Test
    void nothingElseIsGivenAway() throws IOException {
        PlanFiles files = new PlanFiles(base, SELF);
        keep(files, 3, "start web on node1");
        files.log("a line\n");
        Files.writeString(base.resolve("authkeys"), "secret");
        assertThat(files.file("../../authkeys")).isEmpty();
        assertThat(files.file("new.tmp")).isEmpty();
        assertThat(files.file(PlanRecords.LOG)).contains("a line\n".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aDamagedIndexIsReadAsFarAsItMakesSense() {
        String index = "pe-input-1\t5\t0\twhy\tstart a on b\nnonsense\npe-input-9\t-\t7\npe-input-1\t-\tx\n\t\t\t\t\n";
        assertThat(PlanFiles.read(SELF, index)).extracting(Made::input).containsExactly("pe-input-1");
    }
}
