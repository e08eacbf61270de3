package org.systole.policy.steps.actions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Snapshots;
import org.systole.policy.placement.Placement;
import org.systole.policy.state.Instances;
import org.systole.policy.state.Management;
import org.systole.policy.state.NodeStatuses;

class MandatoryDependentsTest {
    private static final BlockReason LOST = BlockReason.unrunnable(Event.of("store", Act.START));
    private static final BlockReason UNANSWERED = BlockReason.unrunnable(new Event("db:0", Event.What.MONITOR));

    private final Map<ResourceId, ResourceActions> works = new LinkedHashMap<>();

    private MandatoryDependents followers(String scenario) {
        ClusterSnapshot snapshot = Snapshots.of("online n1 n2\n" + scenario);
        Instances instances = Instances.of(snapshot);
        NodeStatuses health = NodeStatuses.of(snapshot, instances);
        Placement placement = Placement.of(snapshot, instances, health);
        instances.all().forEach(i -> {
            Management management =
                    Management.of(i, health, snapshot.configuration().options());
            ResourceActions work = new ResourceActions(i, placement.assignment(i), management, false);
            i.active().forEach(t -> work.places.add(health.node(t.node())));
            work.start = work.assignment.assigned() && !work.active();
            work.promote = work.assignment.role() == org.systole.policy.state.Role.PROMOTED;
            works.put(i.id(), work);
        });
        return MandatoryDependents.of(snapshot, instances, works);
    }

    private ResourceActions work(String id) {
        return works.get(new ResourceId(id));
    }

    /** It restarts, and will not start. */
    private ResourceActions lost(String id, BlockReason why) {
        ResourceActions work = work(id);
        work.requireStop(BlockReason.required(Event.of("store", Act.START)));
        work.makeStartUnrunnable(why);
        return work;
    }

    private static final String PAIR = """
            primitive db
            primitive web
            colocation web with db INFINITY
            running db n1
            running web n1
            """;

    @Test
    void whatMustBeWithSomethingLostStops() {
        MandatoryDependents followers = followers(PAIR);
        assertThat(followers.parts(lost("db", LOST))).containsExactly(work("web"));
        assertThat(work("web").stop).isTrue();
        assertThat(work("web").stopReason).isEqualTo(BlockReason.colocation("db"));
        assertThat(work("web").causes)
                .extracting(c -> c.rule() + " " + c.object())
                .containsExactly("COLOCATION web-with-db");
    }

    @Test
    void toldAgainItIsNoNews() {
        MandatoryDependents followers = followers(PAIR);
        ResourceActions db = lost("db", LOST);
        followers.parts(db);
        assertThat(followers.parts(db)).isEmpty();
    }

    @Test
    void whatWaitsForAnAnswerOnlyIsNotLost() {
        MandatoryDependents followers = followers(PAIR);
        assertThat(followers.parts(lost("db", UNANSWERED))).isEmpty();
        assertThat(work("web").stop).isFalse();
    }

    @Test
    void whatCanStartLeavesTheOthersAlone() {
        MandatoryDependents followers = followers(PAIR);
        work("db").requireStop(BlockReason.NONE);
        assertThat(followers.parts(work("db"))).isEmpty();
    }

    @Test
    void whatWaitsForQuorumIsNotLost() {
        assertThat(followers(PAIR).parts(lost("db", BlockReason.NO_QUORUM))).isEmpty();
    }

    @Test
    void aWishToBeNearBindsNobody() {
        MandatoryDependents followers = followers(PAIR.replace("INFINITY", "1000"));
        assertThat(followers.parts(lost("db", LOST))).isEmpty();
    }

    @Test
    void whatDoesNotRunYetDoesNotStart() {
        MandatoryDependents followers = followers(PAIR.replace("running web n1\n", ""));
        assertThat(followers.parts(lost("db", UNANSWERED))).containsExactly(work("web"));
        assertThat(work("web").startable).isFalse();
        assertThat(work("web").stop).isFalse();
    }

    @Test
    void alongAChainOnlyWhatIsNoPartIsTold() {
        MandatoryDependents followers = followers(PAIR + "primitive a\nprimitive b\ngroup g = a b\n"
                + "running a n1\nrunning b n1\ncolocation g with db INFINITY\n");
        assertThat(followers.chained(lost("db", LOST))).containsExactly(work("web"));
        assertThat(followers.parts(work("db"))).containsExactly(work("a"));
    }

    @Test
    void whatStopsForItselfBeginsNoChain() {
        MandatoryDependents followers = followers(PAIR);
        ResourceActions db = work("db");
        db.requireStop(BlockReason.NONE);
        db.makeStartUnrunnable(LOST);
        assertThat(followers.chained(db)).isEmpty();
        assertThat(followers.parts(db)).containsExactly(work("web"));
    }

    @Test
    void ofACloneTheInstanceOnTheSameNodeCounts() {
        String clone = """
                primitive db
                clone dbs = db
                primitive web
                colocation web with dbs INFINITY
                running db n1 n2
                running web n1
                """;
        MandatoryDependents followers = followers(clone);
        assertThat(followers.parts(lost("db:1", LOST))).isEmpty();

        followers = followers(clone);
        assertThat(followers.parts(lost("db:0", LOST))).isEqualTo(List.of(work("web")));
    }

    @Test
    void whatMustBeNearOnlyWhilePromotedIsHeldBack() {
        String pair = """
                primitive db
                primitive sql
                clone sqls = sql promotable=true
                attribute n1 master-sql=10
                colocation sqls with db INFINITY rsc-role=Promoted with-rsc-role=Started
                running sql n1 n2
                """;
        MandatoryDependents followers = followers(pair);
        assertThat(work("sql:0").promote).isTrue();
        work("db").makeStartUnrunnable(LOST);
        assertThat(followers.chained(work("db"))).containsExactly(work("sql:0"));
        assertThat(work("sql:0").held).isTrue();
        assertThat(work("sql:0").stop).isFalse();
    }
}
