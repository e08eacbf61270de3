package org.systole.core.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.core.registry.CallResult.End;
import org.systole.core.registry.PluginGuard.Fault;

class PluginGuardTest {
    private static final Duration LONG = Duration.ofSeconds(60);

    private final ClassLoader loader = new ClassLoader() {};
    private final Offers<Object> offers = new Offers<>("Notifier", "type");
    private final CompletableFuture<String> release = new CompletableFuture<>();

    @BeforeEach
    void deploy() {
        Object site = Proxy.newProxyInstance(loader, new Class<?>[] {Runnable.class}, (proxy, method, args) -> null);
        offers.add(site, Map.of("type", "pager", "service.bundleid", 7L));
    }

    @AfterEach
    void releaseThreads() {
        release.complete("");
    }

    private <T> CallResult<T> call(String subject, Offers.Work<Object, T> work) {
        return offers.call("pager", "deliver", subject, LONG, work).orElseThrow();
    }

    private List<String> faults(Duration later) {
        return offers.guard().faults(System.nanoTime() + later.toNanos()).stream()
                .map(Fault::description)
                .toList();
    }

    private PluginCallStatistics.Calls statistics() {
        return new PluginCallStatistics(List.of(offers)).ofBundle(7).get(0);
    }

    @Test
    void aCallHasThePluginsClassLoaderOnlyWhileItRuns() {
        ClassLoader own = Thread.currentThread().getContextClassLoader();
        try (Offers.Lease<Object> lease = offers.lease("pager", LONG).orElseThrow()) {
            assertThat(lease.prepare("deliver", "", s -> Thread.currentThread().getContextClassLoader())
                            .run()
                            .value())
                    .containsSame(loader);
        }
        assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(own);
    }

    @Test
    void aFaultEndsWithTheAlertThatItConcerns() {
        for (int i = 0; i < 2 * PluginGuard.FAILURE_LIMIT; i++) {
            call(i % 2 == 0 ? "kept" : "deleted", _ -> {
                throw new AssertionError();
            });
        }

        offers.guard().forgetSubjects("deleted"::equals);

        assertThat(faults(Duration.ZERO)).singleElement().asString().startsWith("deliver for kept ");
    }

    static Stream<Error> errors() {
        return Stream.of(new AssertionError("secret"), new InternalError("secret"), new StackOverflowError("secret"));
    }

    @ParameterizedTest
    @MethodSource("errors")
    void repeatedErrorsAreAFaultUntilACallReturns(Error error) {
        for (int i = 0; i < PluginGuard.FAILURE_LIMIT; i++) {
            assertThat(faults(Duration.ZERO)).isEmpty();
            assertThat(call("a", s -> {
                                throw error;
                            })
                            .failure())
                    .containsSame(error);
            call("b", s -> "fine");
        }
        assertThat(faults(Duration.ZERO))
                .singleElement()
                .asString()
                .startsWith("deliver for a in notifier pager keeps");
        assertThat(statistics().failures()).isEqualTo(3);
        assertThat(statistics().calls()).isEqualTo(6);
        assertThat(statistics().lastError().orElseThrow().description()).doesNotContain("secret");
        call("a", s -> "fine");
        assertThat(faults(Duration.ZERO)).isEmpty();
    }

    @Test
    void aCallEndsAtItsDeadline() {
        assertThat(offers.call(
                                "pager",
                                "deliver",
                                Duration.ofMillis(50),
                                s -> new CountDownLatch(1).await(1, TimeUnit.HOURS))
                        .orElseThrow()
                        .end())
                .isEqualTo(End.TIMED_OUT);
        await().atMost(LONG).until(() -> offers.guard().inProgress().isEmpty());
        assertThat(statistics().timeouts()).isEqualTo(1);
    }

    @Test
    void aCallOnTheCallersThreadIsInterruptedToo() {
        try (Offers.Lease<Object> lease = offers.lease("pager", LONG).orElseThrow()) {
            CompletableFuture<CallResult<Object>> result = CompletableFuture.supplyAsync(
                    () -> lease.<Object>prepareCallback("liveness", "a", release::get)
                            .runWithin(Duration.ofMillis(1)),
                    Thread.ofPlatform().daemon()::start);
            await().atMost(LONG).until(() -> {
                offers.guard().interruptOverdue();
                return result.isDone();
            });
            assertThat(result.join().end()).isEqualTo(End.TIMED_OUT);
        }
    }

    @Test
    void callsThatNeverReturnAreLimitedForEachSubject() throws InterruptedException {
        for (int i = 0; i < PluginGuard.ABANDONED_LIMIT; i++) {
            Semaphore entered = new Semaphore(0);
            try (Offers.Lease<Object> lease = offers.lease("pager", LONG).orElseThrow()) {
                PluginCall<String> hanging = lease.prepare("deliver", "a", s -> {
                    entered.release();
                    return release.join();
                });
                assertThat(hanging.await(LONG, () -> !entered.tryAcquire()).end())
                        .isEqualTo(End.CANCELLED);
            }
        }
        assertThat(call("a", s -> "more").end()).isEqualTo(End.NOT_STARTED);
        assertThat(call("b", s -> "other").end()).isEqualTo(End.RETURNED);
        assertThat(faults(PluginCall.STUCK_AFTER)).singleElement().asString().endsWith("has not returned");

        release.complete("");
        await().atMost(LONG).until(() -> call("a", s -> "again").end() == End.RETURNED);
    }

    @Test
    void threadsThatCallsHaveStartedAreCounted() {
        for (int i = 0; i <= ThreadLeaks.LIMIT; i++) {
            assertThat(ThreadLeaks.find(List.of(offers))).isEmpty();
            call("a", s -> {
                new Thread(release::join).start();
                return "";
            });
        }
        assertThat(ThreadLeaks.find(List.of(offers))).extracting(Fault::type).containsExactly("pager");
    }
}
