package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.systole.core.model.Role;
import org.systole.core.state.codec.StateCodec;

class LoginUpdateTest {
    private final StateBuilder cluster = StateBuilder.cluster("n1").apply(account(Role.VIEWER));

    private static Entry account(Role role) {
        return new Entry.User("ola", Optional.of(new ClusterUsers.User(role, "weak")), 100);
    }

    private ClusterUsers.User after(Entry entry) {
        return StateCodec.decode(StateCodec.encode(cluster.apply(entry).state()))
                .users()
                .user("ola")
                .orElseThrow();
    }

    @Test
    void aRehashDoesNotUndoANewPassword() {
        assertThat(after(new Entry.Login(new LoginUpdate.Rehash("ola", "older", "strong"), 100))
                        .digest())
                .isEqualTo("weak");
        assertThat(after(new Entry.Login(new LoginUpdate.Rehash("ola", "weak", "strong"), 100))
                        .digest())
                .isEqualTo("strong");
    }

    @Test
    void aLogoutOutlastsANewRoleAndAnyNumberOfOtherLogouts() {
        List<LoginUpdate.Logout> logouts = IntStream.range(0, 300)
                .mapToObj(i -> new LoginUpdate.Logout("ola", "s" + i, 1000L + i))
                .toList();
        logouts.forEach(logout -> cluster.apply(new Entry.Login(logout, 100)));

        ClusterUsers.User account = after(account(Role.OPERATOR));

        assertThat(account.logouts()).hasSize(LoginUpdate.Logout.MAX_PER_USER);
        assertThat(logouts).allMatch(logout -> logout.isRecordedIn(account));
        assertThat(new LoginUpdate.Logout("ola", "open", 2000).isRecordedIn(account))
                .isFalse();
    }
}
