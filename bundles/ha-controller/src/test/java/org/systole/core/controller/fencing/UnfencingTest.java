package org.systole.core.controller.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.patch.CibPatch;
import org.systole.core.controller.Members;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.codec.CibRendering;
import org.systole.core.state.machine.Admission;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.machine.SwitchedOn;
import org.systole.core.state.operation.Intent;

/** A driver that takes storage away has to give it back before anything starts. */
class UnfencingTest {
    private static final String CONFIGURATION = "<crm_config/><resources>"
            + "<primitive id='web' class='ocf' provider='x' type='Y'/>"
            + "<primitive id='scsi' class='stonith' type='fence_scsi'><instance_attributes id='i'>"
            + "<nvpair id='n' name='pcmk_host_list' value='node1 node2'/></instance_attributes></primitive></resources>";
    private static final String DRIVER = "stonith:fence_scsi";

    private final Members cluster = new Members(
            CONFIGURATION,
            DRIVER,
            Capabilities.word(Trait.UNFENCES, "fence_scsi"),
            Capabilities.word(Trait.ON_TARGET, "fence_scsi"),
            "ocf:x:Y");
    private final Unfencing unfencing = new Unfencing(cluster.known);
    private final FencingDecisions decisions = new FencingDecisions(cluster.known);

    private static Intent start(org.systole.api.model.NodeId node) {
        return new Intent("start", new ResourceId("web"), node, Members.life(node), 1000, 0, "", 100);
    }

    private static List<String> asked(List<Entry> entries) {
        return entries.stream()
                .filter(e -> e instanceof Entry.FenceRequest)
                .map(e -> ((Entry.FenceRequest) e).node() + " " + ((Entry.FenceRequest) e).how())
                .toList();
    }

    @Test
    void nodesThatTheDeviceCoversAreSwitchedOnByThemselvesBeforeAnythingStarts() {
        assertThat(cluster.waits(unfencing::addStartWaits).postpones(start(Members.NODE1)))
                .isTrue();
        assertThat(cluster.waits(unfencing::addStartWaits).postpones(start(Members.SELF)))
                .as("not covered")
                .isFalse();
        unfencing.decide();
        assertThat(asked(cluster.submitted())).containsExactly("node1 on", "node2 on");
        assertThat(Admission.refusal(cluster.known.state, start(Members.NODE1)))
                .hasValueSatisfying(why -> assertThat(why).contains("has not been unfenced yet"));

        assertThat(awaited(cluster)).as("plans reckon with it").containsExactly("node1", "node2");

        cluster.decide(decisions, new TreeMap<>());
        cluster.effects();
        Fencing attempt = cluster.known.state.fencings().get(Members.NODE1);
        assertThat(attempt.how()).isEqualTo("on");
        assertThat(attempt.executor()).as("it does that itself").isEqualTo(Members.NODE1);
        cluster.apply(
                new Entry.FenceResult(Members.NODE1, attempt.id(), Members.NODE1, Fencing.Outcome.CONFIRMED, "", 101));

        assertThat(cluster.waits(unfencing::addStartWaits).postpones(start(Members.NODE1)))
                .isFalse();
        assertThat(cluster.known.state.node(Members.NODE1).attributes()).containsEntry(NodeRecord.UNFENCED, "101");
        assertThat(awaited(cluster)).containsExactly("node2");
        unfencing.decide();
        assertThat(asked(cluster.submitted())).isEmpty();
    }

    /** Who has still to be switched on by the document that plans are made from. */
    private static List<String> awaited(Members members) {
        return CibRendering.cib(members.known.state, true)
                .childOrEmpty("status")
                .children("node_state")
                .filter(n -> n.attribute("being-switched-on").isPresent())
                .map(n -> n.attribute("uname", ""))
                .toList();
    }

    /** Three members that know the newest log, with devices as given; each is id and disk. */
    private static String devices(String... each) {
        StringBuilder text =
                new StringBuilder("<crm_config/><resources><primitive id='web' class='ocf' provider='x' type='Y'/>");
        for (String device : each) {
            String id = device.substring(0, device.indexOf(' '));
            text.append("<primitive id='" + id + "' class='stonith' type='fence_scsi'><instance_attributes id='i-" + id
                    + "'><nvpair id='h-" + id + "' name='pcmk_host_list' value='node1'/><nvpair id='d-" + id
                    + "' name='devices' value='" + device.substring(id.length() + 1)
                    + "'/></instance_attributes></primitive>");
        }
        return text.append("</resources>").toString();
    }

    private static Members knowing(String configuration, int level) {
        return new Members(
                configuration,
                DRIVER,
                Capabilities.word(Trait.UNFENCES, "fence_scsi"),
                Capabilities.word(Trait.ON_TARGET, "fence_scsi"),
                "ocf:x:Y",
                LogLevel.WORD + level);
    }

    private static void configure(Members members, String configuration) {
        Element before = members.known.state.configurationDocument();
        Element now = before.with(
                        "epoch", String.valueOf(members.known.state.version().epoch() + 1))
                .replacing(Members.xml("<configuration>" + configuration + "</configuration>"));
        Applier.Applied applied =
                members.apply(new Entry.Configure(CibPatch.between(before, now), "ana", "cibadmin", "test", 100));
        assertThat(applied.verdict().accepted()).as(applied.verdict().text()).isTrue();
    }

