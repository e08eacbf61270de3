package org.systole.web;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodeProcess;
import org.systole.core.console.Console;
import org.systole.core.console.Insight;
import org.systole.management.event.ClusterWatch;
import org.systole.management.login.BindAddress;
import org.systole.management.login.Certificates;
import org.systole.management.login.Listener;
import org.systole.management.login.Logins;
import org.systole.web.http.WebServer;
import org.systole.web.show.Live;

/**
 * Serves the page. Management offers what it needs when the cluster is calm, so a node's start does not wait for it. A
 * component nobody asks for, hence immediate.
 */
@Component(
        service = {},
        immediate = true)
public final class WebConsole {
    private static final Logger log = LoggerFactory.getLogger(WebConsole.class);

    private final Live live;
    private final AutoCloseable listening;
    private final Optional<WebServer> server;

    @Activate
    public WebConsole(
            @Reference Console console,
            @Reference Insight insight,
            @Reference ClusterWatch watch,
            @Reference Logins logins,
            @Reference NodeProcess process) {
        ConsoleSettings settings = ConsoleSettings.of(process.base().resolve("management.conf"));
        settings.problems().forEach(p -> log.warn("SY-1820 {}", p));
        this.live = new Live(insight, settings.guests());
        this.listening = insight.onChange(live::changed);
        this.server = settings.port() == 0
                ? Optional.empty()
                : open(
                        new ConsoleSite(console, insight, live, watch.events(), logins, settings, process.base()),
                        settings,
                        process.base(),
                        console.view().node());
    }

    private static Optional<WebServer> open(ConsoleSite site, ConsoleSettings settings, Path base, String node) {
        boolean plain = settings.loopback() && settings.certificate().isEmpty();
        try {
            Optional<SSLContext> tls = plain ? Optional.empty() : Optional.of(certificate(settings, base, node));
            WebServer server = WebServer.open(
                    BindAddress.of(Listener.literal(settings.address()).orElseThrow(), settings.port(), base),
                    tls,
                    WebServer.PATIENCE,
                    site);
            String host = settings.address().contains(":") ? "[" + settings.address() + "]" : settings.address();
            log.info("The console is at {}://{}:{}/.", plain ? "http" : "https", host, server.port());
            return Optional.of(server);
        } catch (IOException e) {
            log.error(
                    "SY-1821 Cannot start the console on port {} of {}: {}. Check its settings in management.conf.",
                    settings.port(),
                    settings.address(),
                    e.getMessage());
            return Optional.empty();
        }
    }

    private static SSLContext certificate(ConsoleSettings settings, Path base, String node) throws IOException {
        if (!settings.certificate().isEmpty()) {
            return Certificates.ofSite(base.resolve(settings.certificate()), base.resolve(settings.key()));
        }
        List<String> names = new ArrayList<>(List.of("dns:" + node));
        names.addAll(Listener.alternativeNames(InetAddress.getByName(settings.address()), List.of()));
        return Certificates.ofNode(base.resolve("var/console.p12"), names, Clock.systemUTC());
    }

    @Deactivate
    void end() throws Exception {
        listening.close();
        live.close();
        server.ifPresent(WebServer::close);
    }
}
