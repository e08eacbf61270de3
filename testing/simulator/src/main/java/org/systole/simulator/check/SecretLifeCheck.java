package org.systole.simulator.check;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.secret.MissingSecrets;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.cluster.SimulatedAgent;
import org.systole.simulator.story.CommandLine;
import org.systole.simulator.story.Step;

/**
 * A stored secret ends with its resource, follows a rename, and returns only with a rollback. A missing one is
 * announced and reported, and stops nothing.
 */
public final class SecretLifeCheck implements Check {
    private final Facts facts;

    /** The passwords of deleted resources. */
    private final Map<String, String> ended = new TreeMap<>();

    /** The names that were given to a resource without a password, which a rollback may restore as it was. */
    private final Set<String> reused = new TreeSet<>();

    /** For each resource, the stored passwords that it has had with each size. */
    private final Map<String, Map<String, Set<String>>> bySize = new TreeMap<>();

    private List<String> missingBefore = List.of();

    public SecretLifeCheck(Facts facts) {
        this.facts = facts;
        facts.cluster.log.listen((before, entry, after) -> {
            if (!before.configuration().equals(after.configuration())) {
                changed(before, after);
                requireSwapped(before, after);
                new Configured(after.configuration()).primitives().forEach(each -> requireMatching(after, each));
            }
        });
    }

    private static Optional<String> password(ClusterState state, Resource owner) {
        return state.secrets().value(new ResourceId(owner.id()), "password");
    }

    private static List<Resource> onlyIn(ClusterState state, ClusterState other) {
        Configured others = new Configured(other.configuration());
        return new Configured(state.configuration())
                .primitives().stream()
                        .filter(primitive -> others.resource(primitive.id()).isEmpty())
                        .toList();
    }

    private void changed(ClusterState before, ClusterState after) {
        List<Resource> deleted = onlyIn(before, after);
        List<Resource> created = onlyIn(after, before);
        List<Step> steps = facts.episode().steps;
        deleted.stream()
                .filter(resource -> before.nodes().keySet().stream()
                        .anyMatch(node ->
                                MissingSecrets.isActiveWithoutSecret(before, node, new ResourceId(resource.id()))
                                        && before.node(node)
                                                .resources()
                                                .get(new ResourceId(resource.id()))
                                                .runs()))
                .filter(any -> facts.episode().beganCalm && steps.size() == 1)
                .forEach(resource -> facts.cluster.report(
                        "secret-missing/deleted", resource.id() + " was deleted while it could not be stopped"));
        for (Resource resource : created) {
            Optional<String> old = Optional.ofNullable(ended.get(resource.id()));
            boolean renamed =
                    deleted.stream().anyMatch(other -> password(before, other).equals(old));
            if (old.isPresent()
                    && password(after, resource).equals(old)
                    && !renamed
                    && steps.stream()
                            .noneMatch(step -> step.startsWith("systole config rollback")
                                    || step.text().contains(old.get()))) {
                facts.cluster.report(
                        "secret-inherited", "the new " + resource.id() + " has the deleted one's password");
            }
            if (password(after, resource).equals(old)) {
                ended.remove(resource.id()); // it is this resource's own from now on
            }
            boolean isRollback = steps.stream().allMatch(step -> step.startsWith("systole config rollback"));
            if (!isRollback && SecretCheck.isLost(after, resource)) {
                reused.add(resource.id());
                bySize.remove(resource.id()); // those passwords were its predecessor's
            }
            if (old.isPresent() && SecretCheck.isLost(after, resource) && !reused.contains(resource.id())) {
                facts.cluster.report("secret-lost/rollback", resource.id() + " is back without its password");
            }
        }
        if (deleted.size() == 1
                && created.size() == 1
                && password(before, deleted.get(0)).isPresent()
                && definition(deleted.get(0)).equals(definition(created.get(0)))
                && SecretCheck.isLost(after, created.get(0))) {
            facts.cluster.report(
                    "secret-lost/rename",
                    created.get(0).id() + " lacks the password of "
                            + deleted.get(0).id());
        }
        deleted.forEach(resource -> password(before, resource).ifPresent(value -> ended.put(resource.id(), value)));
        steps.forEach(step -> SecretCheck.deletedOwner(step).ifPresent(ended::remove));
        steps.forEach(step -> SecretCheck.deletedOwner(step).ifPresent(bySize::remove));
    }

