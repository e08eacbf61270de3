package org.systole.web;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.systole.management.login.RequestSize;
import org.systole.web.http.Request;

/** Installs an uploaded jar with {@code systole plugin install}, which authorizes, checks and audits it. */
final class PluginUpload {
    static final String PATH = "/api/plugin-install";

    private static final Duration UPLOAD_LIMIT = Duration.ofMinutes(2);
    private static final List<String> INSTALL = List.of("systole", "plugin", "install", "--base64", "-");

    private PluginUpload() {}

    /** The body is the jar in Base64. That of another user is not read, but the command still records the attempt. */
    static String answer(Request request, boolean administrator, Screens.Runner runner) throws IOException {
        Map<String, String> form = Map.of("run", request.query("run"), "expect", request.query("expect"));
        if (!administrator) {
            request.ignoreBody();
            return Screens.carry(INSTALL, "", form, runner);
        }
        if (!RequestSize.beginLarge()) {
            throw new IllegalArgumentException("Another upload is in progress. Try again when it has ended.");
        }
        try {
            return Screens.carry(INSTALL, request.text(RequestSize.LARGE, UPLOAD_LIMIT), form, runner);
        } finally {
            RequestSize.endLarge();
        }
    }
}
