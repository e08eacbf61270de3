package org.systole.core.state.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.state.StateBuilder.TERM;
import static org.systole.core.state.StateBuilder.life;
import static org.systole.core.state.outage.OutageStory.N1;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.RebootTurn;
import org.systole.cib.view.Turns;
import org.systole.core.state.Availability;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.FailureLog;
import org.systole.core.state.Fencing;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.OutageTotals;
import org.systole.core.state.ServiceOutages;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.codec.WorkerViewCodec;
import org.systole.core.state.machine.Reprobe;
import org.systole.core.state.machine.RequestedRestarts;
import org.systole.core.state.machine.Return;
import org.systole.core.state.machine.Verdict;
import org.systole.core.state.operation.Known;
import org.systole.core.state.report.LostCarriers;
import org.systole.core.state.secret.WorkerView;

/** Each outage is described as its cause, its nodes, its phases after the last sign of life, and its end. */
class OutageRecorderTest {
    private final OutageStory story = new OutageStory();
    private final StateBuilder cluster = story.cluster;

    @Nested
    class WhenACarrierIsLost {
        private void report(String node, String devices) {
            Optional<String> value = Optional.of(devices).filter(text -> !text.isEmpty());
            cluster.apply(new Entry.SetAttribute(new NodeId(node), LostCarriers.ATTRIBUTE, value, 100));
        }

        @Test
        void theServiceIsDownFromTheLossUntilItsEnd() {
            cluster.after(60_000);
            report("n2", "ip=eth0");
            assertThat(story.outages("app")).isEmpty();

            report("n1", "ip=eth0");
            cluster.after(7000).restored();
            report("n1", "");

            assertThat(story.outages("app")).containsExactly("unplanned failure n1>n1 detected=3000 recovered=10000");
            assertThat(story.history().of("app").get(0).detail())
                    .isEqualTo("clients cannot reach ip: device eth0 of n1 has no carrier");
        }

        @Test
        void aMoveToThatNodeDoesNotEndTheOutage() {
            report("n2", "ip=eth0");
            story.stopApp("n1").startApp("n2");

            assertThat(story.outages("app")).singleElement().asString().matches("unplanned failure .* open");
        }

        @Test
        void itCountsOnlyOnceAllNodesRecordIt() {
            OutageStory mixed = new OutageStory(LogLevel.OLDEST_PEER);
            mixed.cluster.apply(new Entry.SetAttribute(N1, LostCarriers.ATTRIBUTE, Optional.of("ip=eth0"), 100));
            assertThat(mixed.history().service("app")).isPresent();
            assertThat(mixed.outages("app")).isEmpty();

            mixed.cluster.after(60_000).knowing(LogLevel.NEWEST);
            assertThat(mixed.outages("app")).containsExactly("unplanned failure n1> detected=3000 open");
        }
    }

    @Nested
    class WhenANodeIsLost {
        @Test
        void countsFromItsLastSignOfLifeAndIsUnchangedByAFailback() {
            cluster.after(3000).silent(3000).lost("n1");
            assertThat(story.outages("app")).containsExactly("unplanned node-lost n1> detected=3000 open");
            cluster.after(100).fencing("n1", "n2").after(900).fenced("n1", Fencing.Outcome.CONFIRMED);
            story.startApp("n2");
            String failover =
                    "unplanned node-lost n1>n2 detected=3000 fencing=3100 fenced=4000 starting=4000 recovered=4400";
            assertThat(story.outages("app")).containsExactly(failover);

            cluster.after(30_000).silent(34_400).joined("n1", life("n1", 2, 2));
            cluster.absent("ip", "n1").absent("srv", "n1");
            story.stopApp("n2").startApp("n1");
            cluster.restored();

            assertThat(story.outages("app"))
                    .containsExactly(failover, "planned move n2>n1 stopped=200 starting=200 recovered=600");
        }

        @Test
        void recordsNothingIfItReturnsWithItsServices() {
            cluster.after(3000)
                    .silent(3000)
                    .apply(new Entry.Lost(TERM, N1, cluster.node("n1").incarnation(), Return.ABSENT, 100));
            assertThat(story.outages("app")).hasSize(1);

            cluster.after(500).joined("n1");

            assertThat(story.outages("app")).isEmpty();
        }

