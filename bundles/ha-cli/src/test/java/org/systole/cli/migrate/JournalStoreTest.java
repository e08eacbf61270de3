package org.systole.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.cib.Element;
import org.systole.cli.migrate.Journal.Phase;

class JournalStoreTest {
    private static final Journal BEGUN =
            new Journal("Systole", Phase.BEGUN, true, List.of("n1"), Instant.EPOCH, Element.of("cib"), List.of());
    private static final Journal SAVED =
            BEGUN.saved(Element.of("cib").and(Element.of("status")), List.of("a <b> on n1"));

    @Test
    void aReversalRestartsTheSourceOnlyIfItMayHaveBeenStopped() {
        assertThat(BEGUN.reversed("Pacemaker").phase()).isEqualTo(Phase.STARTED);
        assertThat(BEGUN.reversed("Pacemaker").reversed("Systole")).isEqualTo(BEGUN);
        assertThat(SAVED.at(Phase.STARTED).reversed("Pacemaker").phase()).isEqualTo(Phase.SAVED);
    }

    @Test
    void isStoredPrivatelyUntilItIsFinished(@TempDir Path base) throws IOException {
        NodeShell shell = new NodeShell("n1", "false", Duration.ofMinutes(1));
        try (JournalStore store =
                new JournalStore(new Installation(shell, base, base, Map.of("n1", "192.0.2.1"), Map.of(), List.of()))) {
            store.claimCluster();
            store.write(SAVED);
            assertThat(store.read()).contains(SAVED);
            assertThat(PosixFilePermissions.toString(
                            Files.getPosixFilePermissions(base.resolve(JournalStore.FILE_NAME))))
                    .isEqualTo("rw-------");

            store.finish();
            assertThat(store.read()).isEmpty();
            Files.createSymbolicLink(base.resolve("migration.owner"), Path.of("n2"));
            assertThatThrownBy(store::claimCluster).hasMessageContaining("started on n2");
        }
    }

    @Test
    void refusesADamagedFile() {
        assertThatThrownBy(() -> Journal.parse("file", "<migration/>")).hasMessageStartingWith("file is damaged");
    }
}
