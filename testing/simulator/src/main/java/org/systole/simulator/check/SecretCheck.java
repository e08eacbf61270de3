package org.systole.simulator.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.state.ClusterState;
import org.systole.simulator.cluster.AgentValidation;
import org.systole.simulator.cluster.CommandRecords;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.story.CommandLine;
import org.systole.simulator.story.Step;

/** No secret is printed or logged, none is lost, and no value that the agent rejects reaches a running resource. */
public final class SecretCheck implements Check, CommandRecords.Listener {
    private static final Pattern SECRET = Pattern.compile("\\b(right|wrong)-\\w+");
    private static final String STORED = "lrm://";
    private static final List<String> QUERIES = List.of(
            "systole status --full",
            "systole config export",
            "systole history audit",
            "systole config xml",
            "systole config history",
            "systole resource show --full",
            "systole diagnose",
            "systole config diff VERSION",
            "systole stonith show",
            "systole config show VERSION",
            "cibadmin --query",
            "systole config blame RESOURCE",
            "systole alert show",
            "systole verify",
            "systole history",
            "crm_resource -r RESOURCE -g password",
            "crm_resource -r RESOURCE --query-xml",
            "systole secret show RESOURCE password",
            "crm_mon -1 --include=all",
            "systole why RESOURCE",
            "systole simulate",
            "systole resource failcount");

    private final Facts facts;
    /** For each secret that the configuration has held as plain text, where it did. */
    private final Map<String, List<List<Element>>> plain = new TreeMap<>();
    /** The resources whose secret an operator has deleted or moved on purpose. */
    private final Set<String> deleted = new TreeSet<>();

    private int queries;

    public SecretCheck(Facts facts) {
        this.facts = facts;
        this.queries = Math.floorMod(facts.cluster.setup.seed(), 1000);
        facts.cluster.records.listen(this);
        facts.cluster.log.listen((before, entry, after) -> {
            if (!before.configuration().equals(after.configuration())) {
                collect(after.configuration(), List.of());
            }
            if (!before.configuration().equals(after.configuration())
                    || !before.secrets().equals(after.secrets())) {
                requireUsable(before, after);
            }
        });
    }

    private void collect(Element element, List<Element> path) {
        element.attribute("value")
                .filter(SECRET.asMatchPredicate())
                .ifPresent(secret ->
                        plain.computeIfAbsent(secret, any -> new ArrayList<>()).add(path));
        element.children()
                .forEach(child -> collect(
                        child, Stream.concat(path.stream(), Stream.of(child)).toList()));
    }

    @Override
    public void logged(NodeId node, String line) {
        if (SECRET.matcher(line).find()) {
            facts.cluster.report("secret-logged", node + " has logged: " + line);
        }
    }

    @Override
    public void beforeStep(Step step) {

        deletedOwner(step).ifPresent(deleted::add);
    }

    /** The resource whose secret the step removes from the store. */
    static Optional<String> deletedOwner(Step step) {
        return Optional.of(step.words())
                .filter(any -> step.startsWith("(systole secret|cibsecret) (delete|unstash)"))
                .map(words -> words.get(words.indexOf("password") - 1));
    }

    @Override
    public void afterCommand(Step step, Shell.Result result) {
        requireHidden(step.command().orElseThrow(), result);
    }

    private void requireUsable(ClusterState before, ClusterState after) {
        // A rollback needs a secret for a week after its resource was deleted.
        before.secrets().keys().stream()
                .filter(key -> !after.secrets().keys().contains(key)
                        && !after.secrets().isRetained(key)
                        && !key.name().startsWith("password on ") // the copy for an instance that has stopped
                        && !deleted.contains(key.owner().value()))
                .findFirst()
                .ifPresent(key -> facts.cluster.report("secret-lost", "the password of " + key.owner() + " is gone"));
        // The validation skips a node that does not respond.
        if (facts.episode().hasNodeFault()
                || facts.episode().steps.stream().anyMatch(step -> step.words().contains("--force"))) {
            return;
        }
        facts.configured().primitives().stream()
                .filter(primitive -> rejection(after, primitive).isPresent()
                        && !isLost(after, primitive)
                        && !facts.isHeld(primitive))
                .filter(primitive -> isRestarting(before, after, primitive)
                        || facts.places(primitive.id(), false).stream()
                                .anyMatch(node -> new Permission(facts, primitive, node, false)
                                        .prohibition()
                                        .isEmpty()))
                .filter(primitive -> new Configured(before.configuration())
                        .resource(primitive.id())
                        .filter(old -> rejection(before, old).isEmpty())
                        .isPresent())
                .findFirst()
                .ifPresent(primitive -> facts.cluster.report(
                        "invalid-value-accepted",
                        "the running " + primitive.id() + " has got a value that its agent rejects"));
    }

