package org.systole.core.plugin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.model.Incarnation;

/** The XML form of plug-in entries and of the plug-in state in snapshots. */
public final class PluginCodec {
    private PluginCodec() {}

    public static Element write(PluginChange change) {
        if (change instanceof PluginChange.Publish publish) {
            return write(publish.node(), publish.inventory());
        }
        if (change instanceof PluginChange.Start start) {
            return withMembers(Element.of("start", "id", start.id()), start.set());
        }
        PluginChange.Progress progress = (PluginChange.Progress) change;
        return Element.of("progress", "id", progress.id(), "turn", String.valueOf(progress.turn()))
                .with("step", progress.step().name())
                .with("detail", progress.detail());
    }

    /** Reads what {@link #write(PluginChange)} wrote. */
    public static PluginChange change(Element e) {
        return switch (e.name()) {
            case "inventory" -> new PluginChange.Publish(node(e), inventory(e));
            case "start" -> new PluginChange.Start(need(e, "id"), set(e));
            case "progress" ->
                new PluginChange.Progress(
                        need(e, "id"),
                        Integer.parseInt(need(e, "turn")),
                        PluginChange.Step.valueOf(need(e, "step")),
                        need(e, "detail"));
            default -> throw new IllegalArgumentException("<" + e.name() + "> is not a plug-in entry");
        };
    }

    /** Nothing for an empty state, so that such a snapshot is the same as that of an earlier version. */
    public static Stream<Element> write(ClusterPlugins plugins) {
        List<Element> children = new ArrayList<>();
        plugins.installed().forEach((name, installed) -> {
            Element named = Element.of("installed", "name", name);
            Element current = withJar(
                    installed.set().map(id -> named.with("set", id)).orElse(named), "current", installed.current());
            children.add(withJar(current, "previous", installed.previous()));
        });
        plugins.rollout().ifPresent(rollout -> children.add(write(rollout)));
        plugins.results()
                .forEach(r -> children.add(Element.of("result", "id", r.id(), "name", r.name(), "message", r.message())
                        .with("succeeded", String.valueOf(r.succeeded()))));
        plugins.inventories().forEach((node, inventory) -> children.add(write(node, inventory)));
        return children.isEmpty()
                ? Stream.empty()
                : Stream.of(Element.of("plugins").withChildren(children));
    }

    /** Reads the {@code <plugins>} of a snapshot, which may be empty. */
    public static ClusterPlugins state(Element e) {
        SortedMap<String, ClusterPlugins.Installed> installed = new TreeMap<>();
        e.children("installed")
                .forEach(i -> installed.put(
                        need(i, "name"),
                        new ClusterPlugins.Installed(jar(i, "current"), jar(i, "previous"), i.attribute("set"))));
        SortedMap<NodeId, ClusterPlugins.Inventory> inventories = new TreeMap<>();
        e.children("inventory").forEach(i -> inventories.put(node(i), inventory(i)));
        List<RolloutResult> results = e.children("result")
                .map(r -> new RolloutResult(need(r, "id"), need(r, "name"), flag(r, "succeeded"), need(r, "message")))
                .toList();
        return new ClusterPlugins(installed, e.child("rollout").map(PluginCodec::rollout), results, inventories);
    }

    /** Adds a set to an element. A set of one has the form that release 0.3.0 reads. */
    public static Element withMembers(Element parent, PluginSet set) {
        Element result = set.isSingle() ? parent.with("name", set.targets().firstKey()) : parent;
        for (String name : set.names()) {
            Optional<PluginJar> target = set.targets().get(name);
            result = set.isSingle()
                    ? withJar(result, "jar", target)
                    : result.and(withJar(Element.of("member", "name", name), "jar", target));
        }
        return result;
    }

    /** Reads what {@link #withMembers} added. */
    public static PluginSet set(Element parent) {
        SortedMap<String, Optional<PluginJar>> targets = new TreeMap<>();
        parent.children("member").forEach(member -> targets.put(need(member, "name"), jar(member, "jar")));
        return targets.isEmpty() ? PluginSet.of(need(parent, "name"), jar(parent, "jar")) : new PluginSet(targets);
    }

    private static Element withJar(Element parent, String name, Optional<PluginJar> jar) {
        return jar.map(j -> parent.and(Element.of(name, "version", j.version(), "sha256", j.sha256())))
                .orElse(parent);
    }

    private static Optional<PluginJar> jar(Element parent, String name) {
        return parent.child(name).map(j -> new PluginJar(need(j, "version"), need(j, "sha256")));
    }

    private static Element write(Rollout r) {
        Element e = Element.of(
                        "rollout", "id", r.id(), "name", r.set().targets().firstKey())
                .with("turn", String.valueOf(r.turn().number()))
                .with("node", r.turn().node().value())
                .with("activating", String.valueOf(r.turn().activating()))
                .with("lost-while-activating", String.valueOf(r.lostWhileActivating()))
                .withChildren(Stream.concat(names("changed", r.changed()), names("skipped", r.skipped()))
                        .toList());
        return withMembers(r.failure().map(reason -> e.with("failure", reason)).orElse(e), r.set());
    }

    private static Rollout rollout(Element e) {
        return new Rollout(
                need(e, "id"),
                set(e),
                nodes(e, "changed"),
                nodes(e, "skipped"),
                new Rollout.Turn(Integer.parseInt(need(e, "turn")), node(e), flag(e, "activating")),
                flag(e, "lost-while-activating"),
                e.attribute("failure"));
    }

    private static Element write(NodeId node, ClusterPlugins.Inventory inventory) {
        return Element.of("inventory", "node", node.value())
                .with("incarnation", inventory.incarnation().toString())
                .withChildren(inventory.files().stream().map(PluginCodec::write).toList());
    }

    private static ClusterPlugins.Inventory inventory(Element e) {
        return new ClusterPlugins.Inventory(
                Incarnation.parse(need(e, "incarnation")),
                e.children("file").map(PluginCodec::file).toList());
    }

    private static Element write(PluginFile f) {
        return Element.of("file", "name", f.name(), "version", f.version(), "sha256", f.sha256())
                .with("origin", f.origin())
                .with("state", f.state())
                .with("path", f.path())
                .with("problem", f.problem())
                .withChildren(Stream.concat(names("service", f.services()), names("required-by", f.requiredBy()))
                        .toList());
    }

    private static PluginFile file(Element e) {
        return new PluginFile(
                need(e, "name"),
                need(e, "version"),
                need(e, "sha256"),
                need(e, "origin"),
                need(e, "state"),
                need(e, "path"),
                names(e, "service").toList(),
                names(e, "required-by").toList(),
                need(e, "problem"));
    }

    private static Stream<Element> names(String element, Collection<?> values) {
        return values.stream().map(value -> Element.of(element, "name", value.toString()));
    }

    private static Stream<String> names(Element parent, String element) {
        return parent.children(element).map(child -> need(child, "name"));
    }

    private static SortedSet<NodeId> nodes(Element parent, String element) {
        return names(parent, element).map(NodeId::new).collect(Collectors.toCollection(TreeSet::new));
    }

    private static NodeId node(Element e) {
        return new NodeId(need(e, "node"));
    }

    private static boolean flag(Element e, String attribute) {
        return Boolean.parseBoolean(need(e, attribute));
    }

    private static String need(Element e, String attribute) {
        return e.attribute(attribute)
                .orElseThrow(() -> new IllegalArgumentException("<" + e.name() + "> lacks " + attribute));
    }
}
