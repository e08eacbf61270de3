package org.systole.management;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Supplier;
import javax.management.MBeanServer;
import javax.net.ssl.SSLContext;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodeProcess;
import org.systole.core.console.Accounts;
import org.systole.core.console.ClusterView;
import org.systole.core.console.Console;
import org.systole.core.console.Instruments;
import org.systole.core.console.Patience;
import org.systole.management.access.JolokiaEndpoint;
import org.systole.management.access.RemoteJmx;
import org.systole.management.bean.MBeanTree;
import org.systole.management.event.ClusterWatch;
import org.systole.management.login.AdminPassword;
import org.systole.management.login.BindAddress;
import org.systole.management.login.Listener;
import org.systole.management.login.LoginProviders;
import org.systole.management.login.Logins;
import org.systole.management.rmi.StrandedClients;
import org.systole.management.rmi.StubAddress;
import org.systole.support.DaemonThreads;

/**
 * Shows the cluster as MBeans, on this process's MBean server and, for its users, over Jolokia and remote
 * JMX. What of this cannot be had is logged and left out: management never keeps a node from its work, and so it waits
 * with its own start, which costs a quarter of the node's, until the cluster is calm. A component nobody asks for,
 * hence immediate.
 */
@Component(
        service = {},
        immediate = true)
public final class Management {
    private static final Logger log = LoggerFactory.getLogger(Management.class);
    private static final Duration LOOK_EVERY = Duration.ofMillis(500);

    /** However busy the cluster is, an operator is let in after so many looks. */
    private static final int LONGEST_WAIT = 16;

    /** What to close, newest first. */
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    private final Thread opening;

    /** Offers to other bundles what is open; the answer takes it back. */
    interface Offer {
        <T> AutoCloseable of(Class<T> type, T service);
    }

    private static final Offer NOBODY = new Offer() {
        @Override
        public <T> AutoCloseable of(Class<T> type, T service) {
            return () -> log.debug("No service of type {} was registered.", type);
        }
    };

    private final Offer offer;

    /** What the core offers of the node. */
    record Node(Console console, Accounts accounts, Instruments instruments, LoginProviders providers) {
        Node(Console console, Accounts accounts, Instruments instruments) {
            this(console, accounts, instruments, new LoginProviders());
        }
    }

    /** Runs each command of an external user with that user's role. */
    private record RoleConsole(Console console, LoginProviders providers) implements Console {
        @Override
        public ClusterView view() {
            return console.view();
        }

        @Override
        public Reply run(Call call) {
            return console.run(providers.withRole(call));
        }
    }

    @Activate
    public Management(
            @Reference Console console,
            @Reference Accounts accounts,
            @Reference Instruments instruments,
            @Reference LoginProviders providers,
            @Reference NodeProcess process,
            BundleContext context) {
        this(
                new Node(console, accounts, instruments, providers),
                process.base(),
                ManagementFactory::getPlatformMBeanServer,
                new Calm(instruments::isStarting, LOOK_EVERY, Patience.of(LONGEST_WAIT)),
                new Offer() {
                    @Override
                    public <T> AutoCloseable of(Class<T> type, T service) {
                        return context.registerService(type, service, null)::unregister;
                    }
                });
    }

    /** Offers nothing to anybody. */
    Management(Node node, Path base, Supplier<MBeanServer> server, Calm calm) {
        this(node, base, server, calm, NOBODY);
    }

    /** @param calm when to begin */
    Management(Node node, Path base, Supplier<MBeanServer> server, Calm calm, Offer offer) {
        this.offer = offer;
        this.opening = DaemonThreads.create(() -> openWhen(calm, node, base, server), "systole-management");
        opening.start();
    }

    private void openWhen(Calm calm, Node node, Path base, Supplier<MBeanServer> server) {
        try {
            calm.await();
            openAll(node, base, server.get());
        } catch (InterruptedException e) {
            log.debug("The node is shutting down before management has started.");
        } catch (RuntimeException e) {
            log.error("SY-1801 Management failed to start and is unavailable on this node.", e);
        }
    }

