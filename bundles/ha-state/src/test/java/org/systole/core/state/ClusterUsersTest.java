package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.state.StateBuilder.cluster;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.cib.Xml;
import org.systole.core.model.Position;
import org.systole.core.model.Role;
import org.systole.core.state.ClusterUsers.User;
import org.systole.core.state.codec.CibRendering;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.machine.Applier;

class ClusterUsersTest {
    private static final User OLA = new User(Role.OPERATOR, "pbkdf2 <&");

    private static ClusterState after(ClusterState state, Optional<User> user) {
        Entry entry = new Entry.User("öla", user, 100);
        Entry read = EntryCodec.decode(EntryCodec.encode(entry));
        assertThat(read).isEqualTo(entry);
        return Applier.apply(state, new Position(StateBuilder.TERM, 1000), read).state();
    }

    private final ClusterState state = after(cluster("n1", "n2").joined("n1").state(), Optional.of(OLA));

    @Test
    void areKnownToWhoeverHasTheLogOrASnapshot() {
        assertThat(StateCodec.decode(StateCodec.encode(state)).users().user("öla"))
                .contains(OLA);
        assertThat(after(state, Optional.empty()).users()).isEqualTo(ClusterUsers.NONE);
    }

    /** An earlier version reads it. */
    @Test
    void withoutUsersASnapshotIsAsItWas() {
        byte[] snapshot = StateCodec.encode(after(state, Optional.empty()));

        assertThat(new String(snapshot, StandardCharsets.UTF_8)).doesNotContain("<user");
    }

    @Test
    void standInNoDocumentAndTheirDigestsInNoText() {
        assertThat(Xml.compact(CibRendering.cib(state, true)))
                .doesNotContain("pbkdf2")
                .doesNotContain("öla");
        assertThat(state.toString() + new Entry.User("öla", Optional.of(OLA), 1))
                .doesNotContain("pbkdf2");
    }
}
