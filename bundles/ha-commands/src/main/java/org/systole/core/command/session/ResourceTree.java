package org.systole.core.command.session;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.systole.cib.Element;
import org.systole.cib.InstanceIds;
import org.systole.core.command.ExitCode;
import org.systole.core.command.words.DidYouMean;

/** Resources and nodes of a configuration by name. */
public final class ResourceTree {
    private static final Set<String> KINDS = Set.of("primitive", "group", "clone", "master", "bundle");

    private final Element configuration;
    private final Element status;
    private final List<List<Element>> paths = new ArrayList<>();

    public ResourceTree(Element cib) {
        this.configuration = cib.childOrEmpty("configuration");
        this.status = cib.childOrEmpty("status");
        collect(List.of(), configuration.childOrEmpty("resources"));
    }

    private void collect(List<Element> above, Element parent) {
        for (Element child : parent.children()) {
            if (KINDS.contains(child.name())) {
                List<Element> path = new ArrayList<>(above);
                path.add(child);
                paths.add(List.copyOf(path));
                collect(path, child);
            }
        }
    }

    /** Resource ids, outer before inner. */
    public List<String> ids() {
        return paths.stream().map(p -> last(p).id()).toList();
    }

    /** Ids of all primitives. */
    public List<String> primitives() {
        return paths.stream()
                .map(ResourceTree::last)
                .filter(e -> e.name().equals("primitive"))
                .map(Element::id)
                .toList();
    }

    /** The resources that stand directly in the resources section. */
    public List<Element> roots() {
        return paths.stream().filter(p -> p.size() == 1).map(p -> p.get(0)).toList();
    }

    /** From the outermost resource to the one with this id; an instance number such as {@code :0} is ignored. */
    public Optional<List<Element>> path(String id) {
        String plain = primitiveId(id);
        return paths.stream()
                .filter(p -> last(p).id().equals(id) || last(p).id().equals(plain))
                .findFirst();
    }

    /** As {@link #path}, for an id that an operator gave. */
    public List<Element> need(String id) throws Refusal {
        return path(id).orElseThrow(() -> new Refusal(
                ExitCode.NO_SUCH_OBJECT, "There is no resource '" + id + "'." + DidYouMean.hint(id, ids())));
    }

    /** As {@link #need}, also for a resource that was deleted and that some node still has. */
    public List<Element> needAny(String id) throws Refusal {
        Optional<List<Element>> any = anyPath(id);
        return any.isPresent() ? any.get() : need(id);
    }

    /** As {@link #path}, also for a resource that was deleted and that some node still has. */
    public Optional<List<Element>> anyPath(String id) {
        return path(id).or(() -> leftover(id).map(List::of));
    }

    /** As the history of a node knows it. */
    private Optional<Element> leftover(String id) {
        return status.children("node_state")
                .flatMap(
                        n -> n.childOrEmpty("lrm").childOrEmpty("lrm_resources").children("lrm_resource"))
                .filter(r -> r.id().equals(id))
                .map(r -> Element.of(
                        "primitive",
                        "id",
                        id,
                        "class",
                        r.attribute("class", ""),
                        "provider",
                        r.attribute("provider", ""),
                        "type",
                        r.attribute("type", "")))
                .findFirst();
    }

    /** The resource with this id, which an operator gave. */
    public Element resource(String id) throws Refusal {
        return last(need(id));
    }

    /** Ids of the primitives in the resource, itself if it is one. */
    public static List<String> primitivesIn(Element resource) {
        return resource.descendants()
                .filter(e -> e.name().equals("primitive"))
                .map(Element::id)
                .toList();
    }

    /** Names of the configured nodes. */
    public List<String> nodes() {
        return configuration
                .childOrEmpty("nodes")
                .children("node")
                .map(n -> n.attribute("uname", n.id()))
                .toList();
    }

    /** The node with that name, or id, which an operator gave. */
    public Element node(String name) throws Refusal {
        return configuration
                .childOrEmpty("nodes")
                .children("node")
                .filter(n -> n.attribute("uname", "").equals(name) || n.id().equals(name))
                .findFirst()
                .or(() -> configuration
                        .childOrEmpty("nodes")
                        .children("node")
                        .filter(n -> n.attribute("uname", "").equalsIgnoreCase(name))
                        .findFirst())
                .orElseThrow(() ->
                        new Refusal(ExitCode.NO_SUCH_OBJECT, "There is no node '" + name + "'." + nodeHint(name)));
    }

    private String nodeHint(String name) {
        return configuration.child("nodes").isPresent()
                ? DidYouMean.hint(name, nodes())
                : " A new or restored cluster has no nodes until a majority of those in ha.cf has started. To start"
                        + " with fewer, run systole configure with only those, in an empty directory.";
    }

    /** The node with that id, which an operator gave; a name is none, even if it looks like one. */
    public Element nodeById(String id) throws Refusal {
        List<Element> all = configuration.childOrEmpty("nodes").children("node").toList();
        return all.stream()
                .filter(n -> n.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        ExitCode.NO_SUCH_OBJECT,
                        "There is no node with id '" + id + "'; valid ids: "
                                + String.join(
                                        ", ",
                                        all.stream()
                                                .map(n -> n.id() + " (" + n.attribute("uname", "") + ")")
                                                .toList())));
    }

    /** The id without the number of a clone's instance. */
    public static String primitiveId(String instance) {
        return InstanceIds.withoutNumber(instance);
    }

    /** The ids of the last resource of the path, of those that contain it, and of its members. */
    public static Set<String> relatives(List<Element> path) {
        Set<String> ids = new LinkedHashSet<>();
        path.forEach(resource -> ids.add(resource.id()));
        last(path).descendants().filter(part -> KINDS.contains(part.name())).forEach(member -> ids.add(member.id()));
        return ids;
    }

    public static Element last(List<Element> path) {
        return path.get(path.size() - 1);
    }
}
