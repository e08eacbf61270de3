package org.systole.management.access;

import com.sun.net.httpserver.Authenticator;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.management.MBeanServer;
import javax.net.ssl.SSLContext;
import org.jolokia.core.api.LogHandler;
import org.jolokia.jvmagent.JolokiaServer;
import org.jolokia.jvmagent.JolokiaServerConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.management.bean.CallingUser;
import org.systole.management.event.ClusterWatch;
import org.systole.management.login.HttpLogin;
import org.systole.management.login.Listener;
import org.systole.management.login.Logins;
import org.systole.support.DaemonThreads;

/** MBeans over HTTP, by Jolokia, for whoever may see all of the cluster. */
public final class JolokiaEndpoint implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(JolokiaEndpoint.class);
    private static final String PATH = "/jolokia/";

    /** Proxy mode: it would let every user have this process connect to a JMX address of their choice. */
    private static final String PROXY = "org.jolokia.service.jsr160.Jsr160RequestHandler";

    private static final int THREADS = LimitedBodyHandler.CONCURRENT + Logins.MAX_WAITING;
    private static final int WAITING = 64;

    private final HttpServer http;
    private final ExecutorService workers;
    private final JolokiaServer jolokia;

    private JolokiaEndpoint(HttpServer http, ExecutorService workers, JolokiaServer jolokia) {
        this.http = http;
        this.workers = workers;
        this.jolokia = jolokia;
    }

    /**
     * Serves from now on.
     *
     * @throws IOException where the port is taken
     */
    public static JolokiaEndpoint open(
            InetSocketAddress address, Optional<SSLContext> tls, MBeanServer server, ClusterWatch watch, Logins logins)
            throws IOException {
        HttpServer http = Listener.server(address, tls);
        ThreadPoolExecutor workers = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                10,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING),
                DaemonThreads.factory("systole-jolokia"));
        workers.allowCoreThreadTimeOut(true);
        http.setExecutor(workers);
        JolokiaServer jolokia = new Server(http, server, watch, logins);
        jolokia.start(false);
        http.start();
        return new JolokiaEndpoint(http, workers, jolokia);
    }

    /** Where clients find it. */
    public String url() {
        String host = http.getAddress().getAddress().getHostAddress();
        return (http instanceof HttpsServer ? "https://" : "http://") + (host.contains(":") ? "[" + host + "]" : host)
                + ":" + http.getAddress().getPort() + PATH;
    }

    private static final class Server extends JolokiaServer {
        Server(HttpServer http, MBeanServer server, ClusterWatch watch, Logins logins) {
            super(new LenientPostServer(http, watch, logins), new Settings(logins), new Log());
            addService(new TargetRefusal());
            addService(new HiddenSubscriptionRefusal());
            addService(new MissingNameHint(server));
            addService(new HiddenBeanRefusal());
        }
    }

    /** Jolokia's settings; passwords are not among them, because Jolokia tells its settings to whoever asks. */
    private static final class Settings extends JolokiaServerConfig {
        private final Logins logins;

        Settings(Logins logins) {
            super(Map.of(
                    "agentContext", PATH,
                    "restrictorClass", SystoleRestrictor.class.getName(),
                    "disabledServices", PROXY,
                    "discoveryEnabled", "false",
                    "disableDetectors", "true",
                    "includeStackTrace", "false",
                    "allowErrorDetails", "true",
                    "agentId", "systole",
                    "maxCollectionSize", "2000"));
            this.logins = logins;
            setClassLoader(JolokiaEndpoint.class.getClassLoader());
        }

        @Override
        public Authenticator getAuthenticator() {
            return new HttpLogin(logins, "Jolokia", CallingUser::serve);
        }
    }

    /** Jolokia's own messages; what it calls information is of no use to an operator. */
    private static final class Log implements LogHandler {
        @Override
        public void debug(String message) {
            // These are whole requests and answers, secrets included, and the log file keeps every detail.
        }

        @Override
        public void info(String message) {
            log.debug("{}", message);
        }

        @Override
        public void error(String message, Throwable cause) {
            log.error("SY-1808 Jolokia: {}", message, cause);
        }

        @Override
        public boolean isDebug() {
            return false;
        }
    }

    /** Ends; also while the JVM is ending, when Jolokia cannot take its own hook back. */
    @Override
    public void close() {
        try {
            jolokia.stop();
        } catch (IllegalStateException e) {
            log.debug("Jolokia stopped during process shutdown: {}", e.getMessage());
        }
        http.stop(0);
        workers.shutdownNow();
    }
}
