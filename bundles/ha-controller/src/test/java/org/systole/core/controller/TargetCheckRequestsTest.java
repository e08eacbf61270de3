package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.Effect;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.report.TargetCheckRequest;
import org.systole.core.state.report.TargetChecks;
import org.systole.core.state.report.TargetReport;

class TargetCheckRequestsTest {
    private final Members members = new Members(
            "<resources><group id='shop'><primitive id='web' class='lsb' type='web'/></group>"
                    + "<primitive id='db' class='lsb' type='db'/></resources>",
            LogLevel.WORD + LogLevel.NEWEST);
    private final Requests requests = new Requests(members.known);

    private void ask(String... resources) {
        requests.asked(
                1,
                new Verb.CheckTargets(Stream.of(resources).map(ResourceId::new).toList(), "test"));
    }

    private TargetCheckRequest request(NodeId node) {
        return TargetCheckRequest.of(members.known.state.node(node));
    }

    @Test
    void oneEntryAsksAllNodesForTheWholeService() {

        ask("web");
        assertThat(members.submitted()).hasSize(1);
        assertThat(request(Members.NODE1).resources()).containsExactly(new ResourceId("shop"));
        assertThat(new TargetChecks(members.known.state).busy())
                .containsExactly(Members.NODE1, Members.NODE2, Members.SELF);
    }

    @Test
    void aRequestCoversOneThatANodeHasNotCompleted() {
        ask("web");
        members.effects();
        members.apply(new Entry.SetAttribute(
                Members.NODE1,
                TargetReport.ATTRIBUTE,
                Optional.of(request(Members.NODE1).id()),
                100));
        ask("db");
        members.effects();
        assertThat(request(Members.NODE1).resources()).containsExactly(new ResourceId("db"));
        assertThat(request(Members.NODE2).resources()).isEmpty();
        assertThat(new TargetChecks(members.known.state).busy()).hasSize(3);
    }

    @Test
    void aRequestCoversOneThatIsNotCommittedYet() {
        ask("web");
        ask("db");
        assertThat(members.submitted()).hasSize(2);
        assertThat(request(Members.NODE1).resources()).isEmpty();
    }

    @Test
    void refusesAnUnknownResource() {
        ask("wbe");
        assertThat(members.effects())
                .containsExactly(new Effect.Reply(1, new Answer.Refused(105, "there is no resource wbe")));
    }
}
