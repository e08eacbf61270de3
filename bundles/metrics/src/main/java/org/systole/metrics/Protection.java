package org.systole.metrics;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.systole.management.login.Certificates;

/**
 * Who may read the metrics, and whether they travel by TLS.
 *
 * @param guests {@code metrics.guests}, whether they are given without a login
 * @param certificate {@code metrics.certificate}, a file; empty for none of the site's
 * @param key {@code metrics.key}, its key
 * @param base the node's directory
 */
record Protection(boolean guests, String certificate, String key, Path base) {
    static Protection of(Path file, Properties read, List<String> problems) {
        String guests = read.getProperty("metrics.guests", "yes").strip();
        if (!guests.matches("yes|no")) {
            problems.add(file + ": metrics.guests=" + guests + " is neither yes nor no; no is used");
        }
        String certificate = read.getProperty("metrics.certificate", "").strip();
        String key = read.getProperty("metrics.key", "").strip();
        if (certificate.isEmpty() != key.isEmpty()) {
            problems.add(file + ": metrics.certificate and metrics.key belong together; the node uses a certificate of"
                    + " its own");
        }
        return new Protection(
                guests.equals("yes"), certificate, key, file.toAbsolutePath().getParent());
    }

    /** TLS where it is asked for, and wherever a password would cross a wire. */
    Optional<SSLContext> tls(InetAddress address, Supplier<String> node) throws IOException {
        if (!certificate.isEmpty() && !key.isEmpty()) {
            return Optional.of(Certificates.ofSite(base.resolve(certificate), base.resolve(key)));
        }
        if (certificate.isEmpty() && key.isEmpty() && (guests || address.isLoopbackAddress())) {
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
        return Optional.of(Certificates.ofNode(base.resolve("var/metrics.p12"), names, Clock.systemUTC()));
    }
}
