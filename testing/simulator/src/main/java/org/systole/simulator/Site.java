package org.systole.simulator;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.load.TwoNodeDefault;
import org.systole.simulator.Options.Supply;

/**
 * The cluster of an availability simulation. Each seed selects a subset of the features, because most faults need two
 * ordinary settings together.
 */
record Site(long seed, int nodes, Supply supply, String quorumPolicy, String onFail, Set<Feature> features) {
    static final List<String> GROUP = List.of("address", "daemon");
    static final String NEIGHBOR = "neighbor";
    static final NodeId WITNESS = new NodeId("node3");

    /** The node that {@code pcmk_delay_base} protects. Its name sorts last, so that the name cannot decide. */
    static final NodeId PROTECTED = new NodeId("node2");

    enum Feature {
        WITNESS,
        TIE_BREAKER,
        LAST_MAN_STANDING,
        WATCHDOG,
        SLOW_DEVICE,
        DEVICE_DELAY,
        PRIORITY_DELAY,
        THRESHOLD,
        PROMOTABLE
    }

    static Site of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int nodes = pick(random, List.of(1, 2, 2, 2, 2, 3, 3, 3, 4, 5));
        Set<Feature> features = EnumSet.allOf(Feature.class);
        features.removeIf(feature -> random.nextInt(3) > 0);
        Supply supply = pick(
                random, List.of(Supply.ONE, Supply.LEVELS, Supply.TWO_FEEDS, nodes > 2 ? Supply.WATCHDOG : Supply.ONE));
        if (nodes != 3) {
            features.remove(Feature.WITNESS);
        }
        if (supply == Supply.WATCHDOG) {
            features.add(Feature.WATCHDOG);
        }
        if (features.contains(Feature.SLOW_DEVICE)) {
            features.add(Feature.DEVICE_DELAY); // as the manual requires
        }
        String policy = pick(random, List.of("stop", "stop", "freeze", "demote", "suicide"));
        return new Site(
                seed, nodes, supply, policy, pick(random, List.of("restart", "restart", "fence", "standby")), features);
    }

    /** The same with workers: the group runs on node4 or node5, and {@link #NEIGHBOR} on node6 or node7. */
    Site withWorkers() {
        Set<Feature> kept = EnumSet.copyOf(features);
        kept.remove(Feature.WITNESS);
        return new Site(
                seed, WorkerLayout.NODES, supply == Supply.WATCHDOG ? Supply.ONE : supply, quorumPolicy, onFail, kept);
    }

    /** The same with six more pairs of workers, each with a service, and with a clone that all services need. */
    Site withChassis() {
        Site few = withWorkers();
        return new Site(seed, WorkerLayout.NODES_WITH_CHASSIS, few.supply, quorumPolicy, onFail, few.features);
    }

    boolean hasChassis() {
        return nodes == WorkerLayout.NODES_WITH_CHASSIS;
    }

    boolean hasWorkers() {
        return nodes == WorkerLayout.NODES || hasChassis();
    }

    boolean mayRunGroup(NodeId node) {
        return hasWorkers() ? node.value().matches("node[45]") : !isWitness(node);
    }

    private static <T> T pick(SplittableRandom random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    boolean has(Feature feature) {
        return features.contains(feature);
    }

    boolean isWitness(NodeId node) {
        return has(Feature.WITNESS) && node.equals(WITNESS);
    }

    /** The time from a command to the power cut. */
    long switchMillis() {
        return has(Feature.SLOW_DEVICE) ? 12_000 : 200;
    }

    int graceSeconds() {
        return seed % 2 == 0 ? 30 : 0;
    }

    /** Two nodes with a slow device and no delay can switch each other off. */
    boolean needsDelayOf(NodeId node) {
        return has(Feature.SLOW_DEVICE) && node.equals(PROTECTED);
    }

    long delaySeconds(NodeId target) {
        return has(Feature.DEVICE_DELAY) && target.equals(PROTECTED) ? 20 : 0;
    }

    /** The habit only provides a spare machine. */
    Options options() {
        return new Options(seed, nodes, 0, 0, 0, Set.of(), quorumPolicy, supply, Set.of(Options.Habit.NODES), Set.of());
    }

    Element cib() {
        String options = pair("o", "no-quorum-policy", quorumPolicy)
                + pair("o", "no-quorum-grace", graceSeconds())
                + pair("o", "maintenance-mode", false)
                + pair("o", "failure-retry", true)
                + pair("o", "auto-tie-breaker", has(Feature.TIE_BREAKER))
                + pair("o", "last-man-standing", has(Feature.LAST_MAN_STANDING))
                + pair("o", "priority-fencing-delay", has(Feature.PRIORITY_DELAY) ? 15 : 0)
                + Configurations.watchdogTimeout(has(Feature.WATCHDOG));
        String defaults = pair("d", "resource-stickiness", 200)
                + pair("d", "priority", 1)
                + (has(Feature.THRESHOLD) ? pair("d", "migration-threshold", 1) : "");
        String promotion = "<rsc_location id='primary' rsc='p'><rule id='r' role='Promoted' score='10'>"
                + "<expression id='e' attribute='#uname' operation='defined'/></rule></rsc_location>";
        Element cib = Changes.xml(
                """
                <cib admin_epoch='0' epoch='1' num_updates='0' validate-with='pacemaker-3.9'><configuration>
                <crm_config><cluster_property_set id='options'>%s</cluster_property_set></crm_config>%s
                <resources>%s</resources><constraints>%s</constraints>
                <rsc_defaults><meta_attributes id='defaults'>%s</meta_attributes></rsc_defaults>%s
                </configuration><status/></cib>
                """,
                options,
                WorkerLayout.nodesSection(options()),
                resources(),
                (has(Feature.PROMOTABLE) ? promotion : "")
                        + (hasWorkers() ? WorkerLayout.pair("web", 4) + WorkerLayout.pair(NEIGHBOR, 6) : "")
                        + (hasChassis() ? WorkerLayout.chassisConstraints() : "")
                        + (hasWorkers() && has(Feature.PROMOTABLE) ? WorkerLayout.pair("p", 4) : ""),
                defaults,
                Configurations.topology(options()));
        return TwoNodeDefault.apply(cib, nodes);
    }

    private String resources() {
        StringBuilder xml = new StringBuilder("<group id='web'>");
        GROUP.forEach(id -> xml.append(service(id, "")));
        xml.append("</group>").append(hasWorkers() ? service(NEIGHBOR, "") : "");
        if (hasChassis()) {
            WorkerLayout.services().stream().skip(1).forEach(id -> xml.append(service(id, "")));
            xml.append(WorkerLayout.networkClone(service(WorkerLayout.NETWORK, "")));
        }
        if (has(Feature.PROMOTABLE)) {
            xml.append("<clone id='p'><meta_attributes id='p-m'>" + pair("p", "promotable", true)
                            + "</meta_attributes>")
                    .append(service(
                            Configurations.PROMOTED, "<op id='p-o' name='monitor' interval='3s' role='Promoted'/>"))
                    .append("</clone>");
        }
        for (String device : Configurations.devices(options())) {
            String delay = pair(device, "pcmk_delay_base", PROTECTED + ":" + delaySeconds(PROTECTED))
                    + pair(device, "pcmk_host_check", "none");
            xml.append(
                    "<primitive id='%1$s' class='stonith' type='simulated'><instance_attributes id='%1$s-i'>%2$s</instance_attributes></primitive>"
                            .formatted(device, delay));
        }
        return xml.toString();
    }

    String service(String id, String moreOperations) {
        return """
                <primitive id='%1$s' class='ocf' provider='simulated' type='Service'>
                <instance_attributes id='%1$s-i'>%2$s</instance_attributes><operations>
                <op id='%1$s-m' name='monitor' interval='4s' on-fail='%3$s'/>%4$s</operations></primitive>
                """
                .formatted(id, pair(id, Given.ADDRESS, id) + pair(id, Given.SIZE, 1), onFail, moreOperations);
    }

    static String pair(String owner, String name, Object value) {
        return "<nvpair id='%1$s-%2$s' name='%2$s' value='%3$s'/>".formatted(owner, name, value);
    }

    static Identity identity(String service) {
        return new Identity(Configurations.AGENTS.get(0), service);
    }
}
