package org.systole.core.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.model.SharedFileReport;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.codec.StateCodec;

class StoredFilesTest {
    private static final ResourceId A = new ResourceId("a");
    private static final ResourceId B = new ResourceId("b");

    private StoredFiles files = StoredFiles.NONE;

    private void store(String file, String content, ResourceId... readers) {
        FileUpdate update = FileUpdate.of(file, files.revision(file), content.getBytes(UTF_8), List.of(readers));
        assertThat(files.refusal(update)).isEmpty();
        files = files.after(update, 100, "ana");
    }

    @Test
    void keepsTheLastVersionsAndRecognizesOlderOnes() {
        for (int i = 1; i <= 7; i++) {
            store("/f", "text" + i, A);
            store("/f", "text" + i, A, B);
        }

        StoredFile file = files.of("/f").orElseThrow();
        assertThat(file.versions()).extracting(StoredFile.Version::number).containsExactly(7L, 6L, 5L, 4L, 3L);
        assertThat(file.knows(SharedFileReport.version("text1".getBytes(UTF_8))))
                .isTrue();
        assertThat(file.knows(SharedFileReport.version("an edit".getBytes(UTF_8))))
                .isFalse();
    }

    @Test
    void refusesAnUpdateOfAnotherRevision() {
        store("/f", "first", A);

        assertThat(files.refusal(FileUpdate.of("/f", 0, new byte[0], List.of(A))))
                .isPresent();
    }

    @Test
    void aFileEndsWithItsLastReader() {
        store("/f", "text", A, B);
        assertThat(files.readBy(B::equals).all()).containsOnlyKeys("/f");
        assertThat(files.readBy(_ -> false).all()).isEmpty();

        store("/g", "text", A, B);
        assertThat(files.all()).containsOnlyKeys("/g");
    }

    @Test
    void anyBytesUpToTheLimitSurviveTheLogAndASnapshot() {
        byte[] content = new byte[1 << 20];
        new Random(1).nextBytes(content);
        Entry entry = new Entry.StoreFile(
                FileUpdate.of("/ä b<", 0, content, List.of(A, B))
                        .restartingAllExcept(List.of(B))
                        .superseding(List.of("1", "2"), Optional.of(new NodeId("n2"))),
                "ana",
                100);
        StateBuilder cluster = StateBuilder.cluster("n1", "n2").joined("n1");

        assertThat(EntryCodec.decode(EntryCodec.encode(entry))).isEqualTo(entry);
        cluster.apply(entry);
        StoredFiles read = StateCodec.decode(StateCodec.encode(cluster.state())).files();

        assertThat(read).isEqualTo(cluster.state().files());
        assertThat(read.of("/ä b<").orElseThrow().current().content()).contains(content);
        assertThat(entry.toString() + read).hasSizeLessThan(1000);
    }
}
