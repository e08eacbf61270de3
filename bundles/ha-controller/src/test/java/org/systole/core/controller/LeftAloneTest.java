package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Household.primitive;

import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.state.Entry;

/**
 * Remote nodes, guests and bundles are not touched, also where the hosts have their agents, which fail whatever they
 * are asked for. All else runs.
 */
class LeftAloneTest {
    private static final String SERVICE = primitive("a", "Y", "1");
    private static final String POWER = "<primitive id='power' class='stonith' type='z'/>";
    private static final String REMOTE = "<primitive id='far' class='ocf' provider='pacemaker' type='remote'/>";
    private static final String MACHINE = primitive("far", "Y", "3")
            .replace(
                    "</primitive>",
                    "<meta_attributes id='m'><nvpair id='g' name='remote-node' value='guest'/></meta_attributes>"
                            + "</primitive>");
    private static final String BUNDLE = "<bundle id='far'><podman image='x' replicas='2'/></bundle>";

    private static final String FILLED =
            "<bundle id='far'><podman image='x' promoted-max='1'/><network ip-range-start='10.0.0.5'/>"
                    + "<primitive id='inside' class='ocf' provider='x' type='Y'/></bundle>";

    private final Household household = new Household("<crm_config/><nodes/><resources>" + SERVICE + POWER
            + "</resources><constraints><rsc_location id='l' rsc='a' node='node1' score='100'/></constraints>");

    private void configure(String resources) {
        Members.NODES.forEach(node -> {
            TreeSet<String> agents =
                    new TreeSet<>(household.members.known.state.node(node).agents());
            agents.add("ocf:pacemaker:remote");
            agents.add("ocf:heartbeat:podman");
            household.members.apply(new Entry.Agents(node, Members.life(node), agents, 100));
        });
        household.failing.add("monitor");
        household.failing.add("stop");
        household.story.clear();
        household.resources(SERVICE + POWER + resources).calm();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                REMOTE,
                "<group id='g'>" + REMOTE + "</group>",
                "<clone id='c'>" + REMOTE + "</clone>",
                BUNDLE,
                FILLED
            })
    void nothingIsAskedOfThem(String resource) {
        configure(resource);

        assertThat(household.story).isEmpty();
        assertThat(household.planning.fences()).isEmpty();
        assertThat(household.planning.waiting()).isEmpty();
        assertThat(household.members.known.state.nodes().values())
                .allSatisfy(n -> assertThat(n.resources()).hasSize(2));
    }

    @Test
    void whatContainsAGuestRunsLikeAnyOther() {
        household.resources(SERVICE + POWER + MACHINE).calm();

        assertThat(household.running()).hasSize(3).anyMatch(r -> r.endsWith("ocf:x:Y {ip=3}"));
        assertThat(household.planning.current().orElseThrow().placement()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<rsc_order id='o' first='far' then='b'/>",
                "<rsc_order id='o' first='far' first-action='promote' then='b'/>",
                "<rsc_colocation id='o' rsc='b' with-rsc='far' score='INFINITY'/>",
                "<rsc_colocation id='o' rsc='b' with-rsc='far' with-rsc-role='Promoted' score='INFINITY'/>"
            })
    void whatNeedsThemWaitsAndSaysWhy(String constraint) {
        waits(REMOTE, constraint);
        waits(BUNDLE, constraint);
        waits(FILLED, constraint);
    }

    private void waits(String resource, String constraint) {
        household.section("<constraints>" + constraint + "</constraints>");
        household
                .resources(SERVICE + POWER + resource + primitive("b", "Y", "4"))
                .calm();

        assertThat(household.running()).as(resource).hasSize(2).noneMatch(r -> r.endsWith("{ip=4}"));
        assertThat(household.planning.current().orElseThrow().reasons())
                .filteredOn(r -> r.resource().value().equals("b"))
                .extracting(r -> r.sentence())
                .as(resource)
                .anyMatch(s -> s.contains("far"));
    }

    /** Whatever ran under that name is stopped as it was started. */
    @Test
    void aServiceThatBecomesOneStops() {
        household.resources(POWER + BUNDLE.replace("far", "a")).calm();

        assertThat(household.running()).hasSize(1).noneMatch(r -> r.contains("ocf:x:Y"));
    }
}
