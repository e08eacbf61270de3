package org.systole.web.action;

import java.util.Map;
import org.systole.support.Json;

/**
 * What a command has answered.
 *
 * @param command as it may be shown
 * @param document its output with {@code --output-as=json}
 */
public record CommandResult(String command, int exitCode, String document) {
    /** As the page reads it. */
    public Map<String, Object> json() {
        return Json.object("command", command, "result", new Json.Raw(document));
    }
}