        @Test
        void countsTheTimeInWhichAllNodesWereOff() {
            cluster.after(3_600_000).restored().silent(3_500_000).joined("n1", life("n1", 2, 2));
            cluster.absent("ip", "n1").absent("srv", "n1");
            story.startApp("n1");

            assertThat(story.outages("app"))
                    .containsExactly("unplanned node-lost n1>n1 detected=3500000 starting=3500000 recovered=3500400");
        }

        @Test
        void aCloneIsDownOnlyWithoutAnyInstanceOrWithoutItsPrimary() {
            cluster.after(3000).silent(3000).lost("n1").fencing("n1", "n2").fenced("n1", Fencing.Outcome.CONFIRMED);
            cluster.after(100).intent("promote", "db", "n2").after(50).result("db", "n2", 0);
            assertThat(story.outages("all")).isEmpty();
            assertThat(story.outages("dbs"))
                    .containsExactly(
                            "unplanned node-lost n1>n2 detected=3000 fencing=3000 fenced=3000 starting=3100 recovered=3150");

            story.monitor("every", "n2", 7);

            assertThat(story.outages("all")).containsExactly("unplanned failure n2> detected=0 open");
        }

        @Test
        void aRequestedFencingCountsFromTheLossOfPower() {
            story.drill();
            cluster.apply(new Entry.FenceRequest(N1, "reboot", "ana", "drill of app", 100));
            cluster.after(100).fencing("n1", "n2").after(5000).silent(700).fenced("n1", Fencing.Outcome.CONFIRMED);
            story.startApp("n2");

            assertThat(story.outages("app"))
                    .containsExactly("planned drill fenced n1>n2 fenced=700 starting=700 recovered=1100");
        }

        @Test
        void anOperatorsFencingDuringADrillIsUnplanned() {
            story.drill();
            cluster.apply(new Entry.FenceRequest(N1, "reboot", "ana", "it hangs", 100));

            assertThat(story.outages("app")).containsExactly("unplanned fenced n1> detected=0 open");
        }

        @Test
        void aLossBeforeTheStartMakesAPlannedOutageUnplanned() {
            story.role("web", "Stopped", "").run("stop", "web", "n2", 100);
            story.stopApp("n1");

            cluster.after(3000).silent(3000).lost("n3");

            assertThat(story.outages("app")).containsExactly("unplanned node-lost n1> stopped=200 detected=3200 open");
            assertThat(story.history().of("app").get(0).detail()).isEqualTo("n3 is gone");
            assertThat(NodeFailover.in(story.history())).as("n1 was not lost").isEmpty();
            assertThat(story.outages("web")).isEmpty();
        }

        @Test
        void aLossElsewhereLeavesALongOrEndingOutagePlanned() {
            story.run("stop", "web", "n2", 100);
            cluster.after(OutageRules.MAX_RECLASSIFIED_MILLIS);
            story.stopApp("n1").run("start", "ip", "n2", 100);

            cluster.lost("n3");

            assertThat(story.outages("web")).containsExactly("planned move n2> stopped=100 open");
            assertThat(story.outages("app")).containsExactly("planned move n1> stopped=200 starting=200 open");
        }

        @Test
        void aRealLossDuringADrillIsUnplanned() {
            story.drill();
            cluster.lost("n1");

            assertThat(story.outages("app")).containsExactly("unplanned node-lost n1> detected=0 open");
        }
    }

    @Nested
    class WhenAResourceFails {
        @Test
        void countsFromItsLastSignOfLife() {
            cluster.after(9000).silent(8000);
            story.monitor("srv", "n1", 7);
            story.run("stop", "srv", "n1", 100).run("start", "srv", "n1", 200);

            assertThat(story.outages("app"))
                    .containsExactly("unplanned failure n1>n1 detected=8000 stopped=8100 starting=8100 recovered=8300");
            assertThat(story.history().of("app").get(0).detail()).isEqualTo("monitor of srv failed on n1: exit code 7");
        }

        @Test
        void anIgnoredFailureEndsWithTheNextSuccessfulMonitor() {
            story.monitor("web", "n2", 1);
            cluster.after(10_000);
            story.monitor("web", "n2", 0);

            assertThat(story.outages("web")).containsExactly("unplanned failure n2>n2 detected=0 recovered=10000");
        }

        @Test
        void theStopOfADependentServiceIsUnplanned() {
            story.monitor("srv", "n1", 7);
            story.run("stop", "web", "n2", 100);

            assertThat(story.outages("web")).containsExactly("unplanned indirect n2> detected=0 stopped=100 open");
        }

