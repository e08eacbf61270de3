package org.systole.cli.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.systole.api.agent.ResourceAgent.Metadata;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.support.Json;

/** What an agent says of itself, as JSON. */
final class MetadataText {
    private MetadataText() {}

    private static List<Operation> operations(Metadata metadata) {
        List<Operation> operations = new ArrayList<>(metadata.timeouts().keySet());
        operations.sort(null);
        return operations;
    }

    static String json(String agent, Metadata metadata) {
        List<Map<String, Object>> parameters = metadata.parameters().stream()
                .map(parameter -> Json.object(
                        "name", parameter.name(),
                        "required", parameter.required(),
                        "secret", parameter.secret(),
                        "default", parameter.defaultValue(),
                        "description", parameter.description()))
                .toList();
        Map<String, Object> timeouts = Json.object();
        operations(metadata)
                .forEach(o -> timeouts.put(o.key(), metadata.timeouts().get(o).toMillis()));
        Map<String, Object> json = Json.object(
                "agent", agent,
                "description", metadata.shortDescription(),
                "parameters", parameters,
                "timeouts_millis", timeouts);
        return Json.PLAIN.write(json) + "\n";
    }

    static String text(String agent, Metadata metadata) {
        StringBuilder text = new StringBuilder(agent + ": " + metadata.shortDescription() + "\n\nParameters:");
        text.append(metadata.parameters().isEmpty() ? " none\n" : "\n");
        metadata.parameters()
                .forEach(parameter -> text.append("  " + parameter.name())
                        .append(parameter.required() ? " (required)" : "")
                        .append(parameter.secret() ? " (secret)" : "")
                        .append(
                                parameter.defaultValue().isEmpty()
                                        ? ""
                                        : " (default: " + parameter.defaultValue() + ")")
                        .append("\n      " + parameter.description() + "\n"));
        text.append("\nRecommended timeouts:\n");
        operations(metadata)
                .forEach(operation -> text.append("  " + operation.key() + " "
                        + metadata.timeouts().get(operation).toSeconds() + "s\n"));
        return text.toString();
    }
}
