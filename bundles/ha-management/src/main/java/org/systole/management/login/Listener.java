package org.systole.management.login;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * Where an entrance listens, and whether by TLS, as {@code management.conf} says.
 *
 * @param name what its settings begin with
 * @param address {@code NAME.address}, this machine only unless set
 * @param certificate {@code NAME.certificate}, a file; empty for none of the site's
 * @param key {@code NAME.key}, its key
 * @param base the node's directory
 */
public record Listener(String name, InetAddress address, String certificate, String key, Path base) {
    /** @param problems takes what makes no sense, in sentences */
    public static Listener of(String name, Path file, Properties read, List<String> problems) {
        String value = read.getProperty(name + ".address", "127.0.0.1").strip();
        InetAddress address = literal(value).orElseGet(() -> {
            problems.add(file + ": " + name + ".address=" + value + " is not an IP address (such as 192.0.2.7, or"
                    + " 0.0.0.0 for all addresses); using 127.0.0.1");
            return InetAddress.getLoopbackAddress();
        });
        String certificate = read.getProperty(name + ".certificate", "").strip();
        String key = read.getProperty(name + ".key", "").strip();
        if (certificate.isEmpty() != key.isEmpty()) {
            problems.add(file + ": " + name + ".certificate and " + name + ".key must be set together; using a"
                    + " self-signed certificate");
        }
        return new Listener(
                name, address, certificate, key, file.toAbsolutePath().getParent());
    }

    /** No name: looking it up may take long, and may give another address tomorrow. */
    public static Optional<InetAddress> literal(String value) {
        if (!value.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*")) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.getByName(value));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    /**
     * TLS where it is asked for, and wherever a password would cross a wire.
     *
     * @param passwords whether callers log in
     * @param node the name for a certificate of the node's own
     */
    public Optional<SSLContext> tls(boolean passwords, Supplier<String> node) throws IOException {
        return tls(passwords, node, alternativeNames(address, List.of()));
    }

    /**
     * As {@link #tls(boolean, Supplier)}, for clients that log in and are then redirected to an address, as those of
     * RMI are. A self-signed certificate also names loopback, these hosts, and each address that the listener has.
     */
    public Optional<SSLContext> tlsForAllAddresses(Supplier<String> node, List<String> hosts) throws IOException {
        return tls(true, node, alternativeNames(address, hosts));
    }

    /** The names for a certificate: loopback, these hosts, and each address that a listener has. */
    public static List<String> alternativeNames(InetAddress address, List<String> hosts) throws IOException {
        Stream<String> local = address.isAnyLocalAddress()
                ? NetworkInterface.networkInterfaces()
                        .flatMap(NetworkInterface::inetAddresses)
                        .filter(a -> !a.isLinkLocalAddress())
                        .map(a -> a.getHostAddress().replaceFirst("%.*", ""))
                : Stream.of(address.getHostAddress());
        return Stream.of(Stream.of("localhost", "127.0.0.1"), hosts.stream(), local)
                .flatMap(all -> all)
                .distinct()
                .map(host -> (literal(host).isPresent() ? "ip:" : "dns:") + host)
                .toList();
    }

    private Optional<SSLContext> tls(boolean passwords, Supplier<String> node, List<String> more) throws IOException {
        if (!certificate.isEmpty() && !key.isEmpty()) {
            return Optional.of(Certificates.ofSite(base.resolve(certificate), base.resolve(key)));
        }
        if (certificate.isEmpty() && key.isEmpty() && (!passwords || address.isLoopbackAddress())) {
            return Optional.empty();
        }
        List<String> names = new ArrayList<>();
        try {
            names.add("dns:" + node.get());
        } catch (IllegalStateException e) {
            throw new IOException("the node has not started: " + e.getMessage(), e);
        }
        if (!address.isAnyLocalAddress()) {
            names.add("ip:" + address.getHostAddress());
        }
        more.stream().filter(other -> !names.contains(other)).forEach(names::add);
        return Optional.of(Certificates.ofNode(base.resolve("var/" + name + ".p12"), names, Clock.systemUTC()));
    }

    /** A server that has its port and is not started yet. */
    public static HttpServer server(InetSocketAddress address, Optional<SSLContext> tls) throws IOException {
        if (tls.isEmpty()) {
            return HttpServer.create(address, 0);
        }
        HttpsServer server = HttpsServer.create(address, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls.get()));
        return server;
    }
}
