package org.systole.core.registry;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.process.Ticker;
import org.systole.boot.NodePlugins;

/**
 * The services of one SPI by the types they answer for. Safe for use by any thread. Of several services for a type,
 * the one with the higher {@code service.ranking} is used, then the older one. A bundle's old copy comes after its
 * successor, because calls in progress can delay its removal.
 *
 * @param <S> the SPI
 */
public final class Offers<S> {
    private static final Logger log = LoggerFactory.getLogger(Offers.class);

    /** A call that was given up may still take a moment to notice. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private static final Comparator<Offer<?>> BEST_FIRST =
            Comparator.<Offer<?>>comparingInt(o -> -o.ranking).thenComparingLong(o -> o.id);

    private final String spi;
    private final String typeProperty;
    private final Ticker ticker;
    private final List<Offer<S>> offers = new CopyOnWriteArrayList<>();
    private final String sourceProperty;
    private final PluginGuard guard = new PluginGuard();
    private final String kind;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /** The offers for each type, best first; null after a change. Guarded by this. */
    private NavigableMap<String, List<Offer<S>>> byType;

    /**
     * @param spi name of the SPI, for messages
     * @param typeProperty the service property that names the types
     */
    public Offers(String spi, String typeProperty) {
        this(spi, typeProperty, Ticker.system());
    }

    Offers(String spi, String typeProperty, Ticker ticker) {
        this.spi = spi;
        this.kind = spi.toLowerCase(Locale.ROOT);
        this.typeProperty = typeProperty;
        this.sourceProperty = typeProperty.replaceFirst("[.]type$", ".source");
        this.ticker = ticker;
    }

    /** One service; guarded by itself, but for what never changes. */
    private static final class Offer<S> {
        final S service;
        final int ranking;
        final long id;
        final long bundleId;
        final List<?> replacedBundles;
        /** The program behind it; empty for one that does the work itself. */
        final String source;

        /** By type and operation. */
        final Map<String, CallCounter> counters = new ConcurrentHashMap<>();

        private final Ticker ticker;
        private final List<Lease<S>> leases = new ArrayList<>();
        private SortedSet<String> types;
        private boolean gone;

        Offer(S service, SortedSet<String> types, String source, Map<String, ?> properties, Ticker ticker) {
            this.service = service;
            this.types = types;
            this.source = source;
            this.ranking = properties.get("service.ranking") instanceof Integer i ? i : 0;
            this.id = properties.get("service.id") instanceof Long l ? l : 0;
            this.bundleId = properties.get("service.bundleid") instanceof Long l ? l : -1;
            this.replacedBundles = properties.get(NodePlugins.REPLACES) instanceof List<?> ids ? ids : List.of();
            this.ticker = ticker;
        }

        boolean succeeds(Offer<S> other) {
            return replacedBundles.contains(other.bundleId);
        }

        synchronized SortedSet<String> types() {
            return types;
        }

        synchronized void types(SortedSet<String> now) {
            types = now;
        }

        /** Empty once the service is going: it may be unusable the next moment. */
        synchronized Optional<Lease<S>> lease(Offers<S> registry, String type, Duration limit) {
            if (gone) {
                return Optional.empty();
            }
            Lease<S> lease = new Lease<>(
                    registry, this, type, ticker.nanos() + limit.plus(GRACE).toNanos());
            leases.add(lease);
            return Optional.of(lease);
        }

        synchronized void giveBack(Lease<S> lease) {
            leases.remove(lease);
            notifyAll();
        }

        synchronized void go() {
            gone = true;
        }

        /** Waits until the calls have ended or the last of them has outlived its limit; answers how many are left. */
        synchronized int awaitCalls() throws InterruptedException {
            while (!leases.isEmpty()) {
                long now = ticker.nanos();
                long left = leases.stream()
                        .mapToLong(lease -> lease.endNanos - now)
                        .max()
                        .orElse(0);
                if (left <= 0) {
                    return leases.size();
                }
                wait(left / 1_000_000 + 1);
            }
            return 0;
        }
    }

    /**
     * The right to call a service; close it after the call. While it is open, and its limit has not passed, the
     * service's bundle stays.
     */
    public static final class Lease<S> implements AutoCloseable {
        private final Offers<S> registry;
        private final Offer<S> offer;
        private final String type;
        private volatile long endNanos;

        private Lease(Offers<S> registry, Offer<S> offer, String type, long endNanos) {
            this.registry = registry;
            this.offer = offer;
            this.type = type;
            this.endNanos = endNanos;
        }

