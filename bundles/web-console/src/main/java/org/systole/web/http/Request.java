package org.systole.web.http;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What a browser asks for. */
public final class Request {
    /** No form of the page is larger. */
    private static final int LONGEST_FORM = 16 * 1024;

    private final HttpExchange exchange;
    private final boolean secure;
    private final Patience.Watch watch;

    Request(HttpExchange exchange, boolean secure, Patience.Watch watch) {
        this.exchange = exchange;
        this.secure = secure;
        this.watch = watch;
    }

    /** Whether it came over TLS. */
    public boolean secure() {
        return secure;
    }

    public String method() {
        return exchange.getRequestMethod();
    }

    public String path() {
        return exchange.getRequestURI().getPath();
    }

    public Optional<String> header(String name) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst(name));
    }

    /** Who asks. */
    public InetAddress from() {
        return exchange.getRemoteAddress().getAddress();
    }

    /** The port that was asked. */
    public int port() {
        return exchange.getLocalAddress().getPort();
    }

    /** The value of a cookie. */
    public Optional<String> cookie(String name) {
        return header("Cookie").stream()
                .flatMap(line -> Arrays.stream(line.split(";")))
                .map(pair -> pair.strip().split("=", 2))
                .filter(pair -> pair.length == 2 && pair[0].equals(name))
                .map(pair -> pair[1])
                .findFirst();
    }

    /** A value behind the question mark; empty if there is none. */
    public String query(String name) {
        return query().getOrDefault(name, "");
    }

    /** All values behind the question mark. */
    public Map<String, String> query() {
        String query = exchange.getRequestURI().getRawQuery();
        return values(query == null ? "" : query);
    }

    /**
     * The values of the form that was sent.
     *
     * @throws IllegalArgumentException if it is none, or larger than any form of the page
     */
    public Map<String, String> form() throws IOException {
        return form(LONGEST_FORM);
    }

    /** The same for a form that may have so many bytes. */
    public Map<String, String> form(int longest) throws IOException {
        return values(body(longest));
    }

    /**
     * Copies an upload that may take this long to arrive.
     *
     * @throws IllegalArgumentException if it has more bytes than the limit
     */
    public void copyBody(OutputStream to, int longest, Duration limit) throws IOException {
        watch.allow(limit);
        byte[] buffer = new byte[1 << 16];
        boolean fits = header("Content-Length").map(Long::parseLong).orElse(0L) <= longest;
        long size = 0;
        for (int count; fits && (count = exchange.getRequestBody().read(buffer)) >= 0; fits = size <= longest) {
            to.write(buffer, 0, count);
            size += count;
        }
        watch.forget();
        if (!fits) {
            throw new IllegalArgumentException("The file exceeds the limit of " + (longest >> 20) + " MiB.");
        }
    }

    /** Ends the time limit for sending a body that will not be read. */
    public void ignoreBody() {
        watch.forget();
    }

    private String body(int longest) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(longest + 1);
        watch.forget();
        if (body.length > longest) {
            throw new IllegalArgumentException("The form data exceeds " + longest + " bytes.");
        }
        return new String(body, StandardCharsets.UTF_8);
    }

    private static Map<String, String> values(String encoded) {
        Map<String, String> values = new TreeMap<>();
        for (String pair : encoded.split("&")) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2) {
                values.put(
                        URLDecoder.decode(parts[0], StandardCharsets.UTF_8),
                        URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
            }
        }
        return values;
    }
}
