package org.systole.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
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
}