        @Test
        void aLaterMoveOfAnotherServiceIsPlanned() {
            story.monitor("srv", "n1", 7);
            cluster.after(1000);
            story.role("power", "Started", "").run("stop", "web", "n2", 100);

            assertThat(story.outages("web")).containsExactly("planned move n2> stopped=100 open");
        }

        @Test
        void aMoveAfterAChangedAttributeIsUnplanned() {
            cluster.apply(new Entry.SetAttribute(new NodeId("n2"), "pingd", Optional.of("0"), 100));
            story.run("stop", "web", "n2", 100);

            assertThat(story.outages("web")).containsExactly("unplanned indirect n2> detected=0 stopped=100 open");
        }

        @Test
        void aFailedStartMakesAMoveUnplanned() {
            story.run("stop", "web", "n2", 100);
            cluster.intent("start", "web", "n3").after(50).result("web", "n3", 1);

            assertThat(story.outages("web"))
                    .containsExactly("unplanned failure n2> stopped=100 starting=100 detected=150 open");
        }

        @Test
        void aFailedStartDoesNotMakeALongPlannedOutageUnplanned() {
            story.run("stop", "web", "n2", 100);
            cluster.after(3_600_000).intent("start", "web", "n3").after(50).result("web", "n3", 1);

            assertThat(story.outages("web"))
                    .containsExactly(
                            "planned move n2> stopped=100 starting=3600100 continued=3600150",
                            "unplanned failure > detected=0 open");
        }
    }

    @Nested
    class WhenAResourceIsProbedAgain {
        @Test
        void recordsNothingIfItRuns() {
            cluster.apply(new Entry.CleanUp(new ResourceId("web"), Optional.of(new NodeId("n2")), 100));
            assertThat(story.outages("web")).isEmpty();

            cluster.after(100).intent("monitor", "web", "n2").result("web", "n2", 0);

            assertThat(story.outages("web")).isEmpty();
        }

        @Test
        void countsFromTheLossOfQuorumIfItWasStopped() {
            cluster.after(60_000).silent(50_000).apply(new Reprobe(N1, life("n1", 1, 1), cluster.index).entry(100));
            cluster.after(100).absent("ip", "n1").absent("srv", "n1");
            story.startApp("n1");

            assertThat(story.outages("app"))
                    .containsExactly("unplanned no-quorum n1>n1 detected=50100 starting=50100 recovered=50500");
        }
    }

    @Nested
    class WhenAnOperatorActs {
        @Test
        void standbyShutdownRebootAndDrillArePlanned() {
            cluster.apply(new Entry.SetAttribute(new NodeId("n2"), "standby", Optional.of("on"), 100));
            story.run("stop", "web", "n2", 1).run("start", "web", "n3", 1);
            cluster.apply(new Entry.SetAttribute(new NodeId("n3"), NodeRecord.SHUTDOWN, Optional.of("100"), 100));
            story.run("stop", "web", "n3", 1).run("start", "web", "n1", 1);
            story.drill().run("stop", "web", "n1", 1).run("start", "web", "n1", 1);
            story.change(
                    "nodes",
                    "",
                    nodes -> nodes.and(Element.of("node", "id", "n1", "uname", "n1")
                            .and(Element.of("instance_attributes", "id", "a")
                                    .and(Element.of("nvpair", "id", "b", "name", RebootTurn.ATTRIBUTE, "value", "")))));
            assertThat(Turns.of(cluster.state().configuration()).ofNode("n1")).isPresent();
            story.run("stop", "web", "n1", 1);

            assertThat(story.outages("web"))
                    .map(text -> text.replaceFirst(" stopped=.*", ""))
                    .containsExactly(
                            "planned standby n2>n3",
                            "planned shutdown n3>n1",
                            "planned drill restart n1>n1",
                            "planned reboot n1>");
        }

        @Test
        void stoppingAllNodesOneByOneIsPlannedButALaterPowerCutIsNot() {
            List.of("web", "every", "db").forEach(id -> story.run("stop", id, "n2", 1));
            for (String name : List.of("n3", "n2")) {
                NodeId node = new NodeId(name);
                cluster.apply(new Entry.SetAttribute(node, NodeRecord.SHUTDOWN, Optional.of("100"), 100));
                cluster.apply(new Entry.Drained(TERM, node, life(name, 1, 1), 100));
            }

            for (int boot = 2; boot <= 3; boot++) {
                cluster.after(60_000).restored().apply(new Entry.Barrier(TERM, N1, 100));
                cluster.joined("n2", life("n2", boot, boot)).silent(50_000).joined("n1", life("n1", boot, boot));
                cluster.absent("ip", "n1", "n2").absent("srv", "n1", "n2");
                story.startApp("n1");
            }

            assertThat(story.outages("app"))
                    .containsExactly(
                            "planned shutdown n1>n1 starting=50000 recovered=50400",
                            "unplanned node-lost n1>n1 detected=50000 starting=50000 recovered=50400");
        }

