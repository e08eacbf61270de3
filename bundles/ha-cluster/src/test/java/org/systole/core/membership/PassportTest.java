package org.systole.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.core.state.ClusterState;

class PassportTest {
    private final Passport own = Passport.of(ClusterState.empty());

    @Test
    void versionsGoTogetherWhileNothingNewIsUsed() {
        assertThat(own.objectionTo(Passport.MISSING)).isEmpty();
        assertThat(own.objectionTo(new Passport("c", 99, own.knows(), "tickets")))
                .isEmpty();
    }

    @Test
    void whicheverSideIsAskedSaysWhatIsInTheWay() {
        Passport later = Passport.parse(new Passport("c", 99, 99, "leases").text() + "\nof a later version");

        assertThat(own.objectionTo(later)).get().asString().contains("too new, as it uses leases.");
        assertThat(later.objectionTo(own)).get().asString().contains("too old, as this cluster uses leases.");
    }
}
