package org.systole.core.node.plugin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.boot.NodePlugins;
import org.systole.core.plugin.PluginSet;

/** Also covers {@link SetArchive}. The first letter of a file's content is its symbolic name. */
class SetUploadTest {
    @TempDir
    Path directory;

    private SetUpload upload(boolean upgrading) {
        NodePlugins launcher = (NodePlugins) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {NodePlugins.class},
                (_, _, arguments) -> arguments[0] instanceof Path file ? inspect(file) : arguments[1]);
        return new SetUpload(new JarStore(directory.resolve("store")), Path::of, launcher, true, upgrading);
    }

    private static NodePlugins.Inspection inspect(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new NodePlugins.Inspection(
                    Character.toString(in.read()), "1", JarStore.checksum(file), Optional.empty());
        }
    }

    /** Names and contents in turn. */
    private static String zip(String... entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setLevel(entries[1].length() < 100 ? 0 : 1);
            for (int i = 0; i < entries.length; i += 2) {
                zip.putNextEntry(new ZipEntry(entries[i]));
                zip.write(entries[i + 1].getBytes(ISO_8859_1));
            }
        }
        return bytes.toString(ISO_8859_1);
    }

    private static List<String> add(SetUpload upload, String name, String content) throws IOException {
        return upload.add(name, new ByteArrayInputStream(content.getBytes(ISO_8859_1)), OptionalLong.empty());
    }

    private void assertRefused(boolean upgrading, String name, String content, String reason) {
        try (SetUpload upload = upload(upgrading)) {
            assertThatThrownBy(() -> add(upload, name, content)).hasMessageContaining(reason);
        }
        assertThat(Optional.ofNullable(directory.resolve("store").toFile().list())
                        .orElse(new String[0]))
                .isEmpty();
    }

    @Test
    void anArchiveGivesItsJarsAndSettingsWhateverTheirPaths() throws IOException {
        String archive = zip("lib/", "", "../../a.jar", "a", "etc/b.cfg", "b", "__MACOSX/._a.jar", "x", "README", "r");

        for (String name : List.of("set.zip", "-")) {
            try (SetUpload upload = upload(false)) {
                assertThat(add(upload, name, archive)).containsExactly("README in " + name.replace("-", "the input"));
                add(upload, "c.jar", "c");
                upload.keep();
                assertThat(upload.set().names()).containsExactly("a", "b", "c");
            }
        }
        assertThat(directory.toFile().list()).containsExactly("store");
        assertThat(directory.resolve("store").toFile().list()).hasSize(3);
    }

    @Test
    void aFaultyArchiveIsRefusedAndLeavesNothing() throws IOException {
        String good = zip("a.cfg", "a=original");
        assertRefused(false, "set.zip", good.substring(0, good.length() - 30), "is not an intact zip archive");
        assertRefused(false, "set.zip", good.replace("original", "modified"), "a.cfg has the wrong checksum");
        assertRefused(false, "set.zip", zip("README", "r"), "contains no file named *.jar or *.cfg");
        assertRefused(false, "set.zip", zip("a-1.jar", "a1", "a-2.jar", "a2"), "a-2.jar in set.zip are both a;");
        assertRefused(false, "set.tar.gz", "x", "pack the files with zip");
        String[] many = new String[2 * PluginSet.MAX_FILES + 2];
        Arrays.setAll(many, i -> i % 2 == 0 ? i + ".jar" : "a");
        assertRefused(false, "set.zip", zip(many), "exceeds the limit of 200 files");
    }

    @Test
    void duringAnUpgradeOnlyWhatThePreviousReleaseTakesIsAcceptedAlsoWhenItIsPacked() throws IOException {
        assertRefused(true, "set.zip", zip("a.jar", "a".repeat(17 << 20)), "a.jar in set.zip is larger than 16 MiB");
        assertRefused(true, "set.zip", zip("a.jar", "a", "b.jar", "b"), "install one file at a time");
    }

    @Test
    void aFileThatIsKnownToBeTooLargeIsNotRead() throws IOException {
        try (SetUpload upload = upload(false)) {
            add(upload, "a.jar", "a");
            InputStream content = new ByteArrayInputStream(new byte[1]);

            assertThatThrownBy(() -> upload.add("b.jar", content, OptionalLong.of(PluginSet.MAX_BYTES)))
                    .hasMessage("with b.jar, the set exceeds the limit of 128 MiB");
            assertThat(content.available()).isOne();
        }
    }
}
