package org.systole.core.node;

import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.cib.Element;
import org.systole.cib.view.FenceDevices;
import org.systole.core.fencing.FencingWorker;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.node.service.NodeServices;
import org.systole.core.state.Capabilities;
import org.systole.support.DaemonThreads;
import org.systole.support.PeriodicExecutor;

/**
 * What is out of the ordinary about the drivers of configured devices. Asking a driver may run a program, so only those
 * that are configured are asked, on a thread of its own. They are asked again twice a minute, because a driver can
 * be updated, and an agent that was too slow to describe itself counts as a fabric device.
 */
final class DriverTraits implements NodeServices.Service, AutoCloseable {
    private static final long LOOK_EVERY_MILLIS = 2000;
    private static final int LOOKS_FOR_SBD = 2;
    private static final int LOOKS_FOR_REFRESH = 15;

    /** Configuration changes within this time are handled together. */
    private static final long CHANGE_DELAY_MILLIS = 100;

    private final FencingWorker fencing;
    private final Supplier<Element> configuration;
    private final Supplier<SortedSet<String>> disks;
    private final Runnable changed;
    private final Map<String, SortedSet<String>> said = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = new PeriodicExecutor(
            DaemonThreads.factory("systole-driver-traits"), new ThreadPoolExecutor.DiscardPolicy());
    private final AtomicBoolean updateScheduled = new AtomicBoolean();
    private volatile Element seen;
    private boolean complete = true;
    private long looks;
    private Element typesOf;
    private List<String> types = List.of();
    private volatile SortedSet<String> watched = new TreeSet<>();

    /**
     * @param disks boot and disk, with a colon between, where sbd watches this node
     * @param changed called when there is news, on the thread of this object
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

    void start() {
        timer.scheduleWithFixedDelay(this::look, 0, LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Called after each step of the controller; does not block. */
    @SuppressWarnings("FutureReturnValueIgnored") // the periodic check repeats an update that failed
    void onStep() {
        if (configuration.get() != seen && updateScheduled.compareAndSet(false, true)) {
            timer.schedule(this::followChange, CHANGE_DELAY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void followChange() {
        updateScheduled.set(false);
        update(configuration.get(), false);
    }

    /** As they stand among the agents of a node. */
    SortedSet<String> words() {
        SortedSet<String> words =
                said.values().stream().flatMap(SortedSet::stream).collect(Collectors.toCollection(TreeSet::new));
        watched.forEach(disk -> words.add(Capabilities.SBD + disk));
        return words;
    }

    /** Who reads the messages of {@code fence_sbd} here; looked at again and again, as it may end or begin. */
    private void lookForSbd(Element now) {
        boolean used = types(now).stream().anyMatch(FencingDevices::isSbd);
        SortedSet<String> found = used ? disks.get() : new TreeSet<>();
        if (!found.equals(watched)) {
            watched = found;
            changed.run();
        }
    }

    /** Includes disabled devices: a rule may enable them without a change of the configuration. */
    private List<String> types(Element now) {
        if (now != typesOf) {
            types = FenceDevices.of(Element.of("cib").and(now)).types();
            typesOf = now;
        }
        return types;
    }

    void look() {
        Element now = configuration.get();
        if (looks % LOOKS_FOR_SBD == 0) {
            lookForSbd(now);
        }
        looks++;
        boolean refresh = looks % LOOKS_FOR_REFRESH == 0;
        if (refresh || now != seen || !complete) {
            update(now, refresh);
        }
    }

    private void update(Element now, boolean refresh) {
        seen = now;
        complete = false;
        SortedSet<String> before = words();
        SortedSet<String> missing = new TreeSet<>();
        types(now).stream()
                .filter(type -> refresh || !said.containsKey(type))
                .forEach(type -> fencing.metadata(type)
                        .ifPresentOrElse(m -> said.put(type, words(type, m.traits())), () -> missing.add(type)));
        // A driver that comes later is asked then.
        complete = missing.isEmpty();
        if (!before.equals(words())) {
            changed.run();
        }
    }

    private static SortedSet<String> words(String type, java.util.Set<Trait> traits) {
        return traits.stream()
                .map(trait -> Capabilities.word(trait, type))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    @Override
    public void register(NodeServices services) {
        services.onStart(this::start);
        services.onStep(this::onStep);
        services.onClose(this::close);
    }
}
