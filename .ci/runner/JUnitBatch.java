package runner;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs test classes in this JVM. The arguments are the tag expression to exclude, a regular expression for the names
 * of the methods, and the classes. The results are in JUnit's report; the exit code is 0 even if tests failed.
 */
final class JUnitBatch {
    private static final int SHUTDOWN_SECONDS = 30;

    private JUnitBatch() {}

    public static void main(String[] arguments) {
        // Otherwise a killed runner would leave clusters behind, which the shutdown hooks remove.
        ProcessHandle.current().parent().ifPresent(runner -> {
            var _ = runner.onExit().thenRun(() -> exit(1));
        });
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            exit(1);
        });
        run(arguments);
        exit(0);
    }

    private static void run(String[] arguments) {
        PostDiscoveryFilter methods = test -> FilterResult.includedIf(hasMethodName(test, arguments[1]));
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .filters(TagFilter.excludeTags(arguments[0]), methods)
                                .selectors(Stream.of(arguments)
                                        .skip(2)
                                        .map(DiscoverySelectors::selectClass)
                                        .toList())
                                .build(),
                        new ClassLog());
    }

    private static boolean hasMethodName(TestDescriptor test, String pattern) {
        return !(test.getSource().orElse(null) instanceof MethodSource method)
                || method.getMethodName().matches(pattern);
    }

    /** Exits although tests have left threads running, or shutdown hooks that block. */
    private static void exit(int code) {
        CompletableFuture.delayedExecutor(SHUTDOWN_SECONDS, TimeUnit.SECONDS)
                .execute(() -> Runtime.getRuntime().halt(code));
        System.exit(code);
    }

    /** Marks each class in the output, with the processor time that this JVM has used so far. */
    private static final class ClassLog implements TestExecutionListener {
        @Override
        public void executionStarted(TestIdentifier test) {
            print("Running", test);
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            print("Finished", test);
        }

        private static void print(String event, TestIdentifier test) {
            if (test.getUniqueIdObject().getSegments().size() == 2) {
                Duration used = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
                System.out.printf("%s %s at %.1f CPU s%n", event, test.getLegacyReportingName(), used.toMillis() / 1e3);
            }
        }
    }
}