        @Test
        void aPowerCutIsNotPlannedBecauseOneNodeHasShutDownAndAnotherHasNeverJoined() {
            cluster.apply(new Entry.Voters(TERM, new TreeSet<>(cluster.state().fullMembers()), 100));
            cluster.apply(new Entry.AddNode(new NodeId("n4"), List.of("192.0.2.4"), false, "", "", 100));
            List.of("web", "every", "db").forEach(id -> story.run("stop", id, "n2", 1));
            cluster.apply(new Entry.SetAttribute(new NodeId("n2"), NodeRecord.SHUTDOWN, Optional.of("100"), 100));
            cluster.apply(new Entry.Drained(TERM, new NodeId("n2"), life("n2", 1, 1), 100));
            assertThat(cluster.last()).isEqualTo(Verdict.DONE);

            cluster.after(60_000).restored().apply(new Entry.Barrier(TERM, N1, 100));
            cluster.silent(50_000).joined("n1", life("n1", 2, 2));

            assertThat(story.outages("app")).singleElement().asString().startsWith("unplanned node-lost");
        }

        @Test
        void aLiveMigrationIsNoOutage() {
            cluster.migrate("migrate_to", "web", "n2", "n3").result("web", "n2", 0);
            cluster.migrate("migrate_from", "web", "n3", "n2").result("web", "n3", 0);
            story.run("stop", "web", "n2", 100);

            assertThat(cluster.known("web", "n3")).isEqualTo(Known.STARTED);
            assertThat(story.outages("web")).isEmpty();
        }

        @Test
        void aDisabledServiceIsNeitherDownNorAvailable() {
            cluster.after(900);
            story.role("web", "Stopped", "").run("stop", "web", "n2", 100);
            cluster.after(500_000);
            assertThat(story.outages("web")).isEmpty();

            story.role("web", "Started", "").run("start", "web", "n2", 100);

            assertThat(story.outages("web")).containsExactly("planned enabled >n2 starting=0 recovered=100");
            assertThat(story.availability("web", 0).wantedMillis()).isEqualTo(1000);
        }

        @Test
        void aDisabledMemberIsNotMissed() {
            story.role("srv", "Stopped", "").run("stop", "srv", "n1", 100);

            assertThat(story.outages("app")).isEmpty();
        }

        @Test
        void aRestartOfAMemberIsAnOutageOfItsGroup() {
            story.role("srv", "Stopped", OutageRecord.RESTART_REASON).run("stop", "srv", "n1", 100);
            story.role("srv", "Started", "").run("start", "srv", "n1", 200);

            assertThat(story.outages("app"))
                    .containsExactly("planned restart n1>n1 stopped=100 starting=100 recovered=300");
        }

        @Test
        void aRequestedRestartBeginsWithItsStop() {
            cluster.apply(RequestedRestarts.entry(cluster.state(), new ResourceId("srv"), Optional.empty(), 100)
                    .orElseThrow());
            cluster.after(500);
            story.run("stop", "srv", "n1", 100).run("start", "srv", "n1", 200);

            assertThat(story.outages("app"))
                    .containsExactly("planned restart n1>n1 stopped=100 starting=100 recovered=300");
        }

        @Test
        void aRequestedRestartIsPlannedEvenIfItEndsElsewhere() {
            cluster.apply(RequestedRestarts.entry(cluster.state(), new ResourceId("app"), Optional.empty(), 100)
                    .orElseThrow());
            story.stopApp("n1").startApp("n2");

            assertThat(story.outages("app")).singleElement().asString().startsWith("planned restart n1>n2");
        }

        @Test
        void disablingOrDeletingEndsAnOutageAndKeepsItsRecord() {
            story.monitor("web", "n2", 7).monitor("srv", "n1", 7);
            cluster.after(700);
            story.role("web", "Stopped", "");
            story.change("resources", "", all -> all.mapChildren(top -> top.id().equals("app") ? null : top));

            assertThat(story.outages("web")).containsExactly("unplanned failure n2> detected=0 disabled=700");
            assertThat(story.outages("app")).containsExactly("unplanned failure n1> detected=0 deleted=700");
            assertThat(story.history().isDeleted("app")).isTrue();
        }

