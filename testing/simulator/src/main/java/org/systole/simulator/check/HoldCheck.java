package org.systole.simulator.check;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.story.Step;

/**
 * An operator's hold outlasts a replacement of the configuration that does not state its value. A change leads to a
 * fencing only with {@code --yes}, or Pacemaker's {@code --force}, and never with {@code --safe}.
 */
public final class HoldCheck implements Check {
    private static final String REPLACEMENTS = "(systole (apply|config rollback)|cibadmin --replace)";
    private static final String CHANGES = "systole (apply|batch|config|maintenance|property|ticket|constraint"
            + "|resource (manage|defaults|enable|update|create))|crm_attribute|cibadmin";
    private static final Map<String, String> OF_RESOURCES =
            new TreeMap<>(Map.of("target-role", "Stopped", "is-managed", "false", "maintenance", "true"));

    private final Facts facts;

    /** Whether no fencing could have begun without the first step of the episode. */
    private boolean wasIdle;

    public HoldCheck(Facts facts) {
        this.facts = facts;
    }

    @Override
    public void beforeStep(Step step) {
        ClusterState state = facts.cluster.log.committed();
        boolean suspended = (facts.configured().is("maintenance-mode")
                        || state.nodes().values().stream().anyMatch(NodeRecord::hasLeftResources))
                && facts.cluster.nodes().stream()
                        .allMatch(node -> state.fencing().demand(node).isEmpty());
        wasIdle = facts.episode().beganCalm || suspended;
    }

    @Override
    public void afterCommand(Step step, Shell.Result result) {
        if (!step.startsWith(REPLACEMENTS) || facts.episode().steps.size() != 1) {
            return;
        }
        Configured after = facts.configured();
        SortedMap<String, Boolean> now = holds(after);
        holds(facts.episode().configurations.get(0)).forEach((hold, held) -> {
            if (held && !now.getOrDefault(hold, true) && !isStated(step, hold, after)) {
                facts.cluster.report("hold-ended", hold + " has ended, although '" + step.text() + "' omits it");
            }
        });
    }

    /** For each setting and each object that can have it, whether it holds that object. */
    private SortedMap<String, Boolean> holds(Configured configured) {
        SortedMap<String, Boolean> holds = new TreeMap<>();
        List.of("maintenance-mode", "stop-all-resources")
                .forEach(option -> holds.put(option + " of the cluster", configured.is(option)));
        for (NodeId node : facts.cluster.nodes()) {
            List.of("standby", "maintenance")
                    .forEach(name -> holds.put(
                            name + " of node " + node,
                            Resource.isTrue(configured.attributes(node).getOrDefault(name, ""))));
        }
        for (Resource primitive : configured.primitives()) {
            OF_RESOURCES.forEach((name, value) -> holds.put(
                    name + " of " + primitive.id(), primitive.meta(name, "").equals(value)));
        }
        return holds;
    }

    /**
     * A version states nothing. An export may state only what a resource needs to override its parent. A member
     * overrides the hold of its group or clone only in a file that has that hold too.
     */
    private boolean isStated(Step step, String hold, Configured after) {
        String name = hold.split(" ", 2)[0];
        Pattern ended = Pattern.compile("\\b" + name + "\\W+(value\\W+)?(false|off|Started|true)");
        Optional<String> file = step.words().stream()
                .filter(word -> !word.equals("cluster.yaml") || OF_RESOURCES.containsKey(name))
                .map(word -> facts.cluster.records.files.get(word))
                .filter(text -> text != null)
                .findFirst();
        String text = file.orElse(step.command().orElseThrow().input());
        String value = OF_RESOURCES.getOrDefault(name, "");
        boolean parentHolds = after.resource(hold.substring(hold.lastIndexOf(' ') + 1))
                .filter(member -> member.path().size() > 1)
                .map(member -> Resource.pairs(member.top().element(), "meta_attributes"))
                .filter(pairs -> value.equals(pairs.get(name)))
                .isPresent();
        Pattern held = Pattern.compile("\\b" + name + "\\W+(value\\W+)?" + value);
        return ended.matcher(text).find() && (!parentHolds || held.matcher(text).find());
    }

    @Override
    public void settled() {
        Episode episode = facts.episode();
        if (episode.steps.size() != 1) {
            return;
        }
        Step step = episode.steps.get(0);
        if (step.startsWith(REPLACEMENTS)) {
            requireRenamedUntouched(episode);
        }
        boolean confirmed = step.words().contains(step.startsWith("systole") ? "--yes" : "--force")
                && !step.words().contains("--safe");
        if (!confirmed
                && step.startsWith(CHANGES)
                && wasIdle
                && episode.seen(Observation.Kind.FAILED).findAny().isEmpty()) {
            episode.seen(Observation.Kind.FENCE_COMMAND)
                    .filter(seen -> seen.detail().matches("off|disconnect"))
                    .findFirst()
                    .ifPresent(seen -> facts.cluster.report(
                            "unconfirmed-fencing", "'" + step.text() + "' has led to this: " + seen));
        }
    }

    /** A resource is renamed if it is the only one that is deleted, and the only new one has its definition. */
    private void requireRenamedUntouched(Episode episode) {
        List<Resource> deleted = onlyIn(episode.configurations.getFirst(), facts.configured());
        List<Resource> created = onlyIn(facts.configured(), episode.configurations.getFirst());
        if (deleted.size() != 1
                || created.size() != 1
                || !deleted.getFirst().agent().equals(created.getFirst().agent())
                || !parameters(deleted.getFirst()).equals(parameters(created.getFirst()))) {
            return;
        }
        ResourceId old = new ResourceId(deleted.getFirst().id());
        facts.cluster.log.committed().nodes().values().stream()
                .filter(node -> node.resources().containsKey(old)
                        && node.resources().get(old).runs())
                .filter(node -> episode.configurations.stream().allMatch(version -> isInMaintenance(version, node)))
                .findFirst()
                .ifPresent(node -> facts.cluster.report(
                        "held-resource-renamed", old + " was renamed during the maintenance of " + node.node()));
        if (isUnmanaged(deleted.getFirst()) && isUnmanaged(created.getFirst())) {
            episode.seen(Observation.Kind.STOPPED)
                    .filter(stop -> stop.resource().equals(deleted.getFirst().id()))
                    .findFirst()
                    .ifPresent(stop -> facts.cluster.report("held-resource-stopped", stop + " for its rename"));
        }
    }

    private static boolean isInMaintenance(Configured configured, NodeRecord node) {
        return configured.is("maintenance-mode")
                || Resource.isTrue(configured.attributes(node.node()).getOrDefault("maintenance", ""));
    }

    private static List<Resource> onlyIn(Configured one, Configured other) {
        return one.primitives().stream()
                .filter(primitive -> other.resource(primitive.id()).isEmpty())
                .toList();
    }

    private static Map<String, String> parameters(Resource primitive) {
        return Resource.pairs(primitive.element(), "instance_attributes");
    }

    private static boolean isUnmanaged(Resource primitive) {
        return primitive.meta("is-managed", "").equals("false") || primitive.is("maintenance");
    }
}
