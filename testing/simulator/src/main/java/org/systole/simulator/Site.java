package org.systole.simulator;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.systole.cib.Element;
import org.systole.cib.load.TwoNodeDefault;
import org.systole.simulator.Options.Supply;

/** A cluster with a fixed configuration: two voters, or three with 16 workers in chassis. */
record Site(long seed, int nodes, Supply supply, String quorumPolicy, Set<Feature> features) {
    static final List<String> GROUP = List.of("address", "daemon");
    static final String NEIGHBOR = "neighbor";

    enum Feature {
        WATCHDOG,
        SLOW_DEVICE,
        PROMOTABLE
    }

    /** The group runs on node4 or node5, each other pair of workers has a service, and all services need a clone. */
    static Site withChassis(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Set<Feature> features = EnumSet.allOf(Feature.class);
        features.removeIf(feature -> random.nextInt(3) > 0);
        Supply supply = pick(random, List.of(Supply.ONE, Supply.LEVELS, Supply.TWO_FEEDS));
        String policy = pick(random, List.of("stop", "stop", "freeze", "demote", "suicide"));
        return new Site(seed, WorkerLayout.NODES_WITH_CHASSIS, supply, policy, features);
    }

    private boolean hasChassis() {
        return nodes == WorkerLayout.NODES_WITH_CHASSIS;
    }

    private static <T> T pick(SplittableRandom random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    boolean has(Feature feature) {
        return features.contains(feature);
    }

    /** The time from a command to the power cut. */
    long switchMillis() {
        return has(Feature.SLOW_DEVICE) ? 12_000 : 200;
    }

    Options options() {
        return new Options(seed, nodes, 0, 0, 0, Set.of(), quorumPolicy, supply, Set.of(), Set.of());
    }

    Element cib() {
        String options = pair("o", "no-quorum-policy", quorumPolicy)
                + pair("o", "no-quorum-grace", seed % 2 == 0 ? 30 : 0)
                + pair("o", "failure-retry", true)
                + Configurations.watchdogTimeout(has(Feature.WATCHDOG));
        String defaults = pair("d", "resource-stickiness", 200) + pair("d", "priority", 1);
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
                        + (hasChassis() ? WorkerLayout.chassisConstraints() : "")
                        + (hasChassis() && has(Feature.PROMOTABLE) ? WorkerLayout.pair("p", 4) : ""),
                defaults,
                Configurations.topology(options()));
        return TwoNodeDefault.apply(cib, nodes);
    }

    private String resources() {
        StringBuilder xml = new StringBuilder("<group id='web'>");
        GROUP.forEach(id -> xml.append(service(id, "")));
        xml.append("</group>");
        if (hasChassis()) {
            WorkerLayout.services().forEach(id -> xml.append(service(id, "")));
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
            xml.append("<primitive id='%1$s' class='stonith' type='simulated'><instance_attributes id='%1$s-i'>"
                            .formatted(device))
                    .append(pair(device, "pcmk_host_check", "none"))
                    .append("</instance_attributes></primitive>");
        }
        return xml.toString();
    }

    private static String service(String id, String moreOperations) {
        return """
                <primitive id='%1$s' class='ocf' provider='simulated' type='Service'>
                <instance_attributes id='%1$s-i'>%2$s</instance_attributes><operations>
                <op id='%1$s-m' name='monitor' interval='4s' on-fail='restart'/>%3$s</operations></primitive>
                """.formatted(id, pair(id, Given.ADDRESS, id) + pair(id, Given.SIZE, 1), moreOperations);
    }

    static String pair(String owner, String name, Object value) {
        return "<nvpair id='%1$s-%2$s' name='%2$s' value='%3$s'/>".formatted(owner, name, value);
    }

    static Identity identity(String service) {
        return new Identity(Configurations.AGENTS.get(0), service);
    }
}
