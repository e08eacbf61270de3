package org.systole.launcher.deploy;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;

/** Makes a bundle of a jar that has no OSGi headers, with bnd. The file, and so its checksum, stays as it is. */
final class PlainJarWrapper {
    /** The bytes that a signature covers change with the manifest. */
    private static final String REPLACED = "(?i)META-INF/(MANIFEST\\.MF|[^/]+\\.(SF|RSA|DSA|EC))";

    private PlainJarWrapper() {}

    /** What the framework installs for a file. */
    static InputStream open(BundleContext context, PlugInFile file) throws IOException {
        try (JarFile jar = new JarFile(file.path().toFile(), false)) {
            Manifest own = jar.getManifest();
            if (own != null && own.getMainAttributes().getValue(Constants.BUNDLE_SYMBOLICNAME) != null) {
                return Files.newInputStream(file.path());
            }
            Manifest manifest = analyze(OnDemandLibraries.jars(context, "bnd"), file);
            Path directory =
                    Files.createDirectories(context.getDataFile("wrapped").toPath());
            Path wrapped = Files.createTempFile(directory, "", ".jar");
            try {
                copy(jar, manifest, wrapped);
                return Files.newInputStream(wrapped);
            } finally {
                Files.delete(wrapped);
            }
        }
    }

    /** A plain jar does not say what it needs. Dynamic imports let it use a library that is deployed after it. */
    private static Map<String, String> instructions(PlugInFile file) {
        return Map.of(
                Constants.BUNDLE_SYMBOLICNAME,
                file.symbolicName(),
                Constants.BUNDLE_VERSION,
                file.version().toString(),
                Constants.EXPORT_PACKAGE,
                "!META-INF.*,*;-noimport:=true;version=" + file.version(),
                Constants.IMPORT_PACKAGE,
                "!java.*,*;resolution:=optional",
                Constants.DYNAMICIMPORT_PACKAGE,
                "*",
                "-bundleannotations",
                "!*",
                "-noee",
                "true");
    }

    /** bnd gets a class loader for this call only, so that its classes do not stay in memory. */
    private static Manifest analyze(List<Path> bnd, PlugInFile file) throws IOException {
        List<URL> path = new ArrayList<>();
        for (Path jar : bnd) {
            path.add(jar.toUri().toURL());
        }
        try (URLClassLoader loader = new URLClassLoader(path.toArray(URL[]::new), PlugInFile.class.getClassLoader())) {
            Class<?> type = loader.loadClass("aQute.bnd.osgi.Analyzer");
            try (AutoCloseable analyzer = (AutoCloseable) type.getConstructor().newInstance()) {
                type.getMethod("setJar", File.class)
                        .invoke(analyzer, file.path().toFile());
                for (Map.Entry<String, String> instruction : instructions(file).entrySet()) {
                    type.getMethod("setProperty", String.class, String.class)
                            .invoke(analyzer, instruction.getKey(), instruction.getValue());
                }
                return (Manifest) type.getMethod("calcManifest").invoke(analyzer);
            }
        } catch (Exception e) {
            throw new IOException("bnd cannot make a bundle of it: " + RootCause.of(e));
        }
    }

    private static void copy(JarFile jar, Manifest manifest, Path target) throws IOException {
        try (JarOutputStream out =
                new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(target)), manifest)) {
            out.setLevel(Deflater.BEST_SPEED);
            Set<String> written = new HashSet<>();
            for (ZipEntry entry : jar.stream().toList()) {
                if (!entry.getName().matches(REPLACED) && written.add(entry.getName())) {
                    out.putNextEntry(new ZipEntry(entry.getName()));
                    try (InputStream content = jar.getInputStream(entry)) {
                        content.transferTo(out);
                    }
                }
            }
        }
    }
}
