package org.systole.cli.agent;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.cib.Xml;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.rule.RuleZone;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.SnapshotInput;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;

/** Compares a manual call of an agent with the resources that the cluster has active. */
public final class ActiveResources {
    /** For a machine without a running node. */
    public static final ActiveResources NONE = new ActiveResources(() -> Optional.of("<cib/>"));

    /** One equal value is the same disk or address, whatever the agent. */
    private static final List<String> EXCLUSIVE = List.of("device", "ip");

    /** One equal value is the same data or service, for one agent. */
    private static final List<String> IDENTIFYING = List.of(
            "config", "configfile", "datadir", "drbd_resource", "name", "pgdata", "pool", "vgname", "volgrpname");

    private final Supplier<Optional<String>> cib;

    /** Takes the node's CIB with its status, which is empty if the node refuses the query. */
    public ActiveResources(Supplier<Optional<String>> cib) {
        this.cib = cib;
    }

    /** Why starting this could run a resource twice; empty if it cannot. */
    Optional<String> conflict(String agent, List<Parameter> declared, Map<String, String> parameters) {
        Optional<Instances> instances = cib.get().flatMap(ActiveResources::instances);
        if (instances.isEmpty()) {
            return Optional.of("the local node does not report which resources are active");
        }
        return Stream.concat(instances.get().all(), instances.get().orphans().stream())
                .filter(instance ->
                        !instance.active().isEmpty() && isSame(instance.primitive(), agent, declared, parameters))
                .findFirst()
                .map(ActiveResources::describe);
    }

    private static Optional<Instances> instances(String cib) {
        try {
            RuleZone zone = RuleZone.of(ZoneId.systemDefault());
            return Optional.of(Instances.of(
                    ClusterSnapshot.of(new SnapshotInput(Xml.parse("the CIB", cib), true, Instant.now(), zone))));
        } catch (Xml.Malformed e) {
            return Optional.empty();
        }
    }

    private static String describe(Instance instance) {
        return "the cluster has this active as resource " + instance.name() + " on "
                + instance.active().stream().map(state -> state.node().value()).collect(Collectors.joining(", "))
                + "; stop that first: systole resource disable " + instance.top();
    }

    private static boolean isSame(Primitive active, String agent, List<Parameter> declared, Map<String, String> given) {
        Map<String, String> configured = active.definition().parameters();
        List<String> common =
                given.keySet().stream().filter(configured::containsKey).toList();
        List<String> equal = common.stream()
                .filter(name -> canonical(given.get(name)).equals(canonical(configured.get(name))))
                .toList();
        boolean hasSameParameters = common.isEmpty()
                ? areEqualWithDefaults(declared, configured, given)
                : equal.equals(common) || equal.stream().anyMatch(IDENTIFYING::contains);
        return equal.stream().anyMatch(EXCLUSIVE::contains)
                || (service(active.agent()).equals(service(agent)) && hasSameParameters);
    }

    /** Compares the agent's identifying parameters, or all if it has none. */
    private static boolean areEqualWithDefaults(
            List<Parameter> declared, Map<String, String> configured, Map<String, String> given) {
        List<Parameter> identifying = declared.stream()
                .filter(parameter -> IDENTIFYING.contains(parameter.name()))
                .toList();
        return (identifying.isEmpty() ? declared : identifying)
                .stream().allMatch(parameter -> value(parameter, configured).equals(value(parameter, given)));
    }

    private static String value(Parameter parameter, Map<String, String> values) {
        return canonical(values.getOrDefault(parameter.name(), parameter.defaultValue()));
    }

    /** A unit and an init script of one name are one service. */
    private static String service(String agent) {
        return agent.replaceFirst("^(lsb|service|systemd):(.*?)(\\.service)?$", "service:$2");
    }

    /** Gives the names of one disk, file or address the same spelling. */
    private static String canonical(String value) {
        String text = value.strip()
                .replaceFirst("^(LABEL=|-L\\s*)", "/dev/disk/by-label/")
                .replaceFirst("^(UUID=|-U\\s*)", "/dev/disk/by-uuid/")
                .replaceFirst("^PARTLABEL=", "/dev/disk/by-partlabel/")
                .replaceFirst("^PARTUUID=", "/dev/disk/by-partuuid/")
                .replaceFirst("^ID=", "/dev/disk/by-id/");
        if (!text.startsWith("/")) {
            return text.toLowerCase(Locale.ROOT).replaceFirst("^([0-9a-f]*[.:][0-9a-f.:]+)/[0-9.]+$", "$1");
        }
        try {
            return Path.of(text).toRealPath().toString();
        } catch (IOException | InvalidPathException e) {
            return text;
        }
    }
}
