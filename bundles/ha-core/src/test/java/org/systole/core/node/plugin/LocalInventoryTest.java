package org.systole.core.node.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.boot.NodePlugins;
import org.systole.core.plugin.PluginFile;

/** Also covers {@link BundlePackages}. */
class LocalInventoryTest {
    @TempDir
    Path directory;

    private NodePlugins.Plugin bundle(String name, String exports, String imports) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Bundle-SymbolicName", name);
        manifest.getMainAttributes().putValue("Export-Package", exports);
        manifest.getMainAttributes().putValue("Import-Package", imports);
        Path file = directory.resolve(name + ".jar");
        new JarOutputStream(Files.newOutputStream(file), manifest).close();
        return new NodePlugins.Plugin(
                name,
                "1.0.0",
                name,
                file,
                NodePlugins.Origin.LOCAL,
                NodePlugins.State.ACTIVE,
                List.of(new NodePlugins.Service("notifier", name)),
                Optional.empty());
    }

    @Test
    void aLibraryNamesTheBundlesThatImportItsPackages() throws IOException {
        List<PluginFile> files = new LocalInventory()
                .describe(List.of(
                        bundle("library", "a;b;version=1;uses:=\"c,d,e\"", "a"),
                        bundle("user", "", "x;version=\"[1,2)\", b"),
                        bundle("other", "", "d")));

        assertThat(files).extracting(PluginFile::requiredBy).containsExactly(List.of("user"), List.of(), List.of());
        assertThat(files.get(0).services()).containsExactly("notifier library");
        assertThat(files.get(0).isActive()).isTrue();
    }

    @Test
    void aPlainJarExportsThePackagesOfItsClasses() throws IOException {
        NodePlugins.Plugin plain = bundle("plain", "", "");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(plain.file()))) {
            jar.putNextEntry(new JarEntry("a/b/C.class"));
        }

        assertThat(new LocalInventory().describe(List.of(plain, bundle("user", "", "a.b"), bundle("other", "", "a"))))
                .extracting(PluginFile::requiredBy)
                .containsExactly(List.of("user"), List.of(), List.of());
    }

    @Test
    void theResultIsReusedUntilTheListChanges() throws IOException {
        LocalInventory inventory = new LocalInventory();
        List<NodePlugins.Plugin> plugins = new ArrayList<>(List.of(bundle("library", "a", "")));
        List<PluginFile> first = inventory.describe(plugins);
        assertThat(inventory.describe(List.copyOf(plugins))).isSameAs(first);

        plugins.add(bundle("user", "", "a"));

        assertThat(inventory.describe(plugins))
                .extracting(PluginFile::requiredBy)
                .containsExactly(List.of("user"), List.of());
    }

    @Test
    void foreignTextBecomesOneHarmlessLine() {
        assertThat(LocalInventory.rejected(Path.of("x.jar"), "one\n\033[31mtwo").problem())
                .isEqualTo("one two");
    }
}
