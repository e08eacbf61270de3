package org.systole.core.state.outage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cib.patch.CibPatch;
import org.systole.core.model.EventJournal;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DrillVerdict;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.LogLevel;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.codec.WorkerViewCodec;
import org.systole.core.state.secret.WorkerView;

class EventRecorderTest {
    private final OutageStory story = new OutageStory();
    private final StateBuilder cluster = story.cluster;
    private long seen = story.history().events().last();

    /** Also checks that a snapshot has the same. */
    private List<String> news() {
        EventJournal journal = story.history().events();
        assertThat(stored(cluster)).isEqualTo(journal);
        List<String> news = journal.after(seen).stream()
                .map(event -> event.type() + " " + event.message())
                .toList();
        seen = journal.last();
        return news;
    }

    private static EventJournal stored(StateBuilder builder) {
        return StateCodec.decode(StateCodec.encode(builder.state())).outages().events();
    }

    private void standby(boolean on) {
        cluster.apply(new Entry.SetAttribute(OutageStory.N1, "standby", Optional.of(String.valueOf(on)), 100));
    }

    @Test
    void aFailoverHasAnEventForEachStep() {
        cluster.lost("n2");
        assertThat(news())
                .startsWith("NODE_LOST n2 changed from online to UNCLEAN.")
                .contains("RESOURCE_CHANGED web is in an unknown state on n2.");
        cluster.fencing("n2", "n1");
        assertThat(news()).singleElement().asString().matches("FENCING_STARTED \\w+ of n2: pending.*");
        cluster.restored().fenced("n2", Fencing.Outcome.CONFIRMED);
        assertThat(news())
                .anyMatch(event -> event.startsWith("FENCING_CONFIRMED"))
                .contains("NODE_CHANGED n2 changed from UNCLEAN to OFFLINE.", "RESOURCE_STOPPED web stopped on n2.");
        story.run("start", "web", "n3", 10);
        assertThat(news())
                .containsExactly("RESOURCE_STARTED web is Started on n3.", "RESOURCE_MOVED web moved from n2 to n3.");
        cluster.joined("n2", StateBuilder.life("n2", 2, 2));
        assertThat(news()).containsExactly("NODE_ONLINE n2 changed from OFFLINE to online.");
    }

    @Test
    void aFailedFencingIsOneEvent() {
        cluster.lost("n3").fencing("n3", "n1");
        news();
        cluster.fenced("n3", Fencing.Outcome.FAILED);

        assertThat(news()).singleElement().asString().startsWith("FENCING_FAILED");
    }

    @Test
    void aRestartInPlaceAndAChangeOfRoleAreNoMoves() {
        story.monitor("web", "n2", 0).monitor("web", "n2", 1);
        story.run("stop", "web", "n2", 1).run("start", "web", "n2", 1).run("demote", "db", "n1", 1);

        assertThat(news())
                .containsExactly(
                        "RESOURCE_FAILED web failed on n2.",
                        "RESOURCE_STOPPED web stopped on n2.",
                        "RESOURCE_STARTED web is Started on n2.",
                        "RESOURCE_CHANGED db is Unpromoted on n1.");
    }

    private void meta(String resource, String name, String value) {
        story.change("resources", "", all -> withMeta(all, resource, name, value));
    }

    private static Element withMeta(Element element, String id, String name, String value) {
        return element.id().equals(id)
                ? element.withChildren(List.of(Element.of("meta_attributes", "id", id + "-m")
                        .and(Element.of("nvpair", "id", id + "-v", "name", name, "value", value))))
                : element.mapChildren(child -> withMeta(child, id, name, value));
    }

    @Test
    void aResourceChangesWhenItsManagementEndsOrBegins() {
        meta("web", "is-managed", "false");
        meta("web", "maintenance", "true");
        meta("ip", "maintenance", "true");
        meta("web", "priority", "1");

        assertThat(news())
                .filteredOn(event -> !event.startsWith("CONFIG_CHANGED"))
                .containsExactly(
                        "RESOURCE_CHANGED web is unmanaged.",
                        "RESOURCE_CHANGED ip is unmanaged.",
                        "RESOURCE_CHANGED web is managed again.");
    }

    @Test
    void theCheckOfACompositeServiceStartsLikeAnyResource() {
        meta("web", "part-of", "all");
        news();
        story.run("start", "every", "n3", 1);
        assertThat(news()).containsExactly("RESOURCE_STARTED every is Started on n3.");

        story.monitor("every", "n3", 0);
        assertThat(news()).isEmpty();
    }

