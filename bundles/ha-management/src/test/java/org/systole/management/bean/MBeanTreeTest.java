package org.systole.management.bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import javax.management.AttributeChangeNotification;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.Notification;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.core.console.ClusterView;
import org.systole.core.console.ClusterView.FencingView;
import org.systole.core.console.ClusterView.NodeView;
import org.systole.core.console.ClusterView.ResourceView;
import org.systole.core.console.Console;
import org.systole.management.event.ClusterWatch;
import org.systole.management.event.FakeConsole;

class MBeanTreeTest {
    private static final List<NodeView> NODES =
            List.of(FakeConsole.node("node1", "online"), FakeConsole.node("node2", "online"));
    private static final List<ResourceView> RESOURCES = List.of(
            FakeConsole.resource("server0", "group", "Started", "node1"),
            FakeConsole.resource("ip0", "primitive", "Started", "node1"),
            FakeConsole.resource("fencing", "clone", "Started", "node1", "node2"));

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final FakeConsole console = new FakeConsole().show(FakeConsole.view(NODES, RESOURCES));
    private final ClusterWatch watch = new ClusterWatch(console);
    private final MBeanTree tree = new MBeanTree(server, watch, console, new FakeInstruments());

    @BeforeEach
    void open() {
        tree.open();
    }

    @AfterEach
    void close() {
        watch.close();
        tree.close();
    }

    private static ObjectName name(String text) throws Exception {
        return new ObjectName("org.systole:" + text);
    }

    private Object get(String bean, String attribute) throws Exception {
        return server.getAttribute(name(bean), attribute);
    }

    private Object call(String bean, String operation, Object... arguments) throws Exception {
        String[] types =
                Arrays.stream(arguments).map(a -> String.class.getName()).toArray(String[]::new);
        return server.invoke(name(bean), operation, arguments, types);
    }

    private long ours() throws Exception {
        return server.queryNames(name("*"), null).size();
    }

    /** What a look at the changed cluster does to the tree, without waiting for the watch's pause. */
    private void show(ClusterView view) {
        console.show(view);
        watch.view();
    }

    @Test
    void aGroupThatIsActiveInPartDoesNotCountAsRunning() {
        ClusterView partial =
                FakeConsole.view(NODES, List.of(FakeConsole.resource("web", "group", "Partial", "node1")));

        assertThat(new ResourceBean("ip0", console::view, null).isRunning()).isTrue();
        assertThat(new ResourceBean("web", () -> partial, null).isRunning()).isFalse();
    }

    @Test
    void thereIsABeanForTheClusterAndForEachNodeAndResource() throws Exception {
        assertThat(server.queryNames(name("*"), null))
                .containsExactlyInAnyOrder(
                        name("type=Cluster"),
                        name("type=Membership"),
                        name("type=Quorum"),
                        name("type=Planner"),
                        name("type=Fencing"),
                        name("type=Config"),
                        name("type=Events"),
                        name("type=Networks"),
                        name("type=Operations"),
                        name("type=Devices"),
                        name("type=Clock"),
                        name("type=Plugins"),
                        name("type=Logging"),
                        name("type=Node,node=\"node1\""),
                        name("type=Node,node=\"node2\""),
                        name("type=Group,resource=\"server0\""),
                        name("type=Resource,resource=\"ip0\""),
                        name("type=Clone,resource=\"fencing\""));
    }

    @Test
    void attributesComeFromTheView() throws Exception {
        assertThat(get("type=Cluster", "Name")).isEqualTo("pvfs");
        assertThat(get("type=Cluster", "HealthStatus")).isEqualTo("OK");
        assertThat(get("type=Cluster", "HealthCode")).isEqualTo(0);
        assertThat(get("type=Cluster", "ProblemCount")).isEqualTo(0);
        assertThat(get("type=Cluster", "FailureCount")).isEqualTo(0);
        assertThat(get("type=Cluster", "OnlineNodes")).isEqualTo(2);
        assertThat(get("type=Quorum", "Quorate")).isEqualTo(true);
        assertThat(get("type=Quorum", "NeededVotes")).isEqualTo(2);
        assertThat(get("type=Quorum", "Margin")).isEqualTo(0);
        assertThat(get("type=Membership", "Present")).isEqualTo(new String[] {"node1", "node2"});
        assertThat(get("type=Node,node=\"node2\"", "State")).isEqualTo("online");
        assertThat(get("type=Node,node=\"node1\"", "Local")).isEqualTo(true);
        assertThat(get("type=Resource,resource=\"ip0\"", "Nodes")).isEqualTo(new String[] {"node1"});
        assertThat(get("type=Planner", "Idle")).isEqualTo(true);
    }

