package org.systole.launcher.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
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

    private final List<String> reported = new CopyOnWriteArrayList<>();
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
        PlugInDirectories where = PlugInDirectories.ofNode(base, base.resolve("plugins"));
        deployer = new Deployer(platform.context(), where, SOON, Duration.ofMillis(100));
        plugins = deployer.service();
        plugins.addListener(() -> reported.addAll(deployer.problems()));
        deployer.start();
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

    private Outcome install(Path... jars) throws InterruptedException {
        return plugins.change(List.of(jars), List.of());
    }

    private Outcome remove(String... names) throws InterruptedException {
        return plugins.change(List.of(), List.of(names));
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

        assertThat(install(upload)).isEqualTo(new Outcome(true, "s 2.0.0 is active"));
        assertThat(listed("s")).containsExactly("CLUSTER 2.0.0 ACTIVE", "SHIPPED 9.0.0 OVERRIDDEN");
        assertThat(changes).hasPositiveValue();
        assertThat(install(upload)).isEqualTo(new Outcome(true, "s 2.0.0 is already active"));

        Files.delete(upload);
        stop();
        start();
        assertThat(listed("s")).containsExactly("CLUSTER 2.0.0 ACTIVE", "SHIPPED 9.0.0 OVERRIDDEN");

        assertThat(remove("s").succeeded()).isTrue();
        assertThat(listed("s")).containsExactly("SHIPPED 9.0.0 ACTIVE");
        assertThat(base.resolve("var/plugins")).isEmptyDirectory();
    }

    @Test
    void aFailedClusterUpdateChangesNothingAndALowerVersionIsAccepted() throws Exception {
        start();
        install(jar("upload", "a", "2"));
        byte[] stored = Files.readAllBytes(base.resolve("var/plugins/a.jar"));

        Outcome outcome = install(jar("upload", "a", "3", "Import-Package: lib"));

        assertThat(outcome.succeeded()).isFalse();
        assertThat(outcome.message())
                .startsWith("a 3.0.0 failed to start, so the previous version stays active: it needs the package lib");
        assertThat(listed("a")).containsExactly("CLUSTER 2.0.0 ACTIVE");
        assertThat(deployer.problems()).isEmpty();
        assertThat(base.resolve("var/plugins/a.jar")).hasBinaryContent(stored);

        install(jar("upload", "a", "1"));
        assertThat(listed("a")).containsExactly("CLUSTER 1.0.0 ACTIVE");
    }

    @Test
    void aLocalPlugInOverridesThatOfTheCluster() throws Exception {
        jar("deploy/a.jar", "a", "1");
        start();

        assertThat(install(jar("upload", "a", "2")))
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
            Outcome outcome = install(file.getKey());
            assertThat(outcome.succeeded()).isFalse();
            assertThat(outcome.message()).contains(file.getValue());
        }
        remove("../../core");
        assertThat(base.resolve("core.jar")).exists();
        assertThat(base.resolve("var/plugins")).doesNotExist();
    }

    @Test
    void aQuarantinedClusterJarIsRefusedUntilItsNameIsRemoved() throws Exception {
        Path upload = jar("upload", "a", "1");
        new Quarantine(PlugInDirectories.ofNode(base, base).markers())
                .begin(PlugInFile.read(upload, Stamp.of(upload), NodePlugins.Origin.CLUSTER));
        start();

        assertThat(install(upload).message()).startsWith("a 1.0.0 is quarantined: the node's process ended");

        remove("a");
        assertThat(install(upload).succeeded()).isTrue();
    }

    @Test
    void aRequestAfterTheEndFailsInsteadOfWaiting() throws Exception {
        start();
        deployer.close();

        assertThat(install(jar("upload", "a", "1"))).isEqualTo(new Outcome(false, "the node is stopping"));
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
        awaitProblem("deploy/z.jar (z 2.0.0) was removed, but stays in use", "a 1.0.0", "it needs the package lib");
        stop();
        start();
        assertThat(providers("a")).containsExactly("z 2.0.0");

        Files.delete(base.resolve("deploy/a.jar"));
        awaitListed("z");
        assertThat(deployer.problems()).isEmpty();
    }

    private Path library(String directory, int version) throws IOException {
        return jar(directory + "/z.jar", "z", version + "", "Export-Package: lib;version=" + version);
    }

    private Path user(String directory, int version) throws IOException {
        String range = "Import-Package: lib;version=\"[" + version + "," + (version + 1) + ")\"";
        return jar(directory + "/a.jar", "a", version + "", range);
    }

    @Test
    void aMajorUpdateOfALibraryPassesOnlyTogetherWithItsUser() throws Exception {
        start();
        assertThat(install(user("one", 1), library("one", 1)).succeeded()).isTrue();

        assertThat(plugins.dryRun(List.of(library("two", 2)), List.of()).message())
                .startsWith("z 2.0.0 is refused, so the previous version stays active: with this change, a 1.0.0")
                .endsWith("in version 1.0.0 or later, below 2.0.0, but this node has version 2.0.0");
        assertThat(install(library("two", 2)).succeeded()).isFalse();
        assertThat(install(user("two", 2)).succeeded()).isFalse();
        assertThat(remove("z").message()).contains("the removal of z is refused", "needs the package lib");
        assertThat(plugins.dryRun(List.of(jar("z.jar", "z", "1.1", "Export-Package: lib;version=1.1")), List.of()))
                .isEqualTo(new Outcome(true, "a"));
        assertThat(listed("z")).containsExactly("CLUSTER 1.0.0 ACTIVE");

        assertThat(install(user("two", 2), library("two", 2)).succeeded()).isTrue();
        stop();
        start();
        assertThat(providers("a")).containsExactly("z 2.0.0");
        assertThat(remove("z", "a").succeeded()).isTrue();
    }

    @Test
    void aStartReportsNoFailureThatIsOnlyDueToTheOrder() throws Exception {
        user("var/plugins", 1);
        library("deploy", 1);

        start();

        assertThat(providers("a")).containsExactly("z 1.0.0");
        assertThat(reported).isEmpty();
    }

    @Test
    void thePartsOfASetMayArriveInDeployOneAfterTheOther() throws Exception {
        jar("deploy/junk.jar", "junk", "1", "Import-Package: nothing");
        user("deploy", 1);
        library("deploy", 1);
        start();

        library("deploy", 2);
        awaitProblem("deploy/z.jar (z 2.0.0) is refused, so the previous version stays active");
        user("deploy", 2);

        awaitListed("a", "LOCAL 2.0.0 ACTIVE");
        assertThat(providers("a")).containsExactly("z 2.0.0");
        await().atMost(SOON).until(() -> deployer.problems().size() == 1);
    }

    @Test
    void aNodeThatEndsInTheMiddleOfATrialStartsWithWhatItRanBefore() throws Exception {
        user("deploy", 1);
        library("deploy", 1);
        start();
        stop();
        user("deploy", 2);
        library("deploy", 2);
        start();
        CountDownLatch trying = new CountDownLatch(1);
        Semaphore end = new Semaphore(0);
        plugins.checkUpdatesWith(
                (_, _) -> {
                    trying.countDown();
                    end.acquire();
                    return Optional.empty();
                },
                () -> true);
        trying.await();

        deployer.blameActivations();
        stop();
        end.release();
        start();

        assertThat(providers("a")).containsExactly("z 1.0.0");
        assertThat(listed("a")).containsExactly("LOCAL 1.0.0 ACTIVE");
        plugins.checkUpdatesWith((_, _) -> Optional.empty(), () -> true);
        awaitProblem("(a 2.0.0) is quarantined, so the previous version stays active");
        assertThat(listed("z")).contains("LOCAL 1.0.0 ACTIVE");
    }

    @Test
    void aCommitThatWasInterruptedIsCompletedAndAStagedChangeIsNot() throws Exception {
        user("var/plugins", 2);
        library("var/plugins", 1);
        library("var/plugins/.committed", 2);
        jar("var/plugins/old.jar", "old", "1");
        Files.createFile(base.resolve("var/plugins/.committed/old.jar.removed"));
        user("var/plugins/.change", 3);

        start();

        assertThat(providers("a")).containsExactly("z 2.0.0");
        assertThat(base.resolve("var/plugins").toFile().list()).containsExactlyInAnyOrder("a.jar", "z.jar");
    }

    @Test
    void aBundleThatWasDeletedWhileTheNodeWasStoppedDoesNotRunAgain() throws Exception {
        jar("deploy/a.jar", "a", "1");
        start();
        stop();
        Files.delete(base.resolve("deploy/a.jar"));

        start();

        assertThat(platform.context().installBundle("next", Files.newInputStream(jar("next", "next", "1"))))
                .as("after the core and the shipped plug-in")
                .extracting(Bundle::getBundleId)
                .isEqualTo(3L);
        assertThat(base.resolve("var/accepted-plugins/a.jar")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "org.systole.core.node.SystoleNode.cfg, x=1, own components",
        "a b.cfg, x=1, its name is not",
        "a.cfg, 'x=1\nX=2', differ only in case",
        "a.cfg, token=hunter2\\uZZZZ, Malformed",
        "systole.plugins.cfg, stop=a, unknown key"
    })
    void invalidSettingsAreRefusedWithTheReasonAndWithoutTheirValues(String name, String text, String reason)
            throws Exception {
        Files.writeString(base.resolve("deploy").resolve(name), text);
        start();

        assertThat(deployer.problems())
                .singleElement()
                .asString()
                .contains("deploy/" + name + " is refused", reason)
                .doesNotContain("hunter2");
    }

    @Test
    void theSameSettingsAreTheSameJar() throws Exception {
        start();
        byte[] text = "token=1".getBytes(StandardCharsets.UTF_8);

        assertThat(plugins.packageSettings("a.cfg", text)).isEqualTo(plugins.packageSettings("a.cfg", text));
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

        plugins.checkUpdatesWith((previous, candidates) -> Optional.of("it would break web"), () -> true);

        awaitProblem("a.jar.refused is not used", "it would break web");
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
