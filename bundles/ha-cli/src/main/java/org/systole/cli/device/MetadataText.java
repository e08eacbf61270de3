package org.systole.cli.device;

import java.util.Map;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.fencing.FencingDriver.Metadata;
import org.systole.support.Json;

/** What a driver says of itself, as JSON. */
final class MetadataText {
    private MetadataText() {}

    static String json(String type, Metadata metadata) {
        Map<String, Object> json = Json.object(
                "type", type,
                "description", metadata.shortDescription(),
                "parameters",
                        metadata.parameters().stream().map(MetadataText::json).toList());
        return Json.PLAIN.write(json) + "\n";
    }

    private static Map<String, Object> json(Parameter parameter) {
        return Json.object(
                "name", parameter.name(),
                "required", parameter.required(),
                "secret", parameter.secret(),
                "default", parameter.defaultValue(),
                "description", parameter.description());
    }
}
