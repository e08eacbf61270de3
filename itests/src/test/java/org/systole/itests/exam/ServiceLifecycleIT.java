package org.systole.itests.exam;

import static org.awaitility.Awaitility.await;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.ops4j.pax.exam.CoreOptions.composite;
import static org.ops4j.pax.exam.CoreOptions.frameworkProperty;
import static org.ops4j.pax.exam.CoreOptions.options;
import static org.ops4j.pax.exam.CoreOptions.systemPackages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.inject.Inject;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.osgi.framework.BundleContext;
import org.systole.boot.NodePlugins;
import org.systole.itests.platform.SampleBundles;
import org.systole.launcher.deploy.Deployer;
import org.systole.launcher.deploy.PlugInDirectories;

/** Installs, updates and removes a plug-in of each service type, and asks the core which version it would call. */
@RunWith(PaxExam.class)
public class ServiceLifecycleIT {
    private static final String WORK = "test.work";
    private static final String ABSENT = "absent";
    private static final Duration SOON = Duration.ofSeconds(60);

    @Inject
    private BundleContext context;

    private Path work;
    private Path deploy;
    private Deployer deployer;

    @Configuration
    public Option[] shippedBundlesAndTheDeployer() throws IOException {
        Path directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "lifecycle");
        SampleBundles bundles = new SampleBundles(directory);
        for (String version : List.of("1.0.0", "2.0.0")) {
            Files.move(bundles.agent("agent", version), directory.resolve("agent-" + version));
            Files.move(bundles.driver("fencing", version), directory.resolve("fencing-" + version));
            Files.move(bundles.notifier("notifier", version), directory.resolve("notifier-" + version));
        }
        return options(
                composite(new ProvisionedSetIT().shippedBundles()),
                systemPackages("org.systole.launcher.deploy", "org.awaitility", "org.awaitility.core"),
                frameworkProperty(WORK).value(directory.toString()));
    }

    @Before
    public void startDeployer() throws IOException {
        work = Path.of(context.getProperty(WORK));
        Path base = Files.createTempDirectory(work, "base");
        deploy = Files.createDirectory(base.resolve("deploy"));
        PlugInDirectories directories = PlugInDirectories.ofNode(base, Files.createDirectory(base.resolve("none")));
        deployer = new Deployer(context.getBundle(0).getBundleContext(), directories, SOON);
        deployer.start();
    }

    @After
    public void stopDeployer() {
        deployer.close();
    }

    @Test
    public void resourceAgent() throws Exception {
        installUpdateAndRemove("agent", "ResourceAgents");
    }

    @Test
    public void fencingDriver() throws Exception {
        installUpdateAndRemove("fencing", "FencingDrivers");
    }

    @Test
    public void notifier() throws Exception {
        installUpdateAndRemove("notifier", "Notifiers");
    }

    private void installUpdateAndRemove(String type, String registry) throws Exception {
        Object offers = call(
                context.getService(context.getServiceReference("org.systole.core.registry." + registry)), "offers");
        assertEquals(ABSENT, versionInUse(offers, type));

        drop(type + "-1.0.0");
        await().atMost(SOON).until(() -> versionInUse(offers, type).equals("1.0.0"));
        List<NodePlugins.Service> services = List.of(new NodePlugins.Service(type, type));
        await().atMost(SOON)
                .until(() -> deployer.service().list().stream()
                        .anyMatch(plugin -> plugin.services().equals(services)));

        drop(type + "-2.0.0");
        await().pollInterval(Duration.ofMillis(1)).atMost(SOON).until(() -> {
            String version = versionInUse(offers, type);
            assertTrue("the service exists throughout the update", !version.equals(ABSENT));
            return version.equals("2.0.0");
        });

        Files.delete(deploy.resolve("sample.jar"));
        await().atMost(SOON)
                .until(() -> Stream.of(context.getBundles())
                        .noneMatch(bundle -> bundle.getSymbolicName().equals("demo." + type)));
        assertEquals(ABSENT, versionInUse(offers, type));
        assertEquals(List.of(), deployer.problems());
    }

    private void drop(String jar) throws IOException {
        Path temporary = Files.copy(work.resolve(jar), deploy.resolve(".sample"));
        Files.move(temporary, deploy.resolve("sample.jar"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static String versionInUse(Object offers, String type) throws Exception {
        Optional<?> lease = (Optional<?>) offers.getClass()
                .getMethod("lease", String.class, Duration.class)
                .invoke(offers, type, SOON);
        if (lease.isEmpty()) {
            return ABSENT;
        }
        try (AutoCloseable held = (AutoCloseable) lease.get()) {
            return call(held, "service").toString();
        }
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }
}