    @Test
    void recordsArriveAsOpenData() throws Exception {
        FencingView fenced = new FencingView("node2", "reboot", "strip", "node1", "confirmed", "lost", 10, 12);
        ClusterView view = FakeConsole.view(NODES, RESOURCES, List.of(fenced), true, "0.1.0");
        console.show(view);
        MBeanServer fresh = MBeanServerFactory.newMBeanServer();
        ClusterWatch other = new ClusterWatch(console);
        MBeanTree third = new MBeanTree(fresh, other, console, new FakeInstruments());
        third.open();
        CompositeData[] history = (CompositeData[]) fresh.getAttribute(name("type=Fencing"), "History");
        other.close();
        third.close();

        assertThat(history).singleElement().satisfies(f -> {
            assertThat(f.get("target")).isEqualTo("node2");
            assertThat(f.get("ended")).isEqualTo(12L);
        });
    }

    @Test
    void whatIsBelowTheServicesIsShown() throws Exception {
        assertThat(get("type=Networks", "Whole")).isEqualTo(false);
        assertThat(get("type=Operations", "Number")).isEqualTo(1);
        assertThat(get("type=Devices", "Doubtful")).isEqualTo(new String[] {"spare"});
        assertThat(get("type=Clock", "AheadSeconds")).isEqualTo(3L);
        CompositeData[] versions = (CompositeData[]) get("type=Config", "Versions");
        assertThat(versions[0].get("version")).isEqualTo("0.12");
    }

    /** Each change is a verb of its bean's dryRun, unless it repeats another operation or takes a command. */
    @Test
    void everyVerbCanBeTried() throws Exception {
        for (ObjectName bean : server.queryNames(name("*"), null)) {
            List<MBeanOperationInfo> operations =
                    List.of(server.getMBeanInfo(bean).getOperations());
            for (MBeanOperationInfo operation : operations) {
                if (operation.getImpact() == MBeanOperationInfo.ACTION
                        && !operation.getName().matches("run.*|execute|apply|.*(Cluster|Node|Resource)")) {
                    int words = operations.stream()
                            .filter(o -> o.getName().equals("dryRun"))
                            .findFirst()
                            .orElseThrow(() -> new AssertionError(bean + " has no dryRun"))
                            .getSignature()
                            .length;
                    Object[] arguments = words == 1
                            ? new Object[] {operation.getName()}
                            : new Object[] {operation.getName(), "node2"};
                    call(bean.getCanonicalName().replace("org.systole:", ""), "dryRun", arguments);
                    assertThat(console.calls().get(console.calls().size() - 1).words())
                            .as("%s of %s", operation.getName(), bean)
                            .endsWith("--dry-run");
                }
            }
        }
    }

    @Test
    void everyAttributeOfEveryBeanCanBeRead() throws Exception {
        for (ObjectName bean : server.queryNames(name("*"), null)) {
            MBeanInfo info = server.getMBeanInfo(bean);
            for (var attribute : info.getAttributes()) {
                server.getAttribute(bean, attribute.getName());
                assertThat(attribute.getDescription())
                        .as("description of %s of %s", attribute.getName(), bean)
                        .isNotBlank()
                        .isNotEqualTo(attribute.getName());
            }
            for (var operation : info.getOperations()) {
                assertThat(operation.getDescription()).isNotEqualTo(operation.getName());
                for (var parameter : operation.getSignature()) {
                    assertThat(parameter.getDescription()).isNotEqualTo(parameter.getName());
                }
            }
            assertThat(info.getDescription()).isNotBlank();
        }
    }

    @Test
    void aForecastStaysADryRunAfterTheEndOfTheOptions() throws Exception {
        call("type=Planner", "forecastCommand", "crm_ticket -t site -r -f --");

        assertThat(console.calls().get(0).words()).endsWith("--dry-run", "--");
    }

    @Test
    void operationsAreTheCommandsOfTheCommandLine() throws Exception {
        assertThat(call("type=Node,node=\"node2\"", "standby")).isEqualTo("done\n");
        call("type=Group,resource=\"server0\"", "stop");
        call("type=Group,resource=\"server0\"", "move", "node2");
        call("type=Group,resource=\"server0\"", "why");
        call("type=Fencing", "reboot", "node2");
        call("type=Fencing", "releaseBrake", "the array is back");
        call("type=Group,resource=\"server0\"", "dryRun", "move", "node2");

        assertThat(console.calls())
                .extracting(Console.Call::words)
                .containsExactly(
                        List.of("systole", "standby", "node2"),
                        List.of(
                                "crm_resource",
                                "--resource",
                                "server0",
                                "--meta",
                                "--set-parameter",
                                "target-role",
                                "--parameter-value",
                                "Stopped"),
                        List.of("systole", "move", "server0", "node2"),
                        List.of("systole", "why", "server0"),
                        List.of("systole", "fence", "reboot", "node2", "--no-wait"),
                        List.of("systole", "fence", "release", "--reason", "the array is back"),
                        List.of("systole", "move", "server0", "node2", "--dry-run"));
        assertThat(console.calls()).allSatisfy(c -> {
            assertThat(c.way()).isEqualTo("jmx");
            assertThat(c.user()).isEqualTo("local");
        });
    }

    @Test
    void aRefusalIsAJdkExceptionWithTheSentence() {
        console.answering(105, "", "systole: There is no node 'node9'.\n");

        assertThatThrownBy(() -> call("type=Node,node=\"node2\"", "standby"))
                .rootCause()
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("systole: There is no node 'node9'. [exit code 105]");
        assertThatThrownBy(() -> call("type=Node,node=\"node2\"", "dryRun", "explode"))
                .rootCause()
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("confirmDown");
    }

