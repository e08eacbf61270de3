package org.systole.simulator.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Xml;
import org.systole.simulator.check.ObservedFacts;
import org.systole.simulator.check.Resource;
import org.systole.simulator.cluster.Setup;

/** The agents, faults and edits that only real nodes have. */
final class RealEvents {
    /** The network of the example. A test bed replaces it with its own. */
    private static final String NETWORK = "192.168.77.";

    private static final String DRAWN = "[rn]\\d.*";
    private static final Map<String, String> CORRECTED =
            Map.of("cidr_netmask", "24", "fstype", "tmpfs", "create_storage", "no");

    private RealEvents() {}

    /** The agent and the parameters of a drawn primitive such as {@code r1b}. They depend only on the arguments. */
    static String agent(Setup setup, String id, boolean cloned) {
        int slot = (id.startsWith("n") ? 20 : 0) + 4 * (id.charAt(1) - '0') + (id.length() > 2 ? id.charAt(2) % 4 : 0);
        if (setup.has("containers") && Math.floorMod(setup.seed() + slot, 2) == 0) {
            // The duration identifies the container's process.
            return "ocf:heartbeat:podman image=localhost/bare:1 'run_cmd=/bin/busybox sleep " + (100 + slot) + "d'";
        }
        return switch (cloned ? 0 : Math.floorMod(setup.seed() + slot, 3)) {
            case 0 -> "systemd:daemon@" + id;
            case 1 -> "ocf:heartbeat:IPaddr2 ip=" + NETWORK + (120 + slot) + " cidr_netmask=24 nic=eth0";
            default -> "ocf:heartbeat:Filesystem device=tmpfs fstype=tmpfs directory=/run/mount-" + id;
        };
    }

    /** A story uses some kinds of each family. */
    static List<List<EventKind>> faults() {
        return List.of(
                Stream.concat(FaultEvents.ofNodes().stream(), ofNodes().stream())
                        .toList(),
                ofNetworksAndDisks(),
                ofServices());
    }

    private static List<EventKind> ofNodes() {
        return List.of(
                EventKind.of(moment -> "no-threads " + moment.victim() + " " + moment.dice.between(3300, 12_000)),
                EventKind.of(moment -> "thread-death " + moment.victim()),
                EventKind.of(moment -> "restore " + moment.victim() + " " + moment.dice.between(300, 9000)),
                EventKind.of(moment -> "disk-hang " + voter(moment)),
                withVoters(3, moment -> "large-packet-loss " + moment.victim()),
                EventKind.of(RealEvents::cutMajority));
    }

    private static String cutMajority(Moment moment) {
        List<NodeId> voters = new ArrayList<>(moment.cluster.setup().founders());
        for (int spared = (voters.size() - 1) / 2; spared > 0; spared--) {
            voters.remove(moment.dice.pick(voters));
        }
        return "power-cut " + voters.stream().map(NodeId::value).collect(Collectors.joining(" "));
    }

    private static List<EventKind> ofNetworksAndDisks() {
        return List.of(
                withVoters(
                                3,
                                moment -> moment.dice.oneOf("link ", "one-way-link ", "flapping-link ", "bridge ")
                                        + andAVoter(moment, moment.victim()))
                        .times(4),
                withVoters(4, moment -> "ring " + moment.node()),
                EventKind.of(moment -> "degraded-network " + andAVoter(moment, moment.victim())),
                EventKind.of(moment -> "packet-loss " + moment.node()).times(2),
                EventKind.of(moment -> "large-changes " + moment.node()),
                EventKind.of(moment -> "full-disk " + andAVoter(moment, voter(moment))),
                EventKind.of(moment -> "disk-stall " + voter(moment) + " 5000"),
                EventKind.of(moment -> "set-clock " + moment.victim() + " " + moment.dice.oneOf("", "-")
                        + moment.dice.oneOf("20", "3600", "172800")));
    }

    private static EventKind withVoters(int least, Function<Moment, String> draw) {
        return EventKind.ifPossible(moment -> Optional.of(moment)
                .filter(any -> moment.cluster.setup().founders().size() >= least)
                .map(draw));
    }

    private static NodeId voter(Moment moment) {
        return moment.node(moment.cluster.setup().founders()::contains).orElseThrow();
    }

    private static String andAVoter(Moment moment, NodeId node) {
        List<NodeId> others = new ArrayList<>(moment.cluster.setup().founders());
        others.remove(node);
        return node + " " + moment.dice.pick(others);
    }

    private static List<EventKind> ofServices() {
        return List.of(
                EventKind.ifPossible(moment -> moment.running().map(instance -> "crash " + instance + " 1"))
                        .times(5),
                onInstance("server\\d_daemon", true, (moment, instance) -> "hang " + instance),
                onInstance("server\\d_daemon", false, (moment, instance) -> "remove-program " + instance)
                        .times(2),
                onInstance("flag", true, (moment, instance) -> "escape-sequence " + instance),
                onInstance("flag", false, (moment, instance) -> "missing-agent " + instance),
                EventKind.of(moment -> "update-plug-in").times(2));
    }

    /** @param running false for a node that stands by for the resource */
    private static EventKind onInstance(String ids, boolean running, BiFunction<Moment, Moment.Instance, String> draw) {
        return EventKind.ifPossible(moment -> moment.resource(
                        resource -> resource.id().matches(ids))
                .flatMap(id -> moment.node(node -> moment.cluster.machine(node).runs(id) == running)
                        .map(node -> draw.apply(moment, new Moment.Instance(node, id)))));
    }

