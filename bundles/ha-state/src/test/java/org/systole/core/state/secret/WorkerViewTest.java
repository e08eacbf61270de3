package org.systole.core.state.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.patch.CibPatch;
import org.systole.core.model.Role;
import org.systole.core.state.ClusterState;
import org.systole.core.state.ClusterUsers;
import org.systole.core.state.Entry;
import org.systole.core.state.FileUpdate;
import org.systole.core.state.LogLevel;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.codec.WorkerViewCodec;
import org.systole.core.state.operation.ResourceRecord;

class WorkerViewTest {
    private static final NodeId WORKER = new NodeId("n1");
    private static final ResourceId MINE = new ResourceId("mine");

    private final StateBuilder cluster =
            StateBuilder.cluster("n1", "n2").joined("n1").joined("n2").knowing(LogLevel.NEWEST);
    private final StringBuilder received = new StringBuilder();
    private Optional<WorkerView> sent = Optional.empty();
    private ClusterState followed = ClusterState.empty();

    private static String password(String id, String value) {
        return "<instance_attributes id='%1$s-s'><nvpair id='%1$s-p' name='password' value='%2$s'/></instance_attributes>"
                .formatted(id, value);
    }

    private static String primitive(String id, String content) {
        return "<primitive id='%s' class='ocf' provider='x' type='Y'>%s</primitive>".formatted(id, content);
    }

    private static String scope(String id, String node) {
        return "<rsc_location id='%1$s-l' rsc='%1$s' node='%2$s' score='1' resource-discovery='exclusive'/>"
                .formatted(id, node);
    }

    private void configure(String nodeOfMine) throws Xml.Malformed {
        replace(
                "<resources><template id='t' class='ocf' provider='x' type='Y'>" + password("t", "from-template")
                        + "</template><template id='u' class='ocf' provider='x' type='Y'>" + password("u", "hidden")
                        + "</template><primitive id='derived' template='t'/>"
                        + primitive("mine", password("mine", "violet"))
                        + primitive("other", password("other", "hidden"))
                        + "<primitive id='pdu' class='stonith' type='Z'>" + password("pdu", "hidden")
                        + "</primitive></resources>",
                "<constraints>" + scope("mine", nodeOfMine) + scope("other", "n2") + "</constraints>",
                "<alerts><alert id='a' path='/x'><recipient id='r' value='hidden'/></alert></alerts>");
    }

    private void replace(String... sections) throws Xml.Malformed {
        Element base = cluster.state().configurationDocument();
        Element configuration = base.childOrEmpty("configuration");
        for (String section : sections) {
            configuration = configuration.replacing(Xml.parse("test", section));
        }
        Element changed = base.with(
                        "epoch", String.valueOf(cluster.state().version().epoch() + 1))
                .replacing(configuration);
        cluster.apply(new Entry.Configure(CibPatch.between(base, changed), "ana", "systole", "", 100));
    }

    @BeforeEach
    void fill() throws Xml.Malformed {
        configure("n1");
        cluster.apply(new Entry.Secret(MINE, "token", Optional.of("indigo"), 100));
        for (String owner : List.of("other", "pdu", "a", "deleted")) {
            cluster.apply(new Entry.Secret(new ResourceId(owner), "token", Optional.of("hidden"), 100));
        }
        cluster.apply(new Entry.User("mallory", Optional.of(new ClusterUsers.User(Role.VIEWER, "hidden")), 100));
    }

    @Test
    void aWorkerGetsOnlyTheSharedFilesOfItsScope() throws Xml.Malformed {
        for (String reader : List.of("mine", "other")) {
            FileUpdate update = FileUpdate.of("/" + reader, 0, new byte[] {7}, List.of(new ResourceId(reader)));
            cluster.apply(new Entry.StoreFile(update, "ana", 100));
        }
        send();
        assertThat(followed.files().of("/mine").orElseThrow().current().content())
                .isPresent();
        assertThat(followed.files().of("/other").orElseThrow().current().content())
                .isEmpty();

        configure("n2");
        send();
        assertThat(followed.files().of("/mine").orElseThrow().current().content())
                .isEmpty();
    }

