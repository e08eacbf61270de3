package org.systole.cli;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Builds a scheduler input in the form in which Pacemaker 2.1 saves it. Its fence device has a password. */
final class SavedCluster {
    static final String SECRET = "tiger-4711";
    static final String ONLINE = "in_ccm='true' crmd='online' join='member' expected='member'";
    static final String LOST = "in_ccm='false' crmd='offline' join='down' expected='member'";
    static final String DOWN = "in_ccm='false' crmd='offline' join='down' expected='down'";

    private final Map<String, String> nodes = new TreeMap<>();
    private final Map<String, String> histories = new TreeMap<>();
    private final Map<String, String> options = new LinkedHashMap<>();
    private final StringBuilder resources = new StringBuilder();
    private final StringBuilder constraints = new StringBuilder();
    private boolean quorum = true;
    private long time = 1_700_000_000;
    private int updates;

    SavedCluster(int size) {
        for (int number = 1; number <= size; number++) {
            nodes.put("n" + number, ONLINE);
        }
    }

    SavedCluster node(String name, String state) {
        nodes.put(name, state);
        return this;
    }

    SavedCluster option(String name, String value) {
        options.put(name, value);
        return this;
    }

    SavedCluster withoutQuorum() {
        quorum = false;
        return this;
    }

    SavedCluster at(long seconds, int update) {
        time = seconds;
        updates = update;
        return this;
    }

    SavedCluster resource(String xml) {
        resources.append(xml);
        return this;
    }

    SavedCluster constraint(String xml) {
        constraints.append(xml);
        return this;
    }

    SavedCluster running(String id, String node) {
        return lastOperation(id, node, "operation='start' call-id='5' rc-code='0' op-status='0'");
    }

    SavedCluster lastOperation(String id, String node, String result) {
        histories.merge(node, """
                <lrm_resource id='%1$s' class='ocf' provider='pacemaker' type='Dummy'>
                <lrm_rsc_op id='%1$s_last_0' %2$s interval='0' crm_feature_set='3.16.1' last-rc-change='1699999000'
                  transition-key='1:1:0:00000000-0000-0000-0000-000000000000'
                  transition-magic='0:0;1:1:0:00000000-0000-0000-0000-000000000000'
                  op-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' exit-reason='%3$s'/></lrm_resource>
                """.formatted(id, result, SECRET), String::concat);
        return resource("<primitive id='" + id + "' class='ocf' provider='pacemaker' type='Dummy'/>");
    }

    String xml() {
        StringBuilder pairs = new StringBuilder();
        options.forEach(
                (name, value) -> pairs.append("<nvpair id='%1$s' name='%1$s' value='%2$s'/>".formatted(name, value)));
        StringBuilder members = new StringBuilder();
        StringBuilder status = new StringBuilder();
        nodes.forEach((name, state) -> {
            members.append("<node id='%s' uname='%s'/>".formatted(name.substring(1), name));
            status.append(
                    "<node_state id='%1$s' uname='%2$s' %3$s><lrm id='%1$s'><lrm_resources>%4$s</lrm_resources></lrm></node_state>"
                            .formatted(name.substring(1), name, state, histories.getOrDefault(name, "")));
        });
        return """
                <cib crm_feature_set='3.16.1' validate-with='pacemaker-3.9' admin_epoch='0' epoch='5' num_updates='%d'
                     have-quorum='%d' dc-uuid='1' execution-date='%d'><configuration>
                <crm_config><cluster_property_set id='options'>%s</cluster_property_set></crm_config>
                <nodes>%s</nodes><resources>
                <primitive id='pdu' class='stonith' type='fence_dummy'>
                  <instance_attributes id='login'><nvpair id='pw' name='password' value='%s'/></instance_attributes>
                  <meta_attributes id='meta'><nvpair id='role' name='target-role' value='Stopped'/></meta_attributes>
                </primitive>%s</resources><constraints>%s</constraints></configuration><status>%s</status></cib>
                """.formatted(updates, quorum ? 1 : 0, time, pairs, members, SECRET, resources, constraints, status);
    }
}
