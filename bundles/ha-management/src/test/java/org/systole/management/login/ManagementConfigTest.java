package org.systole.management.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManagementConfigTest {
    private Path file;

    @BeforeEach
    void nameFile(@TempDir Path directory) {
        file = directory.resolve("management.conf");
    }

    @Test
    void aMissingFileGivesTheDefaults() {
        ManagementConfig config = ManagementConfig.read(file);

        assertThat(config.port("a.port", 80)).isEqualTo(80);
        assertThat(config.admitsGuests("a", true)).isTrue();
        assertThat(config.admitsGuests("a", false)).isFalse();
        assertThat(config.listener("a").address().isLoopbackAddress()).isTrue();
        assertThat(config.problems()).isEmpty();
    }

    @Test
    void readsValuesWithoutSurroundingSpace() throws IOException {
        ManagementConfig config =
                ManagementConfig.read(Files.writeString(file, "# comment\na.port = 65535 \r\na.guests: no\na.key=k "));

        assertThat(config.port("a.port", 80)).isEqualTo(65535);
        assertThat(config.admitsGuests("a", true)).isFalse();
        assertThat(config.text("a.key", "")).isEqualTo("k");
        assertThat(config.problems()).isEmpty();
    }

    @Test
    void recordsProblemsInOrderAndFallsBack() throws IOException {
        ManagementConfig config =
                ManagementConfig.read(Files.writeString(file, "a.z=1\na.y=1\nb.x=1\na.port=65536\na.guests=maybe"));

        config.checkNames(name -> name.startsWith("a."), List.of("a.port", "a.guests"));

        assertThat(config.port("a.port", 80)).isEqualTo(80);
        assertThat(config.admitsGuests("a", true)).isFalse();
        assertThat(config.problems())
                .containsExactly(
                        file + ": unknown setting a.y; valid settings: a.port, a.guests",
                        file + ": unknown setting a.z; valid settings: a.port, a.guests",
                        file + ": a.port=65536 is not a port from 0 to 65535; using 80",
                        file + ": a.guests=maybe is invalid (expected yes or no); using no");
    }

    @Test
    void aSyntaxErrorKeepsEarlierSettingsOrDiscardsAll() throws IOException {
        Files.writeString(file, "a.port=1\na.key=\\uZZZZ");

        ManagementConfig partial = ManagementConfig.read(file);
        assertThat(partial.port("a.port", 80)).isEqualTo(1);
        assertThat(partial.problems()).singleElement().asString().startsWith(file + " cannot be read: ");

        ManagementConfig empty = ManagementConfig.readOrEmpty(file);
        assertThat(empty.port("a.port", 80)).isEqualTo(80);
        assertThat(empty.problems()).isEmpty();
    }

    @Test
    void aNoBreakSpaceAroundAValueIsWhiteSpace() throws IOException {
        ManagementConfig config =
                ManagementConfig.read(Files.writeString(file, "~a.port~=~81~\na.key=~k~k".replace('~', '\u00a0')));

        assertThat(config.port("a.port", 80)).isEqualTo(81);
        assertThat(config.text("a.key", "")).isEqualTo("k\u00a0k");
    }
}
