package org.systole.strip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.systole.api.process.Deadline;
import org.systole.api.process.Ticker;

class SessionsTest {
    private final FakeSession session = new FakeSession();
    private final Sessions<FakeSession> sessions = new Sessions<>(deadline -> session);
    private final Deadline deadline = Deadline.in(Duration.ofMinutes(1), Ticker.system());

    private static final class FakeSession implements Sessions.Session {
        int arrivals;
        int closes;

        @Override
        public void arrive(Deadline deadline) {
            arrivals++;
        }

        @Override
        public void close() {
            closes++;
        }
    }

    @Test
    void aSuccessfulConnectKeepsTheSessionOpen() throws Exception {
        String first = sessions.connect(deadline, open -> "first");
        String second = sessions.talk(deadline, open -> "second");

        assertThat(first).isEqualTo("first");
        assertThat(second).isEqualTo("second");
        assertThat(session.arrivals).isEqualTo(1);
        assertThat(session.closes).isZero();
    }

    @Test
    void aFailedConnectClosesTheSession() {
        Trouble refused = new Trouble(Trouble.Kind.REFUSED, "refused");

        assertThatThrownBy(() -> sessions.connect(deadline, open -> {
                    throw refused;
                }))
                .isSameAs(refused);

        assertThat(session.closes).isEqualTo(1);
    }
}
