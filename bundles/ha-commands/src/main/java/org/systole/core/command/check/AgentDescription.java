package org.systole.core.command.check;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.systole.cib.Element;
import org.systole.support.Booleans;
import org.systole.support.XmlParsers;

/**
 * What an agent's OCF metadata says about parameters and operations.
 *
 * @param required the parameters that must be set, because they have no default
 * @param actions the {@code <action>} elements
 */
public record AgentDescription(SortedSet<String> parameters, SortedSet<String> required, List<Element> actions) {
    static AgentDescription empty() {
        return new AgentDescription(new TreeSet<>(), new TreeSet<>(), new ArrayList<>());
    }

    public static AgentDescription parse(String xml) throws XMLStreamException {
        XMLStreamReader reader = XmlParsers.forMetadata(xml);
        AgentDescription description = empty();
        String parameter = "";
        // Some scripts print more text after the document.
        while (reader.hasNext()
                && !(reader.isEndElement() && reader.getLocalName().equals("resource-agent"))) {
            if (reader.next() == XMLStreamConstants.START_ELEMENT) {
                Element element = startTag(reader);
                parameter = element.name().equals("parameter") ? element.attribute("name", "") : parameter;
                description.add(element, parameter);
            }
        }
        return description;
    }

    private static Element startTag(XMLStreamReader reader) {
        Element element = Element.of(reader.getLocalName());
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            element = element.with(reader.getAttributeLocalName(i), reader.getAttributeValue(i));
        }
        return element;
    }

    private void add(Element element, String parameter) {
        if (element.name().equals("action")) {
            actions.add(element);
        } else if (element.name().equals("parameter")) {
            parameters.add(parameter);
            if (Booleans.parse(element.attribute("required", "")).orElse(false)) {
                required.add(parameter);
            }
        } else if (element.name().equals("deprecated")
                || !element.attribute("default", "").isEmpty()) {
            required.remove(parameter);
        }
    }
}
