package org.systole.core.command.administration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Columns;
import org.systole.core.command.session.Session;
import org.systole.core.console.PluginView;

/** The output of {@code systole plugin list} and {@code show}, as text and as elements for XML and JSON. */
final class PluginListing {
    private static final int SHOWN_ITEMS = 2;

    private PluginListing() {}

    /** Nodes with the same file in the same state share a row. */
    static ExitCode list(Session session, PluginView view) {
        List<List<String>> rows = new ArrayList<>();
        session.data("ids", view.plugins().stream().map(PluginView.Plugin::name).toList());
        rows.add(List.of("NAME", "VERSION", "SHA-256", "ORIGIN", "STATE", "NODES", "SERVICES", "USED BY"));
        for (PluginView.Plugin plugin : view.plugins()) {
            session.answer(element(plugin));
            Map<List<String>, List<PluginView.Copy>> groups = plugin.copies().stream()
                    .collect(Collectors.groupingBy(
                            c -> List.of(
                                    plugin.name(), dash(c.version()), abbreviate(c.sha256()), c.origin(), c.state()),
                            LinkedHashMap::new,
                            Collectors.toList()));
            groups.forEach((key, copies) -> {
                List<String> nodes =
                        copies.stream().map(PluginView.Copy::node).distinct().toList();
                List<String> row = new ArrayList<>(key);
                row.add(nodes.equals(view.nodes()) ? "all" : String.join(",", nodes));
                row.add(some(services(copies).stream()
                        .map(s -> s.substring(s.indexOf(' ') + 1))
                        .toList()));
                row.add(some(plugin.dependents().all().stream()
                        .map(s -> s.substring(s.indexOf(' ') + 1))
                        .toList()));
                rows.add(row);
            });
        }
        session.print(Columns.of(rows));
        view.plugins().forEach(plugin -> printFailures(session, plugin));
        for (String problem : view.problems()) {
            session.answer("! " + problem, Element.of("problem", "message", problem));
        }
        view.rollouts().stream()
                .skip(Math.max(0, view.rollouts().size() - 1))
                .forEach(rollout -> print(session, rollout));
        return ExitCode.OK;
    }

    static ExitCode show(Session session, PluginView view, PluginView.Plugin plugin) {
        session.answer(element(plugin));
        session.print(Columns.of(List.of(
                List.of("Name:", plugin.name()),
                List.of("Cluster-wide:", describe(plugin.installed())),
                List.of("Previous:", describe(plugin.previous())),
                List.of("Services:", dash(String.join(", ", services(plugin.copies())))),
                List.of("Used by:", dash(String.join(", ", plugin.dependents().all()))))));
        List<List<String>> rows = new ArrayList<>();
        session.data("ids", List.of(plugin.name()));
        rows.add(List.of("NODE", "VERSION", "SHA-256", "ORIGIN", "STATE", "FILE"));
        for (String node : view.nodes()) {
            List<List<String>> own = plugin.copies().stream()
                    .filter(c -> c.node().equals(node))
                    .map(c -> List.of(node, dash(c.version()), dash(c.sha256()), c.origin(), c.state(), dash(c.path())))
                    .toList();
            rows.addAll(own.isEmpty() ? List.of(List.of(node, "-", "-", "-", "absent", "-")) : own);
        }
        session.print("\n" + Columns.of(rows));
        printFailures(session, plugin);
        view.rollouts().stream()
                .filter(rollout -> rollout.plugin().equals(plugin.name()))
                .forEach(rollout -> print(session, rollout));
        return ExitCode.OK;
    }

    private static void printFailures(Session session, PluginView.Plugin plugin) {
        plugin.copies().stream()
                .filter(copy -> !copy.problem().isEmpty())
                .forEach(copy -> session.println(copy.node() + ": " + copy.problem()));
    }

    private static void print(Session session, PluginView.Rollout rollout) {
        session.answer("Rollout: " + rollout.message(), element(rollout));
    }

    static Element element(PluginView.Rollout rollout) {
        return Element.of("rollout", "name", rollout.plugin(), "message", rollout.message())
                .with("in-progress", String.valueOf(rollout.inProgress()))
                .with("succeeded", String.valueOf(rollout.succeeded()));
    }

    private static Element element(PluginView.Plugin plugin) {
        PluginView.Dependents dependents = plugin.dependents();
        List<Element> children = new ArrayList<>();
        plugin.installed().ifPresent(jar -> children.add(element("installed", jar)));
        plugin.previous().ifPresent(jar -> children.add(element("previous", jar)));
        children.add(Element.of("nodes")
                .withChildren(
                        plugin.copies().stream().map(PluginListing::element).toList()));
        children.add(Element.of("resources")
                .withChildren(Stream.of(
                                dependents.resources().stream().map(id -> Element.of("resource", "id", id)),
                                dependents.alerts().stream().map(id -> Element.of("alert", "id", id)),
                                dependents.plugins().stream().map(id -> Element.of("plugin", "id", id)))
                        .flatMap(each -> each)
                        .toList()));
        return Element.of("plugin", "name", plugin.name(), "consistent", String.valueOf(plugin.consistent()))
                .withChildren(children);
    }

    private static Element element(String name, PluginView.Jar jar) {
        return Element.of(name, "version", jar.version(), "sha256", jar.sha256());
    }

    private static Element element(PluginView.Copy copy) {
        return Element.of("node", "name", copy.node(), "version", copy.version(), "sha256", copy.sha256())
                .with("origin", copy.origin())
                .with("state", copy.state())
                .with("file", copy.path())
                .with("problem", copy.problem())
                .withChildren(copy.services().stream()
                        .map(service -> service.split(" ", 2))
                        .map(parts -> Element.of("service", "type", parts[0], "name", parts[parts.length - 1]))
                        .toList());
    }

    private static List<String> services(List<PluginView.Copy> copies) {
        return copies.stream()
                .flatMap(copy -> copy.services().stream())
                .distinct()
                .sorted()
                .toList();
    }

    private static String describe(Optional<PluginView.Jar> jar) {
        return jar.map(j -> j.version() + " (" + abbreviate(j.sha256()) + ")").orElse("-");
    }

    private static String some(List<String> items) {
        return items.size() > SHOWN_ITEMS
                ? items.get(0) + " and " + (items.size() - 1) + " more"
                : dash(String.join(",", items));
    }

    private static String abbreviate(String sha256) {
        return dash(sha256.substring(0, Math.min(12, sha256.length())));
    }

    private static String dash(String text) {
        return text.isEmpty() ? "-" : text;
    }
}
