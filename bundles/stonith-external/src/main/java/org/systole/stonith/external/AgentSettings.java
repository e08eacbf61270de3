package org.systole.stonith.external;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.api.fencing.FencingDriver.Request;

/** The {@code pcmk_*} parameters of a request that say which commands a program gets, and for how long. */
record AgentSettings(Request request) {
    private static final Pattern TIME = Pattern.compile("([1-9]\\d{0,9})(ms|s)?");

    /**
     * The command for a standard action: that of {@code pcmk_ACTION_action}, or the action itself.
     *
     * @throws IllegalArgumentException if the configured command is not one word
     */
    String command(String action) {
        String name = "pcmk_" + action + "_action";
        String configured = request.parameter(name).strip();
        if (!configured.matches("([A-Za-z][A-Za-z0-9_-]*)?")) {
            throw new IllegalArgumentException(
                    "parameter " + name + " is not a valid action name; specify a single word, such as " + action);
        }
        return configured.isEmpty() ? action : configured;
    }

    /** How long a status reading around a command may take: {@code pcmk_status_timeout}, or the same. */
    Duration statusTimeout() {
        Matcher time = TIME.matcher(request.parameter("pcmk_status_timeout").strip());
        if (!time.matches()) {
            return request.timeout();
        }
        long number = Long.parseLong(time.group(1));
        return "ms".equals(time.group(2)) ? Duration.ofMillis(number) : Duration.ofSeconds(number);
    }

    /** Whether the device sets any timeout whose name matches. */
    boolean hasTimeout(String pattern) {
        return request.parameters().keySet().stream().anyMatch(name -> name.matches(pattern + "[_-]timeout"));
    }
}
