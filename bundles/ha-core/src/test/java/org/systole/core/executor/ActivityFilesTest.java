package org.systole.core.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.core.state.machine.ActiveResource;

class ActivityFilesTest {
    private static final ActiveResource DISK = new ActiveResource(
            new ResourceId("disk:0"),
            new Definition("ocf:x:Y", new TreeMap<>(Map.of("options", "a=\"<ä>\"\n&"))),
            -3,
            60_000,
            false);

    @TempDir
    Path base;

    private ActivityFiles files;

    @BeforeEach
    void store() {
        files = new ActivityFiles(base, "first");
        files.write(DISK.id(), Optional.of(DISK));
    }

    private Path onlyFile() throws IOException {
        try (Stream<Path> all = Files.list(files.directory())) {
            return all.findFirst().orElseThrow();
        }
    }

    @Test
    void theNextProcessOfTheBootReadsARecordUntilItIsRemoved() {
        assertThat(new ActivityFiles(base, "first").read()).containsExactly(DISK);

        files.write(DISK.id(), Optional.empty());

        assertThat(new ActivityFiles(base, "first").read()).isEmpty();
    }

    @Test
    void onlyTheOwnerCanReadTheParameters() throws IOException {
        assertThat(Files.getPosixFilePermissions(onlyFile())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aRebootEndsEvenARecordThatThePowerCutHasDamaged() throws IOException {
        Files.write(onlyFile(), new byte[10]);

        assertThat(new ActivityFiles(base, "second").read()).isEmpty();
        assertThat(files.directory()).isEmptyDirectory();
    }

    @Test
    void aDamagedRecordOfThisBootIsNotTakenForAStoppedResource() throws IOException {
        Files.writeString(onlyFile(), "<active");

        assertThatThrownBy(files::read).hasMessageContainingAll(onlyFile().toString(), "Reboot the machine");
    }
}
