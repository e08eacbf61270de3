package org.systole.core.node.alert;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.ClusterEvent.Kind;
import org.systole.cib.Element;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.secret.SecretReferences;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/** Tells people what no entry of the log says, because nothing goes on: quorum is lost, or a resource is blocked. */
final class StandstillNews {
    /** What is over within so many looks, as an election is, is no news. */
    static final int LASTING = 3;

    private final BiConsumer<ClusterEvent, Element> announce;

    /** For how many looks each resource has been blocked. */
    private final Map<String, Long> blocked = new TreeMap<>();

    private boolean hadQuorum;
    private boolean toldLoss;
    private long without;

    /** @param announce takes an event with the configuration that says whom to tell */
    StandstillNews(BiConsumer<ClusterEvent, Element> announce) {
        this.announce = announce;
    }

    /** Whether something has yet to last long enough to be told. */
    boolean isCounting() {
        return (without > 0 && !toldLoss) || blocked.values().stream().anyMatch(looks -> looks < LASTING);
    }

    /** Call it after a change and while it {@link #isCounting}, at most once a second, and always on one thread. */
    void look(NodeSnapshot now) {
        quorum(now);
        if (now.leadership().self()) {
            now.plan().ifPresent(plan -> blocked(now, plan.steps()));
        } else {
            blocked.clear();
        }
    }

    /** There is no coordinator to tell it, so of the nodes that still see each other the first does. */
    private void quorum(NodeSnapshot now) {
        // If all voters are lost, one worker reports it.
        boolean first = now.state().isWorker(now.self())
                ? now.fullMembers().isEmpty()
                        && now.state().roll().workers().headSet(now.self()).stream()
                                .noneMatch(worker -> now.state().node(worker).online())
                : now.fullMembers().headMap(now.self()).isEmpty();
        hadQuorum |= now.quorate();
        without = hadQuorum && first && !now.votes().hasMajority() ? without + 1 : 0;
        if (toldLoss ? now.quorate() : without >= LASTING) {
            toldLoss = !toldLoss;
            tell(
                    now,
                    toldLoss ? Kind.QUORUM_LOST : Kind.QUORUM_GAINED,
                    "",
                    now.self() + (toldLoss ? " has no quorum" : " has quorum again"),
                    "It sees " + now.fullMembers().keySet() + "; " + now.votes().needed() + " of "
                            + now.votes().expected() + " votes are needed.");
        }
    }

    /** Looks at the steps of the coordinator's plan. */
    void blocked(NodeSnapshot now, List<Plan.Step> steps) {
        Map<String, String> reasons = new TreeMap<>();
        for (Plan.Step step : steps) {
            if (!step.blocked().isEmpty() && step.action() instanceof Action.ResourceAction action) {
                reasons.putIfAbsent(action.resource().value(), step.blocked());
            }
        }
        blocked.keySet().retainAll(reasons.keySet());
        reasons.forEach((resource, why) -> {
            if (blocked.merge(resource, 1L, Long::sum) == LASTING) {
                tell(now, Kind.RESOURCE_BLOCKED, resource, resource + " is blocked", why);
            }
        });
    }

    private void tell(NodeSnapshot now, Kind kind, String resource, String title, String text) {
        Element configuration = SecretReferences.withAlertSecrets(now.state());
        String id = kind.key() + "." + now.time() + "."
                + (resource.isEmpty() ? now.self().value() : resource);
        String member = resource.replaceFirst(":[0-9]+$", "");
        Map<String, String> details = now.state()
                .facts()
                .group(member)
                .map(group -> Map.of("group", group.id()))
                .orElse(Map.of());
        announce.accept(
                new ClusterEvent(id, Instant.ofEpochSecond(now.time()), kind, "", resource, title, text, details),
                configuration);
    }
}
