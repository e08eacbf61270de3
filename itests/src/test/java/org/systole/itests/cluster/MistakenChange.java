package org.systole.itests.cluster;

import java.util.Map;
import java.util.stream.Collectors;
import org.systole.support.Json;

/** One change of the configuration, in the notation of each way in. */
sealed interface MistakenChange {
    /** The arguments of {@code systole}. */
    String command();

    String yaml();

    /** For {@code cibadmin --modify --allow-create} if the object is new, and else for {@code --replace}. */
    String xml();

    /** What an operator would type to undo it. */
    String undo();

    /** A new or changed primitive. An empty value means that the parameter is left out. */
    record Resource(String id, String agent, Map<String, String> parameters, Map<String, String> meta, String undo)
            implements MistakenChange {
        static final String NEW = "new";

        @Override
        public String command() {
            return "resource " + (id.equals(NEW) ? "create " + id + " " + agent : "update " + id) + words(parameters)
                    + (meta.isEmpty() ? "" : " meta" + words(meta));
        }

        @Override
        public String yaml() {
            return "resources:\n  - primitive: " + id + "\n    agent: " + agent + "\n    parameters: "
                    + mapping(parameters) + "\n    meta: " + mapping(meta)
                    + "\n    operations: [{name: monitor, interval: 10s}]\n";
        }

        @Override
        public String xml() {
            String[] parts = agent.split(":", -1);
            return "<primitive id='%s' class='%s' provider='%s' type='%s'>%s%s</primitive>"
                    .formatted(
                            id,
                            parts[0],
                            parts[1],
                            parts[2],
                            set("instance_attributes", id + "-instance_attributes", parameters),
                            set("meta_attributes", id + "-meta_attributes", meta));
        }
    }

    /** A cluster option. */
    record Option(String name, String value) implements MistakenChange {
        @Override
        public String command() {
            return "property set " + name + "=" + value;
        }

        @Override
        public String yaml() {
            return "properties: " + mapping(Map.of(name, value)) + "\n";
        }

        @Override
        public String xml() {
            return set("cluster_property_set", "cib-bootstrap-options", Map.of(name, value));
        }

        @Override
        public String undo() {
            return "systole property set " + name + "=";
        }
    }

    /** A preference of a resource for a node. */
    record Location(String resource, String node) implements MistakenChange {
        private String id() {
            return "location-" + resource + "-" + node;
        }

        @Override
        public String command() {
            return "constraint location " + resource + " prefers " + node + "=1";
        }

        @Override
        public String yaml() {
            return "constraints: [{location: %s, rsc: %s, node: %s, score: 1}]\n".formatted(id(), resource, node);
        }

        @Override
        public String xml() {
            return "<rsc_location id='%s' rsc='%s' node='%s' score='1'/>".formatted(id(), resource, node);
        }

        @Override
        public String undo() {
            return "systole constraint delete " + id();
        }
    }

    /** An alert with a notifier of this type. */
    record Alert(String type) implements MistakenChange {
        @Override
        public String command() {
            return "alert create mail " + type;
        }

        @Override
        public String yaml() {
            return "alerts: [{alert: mail, path: " + type + "}]\n";
        }

        @Override
        public String xml() {
            return "<alert id='mail' path='" + type + "'/>";
        }

        @Override
        public String undo() {
            return "systole alert delete mail";
        }
    }

    private static String words(Map<String, String> values) {
        return values.entrySet().stream().map(entry -> " " + entry).collect(Collectors.joining());
    }

    private static String mapping(Map<String, String> values) {
        return values.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry -> entry.getKey() + ": " + Json.HTML_SAFE.write(entry.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String set(String element, String id, Map<String, String> values) {
        return values.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry ->
                        "<nvpair id='%s-%s' name='%2$s' value='%s'/>".formatted(id, entry.getKey(), entry.getValue()))
                .collect(Collectors.joining("", "<" + element + " id='" + id + "'>", "</" + element + ">"));
    }
}
