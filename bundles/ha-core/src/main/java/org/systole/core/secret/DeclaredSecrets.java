package org.systole.core.secret;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.api.notify.Notifier;
import org.systole.core.registry.Offers;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.thread.ExecutorShutdown;
import org.systole.support.DaemonThreads;
import org.systole.support.SecretNames;

/**
 * The parameter names that any plug-in of the cluster has ever declared secret. Each node publishes the names that it
 * knows among its agents, and adopts those of the others. None is forgotten, because old configurations keep the
 * values.
 */
public final class DeclaredSecrets implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(DeclaredSecrets.class);
    private static final String PREFIX = "systole:secret:";

    /** Services come in bursts of hundreds. */
    private static final long SCAN_DELAY_MILLIS = 200;

    private final Map<NodeId, SortedSet<String>> scanned = new ConcurrentHashMap<>();
    private final List<MetadataScanner<?>> scanners;
    private final SortedSet<String> names = new ConcurrentSkipListSet<>();
    private final AtomicBoolean scanDue = new AtomicBoolean();
    private final Runnable onOffersChanged = this::scheduleScan;
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1, DaemonThreads.factory("systole-secret-names"), new ThreadPoolExecutor.DiscardPolicy());
    private volatile Optional<SecretNamesFile> file = Optional.empty();
    private volatile Runnable onChange = () -> {};

    public DeclaredSecrets(Offers<ResourceAgent> agents, Offers<FencingDriver> drivers, Offers<Notifier> notifiers) {
        this.scanners = List.of(
                new MetadataScanner<>(agents, agent -> agent.metadata().parameters()),
                new MetadataScanner<>(drivers, driver -> driver.metadata().parameters()),
                new MetadataScanner<>(notifiers, Notifier::parameters));
    }

    /**
     * Reads the stored names, and follows the plug-ins from now on.
     *
     * @param listener is called when {@link #words} has changed
     */
    public void start(Path base, Runnable listener) {
        SecretNamesFile stored = new SecretNamesFile(base);
        names.addAll(stored.read());
        SecretNames.declare(names);
        file = Optional.of(stored);
        onChange = listener;
        scanners.forEach(scanner -> scanner.offers().listen(onOffersChanged));
        scheduleScan();
    }

    private void scheduleScan() {
        if (!scanDue.getAndSet(true)) {
            var _ = thread.schedule(this::scan, SCAN_DELAY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void scan() {
        scanDue.set(false);
        scanners.forEach(scanner -> scanner.scan(this::declared));
    }

    private void declared(List<String> found) {
        found.stream()
                .filter(name -> !SecretNamesFile.isValidName(name))
                .forEach(name -> log.warn(
                        "SY-2036 The secret parameter '{}' of a plug-in is not masked; use only letters, digits,"
                                + " dots, hyphens and underscores in its name.",
                        name));
        add(found);
    }

    /** Adopts the names that the nodes have published. Call it before the state is shown; never waits. */
    @SuppressWarnings("ReferenceEquality") // an unchanged list of agents is the same object
    public void applied(ClusterState state) {
        for (NodeRecord node : state.nodes().values()) {
            if (scanned.put(node.node(), node.agents()) == node.agents()) {
                continue;
            }
            SortedSet<String> words = node.agents().subSet(PREFIX, PREFIX + Character.MAX_VALUE);
            if (!words.isEmpty()) {
                add(words.stream().map(word -> word.substring(PREFIX.length())).toList());
            }
        }
    }

    private void add(Collection<String> found) {
        List<String> needed = found.stream()
                .filter(name -> SecretNamesFile.isValidName(name) && !SecretNames.isSecretByName(name))
                .toList();
        SecretNames.declare(needed);
        if (names.addAll(needed)) {
            thread.execute(() -> {
                onChange.run();
                file.ifPresent(this::store);
            });
        }
    }

    private void store(SecretNamesFile stored) {
        try {
            stored.write(names);
        } catch (IOException e) {
            if (stored.lacksSpace(e)) {
                var _ = thread.schedule(() -> store(stored), 1, TimeUnit.MINUTES);
            }
            log.warn(
                    "SY-2034 Cannot write var/secret-names ({}). While the node is stopped, a report may contain"
                            + " parameters that plug-ins declare secret.",
                    e.toString());
        }
    }

    /** What this node publishes. */
    public List<String> words() {
        return names.stream().map(name -> PREFIX + name).toList();
    }

    @Override
    public void close() {
        scanners.forEach(scanner -> scanner.offers().forget(onOffersChanged));
        onChange = () -> {};
        ExecutorShutdown.finishDueTasks(thread);
    }
}
