package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import aQute.bnd.differ.Baseline;
import aQute.bnd.differ.DiffPluginImpl;
import aQute.bnd.osgi.Jar;
import aQute.bnd.osgi.Processor;
import aQute.bnd.service.diff.Delta;
import aQute.bnd.service.diff.Diff;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.testbed.Programs;
import org.systole.testbed.story.Workspace;

/** What was written against a released version finds all that it calls in the built one. */
@ParameterizedClass
@EnumSource(Released.class)
class ReleasedInterfacesIT {
    private static final Pattern OPTION = Pattern.compile("(?m)^ {2}(?:-(\\S), | {4})--([a-z0-9-]+)");

    @TempDir
    static Path work;

    private static Path released;
    private static Path built;

    @Parameter
    Released release;

    @BeforeParameterizedClassInvocation
    static void unpack(Released release) {
        released = release.distribution(work.resolve(release.toString()));
        built = Workspace.find().distribution().orElseThrow();
    }

    @Test
    void plugInsGoOnBeingCompiledAndLoaded() throws Exception {
        String api = "bundle/20-core/ha-api.jar";
        try (Jar older = new Jar(released.resolve(api).toFile());
                Jar newer = new Jar(built.resolve(api).toFile());
                Processor bnd = new Processor()) {
            List<Diff> packages = new Baseline(bnd, new DiffPluginImpl())
                    .baseline(newer, older, null).stream()
                            .map(info -> info.packageDiff)
                            .toList();
            assertThat(packages).as("packages compared").hasSizeGreaterThan(5);
            assertThat(packages.stream().flatMap(ReleasedInterfacesIT::breaks)).isEmpty();
        }
    }

    /** The innermost things that are gone or other than whoever uses them knows them. */
    private static Stream<String> breaks(Diff diff) {
        if (diff.getDelta() != Delta.MAJOR && diff.getDelta() != Delta.REMOVED) {
            return Stream.empty();
        }
        List<String> within = diff.getChildren().stream()
                .flatMap(ReleasedInterfacesIT::breaks)
                .toList();
        return within.isEmpty()
                ? Stream.of(diff.getDelta() + " " + diff.getType() + " " + diff.getName())
                : within.stream().map(w -> diff.getName() + ": " + w);
    }

    @Test
    void beansHaveAllTheirAttributesAndOperations() throws Exception {
        SortedSet<String> before = beans(released);
        assertThat(before).hasSizeGreaterThan(50);
        assertThat(beans(built)).containsAll(before);
    }

    /** The beans' methods, and those of the values they return. */
    private static SortedSet<String> beans(Path distribution) throws IOException, ClassNotFoundException {
        Path beans = distribution.resolve("bundle/30-management/ha-management.jar");
        // The released versions have these classes in ha-core.
        Path admin = distribution.resolve("bundle/20-core/ha-admin.jar");
        Path values = Files.exists(admin) ? admin : admin.resolveSibling("ha-core.jar");
        SortedSet<String> members = new TreeSet<>();
        try (URLClassLoader classes = new URLClassLoader(
                new URL[] {beans.toUri().toURL(), values.toUri().toURL()})) {
            for (String name : names(beans, "org/systole/management/bean/\\w+MXBean")) {
                members.addAll(methods(classes.loadClass(name)));
            }
            for (String name : names(values, "org/systole/core/console/ClusterView\\$\\w+")) {
                members.addAll(methods(classes.loadClass(name)));
            }
        }
        return members;
    }

    private static List<String> names(Path jar, String pattern) throws IOException {
        try (Jar content = new Jar(jar.toFile())) {
            return content.getResources().keySet().stream()
                    .filter(name -> name.matches(pattern + "\\.class"))
                    .map(name -> name.replace(".class", "").replace('/', '.'))
                    .toList();
        }
    }

    private static List<String> methods(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()))
                .map(method -> type.getSimpleName() + " " + method.getGenericReturnType() + " " + method.getName()
                        + List.of(method.getGenericParameterTypes()))
                .toList();
    }

    @Test
    void commandsKnowAllTheirOptions() throws IOException {
        try (Stream<Path> commands = Files.list(released.resolve("bin"))) {
            for (String command :
                    commands.map(c -> c.getFileName().toString()).sorted().toList()) {
                SortedSet<String> before = options(released, command);
                assertThat(before).as(command).contains("--help");
                assertThat(options(built, command)).as(command).containsAll(before);
            }
        }
    }

    private static SortedSet<String> options(Path distribution, String command) {
        String help = Programs.run(
                        Duration.ofMinutes(1),
                        List.of(
                                distribution.resolve("bin").resolve(command).toString(),
                                distribution.equals(built) && command.equals("systole") ? "--help-all" : "--help"),
                        "")
                .output();
        return OPTION.matcher(help)
                .results()
                .flatMap(ReleasedInterfacesIT::shapes)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<String> shapes(MatchResult option) {
        String name = "--" + option.group(2);
        return option.group(1) == null ? Stream.of(name) : Stream.of(name, "-" + option.group(1) + " " + name);
    }
}