    /** The example's servers keep their members and places, so that the client can judge them. */
    static List<EventKind> edits() {
        List<EventKind> kinds = new ArrayList<>(ResourceEvents.placements());
        kinds.addAll(List.of(
                onPrimitive(any -> true, RealEvents::changeValue).times(3),
                onPrimitive(RealEvents::isDrawn, RealEvents::changePlace).times(2),
                onPrimitive(any -> true, RealEvents::mistypeOrCorrect).times(2).inSequence(),
                onPrimitive(resource -> resource.agent().contains(":IPaddr"), RealEvents::changeType),
                onPrimitive(RealEvents::isDrawn, RealEvents::rename),
                onPrimitive(RealEvents::isDrawn, RealEvents::regroup),
                EventKind.ifPossible(RealEvents::createOrDelete).times(3).inSequence()));
        return kinds;
    }

    private static EventKind onPrimitive(
            Predicate<Resource> wanted, BiFunction<Moment, Resource, Optional<String>> line) {
        return EventKind.ifPossible(moment -> moment.resource(wanted.and(Resource::isPrimitive))
                .flatMap(moment.configured::resource)
                .flatMap(resource -> line.apply(moment, resource))
                .map(moment::change));
    }

    private static boolean isDrawn(Resource resource) {
        return resource.id().matches(DRAWN);
    }

    private static Map<String, String> parameters(Resource resource) {
        return Resource.pairs(resource.element(), "instance_attributes");
    }

    private static Optional<String> update(Resource resource, String value) {
        return Optional.of("systole resource update " + resource.id() + " " + value);
    }

    /** Only values that the kernel shows. */
    private static Optional<String> changeValue(Moment moment, Resource resource) {
        int number = moment.dice.between(1, 9);
        return switch (resource.element().attribute("type", "")) {
            case "PVFS2" -> update(resource, "pidfile=/run/" + resource.id() + "." + number + ".pid");
            case "Filesystem" -> update(resource, "options=" + moment.dice.oneOf("noatime", "nodev", "nosuid"));
            case "IPaddr", "IPaddr2" ->
                update(resource, moment.dice.oneOf("iflabel=l" + number, "cidr_netmask=24", "cidr_netmask=32"));
            default -> Optional.empty();
        };
    }

    /** Each primitive alternates between two addresses or directories of its own. */
    private static Optional<String> changePlace(Moment moment, Resource resource) {
        Map<String, String> values = parameters(resource);
        if (values.containsKey("ip")) {
            int host = Integer.parseInt(values.get("ip").substring(NETWORK.length()));
            return update(resource, "ip=" + NETWORK + (host < 160 ? host + 40 : host - 40));
        }
        return Optional.ofNullable(values.get("directory"))
                .map(old -> old.endsWith("_") ? old.replace("_", "") : old + "_")
                .flatMap(directory -> update(resource, "directory=" + directory));
    }

    private static Optional<String> mistypeOrCorrect(Moment moment, Resource resource) {
        String name = switch (resource.element().attribute("type", "")) {
            case "PVFS2" -> "create_storage";
            case "Filesystem" -> isDrawn(resource) ? "fstype" : "";
            case "IPaddr", "IPaddr2" -> "cidr_netmask";
            default -> "";
        };
        return Optional.ofNullable(ObservedFacts.MISTYPED.get(name))
                .flatMap(wrong -> wrong.equals(parameters(resource).get(name))
                        ? update(resource, name + "=" + CORRECTED.get(name))
                        : update(resource, name + "=" + wrong + moment.dice.maybe(0.5, " --force")));
    }

    private static Optional<String> changeType(Moment moment, Resource address) {
        return Optional.of("cibadmin --modify --xml-text '<primitive id=\"%s\" type=\"%s\"/>'"
                .formatted(address.id(), address.agent().endsWith("2") ? "IPaddr" : "IPaddr2"));
    }

    /** The constraints on it make the command fail, which must change nothing. */
    private static Optional<String> rename(Moment moment, Resource resource) {
        if (!moment.cluster.setup().workers().isEmpty()) {
            return Optional.empty(); // the replacement would lack the workers' declarations
        }
        String resources = Xml.compact(moment.configured.xml().childOrEmpty("resources"));
        return Optional.of("cibadmin --replace --scope resources --xml-text '"
                + resources.strip().replace(" id=\"" + resource.id() + "\"", " id=\"" + resource.id() + "v\"")
                + "'");
    }

    /** Only a created resource joins a group. It has no dependencies, so no cycle arises. */
    private static Optional<String> regroup(Moment moment, Resource resource) {
        if (resource.top().element().name().equals("group")) {
            return Optional.of("systole group remove " + resource.top().id() + " " + resource.id());
        }
        return moment.resource(group -> group.element().name().equals("group"))
                .filter(any -> resource.id().startsWith("n"))
                .map(group -> "systole group add " + group + " " + resource.id());
    }

    /** What was deleted often comes back while it still stops. */
    private static Optional<String> createOrDelete(Moment moment) {
        String id = Stream.of("n1", "n2", "n3")
                .filter(moment::follows)
                .findFirst()
                .orElseGet(() -> "n" + moment.dice.between(1, 3));
        if (moment.resource(resource -> resource.id().startsWith(id)).isPresent()) {
            return moment.resource(RealEvents::isDrawn)
                    .map(old -> moment.change("systole resource delete " + old + moment.dice.maybe(0.7, " --force")));
        }
        return Optional.of(moment.change("systole resource create " + id + " "
                + agent(moment.cluster.setup(), id, false) + " op monitor interval=4s"));
    }
}
