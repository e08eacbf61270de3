package org.systole.itests.reference;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.notify.Notifier;

/** Finds the agents, fencing drivers and notifiers in the plug-ins' component descriptions, without a framework. */
final class ShippedParameters {
    /** One type is an attribute, and several are lines of text. */
    private static final Pattern COMPONENT = Pattern.compile(
            "(?s)<property name=\"org\\.systole\\.(?:agent|fencing|notify)\\.type\" type=\"String\"(?: value=\"|>)"
                    + "([^\"<\\s]+).*<implementation class=\"([^\"]+)\"");

    private ShippedParameters() {}

    /** The parameters of each component, by the first of its types. */
    static Map<String, List<Parameter>> read(Path directory) throws IOException, ReflectiveOperationException {
        Map<String, List<Parameter>> found = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path jar : files.filter(f -> f.toString().endsWith(".jar")).toList()) {
                readJar(jar, found);
            }
        }
        return found;
    }

    private static void readJar(Path path, Map<String, List<Parameter>> found)
            throws IOException, ReflectiveOperationException {
        URL[] urls = {path.toUri().toURL()};
        try (JarFile jar = new JarFile(path.toFile());
                URLClassLoader loader = new URLClassLoader(urls, ShippedParameters.class.getClassLoader())) {
            for (JarEntry entry : jar.stream()
                    .filter(e -> e.getName().startsWith("OSGI-INF/"))
                    .toList()) {
                Matcher component =
                        COMPONENT.matcher(new String(jar.getInputStream(entry).readAllBytes(), UTF_8));
                if (component.find()) {
                    Class<?> type = loader.loadClass(component.group(2));
                    found.put(
                            component.group(1), parameters(type.getConstructor().newInstance()));
                }
            }
        }
    }

    private static List<Parameter> parameters(Object component) {
        if (component instanceof ResourceAgent agent) {
            return agent.metadata().parameters();
        }
        return component instanceof FencingDriver driver
                ? driver.metadata().parameters()
                : ((Notifier) component).parameters();
    }
}
