package org.systole.web.http;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a browser gets.
 *
 * @param headers beside those that every answer has
 * @param body empty where there is a stream
 */
public record Response(int status, String type, Map<String, String> headers, byte[] body, Stream stream) {
    /** The answer ends with its body. */
    private static final Stream NONE = out -> {};

    /** Writes as long as the browser listens. */
    public interface Stream {
        /**
         * Returns when there is nothing more to say.
         *
         * @throws IOException when the browser has gone, or does not read
         */
        void to(Outlet out) throws IOException, InterruptedException;
    }

    /** The way to one browser. */
    public interface Outlet {
        /** Sends it at once. */
        void send(String text) throws IOException;
    }

    public static Response json(int status, String json) {
        return of(status, "application/json", json.getBytes(StandardCharsets.UTF_8));
    }

    public static Response of(int status, String type, byte[] body) {
        return new Response(status, type, Map.of(), body, NONE);
    }

    /** Events for as long as the browser listens; proxies are asked not to hold them back. */
    public static Response events(Stream stream) {
        return new Response(200, "text/event-stream", Map.of("X-Accel-Buffering", "no"), new byte[0], stream);
    }

    boolean streams() {
        return stream != NONE;
    }

    /** The same with one header more. */
    public Response with(String name, String value) {
        Map<String, String> more = new TreeMap<>(headers);
        more.put(name, value);
        return new Response(status, type, more, body, stream);
    }
}
