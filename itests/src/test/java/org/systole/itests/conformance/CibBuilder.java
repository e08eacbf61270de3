package org.systole.itests.conformance;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.settings.Scope;
import org.systole.cib.settings.Setting;
import org.systole.cib.settings.SettingsTable;

/** Translates the configuration statements of a scenario into XML. A statement replaces an earlier one with its id. */
final class CibBuilder {
    private static final String SECTION = " (?=(params|meta|utilization|op|select) )";

    /** By default, Pacemaker runs one operation at a time on a busy machine. */
    private final Map<String, String> properties = new TreeMap<>(Map.of(
            "stonith-enabled", "false", "dc-deadtime", "5s", "load-threshold", "10000%", "failure-retry", "false"));

    private final Map<String, Statement> statements = new LinkedHashMap<>();
    private final Set<Setting> settings =
            new TreeSet<>(Comparator.comparing(Setting::scope).thenComparing(Setting::name));

    /** {@code KIND ID ARGUMENTS}, followed by sections such as {@code meta NAME=VALUE}. */
    private record Statement(String kind, String id, String arguments, List<String> sections) {
        static Statement parse(String line) {
            List<String> parts = List.of(line.split(SECTION, -1));
            String[] head = (parts.get(0) + " ").split(" ", 3);
            return new Statement(head[0], head[1], head[2].strip(), parts.subList(1, parts.size()));
        }

        Stream<String> sections(String name) {
            return sections.stream()
                    .filter(text -> text.startsWith(name + " "))
                    .map(text -> text.substring(name.length() + 1));
        }

        Map<String, String> pairs(String section) {
            return parsePairs(sections(section).collect(Collectors.joining(" ")));
        }

        List<String> members() {
            return kind.matches("group|clone") ? List.of(arguments.split(" ", -1)) : List.of();
        }
    }

    CibBuilder() {
        Stream.of("node node1", "node node2", "node node3").forEach(this::add);
    }

    void add(String line) {
        Statement statement = Statement.parse(line);
        String id = statement.id();
        switch (statement.kind()) {
            case "property" -> properties.putAll(parsePairs(line));
            case "delete" -> statements.remove(id);
            case "prefer" -> add("location %s-home rsc=%s node=%s score=100".formatted(id, id, statement.arguments()));
            case "device" -> {
                statements.put(id, statement);
                // Otherwise each product is free to choose the node that executes a fencing.
                Stream.of("node2", "node3")
                        .forEach(node ->
                                add("location %s-%s rsc=%s node=%s score=-INFINITY".formatted(id, node, id, node)));
            }
            case "node",
                    "primitive",
                    "group",
                    "clone",
                    "location",
                    "colocation",
                    "order",
                    "ticket",
                    "level",
                    "alert",
                    "defaults",
                    "constraint",
                    "section" -> statements.put(id, statement);
            default -> throw new IllegalArgumentException("unknown statement: " + line);
        }
    }

    /** The rows of the table of settings that {@link #xml} has written so far. */
    Set<Setting> settings() {
        return Set.copyOf(settings);
    }

    String xml() {
        return "<configuration><crm_config>"
                + set("cluster_property_set", "cib-bootstrap-options", noted(Scope.CLUSTER, properties))
                + "</crm_config><nodes>" + render("node")
                + "</nodes><resources>" + render("primitive|device|group|clone")
                + "</resources><constraints>" + render("location|colocation|order|ticket|constraint")
                + "</constraints>" + wrap("fencing-topology", render("level")) + "<alerts>" + render("alert")
                + "</alerts>"
                + render("defaults|section") + "</configuration>";
    }

    private String render(String kinds) {
        return statements.values().stream()
                .filter(statement -> statement.kind().matches(kinds))
                .filter(statement -> statements.values().stream()
                        .noneMatch(parent -> parent.members().contains(statement.id())))
                .map(this::render)
                .collect(Collectors.joining("\n"));
    }

