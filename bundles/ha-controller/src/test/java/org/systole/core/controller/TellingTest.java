package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.ClusterEvent.Kind;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.controller.event.Effect.Say;
import org.systole.core.controller.event.Effect.Say.Level;
import org.systole.core.state.ResourceFacts;

/** A group that comes or goes is told in one line, whatever it has in it. */
class TellingTest {
    private static Say say(Kind kind, String title, Map<String, String> details) throws Xml.Malformed {
        Element configuration = Xml.parse(
                "test",
                "<configuration><resources><group id='web'><primitive id='ip'/><primitive id='fs'/></group>"
                        + "<primitive id='lone'/></resources></configuration>");
        return Telling.of(
                new ClusterEvent("1", Instant.EPOCH, kind, "n1", "r", title, "", details),
                ResourceFacts.of(configuration),
                9);
    }

    @Test
    void theLastMemberStandsForTheGroup() throws Xml.Malformed {
        Map<String, String> first = Map.of("group", "web", "member", "1");
        Map<String, String> last = Map.of("group", "web", "member", "2");
        assertThat(say(Kind.RESOURCE_STARTED, "ip runs", first).level()).isEqualTo(Level.DEBUG);
        assertThat(say(Kind.RESOURCE_STARTED, "fs runs", last))
                .isEqualTo(Say.info("SY-1007 fs runs, together with the rest of web (9)"));
        assertThat(say(Kind.RESOURCE_STOPPED, "fs stopped", last).level()).isEqualTo(Level.DEBUG);
        assertThat(say(Kind.RESOURCE_STOPPED, "ip stopped", first))
                .isEqualTo(Say.info("SY-1008 ip stopped, together with the rest of web (9)"));
        assertThat(say(Kind.RESOURCE_STARTED, "lone runs", Map.of())).isEqualTo(Say.info("SY-1007 lone runs (9)"));
    }

    @Test
    void whatFailsIsAWarningWhereverItIs() throws Xml.Malformed {
        assertThat(say(Kind.RESOURCE_FAILED, "ip failed", Map.of("group", "web", "member", "1")))
                .isEqualTo(Say.warn("SY-1009 ip failed (9)"));
        assertThat(say(Kind.NODE_LOST, "n1 is unclean", Map.of())).isEqualTo(Say.warn("SY-1002 n1 is unclean (9)"));
        assertThat(say(Kind.NODE_LOST, "fencing n1 (off)", Map.of()))
                .isEqualTo(Say.info("SY-1003 fencing n1 (off) (9)"));
    }
}
