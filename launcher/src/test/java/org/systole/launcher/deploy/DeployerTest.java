package org.systole.launcher.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.osgi.framework.Bundle;
import org.osgi.framework.wiring.BundleWiring;
import org.systole.boot.NodePlugins;
import org.systole.boot.NodePlugins.Outcome;
import org.systole.launcher.Platform;
import org.systole.launcher.Refusal;

/** The deployer in a real framework, with bundles that have no code. Bundles with code are in the integration tests. */
class DeployerTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    Path base;

    private Platform platform;
    private Deployer deployer;
    private NodePlugins plugins;

    @BeforeEach
    void prepare() throws IOException {
        Files.createDirectories(base.resolve("deploy"));
        jar("plugins/s.jar", "s", "9");
        jar(
                "core.jar",
                "org.systole.core",
                "1",
                "Export-Package: org.systole.api;version=1.2",
                "DynamicImport-Package: *");
    }

    private void start() throws Refusal {
        platform = Platform.start(base.resolve("cache"));
        platform.startBundles(new TreeMap<>(Map.of(20, List.of(base.resolve("core.jar")))));
        deployer = new Deployer(platform.context(), PlugInDirectories.ofNode(base, base.resolve("plugins")), SOON);
        deployer.start();
        plugins = deployer.service();
    }

    @AfterEach
    void stop() {
        deployer.close();
        await().atMost(SOON)
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().matches("systole-(un)?deploy.*")));
        platform.close();
    }

    private Path jar(String path, String name, String version, String... headers) throws IOException {
        return TestJars.write(base.resolve(path), name, version, headers);
    }

    private List<String> listed(String name) {
        return plugins.list().stream()
                .filter(plugin -> plugin.symbolicName().equals(name))
                .map(plugin -> plugin.origin() + " " + plugin.version() + " " + plugin.state())
                .toList();
    }

    private void awaitListed(String name, String... expected) {
        await().atMost(SOON).untilAsserted(() -> assertThat(listed(name)).containsExactly(expected));
    }

    /** The bundles that the newest bundle of a name imports packages from. */
    private List<String> providers(String name) {
        Bundle newest = Stream.of(platform.context().getBundles())
                .filter(bundle -> bundle.getSymbolicName().equals(name))
                .max(Bundle::compareTo)
                .orElseThrow();
        return Stream.ofNullable(newest.adapt(BundleWiring.class))
                .flatMap(wiring -> wiring.getRequiredWires("osgi.wiring.package").stream())
                .map(wire -> wire.getProvider().getSymbolicName() + " "
                        + wire.getProvider().getVersion())
                .toList();
    }

    @Test
    void listsAShippedPlugInWithItsChecksum() throws Exception {
        start();

        byte[] sum = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(base.resolve("plugins/s.jar")));
        assertThat(plugins.list())
                .extracting(NodePlugins.Plugin::sha256)
                .containsExactly(HexFormat.of().formatHex(sum));
    }

    @Test
    void aClusterPlugInIsActiveAgainAfterARestartUntilItIsRemoved() throws Exception {
        start();
        AtomicInteger changes = new AtomicInteger();
        plugins.addListener(changes::incrementAndGet);
        Path upload = jar("upload", "s", "2");

        assertThat(plugins.activate(upload)).isEqualTo(new Outcome(true, "s 2.0.0 is active"));
        assertThat(listed("s")).containsExactly("CLUSTER 2.0.0 ACTIVE", "SHIPPED 9.0.0 OVERRIDDEN");
        assertThat(changes).hasPositiveValue();
        assertThat(plugins.activate(upload)).isEqualTo(new Outcome(true, "s 2.0.0 is already active"));

        Files.delete(upload);
        stop();
        start();
        assertThat(listed("s")).containsExactly("CLUSTER 2.0.0 ACTIVE", "SHIPPED 9.0.0 OVERRIDDEN");

        assertThat(plugins.remove("s").succeeded()).isTrue();
        assertThat(listed("s")).containsExactly("SHIPPED 9.0.0 ACTIVE");
        assertThat(base.resolve("var/plugins")).isEmptyDirectory();
    }

    @Test
    void aFailedClusterUpdateChangesNothingAndALowerVersionIsAccepted() throws Exception {
        start();
        plugins.activate(jar("upload", "a", "2"));
        byte[] stored = Files.readAllBytes(base.resolve("var/plugins/a.jar"));

        Outcome outcome = plugins.activate(jar("upload", "a", "3", "Import-Package: lib"));

        assertThat(outcome.succeeded()).isFalse();
        assertThat(outcome.message())
                .startsWith("a 3.0.0 failed to start, so the previous version stays active: it needs the package lib");
        assertThat(listed("a")).containsExactly("CLUSTER 2.0.0 ACTIVE");
        assertThat(deployer.problems()).isEmpty();
        assertThat(base.resolve("var/plugins/a.jar")).hasBinaryContent(stored);

        plugins.activate(jar("upload", "a", "1"));
        assertThat(listed("a")).containsExactly("CLUSTER 1.0.0 ACTIVE");
    }

    @Test
    void aLocalPlugInOverridesThatOfTheCluster() throws Exception {
        jar("deploy/a.jar", "a", "1");
        start();

        assertThat(plugins.activate(jar("upload", "a", "2")))
                .isEqualTo(new Outcome(true, "a 2.0.0 is stored, but deploy/a.jar (a 1.0.0) takes precedence"));
        assertThat(listed("a")).containsExactly("LOCAL 1.0.0 ACTIVE", "CLUSTER 2.0.0 OVERRIDDEN");

        Files.delete(base.resolve("deploy/a.jar"));
        awaitListed("a", "CLUSTER 2.0.0 ACTIVE");
    }

    @Test
    void refusesWhatCannotBeAPlugInOfTheCluster() throws Exception {
        start();
        Map<Path, String> reasons = Map.of(
                Files.writeString(base.resolve("text"), "text"),
                "is not a jar file",
                base.resolve("absent"),
                "cannot be read",
                base.resolve("deploy"),
                "is not a regular file",
                jar("escape", "../../deploy/a", "1"),
                "invalid Bundle-SymbolicName",
                jar("fragment", "f", "1", "Fragment-Host: system.bundle"),
                "is a fragment",
                base.resolve("core.jar"),
                "part of the core");

        for (Map.Entry<Path, String> file : reasons.entrySet()) {
            assertThat(plugins.inspect(file.getKey()).refusal().orElseThrow()).contains(file.getValue());
            Outcome outcome = plugins.activate(file.getKey());
            assertThat(outcome.succeeded()).isFalse();
            assertThat(outcome.message()).contains(file.getValue());
        }
        plugins.remove("../../core");
        assertThat(base.resolve("core.jar")).exists();
        assertThat(base.resolve("var/plugins")).isEmptyDirectory();
    }

    @Test
    void aQuarantinedClusterJarIsRefusedUntilItsNameIsRemoved() throws Exception {
        Path upload = jar("upload", "a", "1");
        new Quarantine(PlugInDirectories.ofNode(base, base).markers())
                .begin(PlugInFile.read(upload, Stamp.of(upload), NodePlugins.Origin.CLUSTER));
        start();

        assertThat(plugins.activate(upload).message()).startsWith("a 1.0.0 is quarantined: the node's process ended");

        plugins.remove("a");
        assertThat(plugins.activate(upload).succeeded()).isTrue();
    }

    @Test
    void aRequestAfterTheEndFailsInsteadOfWaiting() throws Exception {
        start();
        deployer.close();

        assertThat(plugins.activate(jar("upload", "a", "1"))).isEqualTo(new Outcome(false, "the node is stopping"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', textBlock = """
            Import-Package: org.systole.api;version="[2,3)" # it needs the package org.systole.api in version 2.0.0 or later, below 3.0.0, but this node has version 1.2.0 (build
            Import-Package: lib,other;resolution:=optional # it needs the package lib, which no active bundle provides (embed the library, or deploy it as a bundle)
            Require-Bundle: lib;bundle-version="[1,2]" # it needs the bundle lib in version 1.0.0 or later, up to 2.0.0, which no
            Require-Capability: osgi.ee;filter:="(&(osgi.ee=JavaSE)(version=99))" # it needs Java 99, but this node runs Java
            Require-Capability: osgi.extender;filter:="(osgi.extender=osgi.cdi)" # it needs the osgi.extender capability osgi.cdi, which no
            """)
    void explainsWhyABundleDoesNotResolve(String header, String words) throws Exception {
        jar("deploy/a.jar", "a", "1", header);
        start();

        assertThat(listed("a")).containsExactly("LOCAL 1.0.0 UNRESOLVED");
        assertThat(deployer.problems())
                .singleElement()
                .asString()
                .startsWith("deploy/a.jar (a 1.0.0) failed to start: " + words);
    }

    @Test
    void aPlugInFollowsItsLibraryBundle() throws Exception {
        jar("deploy/a.jar", "a", "1", "Import-Package: lib");
        jar("deploy/z.jar", "z", "1", "Export-Package: lib");
        start();
        assertThat(providers("a")).containsExactly("z 1.0.0");

        jar("deploy/z.jar", "z", "2", "Export-Package: lib");
        await().atMost(SOON).ignoreExceptions().until(() -> providers("a").equals(List.of("z 2.0.0")));

        Files.delete(base.resolve("deploy/z.jar"));
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(deployer.problems())
                        .singleElement()
                        .asString()
                        .contains("deploy/a.jar (a 1.0.0) still uses a library", "it needs the package lib"));
        assertThat(listed("a")).containsExactly("LOCAL 1.0.0 ACTIVE");
    }

    @Test
    void aSingletonIsUpdatedAndDoesNotImportFromItsPreviousVersion() throws Exception {
        jar("deploy/a.jar", "a;singleton:=true", "1", "Export-Package: own", "Import-Package: own");
        start();

        jar("deploy/a.jar", "a;singleton:=true", "2", "Export-Package: own", "Import-Package: own");

        awaitListed("a", "LOCAL 2.0.0 ACTIVE");
        assertThat(providers("a")).isEmpty();
    }

    @Test
    void aPlugInNeitherReplacesNorSuppliesPackagesOfThePlatform() throws Exception {
        jar("deploy/a.jar", "a", "1", "Export-Package: org.systole.api;version=1.9,extra");
        jar("deploy/b.jar", "b", "1", "Import-Package: org.systole.api");
        start();

        platform.context().getBundle(1).getResource("extra/anything");

        assertThat(providers("b")).containsExactly("org.systole.core 1.0.0");
        assertThat(providers("org.systole.core")).isEmpty();
    }

    @Test
    void aPlugInDoesNotFindTheBundlesOfTheDistribution() throws Exception {
        jar("deploy/a.jar", "a", "1");
        start();
        Bundle[] all = platform.context().getBundles();

        assertThat(all[all.length - 1].getBundleContext().getBundles())
                .extracting(Bundle::getSymbolicName)
                .containsExactly("org.apache.felix.framework", "a");
    }

    @Test
    void aTruncatedUpdateLeavesTheActiveVersionInPlace() throws Exception {
        Path file = jar("deploy/s.jar", "s", "1");
        start();

        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 100));

        await().atMost(SOON)
                .untilAsserted(() -> assertThat(deployer.problems())
                        .singleElement()
                        .asString()
                        .contains(
                                "deploy/s.jar is not used: it is not a jar file",
                                "previous version (s 1.0.0) stays active"));
        assertThat(listed("s")).containsExactly("LOCAL 1.0.0 ACTIVE", "SHIPPED 9.0.0 OVERRIDDEN");
    }

    private void replaceWhileStopped() throws Exception {
        jar("deploy/a.jar", "a", "1");
        start();
        stop();
        jar("deploy/a.jar", "a", "2");
        start();
        assertThat(listed("a")).containsExactly("LOCAL 1.0.0 ACTIVE");
    }

    @Test
    void aJarThatWasReplacedBeforeTheStartTakesOverAfterItsTrial() throws Exception {
        replaceWhileStopped();

        plugins.checkUpdatesWith((previous, candidates) -> Optional.empty(), () -> true);

        awaitListed("a", "LOCAL 2.0.0 ACTIVE");
    }

    @Test
    void theWorkingJarIsPutBackIfThatTrialFails() throws Exception {
        replaceWhileStopped();
        AtomicInteger trials = new AtomicInteger();

        plugins.checkUpdatesWith(
                (previous, candidates) ->
                        Optional.of("it would break web").filter(any -> trials.getAndIncrement() == 0),
                () -> true);

        await().atMost(SOON).until(() -> trials.get() == 2);
        awaitListed("a", "LOCAL 1.0.0 ACTIVE");
        assertThat(plugins.inspect(base.resolve("deploy/a.jar")).version()).isEqualTo("1.0.0");
        assertThat(base.resolve("deploy/a.jar.refused")).exists();
    }

    private static void chmod(Path path, String mode) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }

    private void awaitProblem(String... parts) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(deployer.problems().toString()).contains(parts));
    }

    @ParameterizedTest
    @CsvSource({"deploy,deploy", "deploy,deploy/a.jar", "var/plugins,var/plugins"})
    void aJarThatOthersCanModifyWaitsUntilThatIsCorrected(String directory, String writable) throws Exception {
        jar(directory + "/a.jar", "a", "1");
        chmod(base.resolve(writable), "rwxr-xrwx");
        start();

        assertThat(listed("a")).isEmpty();
        awaitProblem("a.jar is not used", "everybody can modify", "chmod go-w " + base.resolve(writable));

        chmod(base.resolve(writable), "rwxr-xr-x");
        await().atMost(SOON).until(() -> listed("a").toString().contains("1.0.0 ACTIVE"));
    }

    @Test
    void anActivePlugInOutlastsAFileThatOthersCanModify() throws Exception {
        jar("deploy/a.jar", "a", "1");
        start();

        chmod(base.resolve("deploy"), "rwxrwxrwx");
        Files.move(jar("upload", "a", "2"), base.resolve("deploy/a.jar"), StandardCopyOption.ATOMIC_MOVE);

        awaitProblem("everybody can modify", "(a 1.0.0) stays active");
        assertThat(listed("a")).containsExactly("LOCAL 1.0.0 ACTIVE");
    }

    @Test
    void afterAnUpgradeTheVersionThatRanBeforeStillRuns() throws Exception {
        Path copy = jar("var/accepted-plugins/a.jar", "a", "1");
        chmod(copy, "rw-rw-rw-");
        chmod(jar("deploy/a.jar", "a", "2"), "rw-rw-rw-");
        start();

        awaitProblem("deploy/a.jar is not used", "(a 1.0.0) stays active");
        assertThat(listed("a")).containsExactly("LOCAL 1.0.0 ACTIVE");
        assertThat(Files.getPosixFilePermissions(copy)).isEqualTo(PosixFilePermissions.fromString("rw-r--r--"));

        chmod(base.resolve("deploy/a.jar"), "rw-r--r--");
        awaitListed("a", "LOCAL 2.0.0 ACTIVE");
    }

    @Test
    void aKeptCopyInADirectoryThatOthersCanModifyIsNotRun() throws Exception {
        chmod(jar("var/accepted-plugins/a.jar", "a", "1").getParent(), "rwxrwxrwx");
        chmod(jar("deploy/a.jar", "a", "2"), "rw-rw-rw-");
        start();

        assertThat(listed("a")).isEmpty();
    }
}
