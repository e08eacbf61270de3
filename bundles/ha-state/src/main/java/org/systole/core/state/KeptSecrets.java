package org.systole.core.state;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.InstanceIds;
import org.systole.cib.view.resource.Digest;

/**
 * Values of parameters for which the configuration only has a reference: known to every node through the log, and never
 * rendered into a document. Text forms tell none.
 *
 * @param all by resource or alert, then parameter
 * @param lifetimes of those that came with a configuration change; the others stay as long as their owner
 */
public record KeptSecrets(SortedMap<ResourceId, SortedMap<String, String>> all, SortedMap<Key, Lifetime> lifetimes) {
    /** What the configuration has in place of such a value. */
    public static final String REFERENCE = "lrm://";

    /** Separates the name of a parameter from a version, in the key of a retained value. */
    private static final String RETAINED = " until ";

    /** The same for a value that was replaced together with other parameters. */
    private static final String REPLACED = " replaced after ";

    /** Separates the name of a parameter from a node, in the key of the value that an instance there runs with. */
    private static final String RUNNING = " on ";

    public static final KeptSecrets NONE = new KeptSecrets(new TreeMap<>());

    public KeptSecrets {
        TreeMap<ResourceId, SortedMap<String, String>> copy = new TreeMap<>();
        all.forEach((resource, values) -> {
            if (!values.isEmpty()) {
                copy.put(resource, Collections.unmodifiableSortedMap(new TreeMap<>(values)));
            }
        });
        all = Collections.unmodifiableSortedMap(copy);
        lifetimes = Collections.unmodifiableSortedMap(new TreeMap<>(lifetimes));
    }

    public KeptSecrets(SortedMap<ResourceId, SortedMap<String, String>> all) {
        this(all, new TreeMap<>());
    }

