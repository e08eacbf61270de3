package org.systole.cli.migrate;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cli.migrate.Journal.Phase;

/**
 * Passes running services from one cluster manager to the other. Two rules keep them safe at every interruption: a
 * manager is stopped or started only in maintenance mode, and the target starts only when the source runs on no node.
 */
record Migration(ClusterStack source, ClusterStack target, JournalStore store, Consumer<String> out) {
    /**
     * Begins, continues or reverses a migration.
     *
     * @param check throws unless a new migration may begin
     * @param force whether maintenance mode ends even if the target would change a service
     */
    void run(Runnable check, boolean force) throws IOException {
        store.claimCluster();
        Optional<Journal> unfinished = store.read();
        if (unfinished.isEmpty()
                && nodes().stream().allMatch(node -> target.isRunning(node) && !source.isRunning(node))) {
            store.finish();
            out.accept("Nothing to do: " + target.name() + " already runs this cluster.");
            return;
        }
        Journal journal = unfinished.isPresent() ? unfinished.get() : begin(check);
        if (!journal.target().equals(target.name())) {
            journal = store.write(journal.reversed(target.name()));
        }
        // While the source is complete, its present state is better than the saved one.
        if (journal.phase() == Phase.BEGUN
                || (journal.phase() == Phase.SAVED && source.incomplete().isEmpty())) {
            journal = store.write(freeze(journal));
        }
        if (journal.phase() == Phase.SAVED) {
            journal = store.write(replaceManager(journal));
        }
        step(4, "Starting " + target.name() + " in maintenance mode");
        requireStopped(source);
        target.start();
        target.shell.await(target::incomplete);
        release(store.write(journal.at(Phase.STARTED)), force);
    }

    private Journal begin(Runnable check) throws IOException {
        try {
            check.run();
            requireStopped(target);
            target.prepare();
            return store.write(new Journal(
                    target.name(),
                    Phase.BEGUN,
                    CibEdits.isInMaintenance(source.cib()),
                    nodes().stream().filter(source::isEnabledAtBoot).toList(),
                    Instant.now(),
                    Element.of("cib"),
                    List.of()));
        } catch (MigrationException e) {
            store.finish();
            throw e;
        }
    }

    private Journal freeze(Journal journal) {
        step(1, "Putting " + source.name() + " into maintenance mode; no failure is recovered from now on");
        source.shell.await(source::incomplete);
        source.setMaintenance(true);
        source.awaitIdle();
        CrmMonStatus status = source.status();
        Element cib = source.cib();
        if (status.incomplete(nodes()).isPresent()
                || !CibEdits.isInMaintenance(cib)
                || !status.managed().isEmpty()) {
            throw new MigrationException(source.name() + " has lost a node, or still manages resources "
                    + status.managed() + "; check crm_mon -1");
        }
        return journal.saved(CibEdits.withAttributesOf(cib, journal.cib()), List.copyOf(status.running()));
    }

    private Journal replaceManager(Journal saved) throws IOException {
        step(2, "Stopping " + source.name() + "; the services keep running");
        Journal journal = saved;
        // After a reversal, the target may still run on some nodes.
        for (ClusterStack manager : List.of(source, target)) {
            for (String node : nodes()) {
                Optional<Element> current = frozenCib(manager, node);
                if (current.isPresent()
                        && CibVersion.of(current.get()).epoch()
                                > CibVersion.of(journal.cib()).epoch()) {
                    journal = store.write(journal.saved(
                            current.get().replacing(journal.cib().childOrEmpty("status")), journal.running()));
                }
            }
            if (manager.equals(source) || nodes().stream().anyMatch(manager::isRunning)) {
                manager.stop();
            }
        }
        step(3, "Installing the configuration for " + target.name());
        target.install(journal.cib());
        return journal.at(Phase.INSTALLED);
    }

    /**
     * Returns the CIB of a manager that runs on the node and has resources, after checking that it can be stopped
     * safely.
     */
    private static Optional<Element> frozenCib(ClusterStack manager, String node) {
        AtomicReference<Optional<Element>> answer = new AtomicReference<>(Optional.empty());
        manager.shell.await(() -> {
            boolean running = manager.isRunning(node);
            answer.set(running ? manager.cibOf(node) : Optional.empty());
            return running && answer.get().isEmpty()
                    ? Optional.of(manager.name() + " on " + node + " does not answer")
                    : Optional.empty();
        });
        Optional<Element> cib = answer.get()
                .filter(found -> CibEdits.all(found, "primitive").findAny().isPresent());
        if (cib.isPresent() && !CibEdits.isInMaintenance(cib.get())) {
            throw new MigrationException(
                    manager.name() + " on " + node + " has left maintenance mode, so stopping it would stop"
                            + " the services; run there: crm_attribute -n maintenance-mode -v true");
        }
        return cib;
    }

    private void release(Journal journal, boolean force) throws IOException {
        step(5, "Waiting for " + target.name() + " to find the running services");
        if (CibEdits.isInMaintenance(target.cib()) && !journal.cib().children().isEmpty()) {
            target.restore(CibEdits.transientAttributes(journal.cib()));
            target.awaitIdle();
            List<String> differences = differences(journal);
            differences.forEach(difference -> out.accept("  " + difference));
            if (!differences.isEmpty() && !force) {
                throw new MigrationException(
                        target.name()
                                + " stays in maintenance mode because of these differences; correct them, or accept them with --force");
            }
        }
        step(
                6,
                journal.keepMaintenance()
                        ? "Keeping maintenance mode, which was on before"
                        : "Ending maintenance mode");
        journal.enabledAtBoot().forEach(target::enableAtBoot);
        requireStopped(source);
        target.setMaintenance(journal.keepMaintenance());
        long seconds = Duration.between(journal.since(), Instant.now()).toSeconds();
        store.finish();
        out.accept(target.name() + " now runs the cluster."
                + (journal.keepMaintenance() ? "" : " The services were unprotected for " + seconds + " s."));
    }

    private List<String> differences(Journal journal) {
        CrmMonStatus status = target.status();
        Set<String> found = status.running();
        List<String> differences = new ArrayList<>();
        status.incomplete(nodes()).ifPresent(reason -> differences.add(target.name() + " " + reason));
        journal.running().stream()
                .filter(service -> !found.contains(service))
                .forEach(service -> differences.add("not found: " + service));
        target.plan(target.cib()).forEach(action -> differences.add("planned: " + action));
        return differences;
    }

    private void requireStopped(ClusterStack manager) {
        for (String node : nodes()) {
            if (manager.isRunning(node)) {
                throw new MigrationException(manager.name() + " is running on " + node
                        + "; put it into maintenance mode, and stop it there");
            }
        }
    }

    private List<String> nodes() {
        return source.installation.nodes();
    }

    private void step(int number, String text) {
        out.accept("[" + number + "/6] " + text);
    }
}
