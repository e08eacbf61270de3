package org.systole.web.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ActionsTest {
    private static final Actions.Owner ANA = new Actions.Owner("ana", "");

    private final List<Runnable> waiting = new ArrayList<>();
    private final Actions actions = new Actions(waiting::add, Clock.systemUTC(), () -> {});

    private void start(Actions.Owner user, String id) {
        actions.start(user, new Actions.Label(id, id, "systole wait", ""), () -> new CommandResult("", 0, "{}"));
    }

    @Test
    void aRunningActionOutlastsAnyNumberOfLaterOnes() {
        start(ANA, "slow");
        for (int i = 0; i < 3 * Actions.KEPT; i++) {
            start(ANA, "quick" + i);
            waiting.removeLast().run();
        }

        assertThat(actions.summaries(ANA)).hasSize(Actions.KEPT + 1);
        assertThat(actions.details(ANA, "slow")).containsEntry("id", "slow").doesNotContainKey("code");
        waiting.removeLast().run();
        assertThat(actions.details(ANA, "slow")).containsEntry("code", 0);
    }

    @Test
    void oneUserCannotRunActionsWithoutLimit() {
        for (int i = 0; i < Actions.MAX_RUNNING; i++) {
            start(ANA, "a" + i);
        }

        assertThatIllegalArgumentException().isThrownBy(() -> start(ANA, "more"));
        start(new Actions.Owner("bob", ""), "more");
        assertThat(waiting).hasSize(Actions.MAX_RUNNING + 1);
    }

    @Test
    void anActionThatThrowsEndsAsAFailure() {
        actions.start(ANA, new Actions.Label("a", "", "", ""), () -> {
            throw new IllegalStateException("planted");
        });
        waiting.removeLast().run();

        assertThat(actions.details(ANA, "a")).containsEntry("code", 70);
    }
}
