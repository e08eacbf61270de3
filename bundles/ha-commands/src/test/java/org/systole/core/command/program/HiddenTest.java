package org.systole.core.command.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.access.Access;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.request.Caller;

/** What a user may not read is in nothing that any command prints: all lines of the transcripts are typed. */
class HiddenTest {
    private static final Pattern MARK = Pattern.compile("zq\\d+zq");
    private static final Caller ANA = Caller.user("ana", List.of(Caller.MEMBERS));

    /** A resource that runs on node1 and failed there; reports and plans speak of it by its id. */
    private static final String SECRET = "zq0zq";

    private int marks = 1;

    private static Element parse(String xml) {
        try {
            return Xml.parse("test", xml);
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(e);
        }
    }

    private static Set<String> marks(String text) {
        return MARK.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Every element gets a word of its own, where commands may print it. */
    private Element marked(Element element) {
        String mark = "zq" + marks++ + "zq";
        Element own = switch (element.name()) {
            case "lrm_rsc_op" -> element.with("exit-reason", mark);
            case "op", "nvpair", "instance_attributes", "meta_attributes" -> element.with("id", mark);
            case "primitive", "group", "clone", "node" -> element.with("description", mark);
            default -> element;
        };
        return own.mapChildren(this::marked);
    }

    private static Element withSecret(Element cib) {
        Element configuration = cib.childOrEmpty("configuration");
        Element resource = parse("<primitive id='" + SECRET + "' class='ocf' provider='heartbeat' type='MailTo'/>");
        Element history = parse("<lrm_resource id='" + SECRET + "' type='MailTo' class='ocf' provider='heartbeat'/>");
        Element operation = cib.descendants()
                .filter(e -> e.name().equals("lrm_rsc_op") && e.id().equals("fs0_last_failure_0"))
                .findFirst()
                .orElseThrow();
        Element failed = parse(Xml.compact(operation).replace("fs0", SECRET));
        return cib.replacing(configuration.replacing(
                        configuration.childOrEmpty("resources").and(resource)))
                .replacing(inHistory(cib.childOrEmpty("status"), history.and(failed)));
    }

    private static Element inHistory(Element element, Element history) {
        return element.name().equals("lrm_resources")
                ? element.and(history)
                : element.mapChildren(c -> inHistory(c, history));
    }

    private Element cluster(Random random) {
        Element marked = marked(withSecret(FakeCluster.document("/commands/five.xml")));
        List<String> read = List.of("/cib", "/cib", "//configuration", "//resources", "//status");
        List<String> other = List.of(
                "deny' reference='mail",
                "deny' reference='server1",
                "deny' object-type='nvpair",
                "deny' xpath='//node_state[2]",
                "deny' xpath='//crm_config",
                "deny' object-type='op",
                "write' xpath='//constraints",
                "write' reference='server0",
                "read' xpath='//nodes");
        StringBuilder permissions =
                new StringBuilder("<acl_permission id='p' kind='read' xpath='" + read.get(random.nextInt(read.size()))
                        + "'/>" + "<acl_permission id='s' kind='deny' xpath='//primitive[@id=\"" + SECRET + "\"]'/>");
        for (int i = 0; i < 2; i++) {
            permissions.append(
                    "<acl_permission id='p" + i + "' kind='" + other.get(random.nextInt(other.size())) + "'/>");
        }
        Element configuration = marked.childOrEmpty("configuration");
        return marked.replacing(configuration
                .replacing(configuration
                        .childOrEmpty("crm_config")
                        .and(parse("<cluster_property_set id='acl'><nvpair id='on' name='enable-acl' value='true'/>"
                                + "</cluster_property_set>")))
                .and(parse("<acls><acl_role id='r'>" + permissions
                        + "</acl_role><acl_target id='ana'><role id='r'/></acl_target></acls>")));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void isInNothingThatIsPrinted(long seed) throws IOException {
        Element cib = cluster(new Random(seed));
        String readable = Access.of(cib, "ana")
                .flatMap(Access::readable)
                .map(Xml::compact)
                .orElse("");
        Set<String> hidden = marks(Xml.compact(cib));
        hidden.removeAll(marks(readable));
        hidden.add(SECRET);
        FakeCluster cluster = FakeCluster.of(cib).planning();
        List<String> leaks = new ArrayList<>();
        int answered = 0;
        for (List<String> line : TranscriptTest.lines()) {
            FakeTerminal terminal = new FakeTerminal().by(ANA);
            Typed.on(cluster, terminal, line.toArray(String[]::new));
            Set<String> told = marks(terminal.out() + terminal.err());
            told.retainAll(hidden);
            answered += terminal.out().isEmpty() ? 0 : 1;
            if (!told.isEmpty()) {
                leaks.add(line + " told " + told);
            }
        }
        assertThat(leaks)
                .as("permissions: %s", cib.childOrEmpty("configuration").childOrEmpty("acls"))
                .isEmpty();
        assertThat(answered).isGreaterThan(20);
    }
}
