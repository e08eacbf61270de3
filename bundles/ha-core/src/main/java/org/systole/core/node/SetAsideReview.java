package org.systole.core.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.command.SetAsideLogs;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.replication.SetAsideLog;
import org.systole.core.state.ClusterState;
import org.systole.core.state.report.SetAsideChanges;

/** Compares the logs that this node has set aside with the cluster's state, and reports the changes that it lacks. */
final class SetAsideReview implements NodeServices.Service, SetAsideLogs {
    private static final Logger log = LoggerFactory.getLogger(SetAsideReview.class);

    private final NodeId self;
    private final Supplier<NodeSnapshot> now;
    private final List<SetAsideLog> unread;
    private final List<Review> open = new CopyOnWriteArrayList<>();

    /** Must be created before the log starts, which writes versions of the configuration. */
    SetAsideReview(NodeId self, Path base, Supplier<NodeSnapshot> now) {
        this.self = self;
        this.now = now;
        try {
            this.unread = new CopyOnWriteArrayList<>(SetAsideLog.unresolved(base));
            for (SetAsideLog aside : unread) {
                moveVersions(base.resolve("var/versions"), aside.directory().resolve("versions"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the set-aside Raft logs in " + base.resolve("var"), e);
        }
    }

    /** The continuing log uses the same version numbers for other configurations, and would overwrite these. */
    private static void moveVersions(Path versions, Path target) throws IOException {
        if (Files.notExists(target) && Files.exists(versions)) {
            Files.move(versions, target);
        }
        Files.createDirectories(target);
    }

    private final class Review implements Log {
        private final SetAsideLog aside;
        private final List<String> changes;
        private final Optional<ClusterState> state;

        Review(SetAsideLog aside, List<String> changes, Optional<ClusterState> state) {
            this.aside = aside;
            this.changes = changes;
            this.state = state;
        }

        @Override
        public String directory() {
            return aside.directory().toString();
        }

        @Override
        public List<String> changes() {
            return changes;
        }

        @Override
        public Optional<ClusterState> state() {
            return state;
        }

        @Override
        public void resolve() throws IOException {
            aside.resolve();
            open.remove(this);
        }
    }

    /** Waits until this node has joined, because only then is its state that of the cluster. */
    private void reviewWhenJoined() {
        NodeSnapshot seen = now.get();
        Incarnation process = seen.view().members().get(self);
        if (unread.isEmpty() || process == null || !seen.state().node(self).isLiving(process)) {
            return;
        }
        for (SetAsideLog aside : unread) {
            try {
                review(aside, seen.state());
            } catch (IOException | RuntimeException e) {
                log.debug("Cannot read {}", aside.directory(), e);
                open.add(new Review(aside, List.of("unknown, because the log cannot be read: " + e), Optional.empty()));
            }
        }
        unread.clear();
    }

    private void review(SetAsideLog aside, ClusterState current) throws IOException {
        SetAsideChanges found = new SetAsideChanges(aside.fork());
        AtomicReference<ClusterState> state = new AtomicReference<>(ClusterState.empty());
        aside.replay(new LogMachine((position, next) -> state.set(next)), position -> found.add(position, state.get()));
        List<String> changes = found.missingFrom(current);
        if (changes.isEmpty()) {
            aside.resolve();
            log.info("The Raft log in {} has no change that the cluster lacks", aside.directory());
        } else {
            open.add(new Review(aside, changes, Optional.of(found.state())));
            log.error(
                    "SY-1224 The Raft log in {} has changes that the cluster lacks. To list them, run here: systole"
                            + " set-aside show",
                    aside.directory());
        }
    }

    @Override
    public Optional<Log> next() {
        return open.stream().map(Log.class::cast).findFirst();
    }

    /** Until it has rejoined, this node has no configuration, so nothing else can explain its state. */
    @Override
    public Optional<String> obstacle() {
        List<String> directories =
                unread.stream().map(aside -> aside.directory().toString()).toList();
        if (directories.isEmpty() || now.get().state().seeded()) {
            return Optional.empty();
        }
        return Optional.of(self
                + " has set its Raft log aside, and has not rejoined the other node, which has the"
                + " cluster's configuration. Start that node, or repair the network. If it cannot be started, stop"
                + " Systole on "
                + self + ", replace var/raft with " + String.join(" or ", directories) + ", and start Systole again");
    }

    private List<Problem> problems() {
        Optional<String> obstacle = obstacle();
        if (obstacle.isPresent()) {
            return List.of(
                    ProblemCode.DIVERGED_LOGS.of(self, obstacle.get()).withRemedy("See docs/how-to/two-nodes.md."));
        }
        return open.stream()
                .map(review -> ProblemCode.DIVERGED_LOGS.of(
                        self,
                        "both nodes have continued alone. The Raft log that " + self + " has set aside "
                                + (review.state.isPresent() ? "has" : "cannot be read, and may have")
                                + " changes that the cluster lacks. There, run 'systole set-aside show', and then"
                                + " 'systole set-aside restore' or 'systole set-aside dismiss'"))
                .distinct()
                .toList();
    }

    @Override
    public void register(NodeServices services) {
        services.reportProblems(this::problems);
        if (!unread.isEmpty()) {
            services.repeatWhile("systole-set-aside", Duration.ofMillis(500), () -> {
                reviewWhenJoined();
                return !unread.isEmpty();
            });
        }
    }
}
