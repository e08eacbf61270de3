package org.systole.core.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.patch.CibPatch;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.model.Incarnation;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.Entry;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.LogLevel;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.codec.CibRendering;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.Known;
import org.systole.core.state.secret.MissingSecrets;
import org.systole.core.state.secret.SecretReferences;
import org.systole.core.state.secret.WorkerView;

class SecretLifetimesTest {
    private static final ResourceId APP = new ResourceId("app");
    private static final KeptSecrets.Key KEY = new KeptSecrets.Key(APP, "password");
    private static final KeptSecrets GIVEN = KeptSecrets.NONE.with(APP, "password", Optional.of("s3cret <&"));

    private StateBuilder cluster = StateBuilder.cluster("n1").joined("n1").knowing(LogLevel.NEWEST);

    private static Element withPassword(Element owner, String value) {
        return owner.and(Element.of("instance_attributes", "id", "set")
                .and(Element.of("nvpair", "id", "pair", "name", "password", "value", value)));
    }

    private static Element app(String password) {
        return withPassword(
                Element.of("primitive", "id", "app", "class", "ocf", "provider", "x", "type", "Y"), password);
    }

    private Entry.Configure change(KeptSecrets secrets, String section, Element... objects) {
        Element base = cluster.state().configurationDocument();
        Element changed = base.with(
                        "epoch", String.valueOf(cluster.state().version().epoch() + 1))
                .replacing(base.childOrEmpty("configuration")
                        .replacing(Element.of(section).withChildren(List.of(objects))));
        return new Entry.Configure(CibPatch.between(base, changed), "ana", "systole", "", 100, secrets);
    }

    private Optional<String> stored() {
        KeptSecrets secrets = cluster.state().secrets();
        assertThat(StateCodec.decode(StateCodec.encode(cluster.state())).secrets())
                .isEqualTo(secrets);
        return secrets.value(APP, "password");
    }

    @Test
    void aSecretComesAndGoesWithItsReference() {
        Entry entry = change(GIVEN, "resources", app("lrm://"));
        cluster.apply(entry);
        assertThat(stored()).contains("s3cret <&");
        assertThat(entry + " " + cluster.state().configuration()).doesNotContain("s3cret");

        cluster.apply(change(KeptSecrets.NONE, "resources"));
        waitFor(SecretLifetimes.RETENTION.minusSeconds(1));
        assertThat(stored()).isEmpty();
        assertThat(cluster.state().secrets().isRetained(KEY)).isTrue();
        waitFor(Duration.ofSeconds(1));
        assertThat(cluster.state().secrets()).isEqualTo(KeptSecrets.NONE);
    }

    private void waitFor(Duration time) {
        cluster.apply(new Entry.ProveDevices(cluster.state().time() + time.toSeconds()));
    }

    @Test
    void aNewResourceDoesNotGetTheSecretOfADeletedOne() {
        cluster.apply(new Entry.Secret(APP, "password", Optional.of("left over"), 100));
        cluster.apply(change(KeptSecrets.NONE, "resources", app("lrm://")));
        assertThat(stored()).isEmpty();
        cluster.apply(change(GIVEN, "resources", app("lrm://")));
        cluster.apply(change(KeptSecrets.NONE, "resources"));
        cluster.apply(change(KeptSecrets.NONE, "resources", app("lrm://"))).intent("monitor", "app", "n1");
        assertThat(stored()).isEmpty();
        assertThat(ofTheInstance()).isEmpty();
        assertThat(cluster.state().secrets().isRetained(KEY)).isTrue();
    }

    private Optional<String> ofTheInstance() {
        return ofTheInstance(Map.of("password", "lrm://"));
    }

    private Optional<String> ofTheInstance(Map<String, String> parameters) {
        return Optional.of(
                        SecretReferences.forInstance(cluster.state(), new NodeId("n1"), APP, new TreeMap<>(parameters))
                                .get("password"))
                .filter(value -> !value.equals("lrm://"));
    }

    private static Element appOnAnotherHost() {
        return app("lrm://")
                .and(Element.of("instance_attributes", "id", "more")
                        .and(Element.of("nvpair", "id", "host", "name", "host", "value", "new")));
    }

    private void start() {
        cluster.apply(change(GIVEN, "resources", app("lrm://")))
                .absent("app", "n1")
                .started("app", "n1");
    }

    private static KeptSecrets given(String value) {
        return KeptSecrets.NONE.with(APP, "password", Optional.of(value));
    }

