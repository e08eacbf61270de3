package org.systole.core.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.request.VerbSamples.NODE;
import static org.systole.core.request.VerbSamples.ORIGIN;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.model.Role;

/**
 * Every request type against every kind of caller. A change to a table is a change to {@code docs/how-to/access.md}.
 */
class AuthorizationTableTest {
    private static final Caller ROOT = Caller.administrator("root");
    private static final Caller MEMBER = Caller.user("ana", List.of(Caller.MEMBERS));
    private static final Caller OPERATOR = Caller.of("ola", Role.OPERATOR);
    private static final Caller VIEWER = Caller.of("vic", Role.VIEWER);
    private static final Caller OUTSIDER = Caller.user("eve", List.of("users"));

    private static final String CIB = """
            <cib admin_epoch='0' epoch='1' num_updates='0' validate-with='pacemaker-3.9'>
              <configuration>
                <crm_config><cluster_property_set id='options'>
                  <nvpair id='acl' name='enable-acl' value='%s'/>
                </cluster_property_set></crm_config>
                <nodes><node id='1' uname='node1'/><node id='2' uname='node2'/></nodes>
                <resources>
                  <primitive id='mail' class='ocf' provider='heartbeat' type='Dummy'/>
                  <primitive id='strip' class='stonith' type='fence_dummy'/>
                </resources>
                <constraints/>
                <fencing-topology><fencing-level id='level' target='node2' index='1' devices='strip'/></fencing-topology>
                <acls>
                  <acl_role id='role'><acl_permission id='read' kind='read' xpath='/cib'/>%s</acl_role>
                  <acl_target id='ana'><role id='role'/></acl_target>
                </acls>
              </configuration>
              <status><tickets><ticket_state id='site' granted='false'/></tickets></status>
            </cib>
            """;

    @Test
    void withoutAcls() throws Xml.Malformed {
        Element cib = Xml.parse("test", CIB.formatted(false, ""));
        Map<String, Rights> callers = new LinkedHashMap<>();
        callers.put("root", Rights.of(ROOT, cib));
        callers.put("administrator", Rights.of(Caller.of("ada", Role.ADMINISTRATOR), cib));
        callers.put("member", Rights.of(MEMBER, cib));
        callers.put(
                "member+operator", Rights.of(Caller.user("max", List.of(Caller.MEMBERS, Role.OPERATOR.group())), cib));
        callers.put("operator", Rights.of(OPERATOR, cib));
        callers.put("viewer", Rights.of(VIEWER, cib));
        callers.put("outsider", Rights.of(OUTSIDER, cib));

        assertThat(table(callers)).isEqualTo("""
                        request               root administrator member member+operator operator viewer outsider
                        AddNode               yes  yes           -      -               -        -      -
                        ChangeConfiguration   yes  yes           yes    yes             -        -      -
                        ChangeNodes           yes  yes           -      -               -        -      -
                        ChangePlugin          yes  yes           -      -               -        -      -
                        ChangeTicket          yes  yes           yes    yes             -        -      -
                        CheckTargets          yes  yes           yes    yes             yes      -      -
                        CleanUp               yes  yes           yes    yes             yes      -      -
                        ConfirmDown           yes  yes           -      -               yes      -      -
                        Drain                 yes  yes           yes    yes             yes      -      -
                        Fail                  yes  yes           yes    yes             yes      -      -
                        Fence                 yes  yes           -      -               yes      -      -
                        ForgetFencings        yes  yes           -      -               -        -      -
                        KeepSecret            yes  yes           yes    yes             -        -      -
                        KeepUser              yes  yes           -      -               -        -      -
                        OnBehalf              yes  yes           yes    yes             -        -      -
                        ProveDevices          yes  yes           yes    yes             yes      -      -
                        ReleaseBrake          yes  yes           -      -               yes      -      -
                        RemoveNode            yes  yes           -      -               -        -      -
                        Restart               yes  yes           yes    yes             yes      -      -
                        SetTransientAttribute yes  yes           yes    yes             -        -      -
                        StoreFile             yes  yes           -      -               -        -      -
                        TakeAttribute         yes  yes           yes    yes             -        -      -
                        UpdateLogin           yes  yes           -      -               -        -      -
                        OnBehalf Fence        yes  yes           -      -               -        -      -
                        Set standby           yes  yes           yes    yes             yes      -      -
                        Set maintenance       yes  yes           yes    yes             yes      -      -
                        Take standby          yes  yes           yes    yes             -        -      -
                        ForgetFencings all    yes  yes           -      -               -        -      -
                        """);
    }

