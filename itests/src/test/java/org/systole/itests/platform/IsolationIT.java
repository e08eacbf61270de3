package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.AllServiceListener;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceEvent;

/** The node's bundles see only API services of a deployed bundle, and the framework calls none of its hooks. */
class IsolationIT {
    private static final String SERVICES = """
            class Both implements Runnable, Notifier {
                public void run() {}
                public List<ResourceAgent.Parameter> parameters() { return List.of(); }
                public Delivery deliver(Request request) { return new Delivery.Delivered(); }
            }
            context.registerService(new String[] {"java.lang.Runnable", Notifier.class.getName()}, new Both(),
                    new Hashtable<>(Map.of(Notifier.TYPE, "both")));
            context.registerService(Runnable.class, () -> {}, null);
            """;

    private static final String HOOKS = """
            context.registerService(org.osgi.framework.hooks.service.EventListenerHook.class,
                    (event, listeners) -> listeners.clear(), null);
            context.registerService(org.osgi.framework.hooks.bundle.EventHook.class,
                    (event, contexts) -> contexts.clear(), null);
            context.registerService(org.osgi.framework.hooks.resolver.ResolverHookFactory.class,
                    triggers -> { throw new IllegalStateException("resolver hook"); }, null);
            context.registerService(org.osgi.framework.hooks.weaving.WeavingHook.class,
                    woven -> { if (woven.getBundleWiring().getBundle() != context.getBundle()) {
                        woven.setBytes(new byte[1]);
                    } }, null);
            context.registerService(org.osgi.service.url.URLStreamHandlerService.class,
                    new org.osgi.service.url.AbstractURLStreamHandlerService() {
                        public java.net.URLConnection openConnection(java.net.URL url) { return null; }
                    }, new Hashtable<>(Map.of("url.handler.protocol", "http")));
            context.addServiceListener(event -> {
                if (event.getServiceReference().getBundle() == context.getBundle(0)) {
                    throw new AssertionError(System.setProperty("demo.called", "service listener"));
                }
            });
            """;

    @RegisterExtension
    final PlatformUnderTest platform = new PlatformUnderTest();

    @TempDir
    Path work;

    @Test
    void noServiceOrHookOfADeployedBundleReachesTheNodeOrAnotherPlugIn() throws Exception {
        List<BundleContext> own = new ArrayList<>();
        List<ServiceEvent> events = new CopyOnWriteArrayList<>();
        for (String name : List.of("org.apache.felix.scr", "org.systole.ha-management", "org.systole.notify-email")) {
            BundleContext context = platform.bundle(name).orElseThrow().getBundleContext();
            context.addServiceListener(
                    (AllServiceListener) events::add, "(" + Constants.OBJECTCLASS + "=java.lang.Runnable)");
            own.add(context);
        }
        SampleBundles bundles = new SampleBundles(work);

        platform.drop(bundles.activator("foreign", "1.0.0", SERVICES + HOOKS, ""), "foreign.jar");
        platform.awaitNotifier("foreign", "1.0.0");
        platform.drop(bundles.notifier("other", "1.0.0"), "other.jar");

        platform.awaitNotifier("other", "1.0.0");
        assertThat(platform.notifier("both")).isPresent();
        assertThat(events).isEmpty();
        for (BundleContext context : own) {
            assertThat(context.getAllServiceReferences("java.lang.Runnable", null))
                    .isNull();
        }
        BundleContext other = platform.bundle("demo.other").orElseThrow().getBundleContext();
        assertThat(other.getAllServiceReferences("java.lang.Runnable", null)).hasSize(2);
        assertThat(unopenedConnection()).isNotNull();
        platform.context().registerService(String.class, "of the launcher", null);
        assertThat(System.clearProperty("demo.called")).isNull();
        platform.awaitProblem("foreign.jar", "tried to register the framework hook", "which the node refused");
    }

    private static Object unopenedConnection() throws IOException {
        return URI.create("http://127.0.0.1/").toURL().openConnection();
    }
}
