package org.systole.management.access;

import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import org.systole.management.event.ClusterWatch;
import org.systole.management.login.Logins;

/**
 * Gives the handlers that Jolokia registers a {@link LenientPostExchange}. A filter cannot do that, because the JDK's
 * authentication runs after it and takes only the JDK's own exchanges.
 */
final class LenientPostServer extends HttpServer {
    private final HttpServer server;

    private final ClusterWatch watch;
    private final Logins logins;

    LenientPostServer(HttpServer server, ClusterWatch watch, Logins logins) {
        this.watch = watch;
        this.logins = logins;
        this.server = server;
    }

    @Override
    public HttpContext createContext(String path, HttpHandler handler) {
        HttpHandler withView = exchange -> watch.serve(() -> {
            handler.handle(LenientPostExchange.of(exchange));
            return exchange;
        });
        return server.createContext(path, new LimitedBodyHandler(withView, logins));
    }

    @Override
    public HttpContext createContext(String path) {
        return server.createContext(path);
    }

    @Override
    public void removeContext(String path) {
        server.removeContext(path);
    }

    @Override
    public void removeContext(HttpContext context) {
        server.removeContext(context);
    }

    @Override
    public void bind(InetSocketAddress address, int backlog) throws IOException {
        server.bind(address, backlog);
    }

    @Override
    public void start() {
        server.start();
    }

    @Override
    public void stop(int delay) {
        server.stop(delay);
    }

    @Override
    public void setExecutor(Executor executor) {
        server.setExecutor(executor);
    }

    @Override
    public Executor getExecutor() {
        return server.getExecutor();
    }

    @Override
    public InetSocketAddress getAddress() {
        return server.getAddress();
    }
}
