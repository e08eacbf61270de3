package org.systole.core.node;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Decides the exit code of a node. The first reason counts, and a failed disk takes precedence over other codes. */
final class NodeExit {
    /** Exit code of {@code sysexits.h}: this process cannot go on, but a new one may. */
    private static final int SYSTEM_ERROR = 71;

    /** Exit code of {@code sysexits.h}: the disk failed. */
    private static final int IO_ERROR = 74;

    private final Supplier<Optional<String>> diskFailure;
    private final CompletableFuture<Left> left = new CompletableFuture<>();

    /** The exit code and the reason. */
    record Left(int code, String why) {}

    NodeExit(Supplier<Optional<String>> diskFailure) {
        this.diskFailure = diskFailure;
    }

    CompletionStage<Left> left() {
        return left;
    }

    void leave(String why) {
        left.complete(
                diskFailure.get().map(failure -> new Left(IO_ERROR, failure)).orElseGet(() -> new Left(0, why)));
    }

    void fail(String why) {
        left.complete(diskFailure
                .get()
                .map(failure -> new Left(IO_ERROR, why + "; " + failure))
                .orElseGet(() -> new Left(SYSTEM_ERROR, why)));
    }
}
