package org.systole.simulator.check;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.request.Caller;

/** What a restricted caller may write, as docs/how-to/access.md states it. It reads the ACLs that are generated. */
record CallerRights(Caller caller, Configured configured) {
    private static final Pattern XPATH = Pattern.compile("(?://|/(?=cib))([\\w-]+)(?:\\[@(\\w+)='([^']*)'])?");

    boolean hasAcls() {
        return configured.is("enable-acl");
    }

    boolean isOperator() {
        return caller.groups().contains("systole-operator");
    }

    boolean isMember() {
        return caller.groups().contains("haclient");
    }

    /** @param path the elements below {@code configuration}, down to the one that is written */
    boolean mayWrite(List<Element> path) {
        if (!hasAcls()) {
            return isMember() || (isOperator() && isDuty(path));
        }
        List<Element> whole =
                Stream.concat(Stream.of(Element.of("cib")), path.stream()).toList();
        for (int i = whole.size() - 1; i >= 0; i--) {
            Element element = whole.get(i);
            Set<String> kinds = permissions()
                    .filter(permission -> covers(permission, element))
                    .map(permission -> permission.attribute("kind", ""))
                    .collect(Collectors.toSet());
            if (!kinds.isEmpty()) {
                return kinds.contains("write") && !kinds.contains("deny");
            }
        }
        return false;
    }

    private static boolean isDuty(List<Element> path) {
        String name = path.get(path.size() - 1).attribute("name", "");
        return switch (path.get(0).name()) {
            case "resources" -> name.matches("target-role|is-managed|maintenance");
            case "nodes" -> name.matches("standby|maintenance|systole-reboot");
            case "crm_config" -> name.matches("maintenance-mode|acknowledged-problems");
            case "constraints" -> path.size() > 1 && path.get(1).id().startsWith("cli-");
            default -> false;
        };
    }

    private Stream<Element> permissions() {
        Element acls = configured.xml().childOrEmpty("acls");
        List<String> roles = Stream.concat(
                        acls.children("acl_target").filter(target -> target.id().equals(caller.name())),
                        acls.children("acl_group")
                                .filter(group -> caller.groups().contains(group.id())))
                .flatMap(holder -> holder.children("role"))
                .map(Element::id)
                .toList();
        return acls.children("acl_role")
                .filter(role -> roles.contains(role.id()))
                .flatMap(role -> role.children("acl_permission"));
    }

    private boolean covers(Element permission, Element element) {
        Matcher xpath = XPATH.matcher(permission.attribute("xpath", ""));
        if (xpath.matches()) {
            return element.name().equals(xpath.group(1))
                    && (xpath.group(2) == null
                            || element.attribute(xpath.group(2), "").equals(xpath.group(3)));
        }
        return permission.attribute("reference").filter(element.id()::equals).isPresent()
                && !element.name().matches("acl_target|role|resource_ref")
                && !(element.name().equals("node")
                        && configured.resource(element.id()).isPresent());
    }

    boolean mayWriteResource(String id) {
        return mayWrite(Stream.concat(
                        Stream.of(Element.of("resources")),
                        configured.resource(id).stream().flatMap(resource -> resource.path().stream()))
                .toList());
    }

    boolean mayWriteTargetRole(String id) {
        return mayWrite(Stream.of(
                        Stream.of(Element.of("resources")),
                        configured.resource(id).stream().flatMap(resource -> resource.path().stream()),
                        Stream.of(Element.of("meta_attributes"), Element.of("nvpair", "name", "target-role")))
                .flatMap(part -> part)
                .toList());
    }

    boolean mayWriteNode(NodeId node) {
        Element nodes = configured.xml().childOrEmpty("nodes");
        return mayWrite(Stream.concat(
                        Stream.of(nodes),
                        nodes.children().stream()
                                .filter(entry -> entry.attribute("uname", "").equals(node.value())))
                .toList());
    }

    /** The path to each element below this one, by a text that differs if its place or its attributes do. */
    static SortedMap<String, List<Element>> paths(Element configuration) {
        SortedMap<String, List<Element>> all = new TreeMap<>();
        collect(configuration, "", List.of(), all);
        return all;
    }

    private static void collect(
            Element parent, String place, List<Element> above, SortedMap<String, List<Element>> all) {
        for (Element child : parent.children()) {
            List<Element> path = Stream.concat(above.stream(), Stream.of(child)).toList();
            String own = place + "/" + child.name() + "#" + child.id();
            all.put(own + new TreeMap<>(child.attributes()), path);
            collect(child, own, path, all);
        }
    }
}
