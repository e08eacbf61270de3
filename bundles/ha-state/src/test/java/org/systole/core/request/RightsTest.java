package org.systole.core.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.NodesChange;
import org.systole.cib.change.TicketChange;
import org.systole.cib.patch.CibPatch;
import org.systole.core.model.Role;
import org.systole.core.plugin.PluginSet;
import org.systole.core.state.FileUpdate;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.LoginUpdate;

class RightsTest {
    private static final Element CIB = document("/commands/five.xml");
    private static final Caller ANA = Caller.user("ana", List.of(Caller.MEMBERS));
    private static final Caller OUTSIDER = Caller.user("eve", List.of("users"));

    /** What answers for a node's data. */
    private static final Set<Class<?>> FENCING = Set.of(
            Verb.Fence.class,
            Verb.ConfirmDown.class,
            Verb.ReleaseBrake.class,
            Verb.ForgetFencings.class,
            Verb.AddNode.class,
            Verb.RemoveNode.class,
            Verb.ChangeNodes.class,
            Verb.KeepUser.class,
            Verb.StoreFile.class,
            Verb.UpdateLogin.class,
            Verb.ChangePlugin.class);

    /** One of each kind there is, made of its components: whoever adds a kind has it judged here. */
    static Stream<Verb> verbs() {
        return Arrays.stream(Verb.class.getPermittedSubclasses())
                .filter(type -> type != Verb.OnBehalf.class)
                .map(RightsTest::sample);
    }

