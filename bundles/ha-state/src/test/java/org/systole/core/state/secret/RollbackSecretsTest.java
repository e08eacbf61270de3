package org.systole.core.state.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.patch.CibPatch;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.LogLevel;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.machine.SecretLifetimes;

class RollbackSecretsTest {
    private static final ResourceId APP = new ResourceId("app");

    private final StateBuilder cluster = StateBuilder.cluster("n1").joined("n1").knowing(LogLevel.NEWEST);
    private final List<ClusterState> history = new ArrayList<>();
    private KeptSecrets given = KeptSecrets.NONE;

    @BeforeEach
    void createTheVersionToRestore() {
        configure("app", "first");
        set("app", "one");
    }

    private void configure(String id, String host) {
        configure(id, host, "lrm://");
    }

    private void configure(String id, String host, String password) {
        change(primitive(id, host, password));
    }

    private static Element primitive(String id, String host, String password) {
        return Element.of("primitive", "id", id, "class", "ocf", "provider", "x", "type", "Y")
                .and(Element.of("instance_attributes", "id", id + "-set")
                        .and(Element.of("nvpair", "id", id + "-host", "name", "host", "value", host))
                        .and(Element.of("nvpair", "id", id + "-pair", "name", "password", "value", password)));
    }

    private void replace(Element owner, String secret) {
        given = KeptSecrets.NONE.with(APP, "password", Optional.of(secret));
        change(owner);
        given = KeptSecrets.NONE;
    }

    private void delete() {
        change();
    }

    private void change(Element... resources) {
        ClusterState state = cluster.state();
        Element base = state.configurationDocument();
        Element configuration =
                state.configuration().replacing(Element.of("resources").withChildren(List.of(resources)));
        Element changed =
                base.with("epoch", String.valueOf(state.version().epoch() + 1)).replacing(configuration);
        KeptSecrets renamed = SecretReferences.withRenamed(state, configuration, given);
        cluster.apply(new Entry.Configure(CibPatch.between(base, changed), "ana", "systole", "", 100, renamed));
        history.add(cluster.state());
    }

    private void set(String id, String value) {
        cluster.apply(new Entry.Secret(new ResourceId(id), "password", Optional.ofNullable(value), 100));
    }

    private RollbackSecrets rollback(int index) {
        ClusterState earlier = history.get(index);
        KeptSecrets stored =
                StateCodec.decode(StateCodec.encode(cluster.state())).secrets();
        RollbackSecrets secrets = new RollbackSecrets(stored, earlier.version(), earlier.configuration());
        history.stream().skip(index + 1L).forEach(later -> secrets.advance(later.version(), later.configuration()));
        return secrets;
    }

    private Optional<String> restored(int index) {
        assertThat(rollback(index).conflict()).isEmpty();
        return rollback(index).values().value(APP, "password");
    }

    @Test
    void eachResourceOfANameGetsItsOwnSecret() {
        delete();
        configure("app", "second");
        set("app", "two");
        assertThat(rollback(0).conflict()).contains(new KeptSecrets.Key(APP, "password"));
        delete();
        assertThat(restored(0)).contains("one");
        assertThat(restored(2)).contains("two");
    }

    @Test
    void aResourceThatHadNoSecretGetsNone() {
        delete();
        configure("app", "second");
        delete();
        assertThat(restored(0)).contains("one");
        assertThat(restored(2)).isEmpty();
    }

    @Test
    void anExpiredSecretIsNotReplacedByThatOfALaterResource() {
        delete();
        cluster.apply(new Entry.ProveDevices(cluster.state().time() + SecretLifetimes.RETENTION.toSeconds()));
        configure("app", "second");
        set("app", "two");
        assertThat(rollback(0).conflict()).isPresent();
        delete();
        assertThat(restored(0)).isEmpty();
    }

    @Test
    void aDeletionIsNoticedWithoutItsVersion() {
        delete();
        configure("app", "second");
        set("app", "two");
        history.remove(1);
        assertThat(rollback(0).conflict()).isPresent();
    }

    @Test
    void aRenamedResourceBringsItsLatestSecretBack() {
        configure("web", "first");
        set("web", "two");
        assertThat(restored(0)).contains("two");
        configure("web", "second");
        assertThat(restored(0)).contains("two");
        delete();
        assertThat(restored(0)).contains("two");
    }

    @Test
    void aResourceThatWasChangedOrRestoredKeepsItsLatestSecret() {
        configure("app", "second");
        assertThat(restored(0)).isEmpty();
        delete();
        configure("app", "first");
        assertThat(restored(0)).contains("one");
        set("app", "two");
        assertThat(restored(0)).isEmpty();
    }

    @Test
    void anUnstashedSecretReturnsToTheStore() {
        configure("app", "first", "one");
        set("app", null);
        assertThat(restored(0)).contains("one");
        configure("app", "first", "file:/etc/password");
        assertThat(restored(0)).isEmpty();
    }

    @Test
    void aDeletedSecretDoesNotReturn() {
        delete();
        set("app", null);
        assertThat(restored(0)).isEmpty();
        assertThat(cluster.state().secrets()).isEqualTo(KeptSecrets.NONE);
    }

    @Test
    void aSecretThatWasReplacedWithOtherParametersReturnsWithThem() {
        replace(primitive("app", "second", "lrm://"), "two");
        set("app", "two, rotated");
        replace(primitive("app", "third", "lrm://"), "three");
        assertThat(restored(0)).contains("one");
        assertThat(restored(1)).contains("two, rotated");

        replace(primitive("app", "first", "lrm://"), "one");
        replace(primitive("app", "first", "lrm://"), "one, rotated");
        assertThat(restored(0)).isEmpty();
        delete();
        assertThat(restored(0)).contains("one, rotated");
        assertThat(restored(2)).contains("three");
        set("app", null);
        assertThat(cluster.state().secrets()).isEqualTo(KeptSecrets.NONE);
    }

    @Test
    void soDoesThatOfAFenceDevice() {
        for (String host : List.of("old", "new")) {
            Element settings = primitive("app", host, "lrm://").childOrEmpty("instance_attributes");
            replace(
                    Element.of("primitive", "id", "app", "class", "stonith", "type", "pdu")
                            .and(settings),
                    host);
        }
        assertThat(restored(1)).contains("old");
    }

    @Test
    void swappedNamesTakeTheirSecretsAlongAndBack() {
        change(primitive("app", "first", "lrm://"), primitive("web", "second", "lrm://"));
        set("web", "two");
        change(primitive("web", "first", "lrm://"), primitive("app", "second", "lrm://"));
        assertThat(cluster.state().secrets().value(APP, "password")).contains("two");
        assertThat(restored(1)).contains("one");
        assertThat(rollback(1).values().value(new ResourceId("web"), "password"))
                .contains("two");
    }
}
