package org.systole.core.registry;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.systole.api.login.LoginProvider;
import org.systole.support.DaemonThreads;
import org.systole.support.PeriodicExecutor;

/** Why enabled login providers cannot be used. They are asked on a thread of its own, which they may block. */
@Component(service = LoginProblems.class)
public final class LoginProblems {
    private static final int INTERVAL_SECONDS = 2;

    private final List<LoginProvider> enabled = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread = new PeriodicExecutor(DaemonThreads.factory("systole-login-check"));
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile List<String> problems = List.of();

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addProvider(LoginProvider provider) {
        if (provider.isEnabled()) {
            enabled.add(provider);
            if (started.compareAndSet(false, true)) {
                var _ = thread.scheduleWithFixedDelay(this::check, 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
            }
        }
    }

    void removeProvider(LoginProvider provider) {
        enabled.remove(provider);
    }

    @Deactivate
    void close() {
        thread.shutdownNow();
    }

    private void check() {
        problems = enabled.stream().flatMap(LoginProblems::problem).toList();
    }

    private static Stream<String> problem(LoginProvider provider) {
        try {
            return provider.problem().stream();
        } catch (RuntimeException | Error e) {
            // An Error of a plug-in must not reach the handler that ends the process.
            return Stream.of("the login provider " + provider.getClass().getName() + " threw "
                    + e.getClass().getName() + "; update its plug-in");
        }
    }

    /** One sentence each. Never blocks. */
    public List<String> problems() {
        return problems;
    }
}
