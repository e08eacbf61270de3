package org.systole.web;

import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLStreamException;
import org.systole.support.Json;
import org.systole.support.OcfMetadata;
import org.systole.support.SecretNames;

/** Turns an agent's OCF metadata into the fields of a form. */
final class AgentForm {
    private AgentForm() {}

    static String json(String xml) {
        try {
            OcfMetadata metadata = OcfMetadata.parse(xml);
            List<Map<String, Object>> fields = metadata.parameters().stream()
                    .filter(parameter -> !parameter.deprecated())
                    .map(AgentForm::field)
                    .toList();
            return Json.HTML_SAFE.write(Json.object("description", metadata.description(), "parameters", fields));
        } catch (XMLStreamException e) {
            throw new IllegalArgumentException("The agent's metadata is not valid XML: " + e.getMessage(), e);
        }
    }

    private static Map<String, Object> field(OcfMetadata.Parameter parameter) {
        return Json.object(
                "name",
                parameter.name(),
                "description",
                parameter.longDescription().isEmpty() ? parameter.shortDescription() : parameter.longDescription(),
                "required",
                parameter.required(),
                "default",
                parameter.defaultValue(),
                "secret",
                SecretNames.isSecret(parameter.name()),
                "choices",
                parameter.choices());
    }
}
