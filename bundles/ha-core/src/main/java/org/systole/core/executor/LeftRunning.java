package org.systole.core.executor;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.systole.api.linux.ProcessId;
import org.systole.api.linux.ProcessTable;
import org.systole.api.model.ResourceId;
import org.systole.api.process.OperationMark;

/**
 * The processes that operations left running, as the start of a daemon does, by the mark in their environment. The mark
 * names the resource, so that they are found by a later process of this node as well.
 */
final class LeftRunning {
    private static final String VARIABLE = OperationMark.VARIABLE + "=";

    /** So many looks apart it is made sure that a process that is still listed is not a dead one nobody asked for. */
    private static final int THOROUGH = 8;

    private final ProcessTable processes;
    private final Predicate<String> underWay;
    private final KernelEvents kernel;

    /** @param underWay whether the operation of a mark has not ended: its programs will end with it */
    LeftRunning(ProcessTable processes, Predicate<String> underWay, KernelEvents kernel) {
        this.kernel = kernel;
        this.processes = processes;
        this.underWay = underWay;
    }

    /** Goes through all processes once, and answers how to see whether those of each resource still live. */
    SortedMap<ResourceId, BooleanSupplier> look(Iterable<ResourceId> resources) {
        SortedMap<String, List<ProcessId>> found = new TreeMap<>();
        for (long pid : processes.pids()) {
            String mark = mark(processes.text(pid, "environ").orElse(""));
            if (!mark.isEmpty() && !underWay.test(mark)) {
                processes
                        .stat(pid)
                        .map(ProcessTable.Stat::id)
                        .filter(processes::lives)
                        .ifPresent(id -> found.computeIfAbsent(OperationLedger.resourceIn(mark), r -> new ArrayList<>())
                                .add(id));
            }
        }
        SortedMap<ResourceId, BooleanSupplier> signs = new TreeMap<>();
        for (ResourceId resource : resources) {
            List<ProcessId> own = found.get(OperationLedger.written(resource.value()));
            if (own != null) {
                own.forEach(id -> kernel.watch(id.pid()));
                signs.put(resource, new AllLive(own));
            }
        }
        return signs;
    }

    private static String mark(String environment) {
        int at = environment.startsWith(VARIABLE) ? 0 : environment.indexOf("\0" + VARIABLE) + 1;
        if (at == 0 && !environment.startsWith(VARIABLE)) {
            return "";
        }
        int end = environment.indexOf('\0', at);
        return environment.substring(at + VARIABLE.length(), end < 0 ? environment.length() : end);
    }

    private final class AllLive implements BooleanSupplier {
        private final List<ProcessId> all;
        private final List<File> directories;
        private int looks;

        AllLive(List<ProcessId> all) {
            this.all = all;
            this.directories =
                    all.stream().map(id -> new File("/proc/" + id.pid())).toList();
        }

        @Override
        public boolean getAsBoolean() {
            if (all.stream().allMatch(id -> kernel.vouchesFor(id.pid()))) {
                return true;
            }
            return directories.stream().allMatch(File::exists)
                    && (looks++ % THOROUGH != 0 || all.stream().allMatch(processes::lives));
        }
    }
}
