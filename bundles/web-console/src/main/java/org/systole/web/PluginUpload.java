package org.systole.web;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.systole.core.console.Console;
import org.systole.core.console.Console.Call;
import org.systole.core.plugin.PluginSet;
import org.systole.management.login.RequestSize;
import org.systole.web.http.Request;

/** Installs an uploaded file with {@code systole plugin install}, which authorizes, checks and audits it. */
final class PluginUpload {
    static final String PATH = "/api/plugin-install";

    private static final Duration UPLOAD_LIMIT = Duration.ofMinutes(10);

    private PluginUpload() {}

    /**
     * The body is the file, which goes to disk. That of another user is not read, but the command still records the
     * attempt.
     */
    static String answer(Request request, boolean administrator, Console console, Function<List<String>, Call> calls)
            throws IOException {
        Map<String, String> form = Map.of("run", request.query("run"), "expect", request.query("expect"));
        String name = request.query("name").matches("\\w[^/\\p{Cntrl}]{0,254}") ? request.query("name") : "-";
        List<String> install = List.of("systole", "plugin", "install", name);
        if (!administrator) {
            request.ignoreBody();
            return Screens.carry(install, "", form, (words, _) -> console.run(calls.apply(words)));
        }
        Path file = Files.createTempFile("systole-upload", "");
        try {
            receive(request, file);
            return Screens.carry(install, "", form, (words, _) -> console.runWithFile(calls.apply(words), file));
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static void receive(Request request, Path file) throws IOException {
        if (!RequestSize.beginLarge()) {
            throw new IllegalArgumentException("Another upload is in progress. Try again when it has ended.");
        }
        try (OutputStream out = Files.newOutputStream(file)) {
            request.copyBody(out, PluginSet.MAX_BYTES, UPLOAD_LIMIT);
        } finally {
            RequestSize.endLarge();
        }
    }
}
