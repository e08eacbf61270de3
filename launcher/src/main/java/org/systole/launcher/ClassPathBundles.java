package org.systole.launcher;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.connect.ConnectContent;
import org.osgi.framework.connect.ConnectModule;
import org.osgi.framework.connect.ModuleConnector;

/**
 * Bundles whose files are on a class path, and whose classes come from there (OSGi Connect). The framework wires them
 * like any other, so a plug-in sees what they export and no more. Only of the class path's classes does Java keep all
 * that it has worked out in its archive: decision 0030.
 */
final class ClassPathBundles implements ModuleConnector {
    static final ClassPathBundles NONE = new ClassPathBundles("", null);

    private final Map<String, Path> byLocation;
    private final ClassLoader loader;

    /** @param classPath as in {@code java.class.path}: where the loader looks */
    ClassPathBundles(String classPath, ClassLoader loader) {
        this.byLocation = Stream.of(classPath.split(File.pathSeparator))
                .filter(file -> file.endsWith(".jar"))
                .map(Path::of)
                .collect(Collectors.toMap(ClassPathBundles::location, Function.identity(), (first, again) -> first));
        this.loader = loader;
    }

    static ClassPathBundles ofThisProcess() {
        return new ClassPathBundles(System.getProperty("java.class.path"), ClassLoader.getSystemClassLoader());
    }

    /** Under which name the framework knows the bundle of a file. */
    static String location(Path file) {
        return file.toUri().toString();
    }

    boolean has(Path file) {
        return byLocation.containsKey(location(file));
    }

    @Override
    public void initialize(File storage, Map<String, String> configuration) {
        // Nothing is kept in the framework's directory.
    }

    @Override
    public Optional<ConnectModule> connect(String location) {
        return Optional.ofNullable(byLocation.get(location)).map(file -> () -> new Content(file, loader));
    }

    @Override
    public Optional<BundleActivator> newBundleActivator() {
        return Optional.empty();
    }

    private static final class Content implements ConnectContent {
        private final Path file;
        private final ClassLoader loader;
        private volatile ZipFile jar;

        Content(Path file, ClassLoader loader) {
            this.file = file;
            this.loader = loader;
        }

        /**
         * By the way that resources are read, which keeps the file open for all who come after: so they are of this
         * version, too, when another has been installed meanwhile.
         */
        @Override
        public void open() throws IOException {
            URL whole = URI.create("jar:" + file.toRealPath().toFile().toURI() + "!/")
                    .toURL();
            jar = ((JarURLConnection) whole.openConnection()).getJarFile();
        }

        @Override
        public void close() {
            // Open for as long as the class path is.
        }

        /** Empty: the framework reads the manifest itself. */
        @Override
        public Optional<Map<String, String>> getHeaders() {
            return Optional.empty();
        }

        @Override
        public Iterable<String> getEntries() {
            return jar.stream().map(ZipEntry::getName).toList();
        }

        @Override
        public Optional<ConnectEntry> getEntry(String path) {
            return Optional.ofNullable(jar.getEntry(path)).map(entry -> new Entry(jar, entry));
        }

        @Override
        public Optional<ClassLoader> getClassLoader() {
            return Optional.of(loader);
        }
    }

    private record Entry(ZipFile jar, ZipEntry entry) implements ConnectContent.ConnectEntry {
        @Override
        public String getName() {
            return entry.getName();
        }

        @Override
        public long getContentLength() {
            return entry.getSize();
        }

        @Override
        public long getLastModified() {
            return entry.getTime();
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return jar.getInputStream(entry);
        }
    }
}
