package org.systole.core.command.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.ExitCode;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;

class ResourceRestartTest {
    private final Element healthy = FakeCluster.document("/commands/healthy.xml");
    private final List<String> roles = new ArrayList<>();
    private FakeCluster cluster = FakeCluster.of(healthy);
    private final FakeTerminal terminal = new FakeTerminal();

    private ExitCode run(String... words) {
        Clock clock = Clock.systemUTC();
        Session.Surroundings surroundings =
                new Session.Surroundings(cluster, entry -> {}, PlanForecast.withScheduler(clock), clock);
        return new Commands(surroundings, (program, bug) -> {
                    throw bug;
                })
                .run(List.of(words), terminal);
    }

    private static String role(Element cib) {
        return cib.childOrEmpty("configuration")
                .descendants()
                .filter(e -> e.name().equals("nvpair"))
                .filter(e -> e.attribute("name", "").equals("target-role"))
                .map(e -> e.attribute("value", ""))
                .findFirst()
                .orElse("");
    }

    /** While server0 is to be stopped no node knows of it; afterwards it is as it was. */
    private Element obedient(Element cib) {
        roles.add(role(cib));
        Element status = healthy.childOrEmpty("status");
        return cib.replacing(role(cib).equals("Stopped") ? without(status) : status);
    }

    private static Element without(Element element) {
        return element.mapChildren(
                c -> c.name().equals("lrm_resource") && c.id().startsWith("server0") ? null : without(c));
    }

    @Test
    void stopsStartsAndLeavesTheConfigurationAsItWas() {
        cluster.then(this::obedient);

        assertThat(run("crm_resource", "--restart", "-r", "server0", "--timeout", "60"))
                .as(terminal.err())
                .isEqualTo(ExitCode.OK);

        assertThat(roles).containsExactly("Stopped", "");
        assertThat(terminal.out()).contains("server0 was restarted; it ran on node1 and is on node1.");
    }

    @Test
    void stopsAMemberThatHasARoleOfItsOwn() {
        run("crm_resource", "-r", "server0_fs", "-p", "target-role", "-v", "Started");
        cluster.then(cib -> cib.replacing(
                Xml.print(cib).contains("value=\"Started\"")
                        ? healthy.childOrEmpty("status")
                        : without(healthy.childOrEmpty("status"))));

        assertThat(run("crm_resource", "--restart", "-r", "server0", "--timeout", "5"))
                .isEqualTo(ExitCode.OK);

        assertThat(Xml.print(cluster.snapshot().cib()))
                .containsOnlyOnce("value=\"Started\"")
                .doesNotContain("Stopped");
    }

    @Test
    void putsTheRoleBackThatWasAskedFor() {
        run("crm_resource", "-r", "server0", "-p", "target-role", "-v", "Started");
        cluster.then(this::obedient);

        assertThat(run("crm_resource", "--restart", "-r", "server0", "--timeout", "60"))
                .isEqualTo(ExitCode.OK);

        assertThat(roles).containsExactly("Stopped", "Started");
    }

    @Test
    void leavesNothingStoppedWhereItDoesNotStopInTime() {
        assertThat(run("crm_resource", "--restart", "-r", "server0", "--timeout", "1"))
                .isEqualTo(ExitCode.TIMEOUT);

        assertThat(terminal.err()).contains("server0 was not stopped within the timeout", "systole why server0");
        assertThat(role(cluster.snapshot().cib())).isEmpty();
    }

    @Test
    void restartsAnUnclonedResourceOnlyIfItRunsOnTheGivenNode() {
        cluster.then(this::obedient);

        assertThat(run("crm_resource", "--restart", "-r", "server0", "-N", "node2"))
                .isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(terminal.err()).contains("'server0' is not running on node2");
        assertThat(run("crm_resource", "--restart", "-r", "server0", "-N", "node1"))
                .isEqualTo(ExitCode.OK);
        assertThat(roles).containsExactly("Stopped", "");
    }

    @Test
    void restartsACloneOnOneNodeAndKeepsOtherBans() {
        cloneServer0();
        run("crm_resource", "--ban", "-r", "servers", "-N", "node1", "--promoted", "--force");
        Element before = constraints(cluster.snapshot().cib());
        List<Element> seen = new ArrayList<>();
        cluster.then(cib -> {
            seen.add(constraints(cib));
            Element status = healthy.childOrEmpty("status");
            return cib.replacing(constraints(cib).equals(before) ? status : without(status));
        });

        assertThat(run("crm_resource", "--restart", "-r", "servers", "-N", "node1", "--timeout", "5"))
                .as(terminal.err())
                .isEqualTo(ExitCode.OK);

        assertThat(seen).hasSize(2).endsWith(before);
        assertThat(seen.get(0).children())
                .filteredOn(c -> !before.children().contains(c))
                .singleElement()
                .satisfies(ban -> assertThat(ban.attributes())
                        .containsEntry("rsc", "servers")
                        .containsEntry("node", "node1")
                        .containsEntry("score", "-INFINITY"));
        assertThat(Xml.print(before)).contains("cli-ban-servers-on-node1");
        assertThat(terminal.out()).contains("servers was restarted on node1");
    }

    @Test
    void leavesNoBanWhereAnInstanceDoesNotStopInTime() {
        cloneServer0();

        assertThat(run("crm_resource", "--restart", "-r", "servers", "-N", "node1", "--timeout", "1"))
                .isEqualTo(ExitCode.TIMEOUT);

        assertThat(constraints(cluster.snapshot().cib())).isEqualTo(constraints(healthy));
    }

    private void cloneServer0() {
        cluster = FakeCluster.of(cloned(healthy));
    }

    private static Element cloned(Element element) {
        return element.name().equals("group") && element.id().equals("server0")
                ? Element.of("clone", "id", "servers").and(element)
                : element.mapChildren(ResourceRestartTest::cloned);
    }

    private static Element constraints(Element cib) {
        return cib.childOrEmpty("configuration").childOrEmpty("constraints");
    }

    @Test
    void expiredConstraintsCanBeClearedAlone() {
        String rule = "<rsc_location id='%s' rsc='%s'><rule id='%s-r' score='-INFINITY'>"
                + "<date_expression id='%s-e' operation='lt' end='%s'/></rule></rsc_location>";
        for (String end : List.of("2020-01-01 00:00:00Z", "2999-01-01 00:00:00Z")) {
            String id = "cli-ban-server0-on-node" + end.charAt(1);
            String constraint = rule.formatted(id, "server0", id, id, end);
            assertThat(run("cibadmin", "-C", "-o", "constraints", "-X", constraint))
                    .isEqualTo(ExitCode.OK);
        }

        assertThat(run("crm_resource", "--clear", "--expired")).isEqualTo(ExitCode.OK);

        assertThat(cluster.snapshot().cib().toString())
                .contains("cli-ban-server0-on-node9")
                .doesNotContain("cli-ban-server0-on-node0");
        run("crm_resource", "--clear", "--expired", "-r", "server0");
        assertThat(terminal.err()).contains("No expired constraint from --move or --ban refers to server0");
        assertThat(run("crm_resource", "--clear")).isEqualTo(ExitCode.USAGE);
    }
}
