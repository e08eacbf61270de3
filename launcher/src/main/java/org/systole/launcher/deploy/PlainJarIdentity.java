package org.systole.launcher.deploy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.InvalidModuleDescriptorException;
import java.lang.module.ModuleDescriptor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.osgi.framework.Version;
import org.systole.launcher.deploy.PlugInFile.NotABundle;

/**
 * The symbolic name and the version of a jar that has no OSGi headers. They depend only on its content, because the
 * file has another name on each node.
 */
record PlainJarIdentity(String symbolicName, Version version) {
    private static final Pattern VERSION = Pattern.compile("(\\d{1,9})(?:\\.(\\d{1,9}))?(?:\\.(\\d{1,9}))?[.-]?(.*)");
    private static final long UNPACKED_LIMIT = 1L << 30;
    private static final int METADATA_BYTES = 1 << 16;

    /** A shorter prefix, such as {@code org.apache}, is shared by unrelated libraries. */
    private static final int DISTINCT_SEGMENTS = 3;

    static PlainJarIdentity of(JarFile jar, Attributes headers) throws IOException, NotABundle {
        if (jar.stream().mapToLong(JarEntry::getSize).sum() > UNPACKED_LIMIT) {
            throw new NotABundle("is not an OSGi bundle, and is too large to be wrapped: it unpacks to over 1 GiB");
        }
        if (JarContents.mentions(jar, "Lorg/osgi/service/component/annotations/Component;")) {
            throw new NotABundle("has @Component classes but is not an OSGi bundle: its manifest has no"
                    + " Bundle-SymbolicName; build it with bnd-maven-plugin");
        }
        Optional<String> root = rootPackage(jar);
        Optional<ModuleDescriptor> module = module(jar);
        Optional<Properties> maven = mavenCoordinates(jar, root);
        String name = Optional.ofNullable(headers.getValue("Automatic-Module-Name"))
                .or(() -> module.map(ModuleDescriptor::name))
                .or(() -> maven.map(pom -> pom.getProperty("groupId") + "." + pom.getProperty("artifactId")))
                .or(() -> root)
                .map(text -> text.strip().replaceAll("[^\\w.-]", "_"))
                .orElseThrow(() -> new NotABundle("is not an OSGi bundle, and has no module name, Maven coordinates"
                        + " or common package to name it by; embed it in a plug-in, or build it with"
                        + " bnd-maven-plugin"));
        String version = maven.map(pom -> pom.getProperty("version"))
                .or(() -> Optional.ofNullable(headers.getValue(Attributes.Name.IMPLEMENTATION_VERSION)))
                .or(() -> module.flatMap(ModuleDescriptor::rawVersion))
                .orElse("");
        return new PlainJarIdentity(name, version(version));
    }

    /** {@code 5.7-beta1} becomes {@code 5.7.0.beta1}, and anything without a leading number {@code 0.0.0}. */
    static Version version(String text) {
        Matcher parts = VERSION.matcher(text.strip());
        if (!parts.matches()) {
            return Version.emptyVersion;
        }
        return new Version(
                number(parts.group(1)),
                number(parts.group(2)),
                number(parts.group(3)),
                parts.group(4).replaceAll("[^\\w-]", "_"));
    }

    private static int number(String digits) {
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    /** The package that contains all others. */
    private static Optional<String> rootPackage(JarFile jar) {
        List<List<String>> packages = JarContents.classes(jar).stream()
                .map(entry -> List.of(entry.getName().split("/")))
                .map(path -> path.subList(0, path.size() - 1))
                .distinct()
                .toList();
        return packages.stream()
                .reduce(PlainJarIdentity::commonPrefix)
                .filter(root -> root.size() >= DISTINCT_SEGMENTS || (!root.isEmpty() && packages.contains(root)))
                .map(root -> String.join(".", root));
    }

    private static List<String> commonPrefix(List<String> one, List<String> other) {
        int length = 0;
        while (length < Math.min(one.size(), other.size()) && one.get(length).equals(other.get(length))) {
            length++;
        }
        return one.subList(0, length);
    }

    private static Optional<ModuleDescriptor> module(JarFile jar) throws IOException {
        Optional<JarEntry> entry = jar.stream()
                .filter(it -> it.getName().matches("(META-INF/versions/\\d+/)?module-info\\.class"))
                .findFirst();
        if (entry.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(ModuleDescriptor.read(ByteBuffer.wrap(read(jar, entry.get()))));
        } catch (InvalidModuleDescriptorException e) {
            return Optional.empty(); // the class path ignores it too
        }
    }

    /** A jar that has relocated a library into its own packages often contains that library's coordinates. */
    private static Optional<Properties> mavenCoordinates(JarFile jar, Optional<String> root) throws IOException {
        List<JarEntry> entries = jar.stream()
                .filter(entry -> entry.getName().matches("META-INF/maven/[^/]+/[^/]+/pom\\.properties"))
                .filter(entry -> root.isEmpty()
                        || (root.get() + ".").startsWith(entry.getName().split("/", -1)[2] + "."))
                .toList();
        if (entries.size() != 1) {
            return Optional.empty();
        }
        Properties pom = new Properties();
        pom.load(new ByteArrayInputStream(read(jar, entries.getFirst())));
        return Optional.of(pom).filter(it -> it.keySet().containsAll(Set.of("groupId", "artifactId", "version")));
    }

    private static byte[] read(JarFile jar, JarEntry entry) throws IOException {
        try (InputStream content = jar.getInputStream(entry)) {
            return content.readNBytes(METADATA_BYTES);
        }
    }
}
