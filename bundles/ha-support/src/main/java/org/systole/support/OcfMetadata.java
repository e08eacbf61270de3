package org.systole.support;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * The only reader of the metadata that resource agents, fence agents and cluster-glue plug-ins print, in the format of
 * the Open Cluster Framework. A missing text or attribute is an empty string.
 */
public record OcfMetadata(String description, List<Parameter> parameters, List<Action> actions) {
    /**
     * A {@code <parameter>}.
     *
     * @param markedRequired whether the document marks it so; see {@link #required}
     * @param renamed whether it replaces a deprecated parameter, which may be given instead
     * @param choices the values that it may have; empty if they are not listed
     */
    public record Parameter(
            String name,
            boolean markedRequired,
            boolean reloadable,
            boolean deprecated,
            boolean renamed,
            String defaultValue,
            List<String> choices,
            String shortDescription,
            String longDescription) {
        /** Whether a configuration must set it. */
        public boolean required() {
            return markedRequired && defaultValue.isEmpty() && !deprecated && !renamed;
        }
    }

    /**
     * An {@code <action>}.
     *
     * @param deep whether it is a monitor with a depth, which can be expensive
     * @param automatic whether a fence agent's {@code on} is needed before a node starts resources
     * @param onTarget whether it must run on the node that it concerns
     */
    public record Action(
            String name,
            String role,
            String timeout,
            String interval,
            boolean deep,
            boolean automatic,
            boolean onTarget) {}

    /**
     * Reads up to the end of the root element, because some scripts print more text after it.
     *
     * @throws XMLStreamException with the line and the column
     */
    public static OcfMetadata parse(String xml) throws XMLStreamException {
        XMLStreamReader reader = XmlParsers.forMetadata(xml.strip());
        while (!reader.isStartElement()) {
            reader.next();
        }
        Tag root = Tag.read(reader);
        return new OcfMetadata(
                root.attribute("shortdesc").isEmpty() ? root.textOf("shortdesc") : root.attribute("shortdesc"),
                root.descendants("parameter")
                        .map(OcfMetadata::parameter)
                        .filter(parameter -> !parameter.name().isEmpty())
                        .toList(),
                root.descendants("action").map(OcfMetadata::action).toList());
    }

    public List<String> parameterNames() {
        return parameters.stream().map(Parameter::name).toList();
    }

    private static Parameter parameter(Tag tag) {
        Tag content = tag.child("content").orElse(tag);
        return new Parameter(
                tag.attribute("name"),
                tag.flag("required"),
                tag.flag("reloadable"),
                tag.flag("deprecated") || tag.child("deprecated").isPresent(),
                !tag.attribute("obsoletes").isEmpty(),
                content.attribute("default"),
                content.attribute("type").equals("boolean")
                        ? Stream.of(true, false).map(String::valueOf).toList()
                        : content.descendants("option")
                                .map(option -> option.attribute("value"))
                                .toList(),
                tag.textOf("shortdesc"),
                tag.textOf("longdesc"));
    }

    private static Action action(Tag tag) {
        return new Action(
                tag.attribute("name"),
                tag.attribute("role"),
                tag.attribute("timeout"),
                tag.attribute("interval"),
                !tag.attribute("depth").matches("0?"),
                tag.flag("automatic"),
                tag.flag("on_target"));
    }

    /** An XML element. */
    private record Tag(String name, Map<String, String> attributes, StringBuilder text, List<Tag> children) {
        /** The parser limits the depth of the recursion. */
        static Tag read(XMLStreamReader reader) throws XMLStreamException {
            Tag tag = new Tag(reader.getLocalName(), new TreeMap<>(), new StringBuilder(), new ArrayList<>());
            for (int i = 0; i < reader.getAttributeCount(); i++) {
                tag.attributes.put(
                        reader.getAttributeLocalName(i),
                        reader.getAttributeValue(i).strip());
            }
            while (reader.next() != XMLStreamConstants.END_ELEMENT) {
                if (reader.isStartElement()) {
                    tag.children.add(read(reader));
                } else if (reader.isCharacters()) {
                    tag.text.append(reader.getText());
                }
            }
            return tag;
        }

        String attribute(String key) {
            return attributes.getOrDefault(key, "");
        }

        boolean flag(String key) {
            return Booleans.isTrue(attribute(key));
        }

        Optional<Tag> child(String wanted) {
            return children.stream().filter(child -> child.name.equals(wanted)).findFirst();
        }

        Stream<Tag> descendants(String wanted) {
            return children.stream()
                    .flatMap(child -> child.name.equals(wanted) ? Stream.of(child) : child.descendants(wanted));
        }

        String textOf(String wanted) {
            return child(wanted)
                    .map(child -> child.text.toString().strip().replaceAll("\\s+", " "))
                    .orElse("");
        }
    }
}