    /** Whether only its secret has changed, between the two halves of a restart. */
    private boolean isRestarting(ClusterState before, ClusterState after, Resource primitive) {
        return before.configuration().equals(after.configuration())
                && facts.episode().steps.stream()
                        .anyMatch(step -> step.startsWith("systole resource restart (" + primitive.id() + "|"
                                + primitive.top().id() + ")"))
                && facts.episode()
                        .seen(Observation.Kind.STOPPED)
                        .anyMatch(stop -> stop.resource().equals(primitive.id()));
    }

    /** Why the agent does not start it. */
    static Optional<String> rejection(ClusterState state, Resource primitive) {
        SortedMap<String, String> parameters = Resource.pairs(primitive.element(), "instance_attributes");
        parameters.replaceAll((name, value) -> value.equals(STORED)
                ? state.secrets().value(new ResourceId(primitive.id()), name).orElse(value)
                : value);
        return AgentValidation.rejection(parameters);
    }

    static boolean isLost(ClusterState state, Resource owner) {
        return STORED.equals(
                        Resource.pairs(owner.element(), "instance_attributes").get("password"))
                && state.secrets().value(new ResourceId(owner.id()), "password").isEmpty();
    }

    private void requireHidden(CommandLine command, Shell.Result result) {
        SECRET.matcher(result.output() + result.errors())
                .results()
                .map(MatchResult::group)
                .filter(secret -> !String.join(" ", command.arguments()).contains(secret)
                        && !command.input().contains(secret)
                        && !maySee(command, secret))
                .findFirst()
                .ifPresent(secret -> facts.cluster.report(
                        "secret-printed",
                        "'" + String.join(" ", command.arguments()) + "' shows " + command.user() + " the secret "
                                + secret + ":\n" + result.output() + result.errors()));
    }

    /** Administrators see the plain values of the configuration, and so do users whom ACLs let write them. */
    private boolean maySee(CommandLine command, String secret) {
        String line = String.join(" ", command.arguments());
        CallerRights rights = RightsCheck.of(command.user(), facts.cluster.log.committed());
        boolean root = rights.caller().administrator();
        if (line.startsWith("systole secret show ")) {
            return root
                    || (rights.hasAcls()
                            && rights.mayWriteResource(command.arguments().get(3)));
        }
        if (line.contains("unstash") && root) {
            return true;
        }
        return !line.matches("systole (status|diagnose|history).*|crm_mon.*")
                && plain.getOrDefault(secret, List.of()).stream()
                        .anyMatch(path -> root || (rights.hasAcls() && rights.mayWrite(path)));
    }

    @Override
    public void settled() {
        ClusterState state = facts.cluster.log.committed();
        List<Resource> owners = Stream.concat(
                        facts.configured().primitives().stream(), facts.configured().devices().stream())
                .filter(owner ->
                        Resource.pairs(owner.element(), "instance_attributes").containsKey("password"))
                .toList();

        if (!owners.isEmpty()
                && facts.episode().steps.stream().anyMatch(step -> step.text().contains("password"))) {
            facts.members().stream()
                    .limit(1)
                    .forEach(node ->
                            Stream.of("root", "viewer", "ana").forEach(user -> query(node, user, owners, state)));
        }
    }

    private void query(NodeId node, String user, List<Resource> owners, ClusterState state) {
        queries += 5;
        String line = QUERIES.get(queries % QUERIES.size())
                .replace("RESOURCE", owners.get(queries % owners.size()).id())
                .replace(
                        "VERSION",
                        state.version().adminEpoch() + "." + (state.version().epoch() - 1));
        CommandLine command = new CommandLine(user, node, List.of(line.split(" ", -1)), "");
        requireHidden(command, command.run(facts.cluster));
    }
}
