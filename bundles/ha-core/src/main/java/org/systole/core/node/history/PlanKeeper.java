package org.systole.core.node.history;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.command.PlanRecords.Made;
import org.systole.core.controller.PlanCause;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.node.service.NodeServices;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.OperationRecord;
import org.systole.policy.Plan;
import org.systole.policy.SnapshotInput;
import org.systole.support.DaemonThreads;

/**
 * Sees every plan this node makes and every operation it carries out, and has those that are news written, on a thread
 * of its own. Nobody waits for it: what it cannot keep up with, or cannot write, is left out.
 */
public final class PlanKeeper implements NodeServices.Service, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PlanKeeper.class);
    private static final int WAITING = 64;
    private static final long PATIENCE_SECONDS = 3;

    private final PlanFiles files;
    private final PacemakerWords words;
    private final PlanSeries series = new PlanSeries();
    private final long started = System.currentTimeMillis() / 1000;
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(WAITING),
            DaemonThreads.factory("systole-plans"),
            new ThreadPoolExecutor.DiscardPolicy());

    /** Of the thread that writes. */
    private ClusterState before = ClusterState.empty();

    private Optional<Made> open = Optional.empty();
    private boolean told;

    /** Of the log's thread. */
    private NodeRecord me;

    private long calls;

    public PlanKeeper(PlanFiles files) {
        this.files = files;
        this.words = new PacemakerWords(
                files.self(), ZoneId.systemDefault(), ProcessHandle.current().pid());
    }

    /** Called on the planner's thread. */
    public void made(PlanRequest request, Plan plan, SnapshotInput input) {
        thread.execute(() -> writing(() -> keep(request, plan, input)));
    }

    private void keep(PlanRequest request, Plan plan, SnapshotInput input) throws IOException {
        PlanSeries.News news = series.next(plan);
        if (news.ends() && open.isPresent()) {
            Made ended = open.get();
            open = Optional.empty();
            if (news.complete()) {
                files.ended(ended.input(), request.at());
            }
            files.log(words.ended(
                    request.at(), number(ended), ended.input(), ended.actions().size(), news.complete()));
        }
        if (!news.begins().isEmpty()) {
            String cause = PlanCause.between(before, request.state());
            boolean fences = news.begins().stream().anyMatch(a -> a.startsWith("fence "));
            Made made = files.keep(
                    new Made(files.self(), "", request.at(), 0, cause, news.begins()),
                    input.saved(),
                    kept(request.state(), fences ? "pe-warn-series-max" : "pe-input-series-max"));
            open = Optional.of(made);
            files.log(words.begun(made.at(), number(made), made.input(), cause, made.actions()));
        }
        before = request.state();
    }

    private static long number(Made made) {
        return PlanFiles.number(Path.of(made.input()));
    }

    private static int kept(ClusterState state, String option) {
        return Integer.parseInt(state.options().value(option));
    }

    /** Takes in each state as it is applied; never waits. Called on the log's thread. */
    public void applied(ClusterState state) {
        NodeRecord now = state.node(files.self());
        if (now == me) {
            return;
        }
        NodeRecord was = me == null ? NodeRecord.unseen(files.self()) : me;
        me = now;
        StringBuilder lines = new StringBuilder();
        long seen = calls;
        now.changedSince(was).forEach(resource -> {
            var record = now.resources().get(resource);
            if (record != null) {
                record.history().values().stream()
                        .filter(o -> o.call() > seen && o.at() >= started && isWorthTelling(o))
                        .forEach(o -> lines.append(words.operation(resource, o)));
                record.history().values().forEach(o -> calls = Math.max(calls, o.call()));
            }
        });
        if (!lines.isEmpty()) {
            thread.execute(() -> writing(() -> files.log(lines.toString())));
        }
    }

    /** A monitor that finds what it should is nothing to tell. */
    private static boolean isWorthTelling(OperationRecord o) {
        return !o.operation().equals("monitor") || o.rc() != o.targetRc();
    }

    /** Something to write. */
    private interface Work {
        void run() throws IOException;
    }

    private void writing(Work work) {
        try {
            work.run();
            told = false;
        } catch (IOException e) {
            if (!told) {
                log.warn("SY-1210 Cannot save plans ({}). Cluster operation is not affected.", e.toString());
            }
            told = true;
        }
    }

    /** The plans this node remembers, oldest first. */
    List<Made> own() {
        return PlanFiles.read(files.self(), files.index());
    }

    @Override
    public void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                log.warn("SY-1211 Plans are still being written.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void register(NodeServices services) {
        services.onState(this::applied);
        services.onClose(this::close);
    }
}
