package org.systole.core.replication;

import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Adds the end of the log of each {@link ProcessBench} node to a test's failure, because CI keeps no files. */
record BenchLogsOnFailure(Supplier<Path> directory) implements AfterEachCallback {
    @Override
    public void afterEach(ExtensionContext context) {
        context.getExecutionException().ifPresent(failure -> {
            Throwable attachment = new AssertionError(ProcessBench.messages(directory.get()));
            attachment.setStackTrace(new StackTraceElement[0]);
            failure.addSuppressed(attachment);
        });
    }
}
