package org.systole.web;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import org.systole.web.http.Response;

/** The files of the page, as they are in the bundle. */
final class Assets {
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");

    private Assets() {}

    /** The file of this path; {@code /} is the page itself. */
    static Optional<Response> file(String path) throws IOException {
        String name = path.equals("/") ? "index.html" : path.substring(1);
        if (!name.matches("([a-z]+/){0,2}[a-z-]+\\.(html|css|js|svg)")) {
            return Optional.empty();
        }
        try (InputStream in = Assets.class.getResourceAsStream("page/" + name)) {
            String type = TYPES.get(name.substring(name.indexOf('.') + 1));
            return in == null ? Optional.empty() : Optional.of(Response.of(200, type, in.readAllBytes()));
        }
    }
}