    /** The first columns are callers without an ACL role. The others name what the caller's role may write. */
    @Test
    void withAcls() throws Xml.Malformed {
        String node = "//node[@uname=\"node2\"]";
        String topology = "//fencing-topology";
        Map<String, Rights> callers = new LinkedHashMap<>();
        callers.put("root", Rights.of(ROOT, withAcls(List.of())));
        callers.put("member", Rights.of(Caller.user("max", List.of(Caller.MEMBERS)), withAcls(List.of())));
        callers.put("operator", Rights.of(OPERATOR, withAcls(List.of())));
        callers.put("viewer", Rights.of(VIEWER, withAcls(List.of())));
        callers.put("outsider", Rights.of(OUTSIDER, withAcls(List.of())));
        callers.put("none", writing());
        callers.put("cib", writing("/cib"));
        callers.put("resource", writing("//primitive[@id=\"mail\"]"));
        callers.put("ticket", writing("//ticket_state"));
        callers.put("node", writing(node));
        callers.put("nodes", writing("//nodes"));
        callers.put("topology", writing(topology));
        callers.put("node+topology", writing(node, topology));
        callers.put("nodes+topology", writing("//nodes", topology));

        assertThat(table(callers)).isEqualTo("""
                        request               root member operator viewer outsider none cib resource ticket node nodes topology node+topology nodes+topology
                        AddNode               yes  -      -        -      -        -    yes -        -      -    -     -        -             yes
                        ChangeConfiguration   yes  -      -        -      -        -    yes yes      -      -    -     -        -             -
                        ChangeNodes           yes  -      -        -      -        -    yes -        -      -    -     -        -             yes
                        ChangePlugin          yes  -      -        -      -        -    -   -        -      -    -     -        -             -
                        ChangeTicket          yes  -      -        -      -        -    yes -        yes    -    -     -        -             -
                        CheckTargets          yes  -      -        -      -        -    yes -        -      -    -     -        -             -
                        CleanUp               yes  -      -        -      -        -    yes yes      -      -    -     -        -             -
                        ConfirmDown           yes  -      -        -      -        -    yes -        -      -    -     -        yes           yes
                        Drain                 yes  -      -        -      -        -    yes -        -      yes  yes   -        yes           yes
                        Fail                  yes  -      -        -      -        -    yes yes      -      -    -     -        -             -
                        Fence                 yes  -      -        -      -        -    yes -        -      -    -     -        yes           yes
                        ForgetFencings        yes  -      -        -      -        -    yes -        -      -    -     -        yes           yes
                        KeepSecret            yes  -      -        -      -        -    yes yes      -      -    -     -        -             -
                        KeepUser              yes  -      -        -      -        -    yes -        -      -    -     -        -             -
                        OnBehalf              yes  -      -        -      -        -    -   -        -      -    -     -        -             -
                        ProveDevices          yes  -      -        -      -        -    yes -        -      -    -     yes      yes           yes
                        ReleaseBrake          yes  -      -        -      -        -    yes -        -      -    -     -        -             yes
                        RemoveNode            yes  -      -        -      -        -    yes -        -      -    -     -        -             yes
                        Restart               yes  -      -        -      -        -    yes yes      -      -    -     -        -             -
                        SetTransientAttribute yes  -      -        -      -        -    yes -        -      yes  yes   -        yes           yes
                        StoreFile             yes  -      -        -      -        -    -   -        -      -    -     -        -             -
                        TakeAttribute         yes  -      -        -      -        -    yes -        -      yes  yes   -        yes           yes
                        UpdateLogin           yes  -      -        -      -        -    -   -        -      -    -     -        -             -
                        OnBehalf Fence        yes  -      -        -      -        -    -   -        -      -    -     -        -             -
                        Set standby           yes  -      -        -      -        -    yes -        -      yes  yes   -        yes           yes
                        Set maintenance       yes  -      -        -      -        -    yes -        -      yes  yes   -        yes           yes
                        Take standby          yes  -      -        -      -        -    yes -        -      yes  yes   -        yes           yes
                        ForgetFencings all    yes  -      -        -      -        -    yes -        -      -    -     -        -             yes
                        """);
    }

    private static Rights writing(String... paths) throws Xml.Malformed {
        return Rights.of(MEMBER, withAcls(List.of(paths)));
    }

    private static Element withAcls(List<String> writable) throws Xml.Malformed {
        String permissions = writable.stream()
                .map(path ->
                        "<acl_permission id='w%d' kind='write' xpath='%s'/>".formatted(writable.indexOf(path), path))
                .collect(Collectors.joining());
        return Xml.parse("test", CIB.formatted(true, permissions));
    }

    /** A sample of each type, then the requests whose fields affect the decision. */
    private static Map<String, Verb> requests() {
        Map<String, Verb> rows = new LinkedHashMap<>();
        VerbSamples.all().forEach(verb -> rows.put(verb.getClass().getSimpleName(), verb));
        rows.put("OnBehalf Fence", new Verb.OnBehalf(VerbSamples.of(Verb.Fence.class), ROOT));
        for (String name : List.of("standby", "maintenance")) {
            rows.put("Set " + name, new Verb.SetTransientAttribute(NODE, name, Optional.of("on"), ORIGIN));
        }
        rows.put("Take standby", new Verb.TakeAttribute(NODE, "standby", Optional.of("on"), ORIGIN, Optional.empty()));
        rows.put("ForgetFencings all", new Verb.ForgetFencings(Optional.empty(), ORIGIN));
        return rows;
    }

    private static String table(Map<String, Rights> callers) {
        StringBuilder table = new StringBuilder(row("request", String.join(" ", callers.keySet())));
        requests().forEach((name, verb) -> {
            String cells = callers.entrySet().stream()
                    .map(caller -> padded(
                            decision(caller.getValue(), verb), caller.getKey().length()))
                    .collect(Collectors.joining(" "));
            table.append(row(name, cells));
        });
        return table.toString();
    }

    private static String decision(Rights rights, Verb verb) {
        Optional<Answer.Refused> refusal = rights.refusal(verb);
        refusal.ifPresent(no -> assertThat(no.code()).as(no.sentence()).isEqualTo(Rights.FORBIDDEN));
        return refusal.isEmpty() ? "yes" : "-";
    }

    private static String row(String name, String cells) {
        return padded(name, 22) + cells.stripTrailing() + "\n";
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(width - text.length());
    }
}
