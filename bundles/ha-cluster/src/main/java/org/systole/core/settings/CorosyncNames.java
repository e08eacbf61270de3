package org.systole.core.settings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.systole.cib.Element;
import org.systole.cib.Xml;

/** Finds the names of nodes that {@code corosync.conf} lists only by address, and tells which node this machine is. */
public record CorosyncNames(LocalNetwork network, Consumer<String> notes) {
    /** Where a running Pacemaker keeps its configuration. */
    public static final String PACEMAKER_CIB = "/var/lib/pacemaker/cib/cib.xml";

    /**
     * Returns the configuration with a name for each node that has none and can be identified.
     *
     * @param given addresses by name, from the command line; they are the node list if the file has none
     * @param cib the old cluster's CIB as XML; may be empty
     */
    public Element complete(Element conf, Map<String, String> given, String cib) throws BadSettings {
        List<Element> nodes = new ArrayList<>(CorosyncConf.nodes(conf));
        if (nodes.isEmpty()) {
            given.values().forEach(address -> nodes.add(Element.of("node", "ring0_addr", address)));
        }
        nodes.replaceAll(node -> node.attribute("name").isPresent() ? node : named(node, given, cib));
        for (Map.Entry<String, String> argument : given.entrySet()) {
            if (nodes.stream()
                    .noneMatch(node -> node.attribute("name", "").equals(argument.getKey())
                            && address(node).equals(argument.getValue()))) {
                throw CorosyncConf.error(
                        conf,
                        "no node without a name has the address of " + argument + "; correct or omit that argument");
            }
        }
        return conf.replacing(conf.childOrEmpty("nodelist").withChildren(nodes));
    }

    private Element named(Element node, Map<String, String> given, String cib) {
        String address = address(node);
        boolean numeric =
                Addresses.unicastProblem(node.attribute("ring0_addr", "")).isEmpty();
        BiFunction<String, String, Element> from = (name, source) -> {
            notes.accept("the node " + address + " is named " + name + ", according to " + source);
            return node.with("name", name);
        };
        return given.keySet().stream()
                .filter(name -> given.get(name).equals(address))
                .findFirst()
                .map(name -> from.apply(name, "the arguments"))
                .or(() -> nameInCib(node, cib).map(name -> from.apply(name, "the old CIB")))
                .or(() -> Optional.of(address)
                        .filter(any -> numeric)
                        .flatMap(network::nameOf)
                        .map(name -> from.apply(name, "the resolver")))
                .orElse(node);
    }

    private static Optional<String> nameInCib(Element node, String cib) {
        try {
            return Xml.parse("cib.xml", cib)
                    .childOrEmpty("configuration")
                    .childOrEmpty("nodes")
                    .children("node")
                    .filter(known -> known.id().equals(node.attribute("nodeid", "")))
                    .findFirst()
                    .flatMap(known -> known.attribute("uname"));
        } catch (Xml.Malformed e) {
            return Optional.empty();
        }
    }

    private String address(Element node) {
        String text = node.attribute("ring0_addr", "");
        return text.isEmpty()
                ? ""
                : Addresses.unicastProblem(text).isEmpty()
                        ? Addresses.plain(text, "")
                        : network.resolve(text).orElse(text);
    }

    /** The address of each node's first link. */
    public Map<String, String> addresses(Element conf) throws BadSettings {
        Map<String, String> addresses = new LinkedHashMap<>();
        for (String name : CorosyncConf.nodeNames(conf)) {
            addresses.put(name, address(CorosyncConf.nodes(conf).get(addresses.size())));
        }
        return addresses;
    }

    /** The node of this host name, or else the one whose address this machine has, as Corosync decides. */
    public Optional<String> local(Element conf, String hostName) throws BadSettings {
        Map<String, String> addresses = addresses(conf);
        return Optional.of(hostName)
                .filter(addresses::containsKey)
                .or(() -> addresses.keySet().stream()
                        .filter(name -> network.deviceOf(addresses.get(name)).isPresent())
                        .findFirst());
    }
}
