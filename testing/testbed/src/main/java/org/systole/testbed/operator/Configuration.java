package org.systole.testbed.operator;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * What an operator reads in a CIB: the resources in their order, the nodes that may run them, the cluster's options.
 *
 * @param online the nodes that are members now, as the status says
 * @param standby the nodes that are to run nothing
 */
record Configuration(
        List<Resource> resources,
        SortedSet<String> nodes,
        SortedSet<String> online,
        SortedSet<String> standby,
        SortedMap<String, String> options) {

    Configuration {
        resources = List.copyOf(resources);
        nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
        online = Collections.unmodifiableSortedSet(new TreeSet<>(online));
        standby = Collections.unmodifiableSortedSet(new TreeSet<>(standby));
        options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
    }

    /** Reads what {@code cibadmin -Q} prints. */
    static Configuration of(String cib) {
        Document document;
        try {
            DocumentBuilder builder = DocumentBuilderFactory.newInstance().newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler());
            document = builder.parse(new InputSource(new StringReader(cib)));
        } catch (SAXException | IOException | ParserConfigurationException e) {
            throw new IllegalArgumentException("not a CIB: " + e.getMessage() + " in " + cib, e);
        }
        Element root = document.getDocumentElement();
        Map<String, SortedSet<String>> banned = banned(root);
        List<Resource> resources = new ArrayList<>();
        for (Element primitive : below(root, "primitive")) {
            if (!primitive.getAttribute("class").equals("stonith")) {
                resources.add(resource(primitive, banned));
            }
        }
        SortedSet<String> nodes = new TreeSet<>();
        SortedSet<String> standby = new TreeSet<>();
        for (Element node : below(root, "node")) {
            nodes.add(node.getAttribute("uname"));
            if (List.of("on", "true")
                    .contains(values(node, "instance_attributes").getOrDefault("standby", "off"))) {
                standby.add(node.getAttribute("uname"));
            }
        }
        return new Configuration(resources, nodes, online(root), standby, options(root));
    }

    private static Resource resource(Element primitive, Map<String, SortedSet<String>> banned) {
        String id = primitive.getAttribute("id");
        Element parent = (Element) primitive.getParentNode();
        String group = parent.getTagName().equals("group") ? parent.getAttribute("id") : "";
        SortedMap<String, String> meta = new TreeMap<>();
        if (!group.isEmpty()) {
            meta.putAll(values(parent, "meta_attributes"));
        }
        meta.putAll(values(primitive, "meta_attributes"));
        SortedSet<String> forbidden = new TreeSet<>(banned.getOrDefault(id, new TreeSet<>()));
        forbidden.addAll(banned.getOrDefault(group, new TreeSet<>()));
        return new Resource(
                id, group, primitive.getAttribute("type"), values(primitive, "instance_attributes"), meta, forbidden);
    }

    private static Map<String, SortedSet<String>> banned(Element root) {
        Map<String, SortedSet<String>> banned = new TreeMap<>();
        for (Element location : below(root, "rsc_location")) {
            if (location.getAttribute("score").equals("-INFINITY")) {
                banned.computeIfAbsent(location.getAttribute("rsc"), any -> new TreeSet<>())
                        .add(location.getAttribute("node"));
            }
        }
        return banned;
    }

    private static SortedSet<String> online(Element root) {
        SortedSet<String> online = new TreeSet<>();
        for (Element state : below(root, "node_state")) {
            if (state.getAttribute("crmd").equals("online")
                    && state.getAttribute("join").equals("member")) {
                online.add(state.getAttribute("uname"));
            }
        }
        return online;
    }

    private static SortedMap<String, String> options(Element root) {
        SortedMap<String, String> options = new TreeMap<>();
        below(root, "crm_config").forEach(config -> options.putAll(values(config, "cluster_property_set")));
        return options;
    }

    /** Name to value in the sets of this name directly below an element. */
    private static SortedMap<String, String> values(Element of, String set) {
        SortedMap<String, String> values = new TreeMap<>();
        for (Element pair : below(of, "nvpair")) {
            Node holder = pair.getParentNode();
            if (holder.getNodeName().equals(set) && holder.getParentNode() == of) {
                values.put(pair.getAttribute("name"), pair.getAttribute("value"));
            }
        }
        return values;
    }

    private static List<Element> below(Element root, String name) {
        NodeList found = root.getElementsByTagName(name);
        List<Element> elements = new ArrayList<>();
        for (int i = 0; i < found.getLength(); i++) {
            elements.add((Element) found.item(i));
        }
        return elements;
    }

    Optional<Resource> resource(String id) {
        return resources.stream().filter(resource -> resource.id().equals(id)).findFirst();
    }

    /** Groups and resources outside of groups, each with its members in order. */
    Map<String, List<Resource>> units() {
        Map<String, List<Resource>> units = new LinkedHashMap<>();
        resources.forEach(resource ->
                units.computeIfAbsent(resource.unit(), any -> new ArrayList<>()).add(resource));
        return units;
    }

    /** The groups' names, in order. */
    List<String> groups() {
        LinkedHashSet<String> groups = new LinkedHashSet<>();
        resources.stream()
                .map(Resource::group)
                .filter(group -> !group.isEmpty())
                .forEach(groups::add);
        return List.copyOf(groups);
    }

    boolean isMaintained() {
        return options.getOrDefault("maintenance-mode", "false").equals("true")
                || resources.stream().anyMatch(resource -> !resource.isManaged());
    }
}
