package org.systole.cli;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A random CIB with nested meta attributes, several sets and rules, active resources, fail counts and tickets. */
final class GeneratedCib {
    static final List<String> NODES = List.of("node1", "node2", "node3");
    static final List<String> RESOURCES =
            List.of("web", "db", "grp", "m1", "m2", "cln", "copy", "outer", "inner", "i1");
    static final List<String> META = List.of(
            "target-role=Started",
            "target-role=Stopped",
            "is-managed=true",
            "is-managed=false",
            "priority=5",
            "priority=7");
    static final List<String> PARAMETERS = List.of("fake=a", "fake=b c", "state=/run/x", "state=/run/y");
    static final List<String> CAPACITIES = List.of("cpu=1", "cpu=4", "memory=512");
    static final List<String> ATTRIBUTES = List.of("rack=1", "rack=2", "site=east", "standby=on", "standby=off");
    static final List<String> OPTIONS = List.of(
            "maintenance-mode=true",
            "maintenance-mode=false",
            "batch-limit=3",
            "batch-limit=9",
            "no-quorum-policy=freeze");

    private final Random random;

    GeneratedCib(Random random) {
        this.random = random;
    }

    String xml() {
        StringBuilder nodes = new StringBuilder();
        StringBuilder status = new StringBuilder();
        for (int id = 1; id <= NODES.size(); id++) {
            nodes.append("<node id='%d' uname='node%d'>%s%s</node>"
                    .formatted(
                            id,
                            id,
                            sets("instance_attributes", "nodes-" + id, ATTRIBUTES),
                            sets("utilization", "nodes-" + id + "-utilization", CAPACITIES)));
            status.append(nodeState(id));
        }
        return "<cib  validate-with='pacemaker-3.9' admin_epoch='0' epoch='5' num_updates='0'"
                + " have-quorum='1' dc-uuid='1'><configuration><crm_config>"
                + sets("cluster_property_set", "cib-bootstrap-options", OPTIONS)
                + "</crm_config><nodes>" + nodes + "</nodes><resources>" + primitive("web") + primitive("db")
                + container("group", "grp", primitive("m1") + primitive("m2"))
                + container("clone", "cln", primitive("copy"))
                + container("clone", "outer", container("group", "inner", primitive("i1")))
                + "</resources><constraints><rsc_colocation id='near' rsc='web' with-rsc='db' score='100'/>"
                + "<rsc_ticket id='needs' rsc='db' ticket='east'/></constraints><rsc_defaults>"
                + sets("meta_attributes", "rsc_defaults-options", META)
                + "</rsc_defaults></configuration><status>" + status + "<tickets><ticket_state id='east' granted='"
                + random.nextBoolean() + "'/></tickets></status></cib>";
    }

    private String nodeState(int id) {
        String history = Stream.of("web", "m1", "m2", "copy")
                .filter(resource -> id == 1 || resource.equals("copy"))
                .map(resource -> """
    <lrm_resource id='%1$s' class='ocf' provider='pacemaker' type='Dummy'>
    <lrm_rsc_op id='%1$s_last_0' operation_key='%1$s_start_0' operation='start' call-id='5' rc-code='0'
     op-status='0' interval='0' transition-key='1:1:0:%2$s' transition-magic='0:0;1:1:0:%2$s'/>
    </lrm_resource>""".formatted(resource, new UUID(0, 0)))
                .collect(Collectors.joining());
        return "<node_state id='%d' uname='node%d' in_ccm='true' crmd='online' join='member' expected='member'>"
                        .formatted(id, id)
                + "<transient_attributes id='" + id + "'><instance_attributes id='status-" + id + "'>"
                + pairs(
                        "status-" + id,
                        List.of(
                                "standby=on",
                                "rack=9",
                                "fail-count-web#monitor_10000=2",
                                "fail-count-web#start_0=1",
                                "fail-count-db#start_0=INFINITY"))
                + "</instance_attributes></transient_attributes><lrm id='" + id + "'><lrm_resources>" + history
                + "</lrm_resources></lrm></node_state>";
    }

    private String container(String kind, String id, String members) {
        return "<" + kind + " id='" + id + "'>" + sets("meta_attributes", id + "-meta_attributes", META) + members
                + "</" + kind + ">";
    }

    private String primitive(String id) {
        return "<primitive id='" + id + "' class='ocf' provider='pacemaker' type='Dummy'>"
                + sets("meta_attributes", id + "-meta_attributes", META)
                + sets("instance_attributes", id + "-instance_attributes", PARAMETERS)
                + sets("utilization", id + "-utilization", CAPACITIES) + "</primitive>";
    }

    /** The set with the default id, another plain one, and one with a rule; each may be absent. */
    private String sets(String kind, String id, List<String> choices) {
        List<String> sets = new ArrayList<>();
        for (String suffix : List.of("", "-extra", "-timed")) {
            String rule =
                    "<rule id='%s-rule' score='0'><date_expression id='%s-date' operation='%s='2001-01-01'/></rule>"
                            .formatted(id, id, random.nextBoolean() ? "lt' end" : "gt' start");
            if (random.nextInt(10) < (suffix.isEmpty() ? 7 : 2)) {
                sets.add("<%s id='%s'>%s%s</%s>"
                        .formatted(
                                kind,
                                id + suffix,
                                suffix.equals("-timed") ? rule : "",
                                pairs(id + suffix, choices),
                                kind));
            }
        }
        Collections.shuffle(sets, random);
        return String.join("", sets);
    }

    private String pairs(String set, List<String> choices) {
        Map<String, String> pairs = new TreeMap<>();
        for (String choice : choices) {
            String[] parts = choice.split("=", 2);
            if (random.nextInt(3) == 0) {
                pairs.put(
                        parts[0],
                        "<nvpair id='%s-%s' name='%s' value='%s'/>"
                                .formatted(set, parts[0].replace('#', '.'), parts[0], parts[1]));
            }
        }
        return String.join("", pairs.values());
    }
}