    /** Has node1 switched on, and says by which devices; empty if nobody asks for it. */
    private static List<String> switchedOn(Members members) {
        Unfencing unfencing = new Unfencing(members.known);
        unfencing.decide();
        members.effects();
        members.decide(new FencingDecisions(members.known), new TreeMap<>());
        members.effects();
        Fencing attempt = members.known.state.fencings().get(Members.NODE1);
        if (attempt == null) {
            assertThat(members.waits(unfencing::addStartWaits).postpones(start(Members.NODE1)))
                    .isFalse();
            assertThat(Admission.refusal(members.known.state, start(Members.NODE1)))
                    .hasValueSatisfying(why -> assertThat(why).doesNotContain("unfenced"));
            return List.of();
        }
        assertThat(members.waits(unfencing::addStartWaits).postpones(start(Members.NODE1)))
                .isTrue();
        members.apply(
                new Entry.FenceResult(Members.NODE1, attempt.id(), Members.NODE1, Fencing.Outcome.CONFIRMED, "", 101));
        return attempt.devices();
    }

    @Test
    void allDevicesThatHaveToDoItAndOnlyThoseThatWereChangedDoItAgain() {
        Members members = knowing(devices("a x", "b x"), LogLevel.NEWEST);
        assertThat(switchedOn(members)).containsExactly("a", "b");
        assertThat(switchedOn(members)).isEmpty();

        configure(members, devices("a x", "b y"));
        assertThat(switchedOn(members)).containsExactly("b");
        configure(members, devices("a x", "b y", "c x"));
        assertThat(switchedOn(members)).containsExactly("c");
        configure(members, devices("a x"));
        assertThat(switchedOn(members)).isEmpty();
    }

    @Test
    void aNewPasswordIsNoOtherDevice() {
        Members members = knowing(devices("a x").replace("name='devices'", "name='password'"), LogLevel.NEWEST);
        assertThat(switchedOn(members)).containsExactly("a");
        configure(members, devices("a y").replace("name='devices'", "name='password'"));
        assertThat(switchedOn(members)).isEmpty();
    }

    @Test
    void whatIsChangedWhileItSwitchesTheNodeOnDoesItOnceMore() {
        Members members = knowing(devices("a x"), LogLevel.NEWEST);
        new Unfencing(members.known).decide();
        members.effects();
        members.decide(new FencingDecisions(members.known), new TreeMap<>());
        members.effects();
        Fencing attempt = members.known.state.fencings().get(Members.NODE1);
        configure(members, devices("a y"));
        members.apply(
                new Entry.FenceResult(Members.NODE1, attempt.id(), Members.NODE1, Fencing.Outcome.CONFIRMED, "", 101));

        assertThat(switchedOn(members)).containsExactly("a");
        assertThat(switchedOn(members)).isEmpty();
    }

    @Test
    void nobodyWaitsForADeviceThatIsTakenAwayAgain() {
        Members members = knowing(devices("a x"), LogLevel.NEWEST);
        switchedOn(members);
        configure(members, devices("a x", "b x"));
        new Unfencing(members.known).decide();
        assertThat(asked(members.submitted())).containsExactly("node1 on");
        configure(members, devices("a x"));

        assertThat(switchedOn(members)).isEmpty();
        assertThat(members.known.state.fencing().demands()).isEmpty();
    }

    @Test
    void afterAnUpdateOfTheClusterTheDevicesOfThenAreTakenForThoseThatDidIt() {
        Members members = knowing(devices("a x"), LogLevel.NEWEST);
        assertThat(switchedOn(members)).containsExactly("a");
        // The first releases did not record the devices.
        Members.NODES.forEach(n -> members.apply(new Entry.SetAttribute(n, SwitchedOn.DEVICES, Optional.empty(), 100)));
        configure(members, devices("a y"));
        assertThat(switchedOn(members)).isEmpty();

        configure(members, devices("a z"));
        assertThat(switchedOn(members)).containsExactly("a");
    }

    @Test
    void otherDriversAskForNothing() {
        Members plain = new Members(CONFIGURATION, DRIVER, "ocf:x:Y");

        assertThat(plain.waits(new Unfencing(plain.known)::addStartWaits).postpones(start(Members.NODE1)))
                .isFalse();
    }

    @Test
    void whatAnOperatorAskedForIsTriedOnceAllRound() {
        Members plain = new Members(CONFIGURATION, DRIVER);
        plain.apply(new Entry.FenceRequest(Members.NODE1, "on", "ana", "", 100));
        FencingDecisions theirs = new FencingDecisions(plain.known);
        for (int i = 0; i < 2; i++) {
            plain.decide(theirs, new TreeMap<>());
            plain.known.nowMillis += 10_000;
            plain.decide(theirs, new TreeMap<>());
            plain.effects();
            Fencing attempt = plain.known.state.fencings().get(Members.NODE1);
            assertThat(attempt).as("try %d", i).isNotNull();
            plain.apply(new Entry.FenceResult(
                    Members.NODE1, attempt.id(), attempt.executor(), Fencing.Outcome.FAILED, "", 101));
        }
        plain.known.nowMillis += 10_000;
        List<String> problems = plain.decide(theirs, new TreeMap<>());

        assertThat(plain.submitted()).isEmpty();
        assertThat(problems).singleElement().asString().contains("systole fence on node1");
    }
}
