package org.systole.launcher.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationFilesTest implements ConfigurationFiles.Target {
    private final Map<String, Map<String, String>> applied = new HashMap<>();
    private final Map<Path, Stamp> files = new HashMap<>();
    private final AtomicLong now = new AtomicLong();
    private final ConfigurationFiles settings = new ConfigurationFiles(this, now::get);

    @TempDir
    Path base;

    @Override
    public void update(String pid, SortedMap<String, String> values) {
        applied.put(pid, Map.copyOf(values));
    }

    @Override
    public void delete(String pid) {
        applied.remove(pid);
    }

    private boolean write(String name, String text) throws IOException {
        Path file = Files.createDirectories(base.resolve("deploy")).resolve(name);
        files.put(file, Stamp.of(Files.writeString(file, text)));
        return settings.update(files);
    }

    private boolean settle() {
        now.addAndGet(1_000_000_000L);
        return settings.update(files);
    }

    @Test
    void appliesANewFileAtOnceAndAChangeWhenItHasSettled() throws IOException {
        assertThat(write("a.cfg", "room = Zürich")).isTrue();
        assertThat(write("a.cfg", "")).isFalse();
        assertThat(write("a.cfg", "room=Bern")).isFalse();
        assertThat(applied).containsEntry("a", Map.of("room", "Zürich"));

        assertThat(settle()).isTrue();
        assertThat(applied).containsEntry("a", Map.of("room", "Bern"));
    }

    @Test
    void readsAFileThatWasSavedOnWindows() throws IOException {
        write("a.cfg", "\uFEFFx=1\r\ny=2\r\n");

        assertThat(applied).containsEntry("a", Map.of("x", "1", "y", "2"));
    }

    @Test
    void aNewCommentChangesNothing() throws IOException {
        write("a.cfg", "x=1");
        write("a.cfg", "# why\nx=1");

        assertThat(settle()).isFalse();
    }

    @Test
    void deletesTheSettingsOfADeletedFile() throws IOException {
        write("a~one.cfg", "x=1");
        files.clear();
        settings.update(files);

        assertThat(settle()).isTrue();
        assertThat(applied).isEmpty();
    }

    @Test
    void keepsThePreviousSettingsOfAnInvalidFileAndQuotesNoValue() throws IOException {
        write("a.cfg", "x=1");
        write("a.cfg", "token=hunter2\\uZZZZ");
        settle();

        assertThat(applied).containsEntry("a", Map.of("x", "1"));
        assertThat(settings.problems())
                .singleElement()
                .asString()
                .startsWith("deploy/a.cfg is not used, so the previous settings stay: Malformed")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource({
        "org.systole.core.node.SystoleNode.cfg, x=1, own components",
        "a b.cfg, x=1, its name is not",
        "a.cfg, 'x=1\nX=2', differ only in case"
    })
    void refusesAFileWithTheReason(String name, String text, String reason) throws IOException {
        write(name, text);

        assertThat(applied).isEmpty();
        assertThat(settings.problems()).singleElement().asString().contains(name, reason);
    }

    @Test
    void aLocalFileOverridesThatOfTheClusterUntilItIsDeleted() throws IOException {
        ClusterStore store = new ClusterStore(base);
        Path jar =
                Files.write(store.pathOf("a--one.cfg"), SettingsJar.create("a~one.cfg", "x=1".getBytes(UTF_8), store));
        assertThat(jar).hasBinaryContent(SettingsJar.create("a~one.cfg", "x=1".getBytes(UTF_8), store));
        files.put(jar, Stamp.of(jar));
        write("a~one.cfg", "x=2");
        assertThat(applied).isEqualTo(Map.of("a~one", Map.of("x", "2")));

        files.keySet().retainAll(List.of(jar));
        settle();
        settle();

        assertThat(applied).isEqualTo(Map.of("a~one", Map.of("x", "1")));
        assertThat(settings.local()).isEmpty();
    }
}