    /** Sends the changes, and checks that they have the result of a complete transfer. */
    private void send() {
        WorkerView view = new WorkerView(cluster.state(), WORKER, sent);
        byte[] changes = WorkerViewCodec.encode(view, sent);
        received.append(new String(changes, StandardCharsets.UTF_8));
        followed = WorkerViewCodec.apply(followed, changes);
        sent = Optional.of(view);
        assertThat(text(followed))
                .isEqualTo(text(WorkerViewCodec.apply(followed, WorkerViewCodec.encode(view, Optional.empty()))));
    }

    private static String text(ClusterState state) {
        return new String(StateCodec.encode(state), StandardCharsets.UTF_8);
    }

    @Test
    void onlyTheSecretsOfTheScopeAreSent() {
        send();
        cluster.absent("mine", "n1").started("mine", "n1");
        send();
        cluster.absent("other", "n2").intent("start", "other", "n2");
        send();
        cluster.result("other", "n2", 0);
        send();

        assertThat(text(cluster.state().withConfiguration("", Element.of("configuration"), followed.version(), "")))
                .contains("name=\"password\" value=\"hidden\"");
        assertThat(received).contains("violet", "indigo", "from-template").doesNotContain("hidden", "mallory");
        assertThat(followed.node(WORKER).resources())
                .isEqualTo(cluster.state().node(WORKER).resources());
        assertThat(followed.node(new NodeId("n2")).resources().get(new ResourceId("other")))
                .matches(ResourceRecord::runs)
                .matches(record -> record.history().values().stream()
                        .allMatch(line -> line.digest().isEmpty()));
    }

    @Test
    void aResourceThatLeavesTheScopeKeepsItsSecretsUntilItHasStopped() throws Xml.Malformed {
        cluster.absent("mine", "n1").started("mine", "n1");
        configure("n2");
        send();
        cluster.intent("stop", "mine", "n1");
        send();
        assertThat(text(followed)).contains("violet", "indigo");

        cluster.result("mine", "n1", 0);
        send();
        assertThat(text(followed)).doesNotContain("violet", "indigo");
    }

    /** Otherwise a voter copies and hashes everything for each worker, and each worker resolves everything again. */
    @Test
    void unchangedObjectsAreSharedAmongWorkersAndVersions() throws Xml.Malformed {
        send();
        Element own = sent.orElseThrow().configuration();
        Element ofStranger = new WorkerView(cluster.state(), new NodeId("n3"), Optional.empty()).configuration();
        assertThat(resource(own, "mine")).isSameAs(resource(cluster.state().configuration(), "mine"));
        assertThat(resource(own, "other")).isSameAs(resource(ofStranger, "other"));
        assertThat(resource(own, "pdu")).isSameAs(resource(ofStranger, "pdu"));

        Element before = followed.configuration();
        configure("n2");
        send();
        assertThat(resource(followed.configuration(), "other")).isSameAs(resource(before, "other"));
    }

    @Test
    void aReferenceRevealsOnlyThatSetOfAnotherResource() throws Xml.Malformed {
        replace("<resources>" + primitive("mine", "<instance_attributes id-ref='lent-s'/>")
                + primitive("other", password("lent", "borrowed") + password("other", "hidden")) + "</resources>");
        send();
        assertThat(received).contains("borrowed").doesNotContain("hidden");
    }

    private static Element resource(Element configuration, String id) {
        return configuration.childOrEmpty("resources").children().stream()
                .filter(resource -> resource.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void claimingToRunAResourceRevealsNothing() {
        cluster.intent("monitor", "other", "n1");
        send();
        cluster.result("other", "n1", 0);
        send();
        assertThat(followed.node(WORKER).resources().get(new ResourceId("other")))
                .matches(ResourceRecord::runs);
        assertThat(received).doesNotContain("hidden");
    }

    @Test
    void changesForAnotherConfigurationAreRejected() throws Xml.Malformed {
        send();
        configure("n2");
        byte[] changes = WorkerViewCodec.encode(new WorkerView(cluster.state(), WORKER, sent), sent);
        assertThatIllegalArgumentException().isThrownBy(() -> WorkerViewCodec.apply(ClusterState.empty(), changes));
    }

    @Test
    void truncatedChangesAreRejected() {
        byte[] all = WorkerViewCodec.encode(new WorkerView(cluster.state(), WORKER, sent), sent);
        new Random(1)
                .ints(100, 0, all.length - 1)
                .forEach(length -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> WorkerViewCodec.apply(followed, Arrays.copyOf(all, length))));
    }
}
