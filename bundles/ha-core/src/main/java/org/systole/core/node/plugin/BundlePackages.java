package org.systole.core.node.plugin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The packages that a bundle's manifest exports and imports, without their versions. */
record BundlePackages(Set<String> exported, Set<String> imported) {
    static final BundlePackages NONE = new BundlePackages(Set.of(), Set.of());

    /** A plain jar exports all its packages. A file that is no longer readable has no packages. */
    static BundlePackages of(Path jar) {
        try (JarFile file = new JarFile(jar.toFile(), false)) {
            Manifest manifest = file.getManifest();
            return manifest == null || manifest.getMainAttributes().getValue("Bundle-SymbolicName") == null
                    ? new BundlePackages(contained(file), Set.of())
                    : new BundlePackages(names(manifest, "Export-Package"), names(manifest, "Import-Package"));
        } catch (IOException e) {
            return NONE;
        }
    }

    private static Set<String> contained(JarFile file) {
        return file.stream()
                .map(JarEntry::getName)
                .filter(name -> name.endsWith(".class") && name.contains("/"))
                .map(name -> name.substring(0, name.lastIndexOf('/')).replace('/', '.'))
                .collect(Collectors.toSet());
    }

    /** Every part of the header that is not an attribute or a directive is a package. */
    private static Set<String> names(Manifest manifest, String header) {
        String value = Objects.requireNonNullElse(manifest.getMainAttributes().getValue(header), "");
        return Stream.of(value.replaceAll("\"[^\"]*\"", "").split("[,;]"))
                .map(String::strip)
                .filter(part -> !part.isEmpty() && !part.contains("="))
                .collect(Collectors.toSet());
    }

    /** A bundle often imports the packages that it exports, and does not need another bundle for those. */
    boolean needs(BundlePackages other) {
        return imported.stream().anyMatch(name -> !exported.contains(name) && other.exported.contains(name));
    }
}
