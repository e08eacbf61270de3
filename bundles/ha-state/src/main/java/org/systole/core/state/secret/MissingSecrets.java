package org.systole.core.state.secret;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Derived;
import org.systole.cib.Element;
import org.systole.cib.verify.Renames;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.LogLevel;
import org.systole.core.state.Unusual;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.ResourceRecord;

/**
 * The parameters of resources and alerts that refer to a secret which is not stored. Such a resource does not start,
 * and the scheduler leaves it as it is where it runs.
 */
public record MissingSecrets(Element configuration, SortedSet<KeptSecrets.Key> keys) {
    /** The attribute of {@code <status>} that lists their owners for the scheduler. */
    public static final String STATUS_ATTRIBUTE = "missing-secrets";

    /** The one that lists those which a probe has found active. They can be neither monitored nor stopped. */
    public static final String ADOPTED_ATTRIBUTE = "adopted-without-secret";

    private static final Derived<Boolean> IN_OBJECT =
            new Derived<>(object -> SecretReferences.in(object).findAny().isPresent());
    private static final Derived<Boolean> IN_CONFIGURATION =
            new Derived<>(configuration -> configuration.children().stream()
                    .flatMap(section -> section.children().stream())
                    .anyMatch(IN_OBJECT::of));

    /** Those of a running cluster. */
    public static MissingSecrets of(ClusterState state) {
        return of(state.configuration(), state::view, state.secrets()::has);
    }

    /** Those of a {@code <configuration>} that comes with these secrets. */
    public static MissingSecrets of(Element configuration, KeptSecrets secrets) {
        return of(configuration, () -> read(configuration), secrets::has);
    }

    /** Those after a change to this {@code <configuration>}, which brings the given secrets. */
    public static MissingSecrets after(ClusterState state, Element configuration, KeptSecrets given) {
        KeptSecrets added = SecretReferences.withRenamed(state, configuration, given);
        boolean same =
                configuration.child("resources").equals(state.configuration().child("resources"));
        return of(
                configuration,
                () -> same ? state.view() : read(configuration),
                key -> added.has(key) || state.secrets().has(key));
    }

    private static Configuration read(Element configuration) {
        return Configuration.of(Element.of("cib").and(configuration));
    }

    private static MissingSecrets of(
            Element configuration, Supplier<Configuration> view, Predicate<KeptSecrets.Key> isStored) {
        SortedSet<KeptSecrets.Key> keys = new TreeSet<>();
        if (IN_CONFIGURATION.of(configuration)) {
            view.get().resources().stream()
                    .flatMap(Resource::primitives)
                    .forEach(primitive ->
                            needed(primitive).forEach(name -> keys.add(new KeptSecrets.Key(primitive.id(), name))));
            configuration
                    .childOrEmpty("alerts")
                    .children("alert")
                    .forEach(alert -> names(alert)
                            .forEach(name -> keys.add(new KeptSecrets.Key(new ResourceId(alert.id()), name))));
            keys.removeIf(isStored);
        }
        return new MissingSecrets(configuration, Collections.unmodifiableSortedSet(keys));
    }

    /** Includes the parameters that are inherited, that a rule selects, and those of single operations. */
    private static Stream<String> needed(Primitive primitive) {
        Stream<Element> parts = primitive.element().children().stream()
                .filter(part -> part.name().equals("operations")
                        ? !primitive.fencing()
                        : part.name().equals("instance_attributes") && primitive.parametersVary());
        return Stream.concat(
                references(primitive.parameters()), parts.filter(IN_OBJECT::of).flatMap(MissingSecrets::names));
    }

    private static Stream<String> names(Element parent) {
        return SecretReferences.in(parent).map(pair -> pair.attribute("name", ""));
    }

    private static Stream<String> references(Map<String, String> parameters) {
        return parameters.keySet().stream().filter(name -> parameters.get(name).equals(KeptSecrets.REFERENCE));
    }

    /** The problem of one of these primitives, if one lacks a secret. */
    public Optional<Problem> ofAny(Collection<String> primitives) {
        return keys.stream()
                .filter(key -> primitives.contains(key.owner().value()))
                .findFirst()
                .map(this::problem);
    }

    /** Without those that were missing already. */
    public MissingSecrets since(MissingSecrets earlier) {
        SortedSet<KeptSecrets.Key> added = new TreeSet<>(keys);
        added.removeAll(earlier.keys);
        return new MissingSecrets(configuration, Collections.unmodifiableSortedSet(added));
    }

    /** One for each secret. The cause has the command too, because a warning and the short status show no remedy. */
    public List<Problem> problems() {
        return keys.stream().map(this::problem).toList();
    }

    private Problem problem(KeptSecrets.Key key) {
        String owner = key.owner().value();
        boolean isAlert = configuration
                .childOrEmpty("alerts")
                .children("alert")
                .anyMatch(alert -> alert.id().equals(owner));
        boolean isDevice = configuration
                .childOrEmpty("resources")
                .descendants()
                .filter(element -> element.id().equals(owner))
                .map(element -> configuration
                        .childOrEmpty("resources")
                        .children("template")
                        .filter(template -> template.id().equals(element.attribute("template", "")))
                        .findFirst()
                        .orElse(element))
                .anyMatch(element -> element.attribute("class", "").equals("stonith"));
        String command = isAlert
                ? "systole alert update " + owner + " " + key.name() + "=-"
                : "systole secret set " + owner + " " + key.name();
        return ProblemCode.SECRET_MISSING
                .of(
                        owner,
                        "the secret " + key.name() + " of " + owner + " is not stored" + ", so " + owner
                                + (isAlert ? " sends nothing" : isDevice ? " cannot fence" : " cannot start")
                                + "; set it with: " + command)
                .withRemedy("To store it: " + command);
    }