    @Test
    void aLiveMigrationIsOneMove() {
        cluster.migrate("migrate_to", "web", "n2", "n3").result("web", "n2", 0);
        cluster.migrate("migrate_from", "web", "n3", "n2").result("web", "n3", 0);
        story.run("stop", "web", "n2", 1);

        assertThat(news()).containsExactly("RESOURCE_MOVED web moved from n2 to n3.");
    }

    @Test
    void aRebootStopsResourcesAndANewProcessDoesNot() {
        cluster.joined("n2", StateBuilder.life("n2", 1, 2));
        assertThat(news()).containsExactly("NODE_ONLINE n2 has joined again, and is online.");

        cluster.joined("n1", StateBuilder.life("n1", 2, 2));
        assertThat(news()).startsWith("NODE_LOST n1 has rebooted.").contains("RESOURCE_STOPPED ip stopped on n1.");
    }

    @Test
    void aNodeThatIsMissingDuringMaintenanceIsLostAtItsEnd() {
        Element on = Element.of("cluster_property_set", "id", "m")
                .and(Element.of("nvpair", "id", "m1", "name", "maintenance-mode", "value", "true"));
        story.change("crm_config", "", all -> all.and(on));
        cluster.lost("n3");
        story.change("crm_config", "", all -> all.withChildren(List.of()));

        assertThat(news())
                .map(event -> event.split(" ", 2)[0])
                .containsExactly(
                        "CONFIG_CHANGED",
                        "CLUSTER_MAINTENANCE_CHANGED",
                        "NODE_CHANGED",
                        "CONFIG_CHANGED",
                        "CLUSTER_MAINTENANCE_CHANGED",
                        "NODE_LOST");
    }

    @Test
    void aWorkerHasTheSameNumbersHoweverFarItLags() {
        WorkerView view = new WorkerView(cluster.state(), OutageStory.N1, Optional.empty());
        ClusterState worker =
                WorkerViewCodec.apply(ClusterState.empty(), WorkerViewCodec.encode(view, Optional.empty()));
        for (int events : new int[] {0, 2, EventJournal.MAX_EVENTS + 2}) {
            for (int i = 0; i < events; i++) {
                standby(i % 2 == 0);
            }
            WorkerView next = new WorkerView(cluster.state(), OutageStory.N1, Optional.of(view));
            worker = WorkerViewCodec.apply(worker, WorkerViewCodec.encode(next, Optional.of(view)));
            view = next;
            assertThat(worker.outages().events()).isEqualTo(story.history().events());
        }
        assertThat(news()).hasSize(EventJournal.MAX_EVENTS).endsWith("NODE_CHANGED n1 changed from standby to online.");
    }

    @Test
    void theNumbersAreSharedOnceAllNodesRecordEvents() {
        StateBuilder running = new OutageStory(LogLevel.OLDEST_PEER).cluster;
        StateBuilder restarted = new OutageStory(LogLevel.OLDEST_PEER).cluster.restored();
        assertThat(running.state().outages().events().events()).isNotEmpty();
        assertThat(stored(running)).isEqualTo(EventJournal.NONE);

        List.of(running, restarted)
                .forEach(node -> node.after(5000).knowing(LogLevel.NEWEST).lost("n3"));

        assertThat(stored(running).events()).hasSize(1);
        assertThat(stored(restarted)).isEqualTo(stored(running));
    }

    @Test
    void aDrillsVerdictIsAnEventAndStaysUntilItsServiceIsDeleted() {
        DrillVerdict verdict = new DrillVerdict(false, 100, "The start failed.", true);
        story.change("constraints", verdict.sentence("app"), all -> all);
        assertThat(story.history().drills()).as("a user's reason").isEmpty();
        news();

        Element base = cluster.state().configurationDocument();
        cluster.apply(new Entry.Configure(
                CibPatch.between(base, base), "ana", DrillVerdict.CLIENT, verdict.sentence("app"), 100));

        assertThat(news())
                .containsExactly("DRILL_FAILED The drill of app with fencing has not passed. The start failed.");
        assertThat(cluster.restored().state().outages().drills()).containsExactly(Map.entry("app", verdict));
        story.change("resources", "", all -> all.mapChildren(one -> one.id().equals("app") ? null : one));
        assertThat(story.history().drills()).isEmpty();
    }
}