        @Test
        void aRenamedGroupIsANewServiceWithoutAnOutage() {
            story.change(
                    "resources",
                    "",
                    all -> all.mapChildren(top -> top.id().equals("app") ? top.with("id", "shop") : top));

            assertThat(story.history().services())
                    .map(ServiceOutages::service)
                    .containsExactly("all", "dbs", "shop", "web");
            assertThat(story.history().all()).isEmpty();
        }
    }

    @Nested
    class WhenClocksDiffer {
        @Test
        void aStepOfTheClusterTimeDoesNotChangeTheLength() {
            for (long step : List.of(3_600_000L, -3_000L, -4_000_000L)) {
                cluster.intent("stop", "web", "n2").after(100).millis += step;
                cluster.result("web", "n2", 0);
                story.run("start", "web", "n2", 200);
            }

            assertThat(story.outages("web"))
                    .hasSize(3)
                    .containsOnly("planned restart n2>n2 stopped=100 starting=100 recovered=300");
            assertThat(story.history().of("web")).allMatch(outage -> outage.ended() <= cluster.millis);
        }

        @Test
        void aNewLeaderContinuesTheOutageWithItsOwnMonotonicClock() {
            cluster.intent("stop", "web", "n2").after(100).result("web", "n2", 0);
            cluster.after(2000).monotonicMillis += 77_000_000;
            cluster.apply(TERM + 1, new Entry.Barrier(TERM + 1, new NodeId("n2"), 100));

            assertThat(story.history().of("web").get(0).millis(cluster.millis)).isEqualTo(2100);
        }
    }

    @Nested
    class TheBound {
        @Test
        void doesNotImproveTheAvailability() {
            long start = cluster.millis;
            int failures = OutageHistory.MAX_PER_SERVICE + 20;
            for (int i = 0; i < failures; i++) {
                cluster.after(9000);
                story.monitor("web", "n2", 7).run("stop", "web", "n2", 400).run("start", "web", "n2", 600);
            }
            cluster.restored();

            assertThat(story.outages("web")).hasSize(OutageHistory.MAX_PER_SERVICE);
            Availability all = story.availability("web", 0);
            assertThat(all.unplanned()).isEqualTo(new OutageTotals(failures, failures * 1000L, 1000));
            assertThat(all.ratio()).hasValue(0.9);
            assertThat(all.exact()).isTrue();
            Availability amongDropped = story.availability("web", start + 100_000);
            assertThat(amongDropped.exact()).isFalse();
            assertThat(amongDropped.ratio().orElseThrow()).isBetween(0.85, 0.9);
            assertThat(story.availability("web", cluster.millis - 500).unplanned())
                    .isEqualTo(new OutageTotals(1, 500, 1000));
        }

        @Test
        void keepsTheLastRecovery() {
            story.run("stop", "web", "n2", 100).run("start", "web", "n3", 200);
            for (int i = 0; i <= OutageHistory.MAX_PER_SERVICE; i++) {
                story.role("web", "Stopped", "").role("web", "Started", "");
            }
            cluster.restored();

            assertThat(story.outages("web")).isEmpty();
            assertThat(story.history().lastRecovery("web").map(outage -> outage.millis(0)))
                    .contains(300L);
        }

        @Test
        void limitsTheDeletedServices() {
            for (int i = 0; i <= OutageRecorder.MAX_DELETED_SERVICES; i++) {
                String id = "job" + i;
                story.change("resources", "", all -> all.and(OutageStory.primitive(id)));
                cluster.absent(id, "n1", "n2", "n3").started(id, "n3");
                story.run("stop", id, "n3", 1);
                story.change(
                        "resources", "", all -> all.mapChildren(top -> top.id().equals(id) ? null : top));
            }

            assertThat(story.history().all()).hasSize(OutageRecorder.MAX_DELETED_SERVICES);
            assertThat(story.outages("job0")).isEmpty();
        }
    }

    @Test
    void nothingIsStoredWhileANodeRunsAnEarlierVersion() {
        story.run("stop", "web", "n2", 100);
        cluster.apply(new Entry.Agents(N1, life("n1", 1, 1), new TreeSet<>(List.of(LogLevel.WORD + 5)), 100));
        story.run("start", "web", "n2", 100);
        assertThat(new String(StateCodec.encode(cluster.state()), StandardCharsets.UTF_8))
                .doesNotContain("outages");

        cluster.knowing(LogLevel.NEWEST);

        assertThat(story.history().services())
                .map(ServiceOutages::since)
                .hasSize(4)
                .containsOnly(cluster.millis);
    }

