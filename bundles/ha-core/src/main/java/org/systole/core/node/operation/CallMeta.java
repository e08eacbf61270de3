package org.systole.core.node.operation;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.CloneSet;

/**
 * What agents are told beside their parameters, under the names that OCF scripts know behind {@code
 * OCF_RESKEY_CRM_meta_}: the operation, between which nodes the resource migrates, of which clone it is a copy, and
 * what happens to the others
 * (Pacemaker Explained, Clones). The meta-attributes of the resource and of the operation are passed on too.
 */
public final class CallMeta {
    private static final Pattern VARIABLE_NAME = Pattern.compile("[A-Za-z0-9_.-]+");

    /** Agents decide by these whether they are cloned, promotable or migrating, so only the cluster sets them. */
    private static final Pattern RESERVED = Pattern.compile("clone(_max|_node_max)?|(promoted|master)(_node)?_max"
            + "|promotable|globally_unique|notify(_.*)?|migrate_(source|target)|" + Request.ONCE + "|"
            + Request.MOVED_FROM + "|" + Request.CARRIER_ON);

    private CallMeta() {}

    /** Whether the name can be part of an environment variable's. Any other could keep a script from being run. */
    static boolean isVariableName(String name) {
        return VARIABLE_NAME.matcher(name).matches();
    }

    public static Map<String, String> of(Configuration configuration, NodeId self, LocalOperations.Call call) {
        Map<String, String> meta = configured(configuration, call);
        meta.putAll(Map.of(
                "name", call.operation(),
                "interval", String.valueOf(call.intervalMillis()),
                "timeout", String.valueOf(call.timeout().toMillis()),
                "on_node", self.value()));
        configuration.nodes().stream()
                .filter(node -> node.id().equals(self))
                .forEach(node -> meta.put("on_node_uuid", node.uuid()));
        meta.putAll(call.meta());
        if (!call.peer().isEmpty()) {
            boolean sends = call.operation().equals("migrate_to");
            meta.put("migrate_source", sends ? self.value() : call.peer());
            meta.put("migrate_target", sends ? call.peer() : self.value());
        }
        clone(configuration, call.resource()).ifPresent(clone -> {
            meta.put("clone", number(call.resource()));
            meta.putAll(words(clone, configuration.nodes().size()));
            if (clone.notifies()) {
                meta.put(
                        "notify_all_uname",
                        configuration.nodes().stream()
                                .map(node -> node.id().value())
                                .collect(Collectors.joining(" ")));
            }
        });
        call.notice().ifPresent(notice -> {
            meta.putAll(notice.words());
            meta.put("notify_type", notice.when());
            meta.put("notify_operation", notice.about());
        });
        if (!meta.containsKey("promotable")) {
            // The instances of other clones have no role.
            meta.replaceAll((name, value) -> name.matches("notify_(unpromoted|slave)_.*") ? "" : value);
        }
        return meta;
    }

    /** The operation's meta-attributes override those of the resource. */
    private static Map<String, String> configured(Configuration configuration, LocalOperations.Call call) {
        Map<String, String> meta = new TreeMap<>();
        configuration.primitive(call.resource()).ifPresent(primitive -> addAll(meta, primitive.meta()));
        call.settings(configuration).ifPresent(operation -> {
            addAll(meta, operation.meta());
            meta.computeIfPresent(
                    "start_delay",
                    (name, text) -> String.valueOf(operation.startDelay().toMillis()));
        });
        return meta;
    }

    private static void addAll(Map<String, String> meta, Map<String, String> attributes) {
        attributes.forEach((name, value) -> {
            String variable = name.replace('-', '_');
            if (isVariableName(variable) && !RESERVED.matcher(variable).matches()) {
                meta.put(variable, value);
            }
        });
    }

    private static Optional<CloneSet> clone(Configuration configuration, ResourceId copy) {
        return configuration
                .resource(copy)
                .flatMap(r -> r instanceof CloneSet clone
                        ? Optional.of(clone)
                        : r.parent().flatMap(parent -> clone(configuration, parent)));
    }

    /** Copies that are all the same have no number of their own: there is one at most on a node. */
    private static String number(ResourceId copy) {
        String id = copy.value();
        return id.matches(".*:[0-9]+") ? id.substring(id.lastIndexOf(':') + 1) : "0";
    }

    private static Map<String, String> words(CloneSet clone, int nodes) {
        Map<String, String> words = new TreeMap<>(Map.of(
                "clone_max", String.valueOf(clone.max(nodes)),
                "clone_node_max", String.valueOf(clone.perNode()),
                "globally_unique", String.valueOf(clone.unique()),
                "interleave", String.valueOf(clone.interleave()),
                "ordered", String.valueOf(clone.ordered()),
                "notify", String.valueOf(clone.notifies())));
        if (clone.promotable()) {
            words.put("promotable", "true");
            for (String age : new String[] {"promoted", "master"}) { // today's name, and the one older scripts know
                words.put(age + "_max", String.valueOf(clone.promotedMax()));
                words.put(age + "_node_max", String.valueOf(clone.promotedPerNode()));
            }
        }
        return words;
    }
}
