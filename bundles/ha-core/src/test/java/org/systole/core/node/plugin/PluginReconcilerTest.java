package org.systole.core.node.plugin;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.boot.NodePlugins;
import org.systole.boot.PluginDetails;
import org.systole.core.model.Incarnation;
import org.systole.core.plugin.ClusterPlugins;
import org.systole.core.plugin.PluginChange;
import org.systole.core.plugin.PluginFile;
import org.systole.core.plugin.PluginJar;
import org.systole.core.plugin.PluginSet;
import org.systole.core.plugin.Rollout;

/** Also covers {@link JarActivator}. */
class PluginReconcilerTest {
    private static final NodeId SELF = new NodeId("n1");
    private static final Incarnation INCARNATION = new Incarnation("uuid", "boot", 1);
    private static final PluginJar V1 = new PluginJar("1", "1".repeat(64));
    private static final PluginJar V2 = new PluginJar("2", "2".repeat(64));

    private final List<String> events = new ArrayList<>();
    private final SortedMap<String, String> active = new TreeMap<>();
    private final Set<String> refusedSteps = new HashSet<>();
    private PluginReconciler reconciler;
    private List<PluginFile> published = List.of();
    private boolean needsLibrary;
    private boolean unreachable;
    private long nanos;
    private boolean dies;
    private boolean quarantined;

    @TempDir
    Path directory;

    @BeforeEach
    void startProcess() {
        reconciler =
                new PluginReconciler(SELF, new FakeLauncher(), directory, this::fetch, this::submit, () -> nanos, true);
    }

    private void dieDuringActivation(Map<String, PluginJar> installed, Optional<Rollout> rollout) {
        dies = true;
        assertThatThrownBy(() -> reconcile(installed, rollout)).hasMessage("the process ends");
        dies = false;
        startProcess();
    }

    /** The jar {@link #V1} is the plug-in "library" if "demo" needs one. */
    private final class FakeLauncher implements NodePlugins {
        @Override
        public Optional<PluginDetails> details(String symbolicName) {
            return Optional.empty();
        }

        @Override
        public void checkUpdatesWith(UpdateCheck check, BooleanSupplier isReady) {}

        @Override
        public byte[] packageSettings(String fileName, byte[] content) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Plugin> localSettings() {
            return List.of();
        }

        @Override
        public List<Plugin> list() {
            return active.entrySet().stream()
                    .map(e -> new Plugin(
                            e.getKey(),
                            "1",
                            e.getValue(),
                            Path.of("/nonexistent"),
                            Origin.CLUSTER,
                            State.ACTIVE,
                            List.of(),
                            Optional.empty()))
                    .toList();
        }

        @Override
        public Outcome change(Collection<Path> jars, Collection<String> removed) {
            if (quarantined) {
                return new Outcome(false, "quarantined");
            }
            if (dies) {
                quarantined = true;
                throw new IllegalStateException("the process ends");
            }
            events.add("activate "
                    + jars.stream().map(jar -> jar.toString().substring(0, 1)).collect(joining("+")));
            SortedMap<String, String> next = new TreeMap<>(active);
            next.keySet().removeAll(removed);
            jars.forEach(jar ->
                    next.put(needsLibrary && jar.toString().equals(V1.sha256()) ? "library" : "demo", jar.toString()));
            if (needsLibrary && next.containsKey("demo") && !next.containsKey("library")) {
                return new Outcome(false, "it needs a library");
            }
            active.clear();
            active.putAll(next);
            return new Outcome(true, "done");
        }

        @Override
        public Outcome dryRun(Collection<Path> jars, Collection<String> removed) {
            throw new AssertionError("not expected");
        }

        @Override
        public void liftQuarantine(String symbolicName) {
            quarantined = false;
        }

        @Override
        public void addListener(Runnable listener) {}

        @Override
        public void removeListener(Runnable listener) {}

        @Override
        public Inspection inspect(Path jar) {
            throw new AssertionError("not expected");
        }

        @Override
        public Duration activationLimit() {
            return Duration.ZERO;
        }
    }

    private Path fetch(String sha256) throws IOException {
        if (unreachable) {
            throw new IOException("no node has it");
        }
        return Path.of(sha256);
    }

    private boolean submit(PluginChange change) {
        if (change instanceof PluginChange.Progress progress) {
            events.add((progress.step() + " " + progress.detail()).strip());
            return !refusedSteps.contains(progress.step().name());
        }
        published = ((PluginChange.Publish) change).inventory().files();
        return true;
    }

    private void reconcile(Map<String, PluginJar> installed, Optional<Rollout> rollout) throws InterruptedException {
        SortedMap<String, ClusterPlugins.Installed> all = new TreeMap<>();
        installed.forEach(
                (name, jar) -> all.put(name, new ClusterPlugins.Installed(Optional.of(jar), Optional.empty())));
        ClusterPlugins wanted = new ClusterPlugins(all, rollout, List.of(), new TreeMap<>());
        for (int calls = 0; reconciler.reconcile(wanted, INCARNATION); calls++) {
            assertThat(calls).as("it comes to rest").isLessThan(10);
        }
    }

    private static Optional<Rollout> turnOf(String node, Optional<String> failure) {
        return Optional.of(new Rollout(
                "id",
                PluginSet.of("demo", Optional.of(V2)),
                new TreeSet<>(),
                new TreeSet<>(),
                new Rollout.Turn(1, new NodeId(node), false),
                false,
                failure));
    }