    /** When two resources swap their definitions, each password stays with its definition. */
    private void requireSwapped(ClusterState before, ClusterState after) {
        Configured now = new Configured(after.configuration());
        List<Resource> changed = new Configured(before.configuration())
                .primitives().stream()
                        .filter(old -> now.resource(old.id())
                                .filter(next -> !definition(next).equals(definition(old)))
                                .isPresent())
                        .toList();
        if (changed.size() == 2
                && changed.stream()
                        .allMatch(old -> password(before, old).isPresent()
                                && definition(old).contains("lrm://"))
                && definition(changed.get(0))
                        .equals(definition(now.resource(changed.get(1).id()).orElseThrow()))
                && definition(changed.get(1))
                        .equals(definition(now.resource(changed.get(0).id()).orElseThrow()))
                && !password(before, changed.get(0)).equals(password(after, changed.get(1)))) {
            facts.cluster.report("secret-misdirected/swap", changed.get(1).id() + " has kept its password");
        }
    }

    /** A rollback does not combine an earlier size with the password that was given for a later one. */
    private void requireMatching(ClusterState state, Resource resource) {
        Map<String, String> parameters = Resource.pairs(resource.element(), "instance_attributes");
        String size = parameters.getOrDefault("size", "");
        Optional<String> password = password(state, resource);
        if (password.isEmpty() || !"lrm://".equals(parameters.get("password"))) {
            return;
        }
        Set<String> known = bySize.computeIfAbsent(resource.id(), id -> new TreeMap<>())
                .computeIfAbsent(size, any -> new TreeSet<>());
        if (known.add(password.get())
                && known.size() > 1
                && !password.get().equals(SimulatedAgent.PASSWORD_OF_SIZE + size)
                && password.get().startsWith(SimulatedAgent.PASSWORD_OF_SIZE)
                && facts.episode().steps.stream().allMatch(step -> step.startsWith("systole config rollback"))) {
            facts.cluster.report("secret-misdirected/rollback", resource.id() + " is back with a later password");
        }
    }

    private static String definition(Resource primitive) {
        return primitive.agent() + Resource.pairs(primitive.element(), "instance_attributes");
    }

    private List<String> missing() {
        return facts.configured().primitives().stream()
                .filter(primitive -> SecretCheck.isLost(facts.cluster.log.committed(), primitive))
                .map(Resource::id)
                .toList();
    }

    @Override
    public void beforeStep(Step step) {
        missingBefore = missing();
        SecretCheck.deletedOwner(step).ifPresent(bySize::remove);
        SecretCheck.deletedOwner(step).ifPresent(ended::remove);
    }

    @Override
    public void afterCommand(Step step, Shell.Result result) {
        if (facts.episode().steps.size() == 1 && step.startsWith("systole (apply|config rollback)")) {
            missing().stream()
                    .filter(id -> !missingBefore.contains(id))
                    .filter(id ->
                            !step.words().contains("--yes") || !result.output().contains("password of " + id))
                    .findFirst()
                    .ifPresent(id -> facts.cluster.report(
                            "secret-missing/unannounced",
                            "'" + step.text() + "' has left " + id + " without its password"));
        }
    }

    @Override
    public void settled() {
        List<String> missing = missing();
        boolean acknowledged = facts.configured()
                .xml()
                .childOrEmpty("crm_config")
                .descendants()
                .anyMatch(pair -> pair.attribute("value", "").contains("secret-missing"));
        if (missing.isEmpty() || acknowledged || !facts.isMembershipSettled()) {
            return;
        }
        String id = missing.get(0);
        String report = new CommandLine("root", facts.members().get(0), List.of("systole", "diagnose"), "")
                .run(facts.cluster)
                .output();
        if (!report.contains("systole secret set " + id + " password")) {
            facts.cluster.report("secret-missing/unreported", "the password of " + id + " is missing:\n" + report);
        }
        Episode episode = facts.episode();
        if (episode.beganCalm && episode.steps.size() == 1) {
            Step step = episode.steps.get(0);
            episode.seen(Observation.Kind.STOPPED, Observation.Kind.DEMOTED)
                    .filter(stop ->
                            missing.contains(stop.resource()) && step.words().contains(stop.resource()))
                    .filter(stop ->
                            step.startsWith("systole resource update \\S+ password=lrm://|cibsecret delete .* --no-cib"
                                    + "|systole resource restart"))
                    .findFirst()
                    .ifPresent(
                            stop -> facts.cluster.report("secret-missing/disturbed", stop + " for a missing secret"));
        }
    }
}
