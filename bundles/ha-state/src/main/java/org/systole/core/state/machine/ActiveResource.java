package org.systole.core.state.machine;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.view.resource.Definition;
import org.systole.core.state.StoredXml;

/**
 * A node's own record of a resource that may be active on it. It has all that a probe or a stop needs without a Raft
 * log. See docs/internals/workers.md.
 *
 * @param order resources with a higher number stop first
 * @param managed whether the cluster was last allowed to stop it
 */
public record ActiveResource(ResourceId id, Definition definition, long order, long stopMillis, boolean managed) {
    public byte[] encode() {
        Element element = StoredXml.of("active", "id", id, "order", order, "stop", stopMillis, "managed", managed);
        return Xml.compact(StoredXml.withDefinition(element, Optional.of(definition)))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Throws {@link IllegalArgumentException} if {@link #encode} did not write the bytes. */
    public static ActiveResource decode(byte[] bytes) {
        try {
            Element element = Xml.parseStored("record", new String(bytes, StandardCharsets.UTF_8));
            return new ActiveResource(
                    new ResourceId(StoredXml.need(element, "id")),
                    StoredXml.definition(element)
                            .orElseThrow(() -> new IllegalArgumentException("it has no definition")),
                    StoredXml.number(element, "order"),
                    StoredXml.number(element, "stop"),
                    Boolean.parseBoolean(StoredXml.need(element, "managed")));
        } catch (Xml.Malformed e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
