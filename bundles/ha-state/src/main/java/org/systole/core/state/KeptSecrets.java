package org.systole.core.state;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;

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
     * How long a secret stays; see {@link SecretLifetimes}.
     *
     * @param expiresAt cluster time in seconds
     * @param ended whether it or its owner was deleted, so that only running instances and a rollback may use it
     */
    public record Lifetime(long expiresAt, boolean ended) {
        static final Lifetime REFERENCED = new Lifetime(Long.MAX_VALUE, false);
        static final Lifetime DELETED = new Lifetime(0, true);
    }

    /** The instances of a clone share their secrets. */
    public static ResourceId owner(ResourceId instance) {
        return instance.value().contains(":") ? new ResourceId(instance.value().replaceFirst(":\\d+$", "")) : instance;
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

    private Optional<String> stored(Key key) {
        return Optional.ofNullable(
                all.getOrDefault(key.owner(), new TreeMap<>()).get(key.name()));
    }

    public boolean has(Key key) {
        return value(key.owner(), key.name()).isPresent();
    }

    boolean hasEnded(Key key) {
        return lifetimes.getOrDefault(key, Lifetime.REFERENCED).ended();
    }

    /** The value that ended with its owner, and that a rollback can still restore. */
    public Optional<String> retained(Key key) {
        return stored(key).filter(any -> hasEnded(key) && !lifetimes.get(key).equals(Lifetime.DELETED));
    }

    KeptSecrets includingEnded() {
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

    KeptSecrets with(Key key, Optional<String> value, Optional<Lifetime> lifetime) {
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
