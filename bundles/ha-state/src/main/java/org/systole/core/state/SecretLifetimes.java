package org.systole.core.state;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.state.KeptSecrets.Lifetime;

/**
 * Stores the secrets that come with a configuration change, and deletes each once nothing needs it. A resource needs
 * its secret after the reference is gone, because it is stopped with the parameters that it was started with. A
 * rollback needs it too, so it is retained for a week.
 */
final class SecretLifetimes {
    static final Duration RETENTION = Duration.ofDays(7);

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
        KeptSecrets secrets = state.secrets();
        KeptSecrets.Key key = new KeptSecrets.Key(entry.resource(), entry.name());
        Optional<String> current = secrets.stored(key);
        if (entry.value().isEmpty() && state.level() >= LogLevel.SECRETS_END) {
            for (KeptSecrets.Key retained : secrets.retainedKeys(key).values()) {
                secrets = secrets.with(retained, Optional.empty(), Optional.empty());
            }
        }
        return state.withSecrets(
                entry.value().isEmpty() && current.isPresent() && state.level() >= LogLevel.SECRETS_END
                        ? secrets.with(key, current, Optional.of(Lifetime.DELETED))
                        : secrets.with(key, entry.value(), Optional.empty()));
    }

    /** Adds the given secrets to which the state's configuration refers. */
    static ClusterState store(ClusterState state, KeptSecrets given) {
        if (given.all().isEmpty()) {
            return state;
        }
        SortedMap<ResourceId, Element> owners = SecretReferences.owners(state.configuration());
        KeptSecrets secrets = state.secrets();
        for (KeptSecrets.Key key : given.keys()) {
            Element owner = owners.get(key.owner());
            if (owner != null
                    && SecretReferences.in(owner, key.name()).findAny().isPresent()) {
                secrets = secrets.with(key, given.value(key.owner(), key.name()), Optional.of(Lifetime.REFERENCED));
            }
        }
        return state.withSecrets(secrets);
    }

    /** The state after an entry, without the secrets that are no longer needed. */
    @SuppressWarnings("ReferenceEquality") // only saves work: an equal configuration gives the same lifetimes
    static ClusterState expire(ClusterState before, ClusterState after) {
        if (after.secrets().lifetimes().isEmpty()) {
            return after;
        }
        KeptSecrets secrets = before.configuration() == after.configuration() ? after.secrets() : reclassified(after);
        // A node of an earlier version would keep them forever.
        boolean retains = after.level() >= LogLevel.SECRETS_WITH_CHANGES;
        for (var entry : secrets.lifetimes().entrySet()) {
            boolean expired = retains
                    ? entry.getValue().expiresAt() <= after.time()
                    : !entry.getValue().equals(Lifetime.REFERENCED);
            if (expired && !isInUse(after, entry.getKey())) {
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
        var previous = before.secrets().all();
        var current = after.secrets().all();
        if (previous.equals(current) || after.level() < LogLevel.SECRETS_WITH_CHANGES) {
            return after;
        }
        DeviceReports reports = after.fencing().reports();
        List<DeviceReport> valid = reports.all().stream()
                .filter(report -> {
                    ResourceId device = new ResourceId(report.device());
                    return Objects.equals(previous.get(device), current.get(device));
                })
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
                .flatMap(node -> node.resources().entrySet().stream())
                .filter(entry -> KeptSecrets.owner(entry.getKey()).equals(key.owner()))
                .map(entry -> entry.getValue())
                .filter(record -> !record.certainlyInactive())
                .flatMap(record -> Stream.concat(
                        record.definition().stream(),
                        record.pending().flatMap(ResourceRecord.Pending::definition).stream()))
                .anyMatch(definition -> byOperation
                        || KeptSecrets.REFERENCE.equals(definition.parameters().get(key.name())));
    }
}
