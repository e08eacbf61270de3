package org.systole.launcher.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.systole.boot.NodePlugins.Origin;
import org.systole.boot.NodePlugins.Outcome;

/** Passes a request to change the cluster's plug-ins to the deployer's thread, and words its outcome. */
final class ClusterChanges {
    private static final Outcome STOPPING = new Outcome(false, "the node is stopping");
    private static final int SHOWN_FILES = 4;

    /** @param files staged in the store, unless it is a dry run; an empty value is a removal */
    private record Request(
            SortedMap<String, Optional<Source>> files, boolean dryRun, CompletableFuture<Outcome> outcome) {}

    private final Deployment deployment;
    private final PlugInStore store;
    private final List<Runnable> replies = new ArrayList<>();
    private volatile Optional<Request> waiting = Optional.empty();
    private CompletableFuture<Outcome> latest = new CompletableFuture<>();
    private boolean closed;

    ClusterChanges(Deployment deployment, PlugInStore store) {
        this.deployment = deployment;
        this.store = store;
    }

    /** The caller makes one request at a time. */
    synchronized CompletableFuture<Outcome> submit(SortedMap<String, Optional<Source>> files, boolean dryRun) {
        if (!closed) {
            latest = new CompletableFuture<>();
            waiting = Optional.of(new Request(files, dryRun, latest));
        }
        return closed ? CompletableFuture.completedFuture(STOPPING) : latest;
    }

    synchronized void close() {
        closed = true;
        latest.complete(STOPPING);
    }

    /** Begins the change that was requested, if there is one. */
    void begin() {
        waiting.ifPresent(request -> {
            SortedMap<String, Optional<Source>> effect = deployment.effectOf(Origin.CLUSTER, request.files());
            Set<String> unchanged = request.files().keySet().stream()
                    .filter(name -> isInUse(name, request.files().get(name)))
                    .collect(Collectors.toSet());
            effect.keySet().removeAll(unchanged);
            deployment.begin(
                    new Change.Request(
                            request.dryRun() ? Change.Mode.DRY_RUN : Change.Mode.CLUSTER,
                            effect,
                            Map.of(),
                            Set.of(),
                            _ -> {
                                for (String name : unchanged) {
                                    store.unstage(store.pathOf(name));
                                }
                                store.commit();
                            }),
                    result -> {
                        Outcome outcome = outcome(request, unchanged, result);
                        replies.add(() -> request.outcome().complete(outcome));
                    });
            waiting = Optional.empty();
        });
    }

    private boolean isInUse(String name, Optional<Source> source) {
        return source.isPresent()
                && deployment
                        .inUse(name)
                        .filter(file -> file.origin() == Origin.CLUSTER
                                && file.sha256().equals(source.get().file().sha256())
                                && Checksums.orEmpty(file.path()).equals(file.sha256()))
                        .isPresent();
    }

    private Outcome outcome(Request request, Set<String> unchanged, Change.Result result) {
        if (result.refusal().isPresent()) {
            List<String> names = List.copyOf(
                    result.failures().isEmpty()
                            ? request.files().keySet()
                            : result.failures().keySet());
            String subject = names.size() == 1 ? subject(request, names.getFirst()) : "the set";
            boolean stays =
                    names.stream().anyMatch(name -> deployment.inUse(name).isPresent());
            return new Outcome(false, result.refusal().get().problem(subject, stays));
        }
        if (request.dryRun()) {
            return new Outcome(true, String.join(", ", result.affected()));
        }
        String more = request.files().size() > SHOWN_FILES ? ", ..." : "";
        return new Outcome(
                true,
                request.files().keySet().stream()
                                .limit(SHOWN_FILES)
                                .map(name -> done(request, name, unchanged))
                                .collect(Collectors.joining(", "))
                        + more);
    }

    private static String subject(Request request, String name) {
        return request.files()
                .get(name)
                .map(source -> source.file().nameAndVersion())
                .orElse("the removal of " + name);
    }

    private String done(Request request, String name, Set<String> unchanged) {
        if (request.files().get(name).isEmpty()) {
            return name + " is removed";
        }
        return subject(request, name)
                + deployment
                        .inUse(name)
                        .filter(file -> file.origin() == Origin.LOCAL)
                        .map(local -> " is stored, but " + local.label() + " takes precedence")
                        .orElse(unchanged.contains(name) ? " is already active" : " is active");
    }

    boolean hasReply() {
        return !replies.isEmpty();
    }

    void reply() {
        replies.forEach(Runnable::run);
        replies.clear();
    }
}
