package org.systole.web;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.systole.support.Json;
import org.systole.support.SecretNames;
import org.systole.support.XmlParsers;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** Turns an agent's OCF metadata into the fields of a form. */
final class AgentForm {
    private static final String END = "</resource-agent>";

    private AgentForm() {}

    static String json(String metadata) {
        // Some scripts print more text after the document.
        int end = metadata.indexOf(END);
        Element root = parse(end < 0 ? metadata : metadata.substring(0, end + END.length()));
        List<Map<String, Object>> fields = children(root, "parameters")
                .flatMap(all -> children(all, "parameter"))
                .filter(parameter -> children(parameter, "deprecated").findAny().isEmpty())
                .map(AgentForm::field)
                .toList();
        return Json.HTML_SAFE.write(Json.object("description", text(root, "shortdesc"), "parameters", fields));
    }

    private static Map<String, Object> field(Element parameter) {
        String name = parameter.getAttribute("name");
        Element content = children(parameter, "content").findFirst().orElse(parameter);
        List<String> choices = content.getAttribute("type").equals("boolean")
                ? List.of("true", "false")
                : children(content, "option")
                        .map(option -> option.getAttribute("value"))
                        .toList();
        String help = text(parameter, "longdesc");
        return Json.object(
                "name",
                name,
                "help",
                help.isEmpty() ? text(parameter, "shortdesc") : help,
                "required",
                parameter.getAttribute("required").matches("1|true")
                        && content.getAttribute("default").isEmpty(),
                "fallback",
                content.getAttribute("default"),
                "secret",
                SecretNames.isSecret(name),
                "choices",
                choices);
    }

    private static String text(Element parent, String name) {
        return children(parent, name)
                .findFirst()
                .map(child -> child.getTextContent().strip().replaceAll("\\s+", " "))
                .orElse("");
    }

    private static Stream<Element> children(Element parent, String name) {
        NodeList all = parent.getChildNodes();
        return IntStream.range(0, all.getLength())
                .mapToObj(all::item)
                .filter(child -> child instanceof Element && child.getNodeName().equals(name))
                .map(Element.class::cast);
    }

    private static Element parse(String xml) {
        try {
            Document document = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .newDocument();
            XMLStreamReader reader = XmlParsers.forMetadata(xml.strip());
            Node current = document;
            while (reader.hasNext()) {
                reader.next();
                if (reader.isStartElement()) {
                    Element element = document.createElement(reader.getLocalName());
                    for (int i = 0; i < reader.getAttributeCount(); i++) {
                        element.setAttribute(reader.getAttributeLocalName(i), reader.getAttributeValue(i));
                    }
                    current = current.appendChild(element);
                } else if (reader.isEndElement()) {
                    current = current.getParentNode();
                } else if (reader.isCharacters() && current instanceof Element) {
                    current.appendChild(document.createTextNode(reader.getText()));
                }
            }
            return document.getDocumentElement();
        } catch (ParserConfigurationException | XMLStreamException e) {
            throw new IllegalArgumentException("The agent's metadata is not valid XML: " + e.getMessage(), e);
        }
    }
}