    /** A parameter of a resource or an alert. */
    public record Key(ResourceId owner, String name) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            return owner.equals(other.owner) ? name.compareTo(other.name) : owner.compareTo(other.owner);
        }
    }

    /**
     * How long a secret stays; see {@code SecretLifetimes}.
     *
     * @param expiresAt cluster time in seconds
     * @param ended whether it or its owner was deleted, so that only running instances and a rollback may use it
     */
    public record Lifetime(long expiresAt, boolean ended) {
        public static final Lifetime REFERENCED = new Lifetime(Long.MAX_VALUE, false);
        public static final Lifetime DELETED = new Lifetime(0, true);
    }

    /** The instances of a clone share their secrets. */
    public static ResourceId owner(ResourceId instance) {
        return new ResourceId(InstanceIds.withoutNumber(instance.value()));
    }

    public List<Key> keys() {
        return all.entrySet().stream()
                .flatMap(owner -> owner.getValue().keySet().stream().map(name -> new Key(owner.getKey(), name)))
                .toList();
    }

    /** Empty also for a secret that has ended. */
    public Optional<String> value(ResourceId resource, String name) {
        Key key = new Key(resource, name);
        return stored(key).filter(any -> !hasEnded(key));
    }

    public Optional<String> stored(Key key) {
        return Optional.ofNullable(
                all.getOrDefault(key.owner(), new TreeMap<>()).get(key.name()));
    }

    /** The owner's own values by name, without the copies. */
    public SortedMap<String, String> valuesOf(String id) {
        ResourceId owner = new ResourceId(id);
        SortedMap<String, String> values = new TreeMap<>(all.getOrDefault(owner, new TreeMap<>()));
        values.keySet().removeIf(name -> isCopy(new Key(owner, name)));
        return values;
    }

    public boolean has(Key key) {
        return value(key.owner(), key.name()).isPresent();
    }

    public boolean hasEnded(Key key) {
        return lifetimes.getOrDefault(key, Lifetime.REFERENCED).ended();
    }

    /** Where a rollback finds the secret of an owner that was deleted from this version. */
    public static Key retainedKey(Key key, CibVersion version) {
        return versioned(key, RETAINED, version);
    }

    /** Where a rollback finds the secret that belonged to the other parameters of this version. */
    public static Key replacedKey(Key key, CibVersion version) {
        return versioned(key, REPLACED, version);
    }

    private static Key versioned(Key key, String kind, CibVersion version) {
        return new Key(key.owner(), key.name() + kind + version.adminEpoch() + "." + version.epoch());
    }

    /** Where an instance that still runs with these parameters finds the secret that belongs to them. */
    public static Key runningKey(Key key, NodeId node, Map<String, String> parameters) {
        return new Key(key.owner(), key.name() + RUNNING + node + " with " + Digest.ofParameters(parameters));
    }

    /** Whether the value is a copy for a rollback, or for an instance on another node than this. */
    public boolean isCopyUnusedOn(Key key, NodeId node) {
        return isCopy(key) && !key.name().contains(RUNNING + node + " with ");
    }

    public boolean isCopy(Key key) {
        return hasEnded(key) && Stream.of(RETAINED, REPLACED, RUNNING).anyMatch(key.name()::contains);
    }

    /** The keys of all copies of this secret that only a rollback uses. */
    public List<Key> retainedKeys(Key key) {
        return Stream.of(RETAINED, REPLACED)
                .flatMap(kind -> byVersion(key, kind).values().stream())
                .toList();
    }

    /** The keys of one kind of copies, by the last version that had the value. */
    private SortedMap<CibVersion, Key> byVersion(Key key, String kind) {
        SortedMap<CibVersion, Key> keys = new TreeMap<>();
        Pattern retained = Pattern.compile(Pattern.quote(key.name() + kind) + "(\\d{1,18})\\.(\\d{1,18})");
        for (String name : all.getOrDefault(key.owner(), new TreeMap<>()).keySet()) {
            Matcher version = retained.matcher(name);
            if (version.matches()) {
                keys.put(
                        new CibVersion(Long.parseLong(version.group(1)), Long.parseLong(version.group(2)), 0),
                        new Key(key.owner(), name));
            }
        }
        return keys;
    }

    /** Whether a rollback can still restore an earlier value of this secret. */
    public boolean isRetained(Key key) {
        return !retainedKeys(key).isEmpty();
    }

    /** The first value that ended with its owner between these two versions. */
    public Optional<String> retained(Key key, CibVersion from, CibVersion to) {
        return first(byVersion(key, RETAINED), from, to);
    }

    /** The first value that was replaced together with other parameters between these two versions. */
    public Optional<String> replaced(Key key, CibVersion from, CibVersion to) {
        return first(byVersion(key, REPLACED), from, to);
    }

    private Optional<String> first(SortedMap<CibVersion, Key> keys, CibVersion from, CibVersion to) {
        return keys.entrySet().stream()
                .filter(entry -> entry.getKey().compareTo(withoutUpdates(from)) >= 0
                        && entry.getKey().compareTo(withoutUpdates(to)) < 0)
                .findFirst()
                .flatMap(entry -> stored(entry.getValue()));
    }

    private static CibVersion withoutUpdates(CibVersion version) {
        return new CibVersion(version.adminEpoch(), version.epoch(), 0);
    }

    public KeptSecrets includingEnded() {
        return lifetimes.values().stream().anyMatch(Lifetime::ended) ? new KeptSecrets(all) : this;
    }

    /** Whether the secret is only retained for a while, because the configuration does not refer to it. */
    public boolean isExpiring(Key key) {
        return !lifetimes.getOrDefault(key, Lifetime.REFERENCED).equals(Lifetime.REFERENCED);
    }

    /** The same with this value; without any where it is empty. */
    public KeptSecrets with(ResourceId resource, String name, Optional<String> value) {
        return with(new Key(resource, name), value, Optional.empty());
    }

    public KeptSecrets with(Key key, Optional<String> value, Optional<Lifetime> lifetime) {
        TreeMap<ResourceId, SortedMap<String, String>> next = new TreeMap<>(all);
        TreeMap<String, String> values = new TreeMap<>(all.getOrDefault(key.owner(), new TreeMap<>()));
        values.compute(key.name(), (name, previous) -> value.orElse(null));
        next.put(key.owner(), values);
        TreeMap<Key, Lifetime> nextLifetimes = new TreeMap<>(lifetimes);
        nextLifetimes.compute(key, (same, previous) -> lifetime.orElse(null));
        return new KeptSecrets(next, nextLifetimes);
    }

    /** Parameters as an agent or a device needs them. The reference to a missing secret stays. */
    public SortedMap<String, String> revealed(ResourceId resource, SortedMap<String, String> parameters) {
        ResourceId owner = owner(resource);
        if (!all.containsKey(owner)) {
            return parameters;
        }
        TreeMap<String, String> revealed = new TreeMap<>(parameters);
        revealed.replaceAll(
                (name, value) -> value.equals(REFERENCE) ? value(owner, name).orElse(value) : value);
        return revealed;
    }

    /** The first of these {@link #revealed} parameters whose secret is missing. */
    public static Optional<String> firstMissing(Map<String, String> revealed) {
        return revealed.keySet().stream()
                .filter(name -> revealed.get(name).equals(REFERENCE))
                .findFirst();
    }

    public Stream<Element> write() {
        return keys().stream().map(key -> {
            String value = all.get(key.owner()).get(key.name());
            Element secret = Element.of("secret", "resource", key.owner().value(), "name", key.name(), "value", value);
            if (lifetimes.containsKey(key)) {
                secret = secret.with(
                        "lifetime", String.valueOf(lifetimes.get(key).expiresAt()));
            }
            return hasEnded(key) ? secret.with("ended", "true") : secret;
        });
    }

    public static KeptSecrets read(Stream<Element> written) {
        TreeMap<ResourceId, SortedMap<String, String>> all = new TreeMap<>();
        TreeMap<Key, Lifetime> lifetimes = new TreeMap<>();
        written.forEach(e -> {
            Key key = new Key(new ResourceId(e.attribute("resource", "")), e.attribute("name", ""));
            all.computeIfAbsent(key.owner(), r -> new TreeMap<>()).put(key.name(), e.attribute("value", ""));
            e.attribute("lifetime")
                    .ifPresent(lifetime -> lifetimes.put(
                            key,
                            new Lifetime(
                                    Long.parseLong(lifetime),
                                    e.attribute("ended").isPresent())));
        });
        return new KeptSecrets(all, lifetimes);
    }

    @Override
    public String toString() {
        return "secrets of " + all.keySet();
    }
}
