package org.systole.cib.verify;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.EvaluationTime;
import org.systole.cib.view.Node;
import org.systole.cib.view.Primitive;
import org.systole.cib.view.Resource;
import org.systole.cib.view.RuleContext;

/**
 * Reports in advance what the built-in file system and address agents would refuse to start. No message names a line or
 * another resource's position, so that a finding in a stored configuration stays the same when other parts change.
 */
final class BuiltInAgentRule implements Rule {
    /** The tests of the two agents check that these lists have all their parameters. */
    private static final List<String> MOUNT = List.of(
            "device",
            "directory",
            "fstype",
            "options",
            "run_fsck",
            "fast_stop",
            "force_unmount",
            "san_paths",
            "force_clones",
            "check_read_only",
            "term_signals",
            "kill_signals",
            "signal_delay",
            "statusfile_prefix",
            "fsname",
            "conf_dir");

    private static final List<String> ADDRESS = List.of(
            "ip",
            "cidr_netmask",
            "netmask",
            "nic",
            "broadcast",
            "iflabel",
            "arp_count",
            "arp_interval",
            "arp_bg",
            "nodad",
            "noprefixroute",
            "preferred_source",
            "preferred_lft",
            "run_arping",
            "arp_sender",
            "send_arp_opts",
            "mac",
            "clusterip_hash",
            "arp_count_refresh",
            "lvs_support",
            "lvs_ipv6_addrlabel",
            "lvs_ipv6_addrlabel_value",
            "unique_clone_address",
            "flush_routes",
            "check_link_status",
            "proto",
            "network_namespace");

    private static final Map<String, List<String>> PARAMETERS = Map.of(
            "ocf:heartbeat:Filesystem", MOUNT.subList(0, MOUNT.indexOf("fsname")),
            "ocf:external:Filesystem", MOUNT.subList(0, MOUNT.indexOf("fsname")),
            "ocf:external:Filesystem-qla-monitor", MOUNT,
            "ocf:heartbeat:IPaddr", ADDRESS,
            "ocf:heartbeat:IPaddr2", ADDRESS);

    /**
     * A primitive with the parameters that it has on one node.
     *
     * @param top the resource of the top level that contains it, or itself
     */
    record Use(Primitive primitive, Resource top, Occurrence at, SortedMap<String, String> parameters) {
        String value(String name) {
            return parameters.getOrDefault(name, "").strip();
        }

        List<String> mountOptions() {
            return List.of(value("options").split(",", -1));
        }

        boolean isMount() {
            return primitive.type().startsWith("Filesystem");
        }
    }

    @Override
    public void check(Document document, Report report) {
        if (document.all("primitive").noneMatch(p -> PARAMETERS.containsKey(document.agent(p)))) {
            return;
        }
        view(document).ifPresent(configuration -> {
            List<Use> uses = uses(document, configuration);
            for (Use use : uses) {
                unknownParameters(use, report);
                CloneCheck.check(use, report);
            }
            SubvolumeCheck.check(uses, configuration, report);
        });
    }

    private static Optional<Configuration> view(Document document) {
        try {
            return Optional.of(Configuration.of(document.cib().element(), document.time()));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // such as a missing id, which the rules of structure report
        }
    }

    private static List<Use> uses(Document document, Configuration configuration) {
        List<Use> uses = new ArrayList<>();
        for (Resource top : configuration.resources()) {
            for (Primitive primitive : top.primitives().toList()) {
                Occurrence at = document.resources().get(primitive.id().value());
                if (at != null && PARAMETERS.containsKey(primitive.agent())) {
                    variants(primitive, configuration, document.time())
                            .forEach(values -> uses.add(new Use(primitive, top, at, values)));
                }
            }
        }
        return uses;
    }

    private static List<SortedMap<String, String>> variants(
            Primitive primitive, Configuration configuration, EvaluationTime time) {
        if (!primitive.parametersVary() || configuration.nodes().isEmpty()) {
            return List.of(primitive.parameters());
        }
        return configuration.nodes().stream()
                .map(node -> primitive.parameters(context(node, time)))
                .distinct()
                .toList();
    }

    private static RuleContext context(Node node, EvaluationTime time) {
        SortedMap<String, String> attributes = new TreeMap<>(node.attributes());
        attributes.put("#uname", node.id().value());
        attributes.put("#id", node.uuid());
        attributes.put("#kind", "cluster");
        return RuleContext.at(time.instant(), time.zone()).onNode(attributes);
    }

    /** Only a warning, because the nodes may be set up to use the script. */
    private static void unknownParameters(Use use, Report report) {
        String agent = use.primitive().agent();
        use.parameters().keySet().stream()
                .filter(name -> !PARAMETERS.get(agent).contains(name))
                .forEach(name -> report.warning(
                        "unsupported-parameter",
                        use.at(),
                        use.at().text() + " has the parameter " + name + ", with which the built-in agent " + agent
                                + " refuses to start",
                        "remove it, or use the OCF script by removing the agent from \"native\" in agent-ocf.conf"));
    }
}