    @Test
    void activatesOnlyAfterTheLogHasConfirmedItsTurn() throws InterruptedException {
        refusedSteps.add("ACTIVATING");
        reconcile(Map.of(), turnOf("n1", Optional.empty()));
        refusedSteps.clear();
        reconcile(Map.of(), turnOf("n1", Optional.empty()));

        assertThat(events).containsExactly("ACTIVATING", "ACTIVATING", "activate 2", "SUCCEEDED");
        assertThat(published).extracting(PluginFile::sha256).containsExactly(V2.sha256());
    }

    @Test
    void aMinimalWitnessActivatesNothingAndReportsNoSuccess() throws InterruptedException {
        reconciler = new PluginReconciler(
                SELF, new FakeLauncher(), directory, this::fetch, this::submit, () -> nanos, false);

        reconcile(Map.of(), turnOf("n1", Optional.empty()));
        reconcile(Map.of("demo", V2), Optional.empty());

        assertThat(events).containsExactly("EXPIRED");
        assertThat(published).isEmpty();
    }

    @Test
    void repeatsALostResultButNotTheActivation() throws InterruptedException {
        needsLibrary = true;
        refusedSteps.add("FAILED");
        reconcile(Map.of(), turnOf("n1", Optional.empty()));
        reconcile(Map.of(), turnOf("n1", Optional.empty()));

        assertThat(events)
                .containsExactly("ACTIVATING", "activate 2", "FAILED it needs a library", "FAILED it needs a library");
    }

    @Test
    void leavesThePlugInAloneDuringTheTurnOfAnotherNode() throws InterruptedException {
        active.put("demo", V2.sha256());
        reconcile(Map.of("demo", V1), turnOf("n2", Optional.empty()));

        assertThat(events).isEmpty();
    }

    @Test
    void aRollbackReturnsToTheInstalledVersion() throws InterruptedException {
        reconcile(Map.of("demo", V1), turnOf("n1", Optional.of("failed")));

        assertThat(events).containsExactly("ACTIVATING", "activate 1", "SUCCEEDED");
    }

    @Test
    void catchesUpWithInstallationsAndRemovals() throws InterruptedException {
        active.put("old", V1.sha256());
        reconcile(Map.of("demo", V2), Optional.empty());

        assertThat(active).containsExactly(Map.entry("demo", V2.sha256()));
    }

    @Test
    void aFailedActivationIsPublishedAndRepeatedOnlyAfterAnotherPlugInChanged() throws InterruptedException {
        needsLibrary = true;
        reconcile(Map.of("demo", V2), Optional.empty());
        nanos += Duration.ofDays(1).toNanos();
        reconcile(Map.of("demo", V2), Optional.empty());
        assertThat(published).extracting(PluginFile::problem).containsExactly("it needs a library");

        reconcile(Map.of("demo", V2, "library", V1), Optional.empty());

        assertThat(events).containsExactly("activate 2", "activate 2+1");
        assertThat(published).hasSize(2).allMatch(PluginFile::isActive);
    }

    @Test
    void aRolloutThatFailsOnThisNodeDoesNotHoldBackTheOthersThatItHasMissed() throws InterruptedException {
        needsLibrary = true;
        active.put("old", V1.sha256());

        reconcile(Map.of("demo", V2), Optional.empty());

        assertThat(active).isEmpty();
        assertThat(published).extracting(PluginFile::problem).containsExactly("it needs a library");
    }

    @Test
    void aNodeThatDiedDuringItsTurnCatchesUpWithAJarThatTheOthersAccepted() throws InterruptedException {
        dieDuringActivation(Map.of(), turnOf("n1", Optional.empty()));

        reconcile(Map.of("demo", V2), Optional.empty());

        assertThat(active).containsKey("demo");
    }

    @Test
    void afterASecondDeathOnlyANewRolloutLiftsTheQuarantine() throws InterruptedException {
        dieDuringActivation(Map.of("demo", V2), Optional.empty());
        dieDuringActivation(Map.of("demo", V2), Optional.empty());
        reconcile(Map.of("demo", V2), Optional.empty());
        assertThat(published).extracting(PluginFile::problem).containsExactly("quarantined");

        reconcile(Map.of("demo", V2), turnOf("n1", Optional.empty()));

        assertThat(active).containsKey("demo");
    }

    @Test
    void aNodeThatRestartsWithinItsTurnFailsTheRollout() throws InterruptedException {
        dieDuringActivation(Map.of(), turnOf("n1", Optional.empty()));
        Rollout resumed = new Rollout(
                "id",
                PluginSet.of("demo", Optional.of(V2)),
                new TreeSet<>(),
                new TreeSet<>(),
                new Rollout.Turn(1, SELF, true),
                false,
                Optional.empty());

        reconcile(Map.of(), Optional.of(resumed));

        assertThat(events).endsWith("FAILED quarantined");
    }

    @Test
    void aFailedTransferIsRepeatedLater() throws InterruptedException {
        unreachable = true;
        reconcile(Map.of("demo", V1), Optional.empty());
        unreachable = false;
        reconcile(Map.of("demo", V1), Optional.empty());
        assertThat(active).isEmpty();

        nanos += PluginReconciler.FETCH_RETRY.toNanos();
        reconcile(Map.of("demo", V1), Optional.empty());

        assertThat(active).containsKey("demo");
    }
}
