package org.systole.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FatalErrorHandlerTest {
    private final List<Integer> exits = new ArrayList<>();
    private final FatalErrorHandler handler = new FatalErrorHandler(exits::add);

    @Test
    void anInternalErrorEndsTheProcess() {
        handler.uncaughtException(Thread.currentThread(), new InternalError("thread systole-controller has died"));

        assertThat(exits).containsExactly(71);
    }

    @Test
    void theFailureOfAPlugInsThreadDoesNot() {
        handler.uncaughtException(Thread.currentThread(), new StackOverflowError());
        handler.uncaughtException(Thread.currentThread(), new OutOfMemoryError("unable to create native thread"));
        handler.uncaughtException(Thread.currentThread(), new IllegalStateException());

        assertThat(exits).isEmpty();
    }
}