    private void openAll(Node node, Path base, MBeanServer server) {
        ManagementSettings settings = ManagementSettings.of(base.resolve("management.conf"));
        settings.problems().forEach(p -> log.warn("SY-1802 {}", p));
        ClusterWatch watch = new ClusterWatch(node.console());
        MBeanTree tree =
                new MBeanTree(server, watch, new RoleConsole(node.console(), node.providers()), node.instruments());
        open.push(tree);
        tree.open();
        open.push(watch);
        watch.start();
        try {
            AdminPassword password = AdminPassword.in(base.resolve("var/admin.password"));
            Logins logins = new Logins(password, node.accounts(), node.providers(), System::nanoTime);
            openJolokia(settings.jolokiaPort(), settings.jolokia(), server, watch, logins);
            openJmx(settings, server, node, watch, logins);
            open.push(offer.of(ClusterWatch.class, watch));
            open.push(offer.of(Logins.class, logins));
        } catch (IOException e) {
            log.error(
                    "SY-1803 Jolokia and remote JMX are unavailable: cannot store the admin password: {}",
                    e.getMessage());
        }
    }

    private void openJolokia(int port, Listener listener, MBeanServer server, ClusterWatch watch, Logins logins) {
        if (port == 0) {
            return;
        }
        try {
            JolokiaEndpoint endpoint = JolokiaEndpoint.open(
                    BindAddress.of(listener.address(), port, listener.base()),
                    listener.tls(true, () -> watch.view().node()),
                    server,
                    watch,
                    logins);
            open.push(endpoint);
            log.info("Jolokia is listening at {}.", endpoint.url());
        } catch (IOException e) {
            log.error(
                    "SY-1804 Jolokia is unavailable: cannot listen on port {} of {} ({}). Check jolokia.port,"
                            + " jolokia.address and jolokia.certificate in management.conf.",
                    port,
                    listener.address().getHostAddress(),
                    e.getMessage());
        }
    }

    private void openJmx(
            ManagementSettings settings, MBeanServer server, Node node, ClusterWatch watch, Logins logins) {
        if (settings.jmxPort() == 0) {
            return;
        }
        Listener listener = settings.jmx();
        try {
            Optional<SSLContext> tls = listener.tlsForAllAddresses(
                    () -> node.console().view().node(),
                    settings.jmxAdvertised().map(StubAddress::host).stream().toList());
            InetSocketAddress address = BindAddress.of(listener.address(), settings.jmxPort(), listener.base());
            RemoteJmx endpoint = RemoteJmx.open(address, tls, settings.jmxAdvertised(), server, watch, logins);
            open.push(endpoint);
            if (!listener.address().isLoopbackAddress()) {
                watch.listen(new StrandedClients(node.instruments(), endpoint.port(), watch::lookSoon));
                watch.markObserved();
            }
            log.info("Remote JMX is listening at {}{}.", endpoint.url(), tls.isPresent() ? " with TLS" : "");
        } catch (IOException e) {
            log.error(
                    "SY-1805 Remote JMX is unavailable: cannot listen on port {} of {} ({}). Check jmx.port,"
                            + " jmx.address and jmx.certificate in management.conf.",
                    settings.jmxPort(),
                    listener.address().getHostAddress(),
                    e.getMessage());
        }
    }

    /** Returns when everything is open, or could not be opened. */
    void awaitOpen() throws InterruptedException {
        opening.join();
    }

    /** Ends everything that was opened, whatever fails on the way. */
    @Deactivate
    void end() {
        opening.interrupt();
        try {
            opening.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        while (!open.isEmpty()) {
            AutoCloseable one = open.pop();
            try {
                one.close();
            } catch (Exception e) {
                log.warn("SY-1806 {} did not shut down cleanly.", one.getClass().getSimpleName(), e);
            }
        }
    }
}
