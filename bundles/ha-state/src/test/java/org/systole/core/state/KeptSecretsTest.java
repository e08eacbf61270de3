package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.state.StateBuilder.cluster;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.cib.Xml;
import org.systole.core.model.Position;
import org.systole.core.state.codec.CibRendering;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.machine.Applier;

class KeptSecretsTest {
    private static final ResourceId STRIP = new ResourceId("strip");

    private static ClusterState after(ClusterState state, Optional<String> value) {
        Entry entry = new Entry.Secret(STRIP, "passwd", value, 100);
        Entry read = EntryCodec.decode(EntryCodec.encode(entry));
        assertThat(read).isEqualTo(entry);
        return Applier.apply(state, new Position(StateBuilder.TERM, 1000), read).state();
    }

    private final ClusterState state = after(cluster("n1", "n2").joined("n1").state(), Optional.of("s3cret <&"));

    @Test
    void areKnownToWhoeverHasTheLogOrASnapshot() {
        ClusterState loaded = StateCodec.decode(StateCodec.encode(state));

        assertThat(loaded.secrets().value(STRIP, "passwd")).contains("s3cret <&");
        assertThat(loaded.secrets()).isEqualTo(state.secrets());
        assertThat(after(state, Optional.empty()).secrets()).isEqualTo(KeptSecrets.NONE);
    }

    /** An earlier version reads it. */
    @Test
    void withoutSecretsASnapshotIsAsItWas() {
        byte[] snapshot = StateCodec.encode(after(state, Optional.empty()));

        assertThat(new String(snapshot, StandardCharsets.UTF_8)).doesNotContain("secret");
    }

    @Test
    void standInNoDocumentAndInNoText() {
        assertThat(Xml.compact(CibRendering.cib(state, true))).doesNotContain("s3cret");
        assertThat(state.toString()).doesNotContain("s3cret");
        assertThat(new Entry.Secret(STRIP, "passwd", Optional.of("s3cret"), 1).toString())
                .doesNotContain("s3cret");
    }

    @Test
    void takeThePlaceOfReferencesOnly() {
        Map<String, String> given = Map.of("passwd", "lrm://", "login", "lrm://", "ipaddr", "10.0.0.1");

        assertThat(state.secrets().revealed(new ResourceId("strip:1"), new TreeMap<>(given)))
                .containsEntry("passwd", "s3cret <&")
                .containsEntry("login", "lrm://")
                .containsEntry("ipaddr", "10.0.0.1");
        assertThat(state.secrets().revealed(new ResourceId("other"), new TreeMap<>(given)))
                .isEqualTo(given);
    }
}