    /** The {@code <status>} with {@link #STATUS_ATTRIBUTE}, which is absent if nothing is missing. */
    public Element markedIn(Element status) {
        return keys.isEmpty() ? status.without(STATUS_ATTRIBUTE) : status.with(STATUS_ATTRIBUTE, owners(keys));
    }

    /** The {@code <status>} with {@link #ADOPTED_ATTRIBUTE}, if there is such a resource. */
    public static Element withAdopted(ClusterState state, Element status) {
        SortedSet<KeptSecrets.Key> adopted = ofActiveInstances(state);
        return adopted.isEmpty() ? status : status.with(ADOPTED_ATTRIBUTE, owners(adopted));
    }

    /** What active instances lack. The configuration may no longer have the parameter, or the resource. */
    private static SortedSet<KeptSecrets.Key> ofActiveInstances(ClusterState state) {
        NavigableSet<KeptSecrets.Key> keys = new TreeSet<>();
        state.nodes()
                .forEach((node, known) -> known.resources(Unusual.USES_SECRET, state.facts())
                        .forEach((id, record) -> references(
                                        record.definition().orElseThrow().parameters())
                                .map(name -> new KeptSecrets.Key(KeptSecrets.owner(id), name))
                                .filter(key ->
                                        state.secrets().stored(key).isEmpty() && isActiveWithoutSecret(state, node, id))
                                .forEach(keys::add)));
        return keys;
    }

    /**
     * Why a change to this {@code <configuration>} is refused. An instance without its secret cannot be stopped, so it
     * would run beside its successor, or lose what it depends on.
     */
    public static Optional<String> refusalToRemove(ClusterState state, Element configuration) {
        return ofActiveInstances(state).stream()
                .filter(key -> state.view().primitive(key.owner()).isPresent())
                .filter(key -> !SecretReferences.owners(configuration).containsKey(key.owner())
                        || Renames.between(state.configuration(), configuration)
                                .containsKey(key.owner().value()))
                .findFirst()
                .map(key ->
                        "Nothing was changed: " + key.owner() + " was found running without its secret " + key.name()
                                + ", so the cluster cannot stop it, and it cannot be deleted or renamed."
                                + " First run systole secret set " + key.owner() + " " + key.name()
                                + ", or stop it by hand and run systole resource refresh " + key.owner() + ".");
    }

    /** The problems of a running cluster, including the instances that wait for a secret to be stopped with. */
    public static List<Problem> problems(ClusterState state) {
        MissingSecrets configured = of(state);
        Stream<Problem> removed = ofActiveInstances(state).stream()
                .filter(key -> !configured.keys.contains(key))
                .map(key -> ProblemCode.SECRET_MISSING
                        .of(
                                key.owner().value(),
                                key.owner() + " was found running without its secret " + key.name()
                                        + ", so the cluster cannot stop it")
                        .withRemedy("Stop it by hand, and then run: systole resource refresh " + key.owner()));
        return Stream.concat(configured.problems().stream(), removed).toList();
    }

    private static String owners(SortedSet<KeptSecrets.Key> keys) {
        return keys.stream().map(key -> key.owner().value()).distinct().collect(Collectors.joining(" "));
    }

    /** Whether the agent would get a reference if it had to monitor or stop this instance. */
    public static boolean isActiveWithoutSecret(ClusterState state, NodeId node, ResourceId id) {
        return Optional.ofNullable(state.node(node).resources().get(id))
                .flatMap(ResourceRecord::definition)
                .filter(definition -> !definition.fencing())
                .flatMap(definition -> KeptSecrets.firstMissing(
                        SecretReferences.forInstance(state, node, id, definition.parameters())))
                .isPresent();
    }

    /** The same, also for the monitor of a stopped instance, which gets the configured parameters. */
    public static boolean preventsMonitor(ClusterState state, NodeId node, ResourceId id) {
        ResourceRecord record = state.node(node).resources().get(id);
        return (record != null && record.certainlyInactive())
                ? state.view()
                        .primitive(id)
                        .flatMap(primitive ->
                                KeptSecrets.firstMissing(state.secrets().revealed(id, primitive.parameters())))
                        .isPresent()
                : isActiveWithoutSecret(state, node, id);
    }

    /** Whether the agent got a reference in place of a secret, so that a failure says nothing about the service. */
    public static boolean isProbeWithoutSecret(ClusterState state, Intent intent) {
        return state.level() >= LogLevel.SECRETS_END
                && intent.isProbe()
                && intent.definition()
                        .flatMap(definition -> references(
                                        state.secrets().revealed(intent.resource(), definition.parameters()))
                                .findAny())
                        .isPresent();
    }

    /** Why the intent must not be executed: the agent would configure its service with the reference as the value. */
    public static Optional<String> refusal(ClusterState state, Intent intent) {
        Optional<Definition> definition = intent.definition().filter(any -> intent.renews());
        KeptSecrets secrets = state.secrets();
        if (intent.operation().equals("promote")) {
            definition = Optional.ofNullable(
                            state.node(intent.node()).resources().get(intent.resource()))
                    .flatMap(ResourceRecord::definition);
            secrets = secrets.includingEnded();
        }
        SortedMap<String, String> parameters =
                definition.map(Definition::parameters).orElse(Collections.emptySortedMap());
        return references(secrets.revealed(intent.resource(), parameters))
                .findFirst()
                .map(name -> "its secret " + name + " is not stored");
    }
}
