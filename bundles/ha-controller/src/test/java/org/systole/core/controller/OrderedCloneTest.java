package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;

/** Two successive plans can start the instances of an ordered clone in different orders. */
class OrderedCloneTest {
    private static final List<String> WORKERS = List.of("w1", "w2", "w3", "w4");
    private static final String CONSTRAINTS = """
            <constraints>
              <rsc_location id='l' rsc='nets'><rule id='r' score='100'>
                <expression id='e' attribute='#kind' operation='ne' value='cluster'/></rule></rsc_location>
              <rsc_order id='o' first='nets' then='apps'/>
              <rsc_colocation id='c' rsc='apps' with-rsc='nets' score='INFINITY'/>
              %s
            </constraints>
            """;
    private static final String GROUP_CONSTRAINTS = """
            <rsc_location id='%1$s-first' rsc='%1$s' node='%2$s' score='100' resource-discovery='exclusive'/>
            <rsc_location id='%1$s-second' rsc='%1$s' node='%3$s' score='0' resource-discovery='exclusive'/>
            <rsc_order id='%1$s-o' first='nets' then='%1$s'/>
            <rsc_colocation id='%1$s-c' rsc='%1$s' with-rsc='nets' score='INFINITY'/>
            """;

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aDependentStartsAfterTheInstanceOnItsNode(int primary) {
        StringBuilder resources = new StringBuilder(CoordinatedCluster.DEVICE)
                .append(clone("net", "ordered=true", "promotable=true", "clone-max=5", "clone-min=2"));
        WORKERS.forEach(name ->
                resources.append("<primitive id='" + name + "' class='ocf' provider='pacemaker' type='remote'/>"));
        for (String group : List.of("a", "b")) {
            resources.append("<group id='%s'>%s%s</group>"
                    .formatted(group, CoordinatedCluster.service(group + 1), CoordinatedCluster.service(group + 2)));
        }
        resources.append(clone("app", "interleave=true"));
        String constraints = CONSTRAINTS.formatted(
                GROUP_CONSTRAINTS.formatted("a", "w1", "w2") + GROUP_CONSTRAINTS.formatted("b", "w3", "w4"));
        CoordinatedCluster cluster = new CoordinatedCluster(
                        CoordinatedCluster.options() + "<resources>" + resources + "</resources>" + constraints)
                .settle();
        WORKERS.forEach(name -> cluster.joins(new NodeId(name)));
        for (int number = 1; number <= WORKERS.size(); number++) {
            cluster.attribute(new NodeId("w" + number), "master-net", number == primary ? "100" : "1" + number);
        }

        List<String> operations = cluster.runFor(10).operations;

        assertThat(operations)
                .filteredOn(operation -> operation.startsWith("start app"))
                .hasSize(5)
                .allSatisfy(start -> assertThat(operations).containsSubsequence(start.replace("app", "net"), start));
    }

    private static String clone(String id, String... options) {
        return "<clone id='" + id + "s'>"
                + CoordinatedCluster.set(id + "-meta", "", options).replace("cluster_property_set", "meta_attributes")
                + CoordinatedCluster.service(id) + "</clone>";
    }
}
