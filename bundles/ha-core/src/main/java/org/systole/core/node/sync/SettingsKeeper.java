package org.systole.core.node.sync;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.api.text.FileText;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.service.NodeServices;
import org.systole.core.settings.NodeLines;
import org.systole.core.settings.TimeLines;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Roll;
import org.systole.core.state.machine.NodesChanges;
import org.systole.core.thread.ExecutorShutdown;
import org.systole.support.AtomicFile;
import org.systole.support.AtomicFile.Durability;
import org.systole.support.DaemonThreads;
import org.systole.support.DiskSpace;
import org.systole.support.InputLimit;

/**
 * Keeps this node's {@code ha.cf}, where it begins, and the names for pcs true when nodes come and go or watch each
 * other by other times. Only the lines that say so change; the file as it was stays beside it.
 */
public final class SettingsKeeper implements NodeServices.Service, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SettingsKeeper.class);

    private static final long CALM_MILLIS = 1000;
    private static final long RETRY_SECONDS = 5;

    private final NodeId self;
    private final Path base;
    private final Consumer<Collection<NodeId>> belonging;
    private final Timekeeper times;
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1, DaemonThreads.factory("systole-settings"), new ThreadPoolExecutor.DiscardPolicy());

    private volatile Wanted newest = new Wanted(new TreeSet<>(), new Roll(new TreeSet<>(), new TreeMap<>()), false, 0);
    private volatile Optional<String> problem = Optional.empty();

    /** Goes by the times that the file has. */
    public interface Timekeeper {
        /** @param agreed whether all nodes do */
        void take(Pace pace, boolean agreed);
    }

    /** @param belonging told which nodes there are */
    public SettingsKeeper(NodeId self, Path base, Consumer<Collection<NodeId>> belonging, Timekeeper times) {
        this.times = times;
        this.belonging = belonging;
        this.self = self;
        this.base = base;
    }

    /** What is wrong, for operators; empty if nothing is. */
    public Optional<String> problem() {
        return problem;
    }

    /** What the log said last of the nodes, and when it was heard. */
    private record Wanted(SortedSet<NodeId> nodes, Roll roll, boolean inStep, long nanos) {}

    /** Takes in each state as it is applied; never waits. Called on the log's thread. */
    public void applied(ClusterState state) {
        Wanted before = newest;
        boolean others = state.roll().called() && !state.fullMembers().equals(List.copyOf(before.nodes()));
        boolean inStep = state.roll().pace().isPresent() && NodesChanges.inStep(state);
        if (others
                || state.isWorker(self) != before.roll().workers().contains(self)
                || inStep != before.inStep()
                || !state.roll().pace().equals(before.roll().pace())
                || !state.roll().addresses().equals(before.roll().addresses())) {
            newest = new Wanted(new TreeSet<>(state.fullMembers()), state.roll(), inStep, System.nanoTime());
            if (others) {
                belonging.accept(newest.nodes());
            }
            thread.schedule(this::keepNewest, CALM_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** A node that starts, or catches up, sees states of long ago pass by: these must not change the file. */
    private void keepNewest() {
        Wanted now = newest;
        if (System.nanoTime() - now.nanos() >= TimeUnit.MILLISECONDS.toNanos(CALM_MILLIS)) {
            keep(now.nodes(), now.roll());
            now.roll().pace().ifPresent(pace -> times.take(pace, now.inStep()));
        }
    }

    private List<String> lines(List<String> before, SortedSet<NodeId> nodes, Roll roll) {
        List<String> named = roll.called() && !roll.workers().contains(self)
                ? NodeLines.of(before, nodes, roll.addresses())
                : before;
        return roll.pace().map(pace -> TimeLines.of(named, pace)).orElse(named);
    }

    private void keep(SortedSet<NodeId> nodes, Roll roll) {
        if (roll.called() && !nodes.contains(self) && !roll.workers().contains(self)) {
            problem = Optional.of(
                    self + " was removed from the cluster; stop this node, or add the machine again: run systole invite"
                            + " on another node, then systole join here");
            return;
        }
        Path file = base.resolve("ha.cf");
        try {
            byte[] saved = InputLimit.SETTINGS.read(file);
            List<String> before = FileText.lines(saved);
            List<String> next = lines(before, nodes, roll);
            if (roll.workers().contains(self) && !Files.isWritable(base)) {
                checkBootImage(roll, next.equals(before));
                return;
            }
            if (!next.equals(before)) {
                Files.copy(file, base.resolve("ha.cf.before"), StandardCopyOption.REPLACE_EXISTING);
                AtomicFile.write(file, base.resolve(".ha.cf.new"), content(saved, next), Durability.FILE);
                log.info("{} was updated; it lists the nodes {}", file, nodes);
            }
            NodeNames.write(base, List.copyOf(nodes));
            problem = Optional.empty();
        } catch (IOException e) {
            Optional<String> before = problem;
            problem = Optional.of(file + " cannot be updated (" + e
                    + "); correct it manually before this node is restarted: its nodes are " + nodes
                    + roll.pace()
                            .map(pace -> ", keepalive " + pace.keepaliveMillis() + "ms, deadtime "
                                    + pace.deadtimeMillis() + "ms")
                            .orElse(""));
            if (!problem.equals(before)) {
                log.warn("SY-1216 {}", problem.get());
            }
            if (DiskSpace.explains(e, base)) {
                thread.schedule(() -> retry(roll), RETRY_SECONDS, TimeUnit.SECONDS);
            }
        }
    }

    /** An unchanged line keeps its bytes, because its comment may be in any encoding. */
    static byte[] content(byte[] saved, List<String> next) {
        List<String> before = FileText.lines(saved);
        List<String> bytes = new String(FileText.plain(saved), StandardCharsets.ISO_8859_1)
                .lines()
                .toList();
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (String line : next) {
            int index = before.indexOf(line);
            content.writeBytes(
                    index < 0
                            ? line.getBytes(StandardCharsets.UTF_8)
                            : bytes.get(index).getBytes(StandardCharsets.ISO_8859_1));
            content.write('\n');
        }
        return content.toByteArray();
    }

    /** A worker cannot change a read-only image. That may be updated on its server, so it is read again. */
    private void checkBootImage(Roll roll, boolean current) {
        Optional<String> before = problem;
        problem = roll.pace()
                .filter(pace -> !current)
                .map(pace -> "ha.cf of " + self + " is read-only, and lacks the cluster's timings; put these lines into"
                        + " the boot image: " + String.join(", ", TimeLines.of(List.of(), pace)));
        if (problem.isPresent()) {
            if (!problem.equals(before)) {
                log.warn("SY-1216 {}", problem.get());
            }
            var unused = thread.schedule(() -> retry(roll), RETRY_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** A newer state has its own attempts. */
    private void retry(Roll failed) {
        Wanted now = newest;
        if (now.roll() == failed) {
            keep(now.nodes(), now.roll());
        }
    }

    @Override
    public void close() {
        ExecutorShutdown.finishDueTasks(thread);
    }

    @Override
    public void register(NodeServices services) {
        services.onState(this::applied);
        services.reportProblems(ProblemCode.SETTINGS, () -> problem().stream().toList());
        services.onClose(this::close);
    }
}
