package org.systole.core.console;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.systole.support.CommandLines;

/**
 * What an operator can order with one word, and the command line that does it: beans and pages offer the same, by the
 * same way.
 *
 * @param kind what it is about
 * @param object the resource or node; empty for the cluster
 * @param verb one of those of its kind
 * @param node for {@code move} where to, for {@code ban} and {@code fail} where; else empty
 */
public record Order(Kind kind, String object, String verb, String node) {
    /** What orders are about, with the verbs there are. */
    public enum Kind {
        CLUSTER("maintain", "resume", "drill", "checkFailover"),
        NODE("standby", "online", "drain", "fence", "reboot", "confirmDown", "maintain", "resume"),
        RESOURCE(
                "start",
                "stop",
                "move",
                "clear",
                "cleanup",
                "manage",
                "unmanage",
                "ban",
                "refresh",
                "fail",
                "restart",
                "failoverDrill",
                "fenceDrill");

        private final List<String> verbs;

        Kind(String... verbs) {
            this.verbs = List.of(verbs);
        }

        public List<String> verbs() {
            return verbs;
        }
    }

    public Order {
        Objects.requireNonNull(kind);
        Objects.requireNonNull(node);
        if (!kind.verbs().contains(verb)) {
            throw new IllegalArgumentException(
                    "'" + verb + "' is not a valid action here; valid actions: " + String.join(", ", kind.verbs()));
        }
        if (kind != Kind.CLUSTER && object.isBlank()) {
            throw new IllegalArgumentException("'" + verb + "' requires the name of an object");
        }
        if (verb.equals("move") && node.isBlank()) {
            throw new IllegalArgumentException("specify the node to move " + object + " to");
        }
        if (verb.matches("ban|fail") && node.isBlank()) {
            throw new IllegalArgumentException("specify the node for '" + verb + "' of " + object);
        }
        if (object.startsWith("-") || node.startsWith("-")) {
            throw new IllegalArgumentException(
                    "a name cannot start with '-'; " + object + node + " would be parsed as an option");
        }
    }

    /** For the cluster as a whole. */
    public static Order cluster(String verb) {
        return new Order(Kind.CLUSTER, "", verb, "");
    }

    /** For a node. */
    public static Order node(String name, String verb) {
        return new Order(Kind.NODE, name, verb, "");
    }

    /** For a resource; {@code to} is where it is moved. */
    public static Order resource(String id, String verb, String to) {
        return new Order(Kind.RESOURCE, id, verb, to);
    }

    /** The command line, the program first. */
    public List<String> words() {
        return switch (kind) {
            case CLUSTER -> ofCluster();
            case NODE -> ofNode();
            case RESOURCE -> ofResource();
        };
    }

    private List<String> ofCluster() {
        return switch (verb) {
            case "drill" -> List.of("systole", "fencing", "drill");
            case "checkFailover" -> List.of("systole", "failover", "check");
            default -> List.of("systole", "maintenance", maintenance());
        };
    }

    private String maintenance() {
        return verb.equals("maintain") ? "on" : "off";
    }

    private List<String> ofNode() {
        return switch (verb) {
            case "fence" -> List.of("systole", "fence", "off", object, "--no-wait");
            case "reboot" -> List.of("systole", "fence", "reboot", object, "--no-wait");
            case "confirmDown" -> List.of("systole", "fence", "confirm", object, "--is-off");
            case "maintain", "resume" -> List.of("systole", "maintenance", maintenance(), "node=" + object);
            default -> List.of("systole", verb, object);
        };
    }

    private List<String> ofResource() {
        return switch (verb) {
            case "start" -> List.of("systole", "resource", "enable", object);
            case "stop" -> List.of("systole", "resource", "disable", object);
            case "move" -> List.of("systole", "move", object, node);
            case "failoverDrill" -> List.of("systole", "drill", object);
            case "fenceDrill" -> List.of("systole", "drill", object, "--fence");
            case "ban", "fail" -> List.of("systole", "resource", verb, object, node);
            default -> List.of("systole", "resource", verb, object);
        };
    }

    /**
     * The command line of an MBean operation. Those that start or manage a resource write an explicit value, which
     * also overrides that of its group; programs may depend on that.
     */
    public List<String> mbeanArguments() {
        return switch (verb) {
            case "start" -> option("target-role", "Started");
            case "stop" -> option("target-role", "Stopped");
            case "manage" -> option("is-managed", "true");
            case "unmanage" -> option("is-managed", "false");
            case "failoverDrill", "fenceDrill" ->
                Stream.concat(words().stream(), Stream.of("--yes")).toList();
            default -> words();
        };
    }

    private List<String> option(String name, String value) {
        return List.of(
                "crm_resource", "--resource", object, "--meta", "--set-parameter", name, "--parameter-value", value);
    }

    /** The command line as it can be typed into a shell. */
    public String line() {
        return line(words());
    }

    /** Any command line as it can be typed into a shell. */
    public static String line(List<String> words) {
        return CommandLines.join(words);
    }
}
