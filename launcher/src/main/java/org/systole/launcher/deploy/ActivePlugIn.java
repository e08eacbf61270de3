package org.systole.launcher.deploy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.systole.boot.NodePlugins.Service;

/** The version of a plug-in that is in use, and what has gone wrong with it since its activation. One thread. */
final class ActivePlugIn {
    private final PlugInRuntime runtime;
    private final Installed installed;
    private final Optional<Activation> activation;
    private Optional<String> lastFinding = Optional.empty();
    private Optional<String> problem = Optional.empty();

    /** @param activation empty for a shipped plug-in, which is started directly */
    ActivePlugIn(PlugInRuntime runtime, Installed installed, Optional<Activation> activation) {
        this.runtime = runtime;
        this.installed = installed;
        this.activation = activation;
    }

    Installed installed() {
        return installed;
    }

    PlugInFile file() {
        return installed.file();
    }

    /** The services that the core can use. */
    List<Service> services() {
        return Installed.services(installed.references().stream().filter(runtime.gate()::isVisible));
    }

    Bundle bundle() {
        return installed.bundle();
    }

    Optional<Activation> activation() {
        return activation;
    }

    /** Reports a finding only when two checks in a row have made it, because a component may be restarting. */
    void check() {
        Optional<String> finding = find();
        if (finding.isEmpty() || finding.equals(lastFinding)) {
            problem = finding.map(words -> file().label() + " " + words);
        }
        lastFinding = finding;
    }

    private Optional<String> find() {
        Bundle bundle = installed.bundle();
        if (bundle.getState() != Bundle.ACTIVE) {
            return Optional.of("was stopped by a plug-in; deploy it again, or restart the node");
        }
        // Only the site's settings can break a shipped plug-in, and the check would load the classes of unused ones.
        if (activation.isEmpty()
                && installed.references().stream().allMatch(it -> it.getProperty(Constants.SERVICE_PID) == null)) {
            return Optional.empty();
        }
        if (runtime.gate().hangs(bundle, runtime.limit())) {
            return Optional.of("is not fully active: a component did not finish its activation within "
                    + runtime.limit().toSeconds() + " s");
        }
        ComponentStates components = ComponentStates.of(runtime.context(), bundle);
        return Stream.concat(components.failed().stream(), components.waiting().stream())
                .findFirst()
                .or(() -> activation.flatMap(Activation::lateFailure).map(Failure::cause))
                .map(cause -> "is not fully active: " + cause)
                .or(() -> refusedAttempt(bundle));
    }

    private Optional<String> refusedAttempt(Bundle bundle) {
        return runtime.context().getBundle() instanceof GuardedFramework framework
                ? framework
                        .refusedAttempt(bundle)
                        .map(attempt -> "tried to " + attempt + ", which the node refused; correct or remove it")
                : Optional.empty();
    }

    Optional<String> problem() {
        return problem;
    }
}
