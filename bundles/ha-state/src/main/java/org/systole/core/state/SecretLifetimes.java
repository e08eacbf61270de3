package org.systole.core.state;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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
        lifetimes.replaceAll(
                (key, previous) -> owners.containsKey(key.owner()) && mayRefer(owners.get(key.owner()), key)
                        ? Lifetime.REFERENCED
                        : new Lifetime(Math.min(previous.expiresAt(), state.time() + RETENTION.toSeconds())));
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
        return state.nodes().values().stream()
                .flatMap(node -> node.resources().entrySet().stream())
                .filter(entry -> KeptSecrets.owner(entry.getKey()).equals(key.owner()))
                .map(entry -> entry.getValue())
                .filter(record -> !record.certainlyInactive())
                .flatMap(record -> Stream.concat(
                        record.definition().stream(),
                        record.pending().flatMap(ResourceRecord.Pending::definition).stream()))
                .anyMatch(definition ->
                        KeptSecrets.REFERENCE.equals(definition.parameters().get(key.name())));
    }
}
