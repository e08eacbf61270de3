package org.systole.itests.cluster;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.systole.testbed.NodeLogs;

/**
 * Adds the end of each node's log to the failure of a test or of its set-up, because CI keeps no files. JUnit applies
 * it to every test of this module, through {@code META-INF/services}.
 */
public final class NodeLogsOnFailure
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private static final int LINES = 30;

    @Override
    public void beforeAll(ExtensionContext context) {
        NodeLogs.forgetRemovedBeds();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        NodeLogs.forgetRemovedBeds();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        attachLogs(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        attachLogs(context);
    }

    private static void attachLogs(ExtensionContext context) {
        context.getExecutionException().ifPresent(failure -> {
            String logs = NodeLogs.tails(LINES);
            if (!logs.isEmpty()) {
                Throwable attachment = new AssertionError("the last " + LINES + " lines of each node's log:\n" + logs);
                attachment.setStackTrace(new StackTraceElement[0]);
                failure.addSuppressed(attachment);
            }
        });
    }
}
