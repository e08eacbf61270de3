package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.platform.PlatformUnderTest.SOON;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.systole.boot.NodePlugins.Outcome;

/** Jars without OSGi headers are wrapped, and {@code ServiceLoader} finds the provider in another jar. */
class PlainJarsIT {
    private static final String MEDIATOR = "org.apache.aries.spifly.dynamic.bundle";

    private static final String API = """
            package org.example.greeting;
            public interface Greeting {
                String text();
                static String all() {
                    return java.util.ServiceLoader.load(Greeting.class).stream()
                            .map(it -> it.get().text()).toList().toString();
                }
            }
            """;

    private static final String PROVIDER = """
            package org.example.english;
            public class English implements org.example.greeting.Greeting { public String text() { return "hello"; } }
            """;

    private static final String USER = """
            @Component(property = Notifier.TYPE + "=user")
            public class Sample implements Notifier {
                public List<ResourceAgent.Parameter> parameters() { return List.of(); }
                public Delivery deliver(Request request) { return new Delivery.Delivered(); }
                public String toString() { return org.example.greeting.Greeting.all(); }
            }
            """;

    @RegisterExtension
    final PlatformUnderTest platform = new PlatformUnderTest();

    @TempDir
    Path work;

    private Path plain(String type, String source, List<Path> libraries, Map<String, String> files) throws IOException {
        String name = type.substring(0, type.lastIndexOf('.'));
        Path jar = new PlugInBuilder(Files.createTempDirectory(work, name), libraries)
                .build(name, "1", type.replace('.', '/') + ".java", source, Map.of("Private-Package", name));
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            Files.writeString(content.getPath("META-INF/MANIFEST.MF"), "Implementation-Version: 1.2-beta\n");
            for (Map.Entry<String, String> file : files.entrySet()) {
                Files.createDirectories(content.getPath(file.getKey()).getParent());
                Files.writeString(content.getPath(file.getKey()), file.getValue());
            }
        }
        return jar;
    }

    @Test
    void aPlugInUsesAPlainApiWhoseProviderIsInAnotherPlainJar() throws Exception {
        Path api = plain("org.example.greeting.Greeting", API, List.of(), Map.of());
        Path provider = provider(api, "hello");
        Path user = new SampleBundles(work, api)
                .constructor("user", "1.0.0", "text = org.example.greeting.Greeting.all();");

        assertThat(install(provider)).isEqualTo(new Outcome(true, "org.example.english 1.2.0.beta is active"));
        assertThat(platform.bundle(MEDIATOR)).isEmpty();
        assertThat(install(api).succeeded()).isTrue();
        platform.drop(user, "user.jar");

        platform.awaitNotifier("user", "[hello]");
        assertThat(platform.problems()).isEmpty();

        platform.remove("user.jar");
        platform.plugins().change(List.of(), List.of("org.example.english"));
        await().atMost(SOON)
                .until(() -> platform.bundle("org.example.english").isEmpty()
                        && platform.bundle("demo.user").isEmpty());
        platform.drop(user, "user.jar");
        platform.awaitNotifier("user", "[]");
    }

    @Test
    void aProviderIsTriedWithThePlugInsThatLoadItWhileTheRunningOnesKeepTheirs() throws Exception {
        Path api = plain("org.example.greeting.Greeting", API, List.of(), Map.of());
        Path user = new SampleBundles(work, api).of("user", "1.0.0", USER, Map.of());
        assertThat(platform.plugins()
                        .change(List.of(user, provider(api, "hello"), api), List.of())
                        .succeeded())
                .isTrue();
        List<String> seen = new CopyOnWriteArrayList<>();
        platform.plugins()
                .checkUpdatesWith(
                        (previous, candidates) -> {
                            seen.add(platform.notifier("user").orElseThrow() + " -> " + candidates.values());
                            return Optional.of("it is rude")
                                    .filter(_ -> !candidates.values().toString().contains("h"));
                        },
                        () -> true);

        assertThat(install(provider(api, "go away")).message()).contains("it is rude");
        assertThat(platform.notifier("user")).contains("[hello]");
        assertThat(install(provider(api, "hi")).succeeded()).isTrue();
        Path nextApi = plain("org.example.greeting.Greeting", API, List.of(), Map.of("META-INF/NEWS", "faster"));
        assertThat(install(nextApi).succeeded()).isTrue();
        assertThat(platform.plugins()
                        .change(List.of(), List.of("org.example.english"))
                        .message())
                .contains("it is rude");

        assertThat(seen)
                .containsExactly("[hello] -> [[go away]]", "[hello] -> [[hi]]", "[hi] -> [[hi]]", "[hi] -> [[]]");
    }

    @Test
    void aCallInProgressKeepsItsProviderDuringAnUpdate() throws Exception {
        Path api = plain("org.example.greeting.Greeting", API, List.of(), Map.of());
        Path user = new SampleBundles(work, api).of("user", "1.0.0", USER, Map.of());
        platform.plugins().change(List.of(user, provider(api, "hello"), api), List.of());

        try (AutoCloseable call = platform.lease("Notifiers", "user", SOON)) {
            Object previous = call.getClass().getMethod("service").invoke(call);
            assertThat(install(provider(api, "hi")).succeeded()).isTrue();

            assertThat(platform.notifier("user")).contains("[hi]");
            await().during(Duration.ofMillis(300))
                    .atMost(Duration.ofSeconds(5))
                    .until(() -> previous.toString().equals("[hello]"));
        }
    }

    private Path provider(Path api, String text) throws IOException {
        return plain(
                "org.example.english.English",
                PROVIDER.replace("hello", text),
                List.of(api),
                Map.of("META-INF/services/org.example.greeting.Greeting", "org.example.english.English"));
    }

    @Test
    void aPlugInThatWasBuiltWithoutBndIsNotTakenForALibrary() throws Exception {
        String source = "package org.example.a; @org.osgi.service.component.annotations.Component public class A {}";

        Outcome outcome = install(plain("org.example.a.A", source, List.of(), Map.of()));

        assertThat(outcome.message()).contains("has @Component classes", "bnd-maven-plugin");
    }

    private Outcome install(Path jar) throws InterruptedException {
        return platform.plugins().change(List.of(jar), List.of());
    }
}