        /** The unguarded service. A node calls it only through {@link #prepare}. */
        @SuppressWarnings("unchecked") // only resource agents are templates, and their instances are resource agents
        public S service() {
            return offer.service instanceof AgentTemplate template
                            && !offer.types().contains(type)
                    ? (S) template.instance(type)
                    : offer.service;
        }

        /**
         * Creates a guarded call of the service.
         *
         * @param subject see {@link CallTarget}
         */
        public <T> PluginCall<T> prepare(String operation, String subject, Work<S, T> work) {
            return prepareCallback(operation, subject, () -> work.run(service()));
        }

        /** The same for code that the service has returned; it may be used after the lease is closed. */
        public <T> PluginCall<T> prepareCallback(String operation, String subject, Callable<T> work) {
            CallCounter counter = offer.counters.computeIfAbsent(
                    type + " " + operation, key -> new CallCounter(offer.bundleId, registry.kind, type, operation));
            CallTarget target = new CallTarget(registry.kind, type, operation, subject);
            return new PluginCall<>(registry.guard, target, offer.service.getClass(), counter, work);
        }

        /** Lets the call take longer. Only its own thread may call this. */
        public void extend(Duration by) {
            long end = endNanos;
            endNanos = end + by.toNanos();
        }

        /** Gives it back; once is enough, and from any thread. */
        @Override
        public void close() {
            offer.giveBack(this);
        }
    }

    /** What a guarded call does with a service. It must not return null. */
    @FunctionalInterface
    public interface Work<S, T> {
        T run(S service) throws Exception;
    }

    /** A service came. One without types is reported and left out. */
    public void add(S service, Map<String, ?> properties) {
        SortedSet<String> types = types(properties.get(typeProperty));
        if (types.isEmpty()) {
            log.warn(
                    "SY-1407 A {} of bundle {} is ignored: it lacks the service property {}. service={}",
                    spi,
                    properties.get("service.bundleid"),
                    typeProperty,
                    service.getClass().getName());
            return;
        }
        Offer<S> offer = new Offer<>(service, types, source(properties), properties, ticker);
        offers.add(offer);
        if (!offer.source.isEmpty()) {
            log.trace("{} {} is available. source={}", spi, types, offer.source); // there may be hundreds of scripts
        } else {
            log.info("{} {} is available.", spi, String.join(", ", types));
        }
        changed();
    }

    /** The properties of a service changed, and with them perhaps its types. Calls under way are not touched. */
    public void update(S service, Map<String, ?> properties) {
        SortedSet<String> types = types(properties.get(typeProperty));
        for (Offer<S> offer : offers) {
            if (offer.service == service && !offer.types().equals(types)) {
                log.info("{} {} is now {}.", spi, offer.types(), types);
                offer.types(types);
                changed();
            }
        }
    }

    /** A service goes: it gets no new calls, and those under way are waited for, within their own limits. */
    public void remove(S service) {
        for (Offer<S> offer : offers) {
            if (offer.service == service && offers.remove(offer)) {
                offer.go();
                if (!offer.source.isEmpty()) {
                    log.trace("{} {} was removed. source={}", spi, offer.types(), offer.source);
                } else {
                    log.info("{} {} was removed.", spi, String.join(", ", offer.types()));
                }
                changed();
                awaitCalls(offer);
                guard.forget(offer.types());
            }
        }
    }