    @Test
    void anInstanceKeepsASecretThatIsReplacedWithOtherParameters() {
        start();
        cluster.apply(change(given("rotated"), "resources", app("lrm://")));
        assertThat(ofTheInstance()).contains("rotated");
        assertThat(cluster.state().secrets().keys()).containsExactly(KEY);

        cluster.apply(change(given("new"), "resources", appOnAnotherHost()));
        cluster.apply(new Entry.Secret(APP, "password", Optional.of("newer"), 100));
        waitFor(SecretLifetimes.RETENTION);
        assertThat(stored()).contains("newer");
        assertThat(ofTheInstance()).contains("rotated");
        assertThat(ofTheInstance(Map.of("password", "lrm://", "host", "new"))).contains("newer");

        cluster.intent("stop", "app", "n1").result("app", "n1", 0);
        assertThat(cluster.state().secrets().keys()).containsExactly(KEY);
    }

    @Test
    void aRotationReachesAnInstanceWhoseDefinitionIsConfiguredAgain() {
        start();
        cluster.apply(change(given("new"), "resources", appOnAnotherHost()));
        cluster.apply(change(KeptSecrets.NONE, "resources", app("lrm://")));
        cluster.apply(new Entry.Secret(APP, "password", Optional.of("rotated"), 100));
        assertThat(ofTheInstance()).contains("rotated");
    }

    @Test
    void theInstanceOfADeletedResourceDoesNotGetTheSecretOfItsSuccessor() {
        start();
        cluster.apply(change(KeptSecrets.NONE, "resources"));
        cluster.apply(change(KeptSecrets.NONE, "resources", appOnAnotherHost()));
        cluster.apply(new Entry.Secret(APP, "password", Optional.of("new"), 100));
        assertThat(ofTheInstance()).contains("s3cret <&");
    }

    @Test
    void aWorkerGetsOnlyTheEarlierValuesThatItsInstancesRunWith() {
        start();
        cluster.apply(change(given("new"), "resources", appOnAnotherHost()));
        assertThat(new WorkerView(cluster.state(), new NodeId("n1"), Optional.empty())
                        .secrets()
                        .all()
                        .get(APP)
                        .values())
                .containsExactly("new", "s3cret <&");
        cluster.intent("stop", "app", "n1").result("app", "n1", 0);
        assertThat(new WorkerView(cluster.state(), new NodeId("n1"), Optional.empty())
                        .secrets()
                        .keys())
                .containsExactly(KEY);
    }

    @Test
    void beforeLevel7AReplacedSecretIsGone() {
        cluster = ofRelease030();
        start();
        cluster.apply(change(given("new"), "resources", appOnAnotherHost()));
        assertThat(cluster.state().secrets().all()).isEqualTo(given("new").all());
    }

    @Test
    void aDeletedSecretServesOnlyTheRunningInstance() {
        cluster.apply(change(GIVEN, "resources", app("lrm://")))
                .absent("app", "n1")
                .started("app", "n1");
        cluster.apply(new Entry.Secret(APP, "password", Optional.empty(), 100));
        assertThat(stored()).isEmpty();
        assertThat(cluster.state().secrets().isRetained(KEY)).isFalse();
        assertThat(ofTheInstance()).contains("s3cret <&");
        cluster.intent("stop", "app", "n1").result("app", "n1", 0);
        assertThat(cluster.state().secrets()).isEqualTo(KeptSecrets.NONE);
    }

    private static StateBuilder ofRelease030() {
        return StateBuilder.ofEarlierVersion("n1").joined("n1").knowing(LogLevel.SECRETS_END - 1);
    }

    @Test
    void beforeLevel7AnyReferenceFindsTheSecretAgain() {
        cluster = ofRelease030();
        cluster.apply(change(GIVEN, "resources", app("lrm://")));
        cluster.apply(change(KeptSecrets.NONE, "resources"));
        cluster.apply(change(KeptSecrets.NONE, "resources", app("lrm://")));

        waitFor(SecretLifetimes.RETENTION.multipliedBy(2));

        assertThat(stored()).contains("s3cret <&");
    }