    @Test
    void beansFollowTheConfigurationAndNoneIsLeftBehind() throws Exception {
        long before = ours();
        for (int i = 0; i < 1000; i++) {
            List<ResourceView> one = List.of(FakeConsole.resource("r,=:\"*?" + i, "primitive", "Stopped"));
            show(FakeConsole.view(List.of(FakeConsole.node("n" + i, "online")), one));
        }
        assertThat(ours()).isEqualTo(13 + 2);
        show(FakeConsole.view(NODES, RESOURCES));

        assertThat(ours()).isEqualTo(before);
        tree.close();
        assertThat(ours()).isZero();
    }

    @Test
    void aRequestHasOneViewUntilItsOperationChangesSomething() throws Exception {
        String node2 = "type=Node,node=\"node2\"";
        List<Object> states = watch.serve(() -> {
            console.showNode2("standby");
            Object before = get(node2, "State");
            call(node2, "standby");
            return List.of(before, get(node2, "State"));
        });

        assertThat(states).containsExactly("online", "standby");
    }

    @Test
    void aResourceThatBecomesAGroupChangesItsName() throws Exception {
        show(FakeConsole.view(NODES, List.of(FakeConsole.resource("server0", "primitive", "Stopped"))));

        assertThat(server.isRegistered(name("type=Group,resource=\"server0\""))).isFalse();
        assertThat(server.isRegistered(name("type=Resource,resource=\"server0\"")))
                .isTrue();
    }

    @Test
    void aNodeTellsThatItsStateChanged() throws Exception {
        List<Notification> heard = Collections.synchronizedList(new ArrayList<>());
        server.addNotificationListener(
                name("type=Node,node=\"node2\""), (notification, h) -> heard.add(notification), null, null);
        show(FakeConsole.view(List.of(NODES.get(0), FakeConsole.node("node2", "UNCLEAN (offline)")), RESOURCES));

        await().until(() -> heard.size() == 1);
        AttributeChangeNotification change = (AttributeChangeNotification) heard.get(0);
        assertThat(change.getAttributeName()).isEqualTo("State");
        assertThat(change.getOldValue()).isEqualTo("online");
        assertThat(change.getNewValue()).isEqualTo("UNCLEAN (offline)");
    }

    @Test
    void everythingThatHappensIsANotificationOfTheEventsBean() throws Exception {
        List<Notification> heard = Collections.synchronizedList(new ArrayList<>());
        server.addNotificationListener(name("type=Events"), (notification, h) -> heard.add(notification), null, null);
        watch.start();
        console.showNode2("OFFLINE");

        await().until(() -> heard.size() == 1);
        assertThat(heard.get(0).getType()).isEqualTo("org.systole.node.lost");
        assertThat(heard.get(0).getUserData()).isEqualTo("node2");
        assertThat(heard.get(0).getSequenceNumber()).isEqualTo(get("type=Events", "LastEvent"));
        CompositeData[] asked = (CompositeData[])
                server.invoke(name("type=Events"), "eventsSince", new Object[] {0L}, new String[] {"long"});
        assertThat(asked).hasSize(1);
        assertThat(asked[0].get("type")).isEqualTo("org.systole.node.lost");
    }

    @Test
    void aChangeOfHealthIsANotificationOfTheClusterAndAnEvent() throws Exception {
        List<Notification> heard = Collections.synchronizedList(new ArrayList<>());
        server.addNotificationListener(name("type=Cluster"), (notification, h) -> heard.add(notification), null, null);
        watch.start();
        console.show(FakeConsole.view(NODES, RESOURCES, List.of(), false, "0.1.0"));
        await().until(() -> heard.size() == 1);
        console.show(FakeConsole.view(NODES, RESOURCES));
        await().until(() -> heard.size() == 2);

        assertThat(heard)
                .map(AttributeChangeNotification.class::cast)
                .map(change -> change.getAttributeName() + " " + change.getOldValue() + " " + change.getNewValue())
                .containsExactly("HealthStatus OK CRITICAL", "HealthStatus CRITICAL OK");
        assertThat(watch.events().since(0))
                .filteredOn(event -> event.type().equals("org.systole.cluster.health.changed"))
                .map(event -> event.message())
                .containsExactly(
                        "The health changed from OK to CRITICAL: no quorum.",
                        "The health changed from CRITICAL to OK.");
    }

    @Test
    void theVerdictIsCriticalWithoutQuorum() throws Exception {
        console.show(FakeConsole.view(NODES, RESOURCES, List.of(), false, "0.1.0"));

        assertThat(get("type=Cluster", "HealthStatus")).isEqualTo("CRITICAL");
        assertThat(get("type=Cluster", "Problems")).isEqualTo(new String[] {"no quorum"});
        assertThat(get("type=Cluster", "HealthCode")).isEqualTo(2);
        assertThat(get("type=Cluster", "ProblemCount")).isEqualTo(1);
    }
}