    private void awaitCalls(Offer<S> offer) {
        try {
            int left = offer.awaitCalls();
            if (left > 0) {
                log.warn(
                        "SY-1408 {} {} was removed while {} timed-out calls were still running in it.",
                        spi,
                        offer.types(),
                        left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static SortedSet<String> types(Object property) {
        if (property instanceof String one) {
            return new TreeSet<>(List.of(one));
        }
        return property instanceof String[] many ? new TreeSet<>(List.of(many)) : new TreeSet<>();
    }

    /** The property beside that of the types, such as {@code org.systole.agent.source}. */
    private String source(Map<String, ?> properties) {
        Object source = properties.get(sourceProperty);
        return source instanceof String text ? text : "";
    }

    /** The types for which a program on disk is used although a plug-in would do the work itself. */
    public SortedSet<String> shadowing() {
        SortedSet<String> ours = offers.stream()
                .filter(o -> o.source.isEmpty())
                .flatMap(o -> o.types().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        return ours.stream().filter(this::isProgram).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether what is used for the type is a program on disk. */
    public boolean isProgram(String type) {
        return candidates(type)
                .findFirst()
                .filter(best -> !best.source.isEmpty())
                .isPresent();
    }

    private void changed() {
        synchronized (this) {
            byType = null;
        }
        listeners.forEach(Runnable::run);
    }

    /** Tells the listener of every later change, on the framework's thread; it must only queue. */
    public void listen(Runnable listener) {
        listeners.add(listener);
    }

    public void forget(Runnable listener) {
        listeners.remove(listener);
    }

    /** A registry of only this service, with which it can be tried before it is used. */
    public Offers<S> only(String type, S service) {
        Offers<S> trial = new Offers<>(spi, typeProperty, ticker);
        trial.offers.add(new Offer<>(service, types(type), "", Map.of(), ticker));
        return trial;
    }

    List<PluginCallStatistics.Calls> calls() {
        return offers.stream()
                .flatMap(offer -> offer.counters.values().stream())
                .map(CallCounter::snapshot)
                .toList();
    }

    /** How many services offer the type. */
    public long count(String type) {
        return candidates(type).count();
    }

    /** Everything that is offered now. */
    public SortedSet<String> types() {
        return Collections.unmodifiableSortedSet(index().navigableKeySet());
    }

    /**
     * The best service for the type, held until the lease is closed; empty if there is none.
     *
     * @param limit how long the call may take; the caller gives it up then, and so does a removal that waits for it
     */
    public Optional<Lease<S>> lease(String type, Duration limit) {
        for (Offer<S> offer : candidates(type).toList()) {
            Optional<Lease<S>> lease = offer.lease(this, type, limit);
            if (lease.isPresent()) {
                return lease;
            }
        }
        return Optional.empty();
    }

    /**
     * Makes a guarded call that concerns no subject, and waits for it until the limit.
     *
     * @return empty if no service offers the type. An interrupt cancels the call, and leaves the thread's flag set.
     */
    public <T> Optional<CallResult<T>> call(String type, String operation, Duration limit, Work<S, T> work) {
        return call(type, operation, "", limit, work);
    }

    /** The same for a resource, fence device or alert. */
    public <T> Optional<CallResult<T>> call(
            String type, String operation, String subject, Duration limit, Work<S, T> work) {
        return lease(type, limit).map(lease -> {
            try (lease) {
                return lease.prepare(operation, subject, work).await(limit);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return CallResult.without(CallResult.End.CANCELLED, "the node is stopping");
            }
        });
    }

    /** Whether the best service for the type implements an optional interface. Runs none of its code. */
    public boolean provides(String type, Class<?> ability) {
        return candidates(type)
                .findFirst()
                .filter(best -> ability.isInstance(best.service))
                .isPresent();
    }

    public PluginGuard guard() {
        return guard;
    }

    String kind() {
        return kind;
    }

    /** The class loaders of site plug-ins, by one of the types of each service. */
    Map<String, ClassLoader> siteProviders() {
        Map<String, ClassLoader> loaders = new TreeMap<>();
        for (Offer<S> offer : offers) {
            Class<?> provider = offer.service.getClass();
            if (PluginGuard.isSitePlugin(provider)) {
                offer.types().stream().limit(1).forEach(type -> loaders.put(type, provider.getClassLoader()));
            }
        }
        return loaders;
    }

    /** The services for the type, best first, and then the templates that it is an instance of. */
    private Stream<Offer<S>> candidates(String type) {
        Stream<Offer<S>> templates = AgentTemplate.templateOf(type).stream()
                .flatMap(this::registeredFor)
                .filter(o -> o.service instanceof AgentTemplate);
        return Stream.concat(registeredFor(type), templates);
    }

    private Stream<Offer<S>> registeredFor(String type) {
        return index().getOrDefault(type, List.of()).stream();
    }

    /** A machine has hundreds of scripts, and every operation looks up its agent. */
    private synchronized NavigableMap<String, List<Offer<S>>> index() {
        if (byType == null) {
            NavigableMap<String, List<Offer<S>>> index = new TreeMap<>();
            for (Offer<S> offer : offers.stream().sorted(BEST_FIRST).toList()) {
                for (String type : offer.types()) {
                    index.computeIfAbsent(type, any -> new ArrayList<>()).add(offer);
                }
            }
            index.replaceAll((_, all) -> all.stream()
                    .sorted(Comparator.comparing(offer -> all.stream().anyMatch(other -> other.succeeds(offer))))
                    .toList());
            byType = index;
        }
        return byType;
    }
}