    @Test
    void aDeviceIsNotVerifiedByACheckWithAnotherSecret() {
        NodeId node = new NodeId("n1");
        DeviceReport report = new DeviceReport("app", node, "digest", true, new TreeSet<>(), "ok", 100);
        cluster.apply(change(GIVEN, "resources", app("lrm://")));
        for (boolean withChange : List.of(true, false)) {
            Incarnation incarnation = cluster.node("n1").incarnation().orElseThrow();
            cluster.apply(new Entry.DevicesProved(node, incarnation, List.of(report), 100));
            cluster.apply(new Entry.Secret(new ResourceId("other"), "password", Optional.of("" + withChange), 100));
            assertThat(cluster.state().fencing().reports().all()).containsExactly(report);

            cluster.apply(
                    withChange
                            ? change(GIVEN.with(APP, "password", Optional.of("new")), "resources", app("lrm://"))
                            : new Entry.Secret(APP, "password", Optional.of("newer"), 100));

            assertThat(cluster.state().fencing().reports().all()).isEmpty();
        }
    }

    @Test
    void aRefusedChangeStoresNothingAndNeitherDoesOneWithoutTheReference() {
        Entry outdated = change(GIVEN, "resources", app("lrm://"));
        cluster.apply(change(GIVEN, "resources", app("file:/etc/password"))).apply(outdated);

        assertThat(cluster.last()).isNotEqualTo(Verdict.DONE);
        assertThat(stored()).isEmpty();
    }

    @Test
    void aDeletedResourceKeepsItsSecretUntilItHasStopped() {
        cluster.apply(change(GIVEN, "resources", app("lrm://")))
                .absent("app", "n1")
                .started("app", "n1");

        cluster.apply(change(KeptSecrets.NONE, "resources")).intent("stop", "app", "n1");
        waitFor(SecretLifetimes.RETENTION);
        assertThat(ofTheInstance()).isPresent();
        cluster.result("app", "n1", 0);
        assertThat(cluster.state().secrets()).isEqualTo(KeptSecrets.NONE);
    }

    @Test
    void beforeLevel7ASecretOfCibsecretOutlivesItsResource() {
        cluster = ofRelease030();
        cluster.apply(new Entry.Secret(APP, "password", Optional.of("kept"), 100));
        cluster.apply(change(KeptSecrets.NONE, "resources", app("lrm://")));

        cluster.apply(change(KeptSecrets.NONE, "resources"));

        assertThat(stored()).contains("kept");
    }

    private Intent withDefinition(String operation, int expected) {
        return new Intent(
                operation,
                APP,
                new NodeId("n1"),
                cluster.node("n1").incarnation().orElseThrow(),
                1000,
                expected,
                "",
                100,
                "",
                Optional.empty(),
                cluster.state().view().primitive(APP).map(Primitive::definition));
    }

    @Test
    void noStartIsAdmittedWithoutTheSecret() {
        cluster.apply(change(KeptSecrets.NONE, "resources", app("lrm://"))).absent("app", "n1");
        Intent start = withDefinition("start", 0);
        assertThat(new Admission().refusalOfCommitted(cluster.state(), start, 0).orElseThrow())
                .contains("secret password");
        assertThat(CibRendering.cib(cluster.state(), true)
                        .childOrEmpty("status")
                        .attribute(MissingSecrets.STATUS_ATTRIBUTE))
                .contains("app");
        cluster.apply(new Entry.Secret(APP, "password", Optional.of("set"), 100));
        assertThat(new Admission().refusalOfCommitted(cluster.state(), start, 0))
                .isEmpty();
    }

    @Test
    void aProbeThatFailsWithoutTheSecretBlocksTheResourceAndStopsNothing() {
        Element cib = StateBuilder.cib();
        cluster = StateBuilder.cluster(
                        cib.replacing(cib.childOrEmpty("configuration")
                                .replacing(Element.of("resources").and(app("lrm://")))),
                        "n1")
                .joined("n1")
                .knowing(LogLevel.NEWEST);
        cluster.apply(new Entry.Intents(StateBuilder.TERM, List.of(withDefinition("monitor", 7)), 100))
                .result("app", "n1", 1);
        assertThat(cluster.known("app", "n1")).isEqualTo(Known.STOPPED);
        assertThat(cluster.state().newResources().blocked(APP)).isPresent();
        cluster.apply(new Entry.Secret(APP, "password", Optional.of("set"), 100))
                .absent("app", "n1");
        assertThat(cluster.state().newResources().blocked(APP)).isEmpty();
    }

    @Test
    void anAlertGetsItsSecret() {
        cluster.apply(
                change(GIVEN, "alerts", withPassword(Element.of("alert", "id", "app", "path", "email"), "lrm://")));

        assertThat(SecretReferences.withAlertSecrets(cluster.state()).descendants())
                .anyMatch(pair -> pair.attribute("value", "").equals("s3cret <&"));
    }
}
