package org.systole.management.access;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpPrincipal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;

/**
 * Presents a POST request as {@code application/json} sent to the agent's own URL, which is all that Jolokia accepts.
 * Clients send other things: hawtio {@code text/json}, {@code curl -d} a form type, and some append {@code /read}.
 * Requests from other sites' pages are refused by their origin, in {@link SystoleRestrictor}.
 */
final class LenientPostExchange extends HttpExchange {
    private static final String CONTENT_TYPE = "Content-Type";

    private final HttpExchange exchange;

    private LenientPostExchange(HttpExchange exchange) {
        this.exchange = exchange;
    }

    /** Any other request than a POST is returned as it is. */
    static HttpExchange of(HttpExchange exchange) {
        return exchange.getRequestMethod().equalsIgnoreCase("POST") ? new LenientPostExchange(exchange) : exchange;
    }

    @Override
    public Headers getRequestHeaders() {
        Headers headers = new Headers();
        headers.putAll(exchange.getRequestHeaders());
        String type = headers.getFirst(CONTENT_TYPE);
        if (type != null) {
            headers.set(CONTENT_TYPE, type.replaceFirst("^[^;]*", "application/json"));
        }
        return headers;
    }

    @Override
    public URI getRequestURI() {
        String query = exchange.getRequestURI().getRawQuery();
        return URI.create(getHttpContext().getPath() + (query == null ? "" : "?" + query));
    }

    @Override
    public Headers getResponseHeaders() {
        return exchange.getResponseHeaders();
    }

    @Override
    public String getRequestMethod() {
        return exchange.getRequestMethod();
    }

    @Override
    public HttpContext getHttpContext() {
        return exchange.getHttpContext();
    }

    @Override
    public void close() {
        exchange.close();
    }

    @Override
    public InputStream getRequestBody() {
        return exchange.getRequestBody();
    }

    @Override
    public OutputStream getResponseBody() {
        return exchange.getResponseBody();
    }

    @Override
    public void sendResponseHeaders(int code, long length) throws IOException {
        exchange.sendResponseHeaders(code, length);
    }

    @Override
    public InetSocketAddress getRemoteAddress() {
        return exchange.getRemoteAddress();
    }

    @Override
    public int getResponseCode() {
        return exchange.getResponseCode();
    }

    @Override
    public InetSocketAddress getLocalAddress() {
        return exchange.getLocalAddress();
    }

    @Override
    public String getProtocol() {
        return exchange.getProtocol();
    }

    @Override
    public Object getAttribute(String name) {
        return exchange.getAttribute(name);
    }

    @Override
    public void setAttribute(String name, Object value) {
        exchange.setAttribute(name, value);
    }

    @Override
    public void setStreams(InputStream in, OutputStream out) {
        exchange.setStreams(in, out);
    }

    @Override
    public HttpPrincipal getPrincipal() {
        return exchange.getPrincipal();
    }
}