    private String render(Statement statement) {
        String id = statement.id();
        return switch (statement.kind()) {
            case "node" -> element("node", id.substring(4), "uname=" + id, sets(statement, Scope.RESOURCE));
            case "primitive" -> primitive(statement, "class=ocf provider=test type=Recorder");
            case "device" -> primitive(statement, "class=stonith type=fence_recorder");
            case "group", "clone" ->
                element(
                        statement.kind(),
                        id,
                        "",
                        sets(statement, Scope.RESOURCE)
                                + statement.members().stream()
                                        .map(statements::get)
                                        .map(this::render)
                                        .collect(Collectors.joining()));
            case "level" -> element("fencing-level", id, statement.arguments(), "");
            case "alert" ->
                element(
                        "alert",
                        id,
                        "path=/usr/sbin/alert_recorder",
                        wrap(
                                        "select",
                                        statement
                                                .sections("select")
                                                .map(kind -> "<select_" + kind + "/>")
                                                .collect(Collectors.joining()))
                                + sets(statement, Scope.ALERT)
                                + element("recipient", id + "-recipient", "value=" + id, ""));
            case "defaults" -> wrap(id, sets(statement, id.equals("op_defaults") ? Scope.OPERATION : Scope.RESOURCE));
            case "constraint", "section" -> statement.arguments();
            default -> element("rsc_" + statement.kind(), id, statement.arguments(), "");
        };
    }

    private String primitive(Statement statement, String agent) {
        String operations = statement
                .sections("op")
                .map(text -> operation(statement.id(), text))
                .collect(Collectors.joining());
        if (statement.kind().equals("primitive") && !operations.contains("name=\"monitor\"")) {
            // Otherwise Systole would run the recommended monitor, and Pacemaker none.
            operations += element("op", statement.id() + "-unmonitored", "name=monitor interval=24h enabled=false", "");
        }
        return element(
                "primitive",
                statement.id(),
                agent + " " + statement.arguments(),
                sets(statement, Scope.RESOURCE) + wrap("operations", operations));
    }

    private String operation(String resource, String text) {
        String[] parts = (text + " op_params ").split(" op_params ", -1);
        String attributes = "interval=0 name=" + parts[0];
        Map<String, String> values = noted(Scope.OPERATION, parsePairs(attributes));
        String id = resource + "-" + values.get("name") + "-" + values.get("interval");
        return element("op", id, attributes, set("instance_attributes", id + "-params", parsePairs(parts[1])));
    }

    private String sets(Statement statement, Scope metaScope) {
        Map<String, String> parameters = statement.pairs("params");
        Map<String, String> meta = noted(metaScope, statement.pairs("meta"));
        if (statement.kind().equals("device")) {
            meta.put("fencing-kind", "power");
            noted(Scope.DEVICE, parameters).put("label", statement.id());
        }
        return set("meta_attributes", statement.id() + "-meta", meta)
                + set("instance_attributes", statement.id() + "-params", parameters)
                + set("utilization", statement.id() + "-utilization", statement.pairs("utilization"));
    }

    private Map<String, String> noted(Scope scope, Map<String, String> pairs) {
        pairs.keySet().forEach(name -> SettingsTable.find(scope, name).ifPresent(settings::add));
        return pairs;
    }

    private static String set(String element, String id, Map<String, String> pairs) {
        StringBuilder content = new StringBuilder();
        pairs.forEach((name, value) -> content.append("<nvpair id=\"%s-%s\" name=\"%s\" value=\"%s\"/>"
                .formatted(id, name.replaceAll("[#:]", ""), name, value)));
        return pairs.isEmpty() ? "" : element(element, id, "", content.toString());
    }

    private static String element(String name, String id, String attributes, String content) {
        StringBuilder text = new StringBuilder("<" + name + " id=\"" + id + "\"");
        parsePairs(attributes).forEach((key, value) -> text.append(" " + key + "=\"" + value + "\""));
        return text + ">" + content + "</" + name + ">";
    }

    private static String wrap(String element, String content) {
        return content.isEmpty() ? "" : "<" + element + ">" + content + "</" + element + ">";
    }

    private static Map<String, String> parsePairs(String text) {
        Map<String, String> pairs = new TreeMap<>();
        Pattern.compile("([^ =]+)=(\"[^\"]*\"|\\S*)")
                .matcher(text)
                .results()
                .forEach(pair -> pairs.put(pair.group(1), pair.group(2).replace("\"", "")));
        return pairs;
    }
}
