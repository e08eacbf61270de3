package org.systole.core.node.file;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.core.command.SharedFiles;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.SharedFileReport;
import org.systole.core.node.file.SharedFileDeclarations.Use;
import org.systole.core.node.operation.AgentAttributes;
import org.systole.core.node.service.BackgroundTask;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.registry.Offers;
import org.systole.core.request.Verb;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.StoredFiles;
import org.systole.core.state.report.SharedFileProblems;
import org.systole.support.DaemonThreads;

/**
 * Keeps this node's copies of the shared files current, and publishes their versions in private node attributes. Only
 * a change is written to the Raft log. Thread-safe.
 */
public final class LocalSharedFiles implements NodeServices.Service {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration RETRY = Duration.ofMinutes(1);
    private static final Duration SUBMIT_LIMIT = Duration.ofSeconds(10);

    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.factory("systole-file"));
    private final FileVersions versions = new FileVersions(threads);
    private final AtomicBoolean agentsChanged = new AtomicBoolean();
    private final Supplier<NodeSnapshot> now;
    private final Offers<ResourceAgent> agents;
    private final SharedFileInstaller installer;
    private final AgentAttributes.Cluster cluster;
    private final Object publication = new Object();
    private CompletableFuture<?> publishing = CompletableFuture.completedFuture(null);
    private List<Use> uses = List.of();
    private volatile List<String> problems = List.of();
    private volatile List<Problem> savedEdits = List.of();
    private volatile StoredFiles announced = StoredFiles.NONE;
    private Runnable afterRefresh = () -> {};
    private Configuration configuration;
    private boolean witness;
    private SortedMap<String, String> attributes;

    public LocalSharedFiles(
            Supplier<NodeSnapshot> now,
            Offers<ResourceAgent> agents,
            SharedFileInstaller installer,
            AgentAttributes.Cluster cluster) {
        this.installer = installer;
        this.now = now;
        this.agents = agents;
        this.cluster = cluster;
    }

    @Override
    public void register(NodeServices services) {
        BackgroundTask task = services.repeatWhile("systole-shared-files", INTERVAL, this::refresh);
        Runnable listener = () -> {
            agentsChanged.set(true);
            task.request();
        };
        services.onStart(() -> agents.listen(listener));
        services.onReplaced(() -> now.get().state().configuration(), task::request);
        services.onChange(() -> now.get().state().evaluationTime(), task::request);
        services.onReplaced(() -> now.get().state().nodes().get(now.get().self()), task::request);
        services.onStep(this::refreshAfterUpdate);
        services.repeat(
                "systole-shared-files-retry", RETRY, () -> agentsChanged.compareAndSet(false, !problems.isEmpty()));
        services.reportProblems(ProblemCode.PLUGIN, () -> problems);
        services.reportProblems(() -> savedEdits);
        services.onClose(() -> {
            agents.forget(listener);
            threads.shutdownNow();
        });
    }

    /** For work on files, which may hang. */
    ExecutorService threads() {
        return threads;
    }

    /** Call it before the node starts. The task may block, and runs only with quorum. */
    void afterRefresh(Runnable task) {
        afterRefresh = task;
    }

    StoredFiles stored() {
        return now.get().state().files();
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged part of the state is the same object
    private void refreshAfterUpdate() {
        StoredFiles current = stored();
        if (current != announced && !threads.isShutdown()) {
            announced = current;
            threads.execute(this::refresh);
        }
    }

    /** Returns whether to repeat it: a file can be edited at any time, as long as a resource declares one. */
    private boolean refresh() {
        synchronized (publication) {
            NodeSnapshot snapshot = now.get();
            if (publishing.isDone() && snapshot.quorate() && self(snapshot).online()) {
                publish(snapshot);
                afterRefresh.run();
                return !uses(snapshot).isEmpty()
                        || !problems.isEmpty()
                        || !SharedFileProblems.published(self(snapshot)).isEmpty();
            }
            return true;
        }
    }

    private void publish(NodeSnapshot snapshot) {
        SortedMap<String, String> wanted = new TreeMap<>();
        List<Problem> edits = new ArrayList<>();
        uses(snapshot).stream().map(use -> use.declaration().file()).distinct().forEach(file -> {
            SharedFileReport report = report(file);
            // A node that needs no copy may have one, from which an operator applies changes.
            if (report.isReadable() || (report.needed() && report.installed().equals(SharedFileReport.MISSING))) {
                report = report.withInstalled(
                        installer.refresh(file, report.installed(), this::stored, snapshot.self()));
            }
            if (report.needed() || !report.loaded().isEmpty()) {
                wanted.put(SharedFileProblems.ATTRIBUTE + file, report.encode());
                savedEdit(file, snapshot).ifPresent(edits::add);
            }
        });
        savedEdits = List.copyOf(edits);
        SortedMap<String, String> published = SharedFileProblems.published(self(now.get()));
        SortedSet<String> names = new TreeSet<>(wanted.keySet());
        names.addAll(published.keySet());
        publishing = CompletableFuture.allOf(names.stream()
                .filter(name -> !wanted.getOrDefault(name, "").equals(published.get(name)))
                .map(name -> new Verb.SetTransientAttribute(
                        snapshot.self(), name, Optional.ofNullable(wanted.get(name)), "the check of shared files"))
                .map(change -> cluster.submit(change, SUBMIT_LIMIT))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** An edit that has been applied since is no problem. */
    private Optional<Problem> savedEdit(Path file, NodeSnapshot snapshot) {
        String saved = SharedFiles.savedEdit(file.toString());
        return stored().of(file.toString())
                .filter(stored -> {
                    String version = versions.of(Path.of(saved));
                    return !version.equals(SharedFileReport.MISSING) && !stored.knows(version);
                })
                .map(_ -> ProblemCode.SHARED_FILE
                        .of(
                                saved,
                                snapshot.self() + " has moved an edit of " + file + " to " + saved
                                        + ", to start a resource with the cluster's version")
                        .withRemedy("There, delete it, or copy it back and apply it."));
    }

    /** Also for a file that no resource reads yet. It may block for seconds. */
    SharedFileReport report(Path file) {
        List<Use> readers = readers(file);
        SortedMap<String, String> loaded = new TreeMap<>();
        for (Use use : readers) {
            if (runs(use)) {
                String version = versions.of(use.declaration().loadedCopy());
                // The copy disappears during a stop that began meanwhile.
                if (runs(use)) {
                    loaded.put(
                            use.resource().value(),
                            version.equals(SharedFileReport.MISSING) ? SharedFileReport.UNKNOWN : version);
                }
            }
        }
        return new SharedFileReport(
                readers.stream().anyMatch(Use::needed),
                versions.of(file),
                loaded,
                readers.isEmpty() ? "" : readers.get(0).declaration().command());
    }

    /** The resources of the whole cluster that read each file. */
    Map<String, List<ResourceId>> allReaders() {
        return uses(now.get()).stream()
                .collect(Collectors.groupingBy(
                        use -> use.declaration().file().toString(),
                        TreeMap::new,
                        Collectors.mapping(Use::resource, Collectors.toList())));
    }

    List<Use> readers(Path file) {
        return usesInScope()
                .filter(use -> use.declaration().file().equals(file))
                .toList();
    }

    private Stream<Use> usesInScope() {
        return uses(now.get()).stream().filter(Use::isInScope);
    }

    private boolean runs(Use use) {
        return Optional.ofNullable(self(now.get()).resources().get(use.resource()))
                .filter(record -> record.runs() && record.pending().isEmpty())
                .isPresent();
    }

    /** Location rules depend on the node's attributes. */
    @SuppressWarnings("ReferenceEquality") // an unchanged configuration keeps its view
    private synchronized List<Use> uses(NodeSnapshot snapshot) {
        Configuration current = snapshot.state().view();
        SortedMap<String, String> ownAttributes = new TreeMap<>(self(snapshot).attributes());
        ownAttributes.keySet().removeIf(name -> name.startsWith(NodeRecord.PRIVATE));
        if (agentsChanged.getAndSet(false)
                || self(snapshot).witness() != witness
                || current != configuration
                || !ownAttributes.equals(attributes)) {
            try {
                SharedFileDeclarations.Found found = new SharedFileDeclarations(
                                current, self(snapshot), snapshot.state().evaluationTime(snapshot.time()))
                        .ask(agents);
                uses = found.uses();
                problems = found.problems();
                configuration = current;
                attributes = ownAttributes;
                witness = self(snapshot).witness();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return uses;
    }

    private static NodeRecord self(NodeSnapshot snapshot) {
        return snapshot.state().node(snapshot.self());
    }
}