    @Test
    void aWorkerReceivesOnlyTheChangedServices() {
        WorkerView first = new WorkerView(cluster.state(), N1, Optional.empty());
        ClusterState copy =
                WorkerViewCodec.apply(ClusterState.empty(), WorkerViewCodec.encode(first, Optional.empty()));
        story.run("stop", "web", "n2", 100);

        byte[] changes =
                WorkerViewCodec.encode(new WorkerView(cluster.state(), N1, Optional.of(first)), Optional.of(first));

        assertThat(new String(changes, StandardCharsets.UTF_8)).containsOnlyOnce("<service ");
        assertThat(WorkerViewCodec.apply(copy, changes).outages().services())
                .isEqualTo(story.history().services());
    }

    @Test
    void aRebootThatWasNeverDeclaredALossMakesAPlannedOutageUnplanned() {
        story.stopApp("n1");

        cluster.after(3000).silent(3000).joined("n3", life("n3", 2, 2));

        assertThat(story.outages("app")).containsExactly("unplanned node-lost n1> stopped=200 detected=3200 open");
        assertThat(story.history().of("app").getFirst().detail()).isEqualTo("n3 has rebooted");
    }

    @Test
    void failuresOutlastTheirRecoveryTheirNodeAndASnapshot() {
        story.monitor("web", "n2", 7).run("stop", "web", "n2", 100);
        cluster.intent("start", "web", "n2").result("web", "n2", 1);
        story.run("stop", "web", "n2", 100);

        cluster.joined("n2", life("n2", 2, 2)).restored();

        assertThat(cluster.node("n2").failures().byResource()).isEmpty();
        assertThat(story.history().failures().all())
                .map(failure ->
                        failure.operation() + " " + failure.resource() + " " + failure.node() + " " + failure.rc())
                .containsExactly("monitor web n2 7", "start web n2 1");
    }

    @Test
    void theLatestRiskToDataOutlastsFailuresItsNodeAndASnapshot() {
        story.monitor("web", "n2", 190, "data at risk: full").monitor("every", "n2", 190, "no data at risk: ");
        WorkerView sent = new WorkerView(cluster.state(), N1, Optional.empty());
        ClusterState copy = WorkerViewCodec.apply(ClusterState.empty(), WorkerViewCodec.encode(sent, Optional.empty()));
        story.monitor("web", "n2", 0, "data at risk: error");
        for (int crash = 0; crash < FailureLog.MAX_FAILURES + 5; crash++) {
            story.monitor("web", "n2", 7).run("stop", "web", "n2", 100).run("start", "web", "n2", 100);
        }
        WorkerView next = new WorkerView(cluster.state(), N1, Optional.of(sent));
        copy = WorkerViewCodec.apply(copy, WorkerViewCodec.encode(next, Optional.of(sent)));

        cluster.joined("n2", life("n2", 2, 2)).restored();

        List<FailureLog.Failure> risks = story.history().failures().risks();
        assertThat(risks).map(FailureLog.Failure::reason).containsExactly("data at risk: error");
        assertThat(copy.outages().failures().risks()).isEqualTo(risks);
    }

    @Test
    void aCrashLoopDisplacesOnlyItsOwnFailuresAlsoOnAWorker() {
        story.monitor("every", "n2", 7);
        WorkerView sent = new WorkerView(cluster.state(), N1, Optional.empty());
        ClusterState copy = WorkerViewCodec.apply(ClusterState.empty(), WorkerViewCodec.encode(sent, Optional.empty()));

        for (int crash = 0; crash < FailureLog.MAX_FAILURES + 5; crash++) {
            story.monitor("web", "n2", 7).run("stop", "web", "n2", 100).run("start", "web", "n2", 100);
            WorkerView next = new WorkerView(cluster.state(), N1, Optional.of(sent));
            copy = WorkerViewCodec.apply(copy, WorkerViewCodec.encode(next, Optional.of(sent)));
            sent = next;
        }

        FailureLog failures = story.history().failures();
        assertThat(failures.all()).hasSize(FailureLog.MAX_FAILURES);
        assertThat(failures.all().getFirst().resource().value()).isEqualTo("every");
        assertThat(copy.outages().failures()).isEqualTo(failures);
    }
}
