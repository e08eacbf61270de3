package org.systole.core.state.machine;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.DeviceReports;
import org.systole.core.state.Entry;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.KeptSecrets.Lifetime;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.secret.SecretReferences;

/**
 * Stores the secrets that come with a configuration change, and deletes each once nothing needs it. A resource needs
 * its secret after the reference is gone, because it is stopped with the parameters that it was started with. A
 * rollback needs it too, so it is retained for a week.
 */
public final class SecretLifetimes {
    public static final Duration RETENTION = Duration.ofDays(7);

    private SecretLifetimes() {}

    /**
     * Ends the secrets whose owner is absent before or after a configuration change, so that no later resource of that
     * name gets them. A rollback gets a copy, which the secret of such a resource does not overwrite.
     */
    static ClusterState endWithOwners(ClusterState before, ClusterState after) {
        if (before.level() < LogLevel.SECRETS_END || after.secrets().all().isEmpty()) {
            return after;
        }
        Set<String> owners = objects(before);
        owners.retainAll(objects(after));
        KeptSecrets secrets = after.secrets();
        for (KeptSecrets.Key key : secrets.keys()) {
            if (!owners.contains(key.owner().value()) && secrets.has(key)) {
                Optional<String> value = secrets.stored(key);
                long expiry = expiry(after, secrets.lifetimes().getOrDefault(key, Lifetime.REFERENCED));
                secrets = secrets.with(key, value, Optional.of(Lifetime.DELETED))
                        .with(
                                KeptSecrets.retainedKey(key, before.version()),
                                value,
                                Optional.of(new Lifetime(expiry, true)));
            }
        }
        return after.withSecrets(secrets);
    }

