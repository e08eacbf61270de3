package org.systole.core.command.administration;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Columns;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.console.PluginView;

/** {@code systole plugin inspect}: the inside of a plug-in on one node, as tables, JSON data and XML. */
final class PluginInspection {
    private static final List<String> NUMBERS =
            List.of("count", "failures", "timeouts", "running", "mean_ms", "max_ms");
    private static final List<Section> SECTIONS = List.of(
            new Section("Files", "file", "version origin state path problem"),
            new Section("Components", "component", "name state reason"),
            new Section("Services", "service", "interfaces provides"),
            new Section("Settings", "setting", "component name value source"),
            new Section("Calls", "call", "kind type operation " + String.join(" ", NUMBERS) + " last_error"),
            new Section("Imports", "import", "package version provider"),
            new Section("Libraries", "library", "file"));

    /** A table whose rows are the elements of one name, and whose columns are their attributes. */
    private record Section(String title, String element, String fields) {
        List<String> cells(Element row) {
            return Stream.of(fields.split(" "))
                    .map(field -> row.attribute(field, ""))
                    .toList();
        }

        List<?> values(Element row) {
            return Stream.of(fields.split(" "))
                    .<Object>map(field -> NUMBERS.contains(field)
                            ? Long.valueOf(row.attribute(field, "0"))
                            : row.attribute(field, ""))
                    .toList();
        }
    }

    private PluginInspection() {}

    static ExitCode run(Session session, PluginView view, PluginView.Plugin plugin) throws Refusal {
        String node =
                session.words().value("node").orElse(session.snapshot().self().value());
        if (!view.nodes().contains(node)) {
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT, "There is no node '" + node + "'." + DidYouMean.hint(node, view.nodes()));
        }
        Element inside = describe(session, node, plugin.name());
        boolean active = inside.attribute("active", "").equals("true");
        Stream<Element> files = plugin.copies().stream()
                .filter(copy -> copy.node().equals(node))
                .map(PluginInspection::file);
        Element report = inside.with("name", plugin.name())
                .with("node", node)
                .withChildren(Stream.concat(files, inside.children().stream()).toList());
        session.answer(report);
        session.data("name", plugin.name());
        session.data("node", node);
        session.data("active", active);
        session.println(plugin.name() + (active ? " is active on " : " has no active bundle on ") + node + ".");
        for (Section section : SECTIONS) {
            List<Element> own = report.children(section.element()).toList();
            session.data(section.title().toLowerCase(Locale.ROOT), own, section.fields(), section::values);
            print(session, section, own);
        }
        if (plugin.name().endsWith(".cfg")) {
            session.println("\nThis is a settings file. To see its values, inspect the plug-in that reads it.");
        }
        return ExitCode.OK;
    }

    private static Element describe(Session session, String node, String name) throws Refusal {
        try {
            return session.cluster().describePlugin(new NodeId(node), name);
        } catch (IOException e) {
            throw new Refusal(
                    ExitCode.NOT_CONNECTED,
                    "Cannot inspect " + name + " on " + node + ": " + e.getMessage() + ". For the node's last report,"
                            + " run: systole plugin show " + name);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Refusal(ExitCode.NOT_CONNECTED, "The node is stopping.");
        }
    }

    private static Element file(PluginView.Copy copy) {
        return Element.of("file", "version", copy.version(), "origin", copy.origin(), "state", copy.state())
                .with("path", copy.path())
                .with("problem", copy.problem());
    }

    /** An embedded library can mention dozens of packages that it does not need, so those share one line. */
    private static void print(Session session, Section section, List<Element> elements) {
        List<List<String>> rows = new ArrayList<>();
        List<String> unwired = new ArrayList<>();
        for (Element element : elements) {
            if (element.attribute("provider").filter(String::isEmpty).isPresent()) {
                unwired.add(element.attribute("package", ""));
            } else {
                rows.add(section.cells(element).stream()
                        .map(cell -> cell.isEmpty() ? "-" : cell)
                        .toList());
            }
        }
        if (!rows.isEmpty()) {
            rows.add(0, List.of(section.fields().toUpperCase(Locale.ROOT).split(" ")));
            session.print("\n" + section.title() + ":\n" + Columns.of(rows).indent(2));
        }
        if (!unwired.isEmpty()) {
            session.println("\nOptional imports without a provider: " + String.join(", ", unwired));
        }
    }
}
