package org.systole.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.stack.Protocol;
import org.jgroups.util.Util;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;

class JoinGuardTest {
    private final JoinGuard guard = new JoinGuard(new NodeId("n1"), List::of);

    private boolean told(String refusal, int second) {
        return guard.isNews(refusal, TimeUnit.SECONDS.toNanos(second));
    }

    @Test
    void theSameRefusalIsToldOnceAMinuteAndAnotherOneAtOnce() {
        assertThat(told("n1 still sees a previous incarnation of n2", 0)).isTrue();
        assertThat(told("n1 refuses n2: too old", 5)).isTrue();
        assertThat(told("n1 refuses n2: too old", 64)).isFalse();
        assertThat(told("n1 refuses n2: too old", 65)).isTrue();
    }

    @Test
    void aNodeThatIsTooOldCannotEnterByAMerge() {
        JoinGuard strict = new JoinGuard(new NodeId("n1"), List::of, () -> new Passport("ours", 7, 7));
        List<Message> sent = new ArrayList<>();
        strict.setDownProtocol(new Protocol() {
            @Override
            public Object down(Message message) {
                return sent.add(message);
            }

            @Override
            public Object down(Event event) {
                return null;
            }
        });
        // A node without a majority checks versions too.
        Address self = Util.createRandomAddress("n1");
        strict.down(new Event(Event.VIEW_CHANGE, View.create(self, 1, self)));
        Message request = new EmptyMessage()
                .setSrc(Util.createRandomAddress("n2"))
                .putHeader(ClassConfigurator.getProtocolId(GMS.class), new GMS.GmsHeader(GMS.GmsHeader.MERGE_REQ))
                .putHeader(strict.border().getId(), new Refusal(new Passport("ours", 6, 6).text()));

        assertThat(strict.isForeign(request)).isFalse();
        strict.up(request);

        Refusal refusal = sent.get(0).getHeader(strict.getId());
        assertThat(refusal.reason()).contains("too old, as this cluster uses Raft log format 7");
    }
}
