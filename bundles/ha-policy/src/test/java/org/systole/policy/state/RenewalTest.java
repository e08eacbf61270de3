package org.systole.policy.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.SnapshotInput;
import org.systole.policy.Snapshots;

/** {@code PlansAgainTest} shows over many changes that what is taken over is what would be made anew. */
class RenewalTest {
    private static final String CLUSTER = "online n1 n2\nprimitive ip\nprimitive web\ngroup site = ip web\n"
            + "primitive mail\nprimitive ping\nclone pings = ping\nrunning ip n1\nrunning web n1\nrunning mail n2\n"
            + "running ping n1\nrunning ping n2\n";

    private final Element cib = Snapshots.cib(CLUSTER);
    private final ClusterSnapshot snapshot = snapshot(cib, null);
    private final Instances before = Instances.of(snapshot);

    private static ClusterSnapshot snapshot(Element cib, ClusterSnapshot earlier) {
        return ClusterSnapshot.of(new SnapshotInput(cib, true, Instant.EPOCH), earlier);
    }

    /** As the cluster renders it: what is not concerned stays the same element. */
    private static Element stopped(Element element, String resource) {
        boolean concerned =
                element.descendants().anyMatch(e -> e.name().equals("lrm_resource") && e.id().equals(resource));
        if (element.name().equals("lrm_resource") && element.id().equals(resource)) {
            return element.mapChildren(op -> op.with("operation", "stop").with("interval", "0"));
        }
        return concerned ? element.mapChildren(c -> stopped(c, resource)) : element;
    }

    private Instances after(String resource) {
        return Instances.of(snapshot(stopped(cib, resource), snapshot), before);
    }

    private RuntimeResource unit(Instances instances, String id) {
        return instances.unit(new ResourceId(id)).orElseThrow();
    }

    @Test
    void aGroupIsMadeAnewWhenAMemberStops() {
        Instances after = after("web");
        assertThat(unit(after, "site")).isNotSameAs(unit(before, "site"));
        assertThat(unit(after, "web").instances().allMatch(i -> i.active().isEmpty()))
                .isTrue();
        assertThat(after.all().filter(i -> i.active().isEmpty()).map(i -> i.id().value()))
                .containsExactly("web");
        assertThat(unit(after, "mail")).isSameAs(unit(before, "mail"));
        assertThat(unit(after, "pings")).isSameAs(unit(before, "pings"));
    }

    @Test
    void copiesOfACloneAreNumberedAnew() {
        assertThat(unit(after("ping"), "pings")
                        .instances()
                        .filter(i -> !i.active().isEmpty()))
                .isEmpty();
    }
}