    private static Set<String> objects(ClusterState state) {
        return Stream.of("resources", "alerts")
                .flatMap(section -> state.configuration().childOrEmpty(section).descendants())
                .map(Element::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static long expiry(ClusterState state, Lifetime previous) {
        return Math.min(previous.expiresAt(), state.time() + RETENTION.toSeconds());
    }

    /** Sets or deletes one secret. A deleted one remains until the instances that run with it have stopped. */
    static ClusterState set(ClusterState state, Entry.Secret entry) {
        KeptSecrets.Key key = new KeptSecrets.Key(entry.resource(), entry.name());
        KeptSecrets secrets = entry.value().isPresent() && state.level() >= LogLevel.SECRETS_END
                ? withRunning(state, state.secrets(), key, false)
                : state.secrets();
        Optional<String> current = secrets.stored(key);
        if (entry.value().isEmpty() && state.level() >= LogLevel.SECRETS_END) {
            for (KeptSecrets.Key retained : secrets.retainedKeys(key)) {
                secrets = secrets.with(retained, Optional.empty(), Optional.empty());
            }
        }
        return state.withSecrets(
                entry.value().isEmpty() && current.isPresent() && state.level() >= LogLevel.SECRETS_END
                        ? secrets.with(key, current, Optional.of(Lifetime.DELETED))
                        : secrets.with(key, entry.value(), Optional.empty()));
    }

    /**
     * Adds the given secrets to which the changed state's configuration refers. A value that is replaced together with
     * other parameters belongs to the previous ones, so a rollback and the running instances get copies.
     */
    static ClusterState store(ClusterState before, ClusterState state, KeptSecrets given) {
        if (given.all().isEmpty()) {
            return state;
        }
        SortedMap<ResourceId, Element> owners = SecretReferences.owners(state.configuration());
        KeptSecrets secrets = state.secrets();
        for (KeptSecrets.Key key : given.keys()) {
            Element owner = owners.get(key.owner());
            if (owner != null
                    && SecretReferences.in(owner, key.name()).findAny().isPresent()) {
                Optional<String> value = given.value(key.owner(), key.name());
                if (before.level() >= LogLevel.SECRETS_END
                        && !secrets.stored(key).equals(value)) {
                    boolean redefined = !otherSettings(before, key).equals(otherSettings(state, key));
                    if (redefined && secrets.has(key)) {
                        secrets = secrets.with(
                                KeptSecrets.replacedKey(key, before.version()),
                                secrets.stored(key),
                                Optional.of(new Lifetime(expiry(state, Lifetime.REFERENCED), true)));
                    }
                    secrets = withRunning(state, secrets, key, redefined);
                }
                secrets = secrets.with(key, value, Optional.of(Lifetime.REFERENCED));
            }
        }
        return state.withSecrets(secrets);
    }

    /** The agent, parameters and recipients of a secret's owner, without that secret. */
    private static Set<String> otherSettings(ClusterState state, KeptSecrets.Key key) {
        Set<String> settings = new TreeSet<>();
        state.view().primitive(key.owner()).ifPresent(primitive -> {
            settings.add(primitive.agent());
            primitive.parameters().forEach((name, value) -> settings.add(name + "=" + value));
        });
        Element owner = SecretReferences.owners(state.configuration()).get(key.owner());
        if (owner != null) {
            settings.add(owner.attribute("path", ""));
            Stream.concat(owner.children("instance_attributes"), owner.children("recipient"))
                    .flatMap(Element::descendants)
                    .filter(part -> part.attribute("value").isPresent())
                    .forEach(part -> settings.add(part.attribute("name", "") + "=" + part.attribute("value", "")));
        }
        settings.removeIf(setting -> setting.startsWith(key.name() + "="));
        return settings;
    }

    /**
     * Prepares for a new value, which is meant for the configured definition. An instance with another one keeps the
     * current value if the owner is redefined now, or was deleted before.
     */
    private static KeptSecrets withRunning(
            ClusterState state, KeptSecrets secrets, KeptSecrets.Key key, boolean redefined) {
        Optional<Primitive> owner = state.view().primitive(key.owner());
        if (owner.isEmpty() || secrets.stored(key).isEmpty()) {
            return secrets;
        }
        KeptSecrets next = secrets;
        for (NodeRecord node : state.nodes().values()) {
            Definition configured = node.configured(owner.get(), state.view(), Instant.ofEpochSecond(state.time()));
            for (Definition running : activeDefinitions(node, key.owner()).toList()) {
                KeptSecrets.Key copy = KeptSecrets.runningKey(key, node.node(), running.parameters());
                if (running.equals(configured)) {
                    next = next.with(copy, Optional.empty(), Optional.empty());
                } else if ((redefined || secrets.hasEnded(key))
                        && next.stored(copy).isEmpty()) {
                    next = next.with(copy, secrets.stored(key), Optional.of(Lifetime.DELETED));
                }
            }
        }
        return next;
    }

    /** A live migration keeps the instance's definition, so its target needs the copies that the source has. */
    static ClusterState sentAlong(ClusterState state, Intent sending, Definition definition) {
        KeptSecrets secrets = state.secrets();
        for (String name : definition.parameters().keySet()) {
            KeptSecrets.Key key = new KeptSecrets.Key(KeptSecrets.owner(sending.resource()), name);
            Optional<String> copy =
                    secrets.stored(KeptSecrets.runningKey(key, sending.node(), definition.parameters()));
            if (copy.isPresent()) {
                secrets = secrets.with(
                        KeptSecrets.runningKey(key, new NodeId(sending.peer()), definition.parameters()),
                        copy,
                        Optional.of(Lifetime.DELETED));
            }
        }
        return secrets.equals(state.secrets()) ? state : state.withSecrets(secrets);
    }

    /** The state after an entry, without the secrets that are no longer needed. */
    @SuppressWarnings("ReferenceEquality") // only saves work: an equal configuration gives the same lifetimes
    public static ClusterState expire(ClusterState before, ClusterState after, Predicate<Lifetime> isOver) {
        if (after.secrets().lifetimes().isEmpty()) {
            return after;
        }
        KeptSecrets secrets = before.configuration() == after.configuration() ? after.secrets() : reclassified(after);
        for (var entry : secrets.lifetimes().entrySet()) {
            if (isOver.test(entry.getValue()) && !isInUse(after, entry.getKey())) {
                secrets = secrets.with(entry.getKey(), Optional.empty(), Optional.empty());
            }
        }
        return secrets == after.secrets() ? after : after.withSecrets(secrets);
    }

    private static KeptSecrets reclassified(ClusterState state) {
        SortedMap<ResourceId, Element> owners = SecretReferences.owners(state.configuration());
        SortedMap<KeptSecrets.Key, Lifetime> lifetimes =
                new TreeMap<>(state.secrets().lifetimes());
        lifetimes.replaceAll((key, previous) ->
                !previous.ended() && owners.containsKey(key.owner()) && mayRefer(owners.get(key.owner()), key)
                        ? Lifetime.REFERENCED
                        : new Lifetime(expiry(state, previous), previous.ended()));
        return new KeptSecrets(state.secrets().all(), lifetimes);
    }

    /** Forgets the checks of each fence device whose secrets have changed. Its digest covers only the references. */
    static ClusterState withoutOutdatedDeviceReports(ClusterState before, ClusterState after) {
        if (before.secrets().all().equals(after.secrets().all())) {
            return after;
        }
        DeviceReports reports = after.fencing().reports();
        List<DeviceReport> valid = reports.all().stream()
                .filter(report -> before.secrets()
                        .valuesOf(report.device())
                        .equals(after.secrets().valuesOf(report.device())))
                .toList();
        return after.withFencing(after.fencing().with(new DeviceReports(valid, reports.asked())));
    }

    /** The reference may have been moved to a template or a shared set. */
    private static boolean mayRefer(Element owner, KeptSecrets.Key key) {
        return SecretReferences.in(owner, key.name()).findAny().isPresent()
                || owner.attribute("template").isPresent()
                || owner.descendants().anyMatch(part -> part.attribute("id-ref").isPresent());
    }

    private static boolean isInUse(ClusterState state, KeptSecrets.Key key) {
        // No definition has the parameters of single operations.
        boolean byOperation = state.secrets().hasEnded(key)
                && state.view()
                        .primitive(key.owner())
                        .filter(primitive -> SecretReferences.in(
                                        primitive.element().childOrEmpty("operations"), key.name())
                                .findAny()
                                .isPresent())
                        .isPresent();
        return state.nodes().values().stream()
                .anyMatch(node -> activeDefinitions(node, key.owner())
                        .anyMatch(definition -> byOperation || uses(node.node(), definition.parameters(), key)));
    }

    private static boolean uses(NodeId node, SortedMap<String, String> parameters, KeptSecrets.Key key) {
        return parameters.keySet().stream()
                .filter(name -> parameters.get(name).equals(KeptSecrets.REFERENCE))
                .anyMatch(name -> name.equals(key.name())
                        || key.equals(
                                KeptSecrets.runningKey(new KeptSecrets.Key(key.owner(), name), node, parameters)));
    }

    private static Stream<Definition> activeDefinitions(NodeRecord node, ResourceId owner) {
        return node.resources().entrySet().stream()
                .filter(entry -> KeptSecrets.owner(entry.getKey()).equals(owner))
                .map(entry -> entry.getValue())
                .filter(record -> !record.certainlyInactive())
                .flatMap(record -> Stream.concat(
                        record.definition().stream(),
                        record.pending().flatMap(ResourceRecord.Pending::definition).stream()));
    }
}
