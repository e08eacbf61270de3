package org.systole.core.node;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.cib.Element;
import org.systole.cib.view.FenceDevices;
import org.systole.core.fencing.FencingWorker;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.node.service.BackgroundTask;
import org.systole.core.node.service.NodeServices;
import org.systole.core.state.Capabilities;

/**
 * What is out of the ordinary about the drivers of configured devices. Asking a driver may run a program, so only those
 * that are configured are asked, in the background. They are asked again twice a minute, because a driver can
 * be updated, and an agent that was too slow to describe itself counts as a fabric device.
 */
final class DriverTraits implements NodeServices.Service {
    static final Duration RETRY = Duration.ofSeconds(2);
    static final Duration SBD_INTERVAL = Duration.ofSeconds(4);
    static final Duration REFRESH = Duration.ofSeconds(30);

    /** Configuration changes within this time are handled together. */
    static final Duration CHANGE_DELAY = Duration.ofMillis(100);

    private final FencingWorker fencing;
    private final Supplier<Element> configuration;
    private final Supplier<SortedSet<String>> disks;
    private final Runnable changed;
    private final Map<String, SortedSet<String>> said = new ConcurrentHashMap<>();
    private long refreshedAt;
    private Element typesOf;
    private List<String> types = List.of();
    private volatile SortedSet<String> watched = new TreeSet<>();

    /**
     * @param disks boot and disk, with a colon between, where sbd watches this node
     * @param changed called when there is news, in the background
     */
    DriverTraits(
            FencingWorker fencing,
            Supplier<Element> configuration,
            Supplier<SortedSet<String>> disks,
            Runnable changed) {
        this.disks = disks;
        this.fencing = fencing;
        this.configuration = configuration;
        this.changed = changed;
    }

    /** As they stand among the agents of a node. */
    SortedSet<String> words() {
        SortedSet<String> words =
                said.values().stream().flatMap(SortedSet::stream).collect(Collectors.toCollection(TreeSet::new));
        watched.forEach(disk -> words.add(Capabilities.SBD + disk));
        return words;
    }

    /** Who reads the messages of {@code fence_sbd} here; looked at again and again, as it may end or begin. */
    private void lookForSbd(boolean used) {
        SortedSet<String> found = used ? disks.get() : new TreeSet<>();
        if (!found.equals(watched)) {
            watched = found;
            changed.run();
        }
    }

    /** Includes disabled devices: a rule may enable them without a change of the configuration. */
    private List<String> types(Element now) {
        Element resources = now.childOrEmpty("resources");
        if (resources != typesOf) {
            types = FenceDevices.of(Element.of("cib").and(now)).types();
            typesOf = resources;
        }
        return types;
    }

    private Optional<Duration> look(long nanos) {
        List<String> configured = types(configuration.get());
        boolean sbd = configured.stream().anyMatch(FencingDevices::isSbd);
        lookForSbd(sbd);
        boolean refresh = said.isEmpty() || nanos - refreshedAt >= REFRESH.toNanos();
        refreshedAt = refresh ? nanos : refreshedAt;
        if (!update(configured, refresh)) {
            return Optional.of(RETRY); // a driver that comes later is asked then
        }
        return configured.isEmpty()
                ? Optional.empty()
                : Optional.of(sbd ? SBD_INTERVAL : REFRESH.minusNanos(nanos - refreshedAt));
    }

    /** Returns whether all drivers have answered. */
    private boolean update(List<String> configured, boolean refresh) {
        SortedSet<String> before = words();
        SortedSet<String> missing = new TreeSet<>();
        configured.stream()
                .filter(type -> refresh || !said.containsKey(type))
                .forEach(type -> fencing.metadata(type)
                        .ifPresentOrElse(m -> said.put(type, words(type, m.traits())), () -> missing.add(type)));
        if (!before.equals(words())) {
            changed.run();
        }
        return missing.isEmpty();
    }

    private static SortedSet<String> words(String type, java.util.Set<Trait> traits) {
        return traits.stream()
                .map(trait -> Capabilities.word(trait, type))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public void register(NodeServices services) {
        BackgroundTask task = services.task(
                "systole-driver-traits", RETRY, () -> look(services.timer().nanoTime()));
        services.onReplaced(configuration, () -> task.requestWithin(CHANGE_DELAY));
    }
}