    private static Verb sample(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        Object[] values = Arrays.stream(components).map(RightsTest::value).toArray();
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            return (Verb) constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("no sample of " + type, e);
        }
    }

    private static Object value(RecordComponent component) {
        Map<Class<?>, Object> samples = new HashMap<>(Map.of(
                NodeId.class,
                new NodeId("node2"),
                ResourceId.class,
                new ResourceId("mail"),
                String.class,
                "text",
                Optional.class,
                Optional.empty(),
                Duration.class,
                Duration.ZERO,
                long.class,
                0L,
                boolean.class,
                false,
                TicketChange.class,
                new TicketChange("t", new TreeMap<>(Map.of("granted", "true")), new TreeSet<>(), false),
                CibRequest.class,
                request("<primitive id='mail' description='changed'/>")));
        samples.put(LoginUpdate.class, new LoginUpdate.Logout("ola", "id", 9));
        samples.put(FileUpdate.class, FileUpdate.of("/f", 0, new byte[0], List.of()));
        samples.put(PluginSet.class, PluginSet.of("demo", Optional.empty()));
        samples.put(KeptSecrets.class, KeptSecrets.NONE);
        samples.put(List.class, List.of("10.0.0.2"));
        samples.put(NodesChange.class, new NodesChange.Witness(new NodeId("node2"), true));
        return Optional.ofNullable(samples.get(component.getType()))
                .orElseThrow(() -> new IllegalStateException("give a sample of " + component));
    }

    private static CibRequest request(String xml) {
        return new CibRequest(CibRequest.Operation.MODIFY, "", Optional.of(parse(xml)), "ana", "test", "");
    }

    private static Element document(String resource) {
        try (InputStream in = RightsTest.class.getResourceAsStream(resource)) {
            return parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new IllegalStateException(resource, e);
        }
    }

    private static Element parse(String xml) {
        try {
            return Xml.parse("test", xml);
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(e);
        }
    }

    /** The document with ACLs in force, and these permissions for ana. */
    static Element with(String permissions) {
        Element option = parse("<cluster_property_set id='acl'><nvpair id='acl-on' name='enable-acl' value='true'/>"
                + "</cluster_property_set>");
        Element configuration = CIB.childOrEmpty("configuration");
        return CIB.replacing(configuration
                .replacing(configuration.childOrEmpty("crm_config").and(option))
                .and(parse("<acls><acl_role id='r'>" + permissions
                        + "</acl_role><acl_target id='ana'><role id='r'/></acl_target></acls>")));
    }

    private static boolean may(Caller caller, Element cib, Verb verb) {
        Optional<Answer.Refused> no = Rights.of(caller, cib).refusal(verb);
        no.ifPresent(
                refused -> assertThat(refused.code()).as(refused.sentence()).isEqualTo(Rights.FORBIDDEN));
        return no.isEmpty();
    }

    @ParameterizedTest
    @MethodSource("verbs")
    void everyVerbIsJudged(Verb verb) {
        assertThat(may(Caller.administrator("root"), CIB, verb)).isTrue();
        assertThat(may(ANA, CIB, verb)).isEqualTo(!FENCING.contains(verb.getClass()));
        assertThat(may(OUTSIDER, CIB, verb)).isFalse();

        assertThat(may(ANA, with("<acl_permission id='w' kind='write' xpath='/cib'/>"), verb))
                .isEqualTo(!(verb instanceof Verb.ChangePlugin
                        || verb instanceof Verb.StoreFile
                        || verb instanceof Verb.UpdateLogin));
        assertThat(may(ANA, with("<acl_permission id='w' kind='read' xpath='/cib'/>"), verb))
                .isFalse();
        assertThat(may(ANA, with(""), verb)).isFalse();
    }

    private static final Set<Class<?>> OPERATING = Set.of(
            Verb.CleanUp.class,
            Verb.Fail.class,
            Verb.Restart.class,
            Verb.Drain.class,
            Verb.Fence.class,
            Verb.ConfirmDown.class,
            Verb.ReleaseBrake.class,
            Verb.CheckTargets.class,
            Verb.ProveDevices.class);

    @ParameterizedTest
    @MethodSource("verbs")
    void aRoleOfTheClustersUsersPermitsWhatItIsFor(Verb verb) {
        assertThat(may(Caller.of("ada", Role.ADMINISTRATOR), CIB, verb)).isTrue();
        assertThat(may(Caller.of("ola", Role.OPERATOR), CIB, verb)).isEqualTo(OPERATING.contains(verb.getClass()));
        assertThat(may(Caller.of("vic", Role.VIEWER), CIB, verb)).isFalse();
        assertThat(may(Caller.of("ola", Role.OPERATOR), with(""), verb))
                .as("where ACLs are in force they decide")
                .isFalse();
    }

    @Test
    void whoeverMayDisableAResourceMayRestartIt() {
        Verb restart = new Verb.Restart(new ResourceId("mail"), Optional.empty(), "ana test");
        String writes = "<acl_permission id='c' kind='read' xpath='/cib'/>"
                + "<acl_permission id='w' kind='write' xpath=\"//nvpair[@name='%s']\"/>";
        String denied = "<acl_permission id='d' kind='deny' xpath=\"//primitive[@id='mail']//nvpair\"/>";

        assertThat(may(ANA, with(writes.formatted("target-role")), restart)).isTrue();
        assertThat(may(ANA, with(writes.formatted("is-managed")), restart)).isFalse();
        assertThat(may(ANA, with(writes.formatted("target-role") + denied), restart))
                .isFalse();
    }

    private static Verb changing(CibRequest.Operation operation, String xml) {
        return new Verb.ChangeConfiguration(
                new CibRequest(operation, "", Optional.of(parse(xml)), "ola", "test", ""), "ola test");
    }

    private static Verb meta(String name, String value) {
        return changing(
                CibRequest.Operation.MODIFY_OR_CREATE,
                "<primitive id='mail'><meta_attributes id='mail-meta_attributes'><nvpair id='mail-x' name='" + name
                        + "' value='" + value + "'/></meta_attributes></primitive>");
    }

    @Test
    void anOperatorChangesOfTheConfigurationWhatRunsAndWhere() {
        Caller ola = Caller.of("ola", Role.OPERATOR);
        String constraint =
                "<constraints><rsc_location id='%s' rsc='mail' node='node1' score='INFINITY'/></constraints>";

        assertThat(may(ola, CIB, meta("target-role", "Stopped"))).isTrue();
        assertThat(may(ola, CIB, meta("is-managed", "false"))).isTrue();
        assertThat(may(ola, CIB, meta("priority", "7"))).isFalse();
        assertThat(may(
                        ola,
                        CIB,
                        changing(CibRequest.Operation.MODIFY_OR_CREATE, constraint.formatted("cli-prefer-mail"))))
                .isTrue();
        assertThat(may(ola, CIB, changing(CibRequest.Operation.MODIFY_OR_CREATE, constraint.formatted("mail-likes"))))
                .isFalse();
        assertThat(may(ola, CIB, changing(CibRequest.Operation.MODIFY, "<primitive id='mail' description='new'/>")))
                .isFalse();
        assertThat(may(Caller.of("vic", Role.VIEWER), CIB, meta("target-role", "Stopped")))
                .isFalse();
    }

    @Test
    void anOperatorCannotReplaceASecretWithAChangeThatLeavesTheConfigurationAlone() {
        Element cib = parse("<cib admin_epoch='0' epoch='1' num_updates='0' validate-with='pacemaker-3.9'>"
                + "<configuration><crm_config/><nodes/><resources><primitive id='mail' class='lsb' type='mail'>"
                + "<instance_attributes id='set'><nvpair id='pair' name='password' value='lrm://'/>"
                + "</instance_attributes></primitive></resources><constraints/></configuration><status/></cib>");
        Caller ola = Caller.of("ola", Role.OPERATOR);
        CibRequest nothing = request("<primitive id='mail'/>");
        KeptSecrets secret = KeptSecrets.NONE.with(new ResourceId("mail"), "password", Optional.of("new"));

        assertThat(may(ola, cib, new Verb.ChangeConfiguration(nothing, "", false)))
                .isTrue();
        assertThat(may(ola, cib, new Verb.ChangeConfiguration(nothing, "", false, secret)))
                .isFalse();
    }

    private static Element withPassword(String value) {
        return parse("<cib admin_epoch='0' epoch='1' num_updates='0' validate-with='pacemaker-3.9'>"
                + "<configuration><crm_config/><nodes/><resources><primitive id='mail' class='lsb' type='mail'>"
                + "<instance_attributes id='set'><nvpair id='pair' name='password' value='" + value + "'/>"
                + "</instance_attributes></primitive></resources><constraints/></configuration><status/></cib>");
    }

    @Test
    void anOperatorGetsTheSameAnswerForARightAndAWrongGuess() {
        Caller ola = Caller.of("ola", Role.OPERATOR);
        Element cib = withPassword("guess");
        Element without = withPassword("other");
        for (Verb guess : List.of(
                changing(CibRequest.Operation.MODIFY, "<nvpair id='pair' value='guess'/>"),
                changing(CibRequest.Operation.REPLACE, Xml.print(cib.childOrEmpty("configuration"))),
                changing(CibRequest.Operation.DELETE, "<nvpair value='guess'/>"),
                changing(CibRequest.Operation.PATCH, Xml.print(CibPatch.changes(cib, withPassword("third")))))) {
            assertThat(Rights.of(ola, cib).refusal(guess))
                    .isPresent()
                    .isEqualTo(Rights.of(ola, without).refusal(guess));
        }
        assertThat(may(ola, cib, meta("target-role", "Stopped"))).isTrue();
        assertThat(may(ola, cib, changing(CibRequest.Operation.MODIFY, "<nvpair id='pair' value='***'/>")))
                .isTrue();
    }

    @Test
    void anOperatorStopsWhatWasNeverStoppedBefore() {
        Element fresh =
                parse("<cib admin_epoch='0' epoch='1' num_updates='0' validate-with='pacemaker-3.9'><configuration>"
                        + "<crm_config/><nodes/><resources><primitive id='mail' class='ocf' provider='heartbeat' type='MailTo'/>"
                        + "</resources><constraints/></configuration><status/></cib>");

        assertThat(may(Caller.of("ola", Role.OPERATOR), fresh, meta("target-role", "Stopped")))
                .isTrue();
        assertThat(may(Caller.of("ola", Role.OPERATOR), fresh, meta("priority", "1")))
                .isFalse();
    }

    /** A role does not take from a member of the node's group what he had, and gives him nothing. */
    @Test
    void membersStayMembers() {
        Caller both = Caller.user("ana", List.of(Caller.MEMBERS, Role.OPERATOR.group()));

        assertThat(may(both, CIB, meta("priority", "7"))).isTrue();
        assertThat(may(both, CIB, new Verb.Fence(new NodeId("node2"), "off", "test", "ana test")))
                .isFalse();
    }

    @Test
    void fencingNeedsTheNodeAndTheFencingSection() {
        String read = "<acl_permission id='r1' kind='read' xpath='/cib'/>";
        String node = "<acl_permission id='r2' kind='write' xpath=\"//node[@uname='node2']\"/>";
        Verb fence = new Verb.Fence(new NodeId("node2"), "off", "test", "ana test");
        Element topology = parse("<fencing-topology><fencing-level id='l' target='node2' index='1' devices='strip'/>"
                + "</fencing-topology>");

        for (boolean section : List.of(true, false)) {
            Element cib = with(
                    read + node + (section ? "<acl_permission id='r3' kind='write' xpath='//fencing-topology'/>" : ""));
            Element levels = cib.replacing(cib.childOrEmpty("configuration").and(topology));

            assertThat(may(ANA, levels, fence)).isEqualTo(section);
            assertThat(may(ANA, levels, new Verb.Drain(new NodeId("node2"), "")))
                    .isTrue();
            assertThat(may(ANA, levels, new Verb.Drain(new NodeId("node3"), "")))
                    .isFalse();
        }
    }

    @Test
    void whoMayReadNothingIsTold() {
        assertThatThrownBy(() -> Rights.of(OUTSIDER, CIB).readable())
                .isInstanceOf(NotAllowed.class)
                .hasMessageContaining("haclient");
        assertThatThrownBy(() -> Rights.of(ANA, with("")).readable())
                .isInstanceOf(NotAllowed.class)
                .hasMessageContaining("no ACL role");
    }

    @Test
    void aRefusalTellsOnlyWhatTheCallerMayKnow() {
        Element cib = with("<acl_permission id='r1' kind='read' xpath='//constraints'/>"
                + "<acl_permission id='r2' kind='write' xpath='//constraints'/>");
        Verb twice = new Verb.ChangeConfiguration(
                new CibRequest(
                        CibRequest.Operation.CREATE,
                        "/cib/configuration/constraints",
                        Optional.of(parse("<rsc_location id='fs0' rsc='mail' node='node1' score='1'/>")),
                        "ana",
                        "test",
                        ""),
                "ana test");

        assertThat(Rights.of(ANA, cib).refusal(twice).orElseThrow().sentence()).contains("ana may not read");
    }
}
