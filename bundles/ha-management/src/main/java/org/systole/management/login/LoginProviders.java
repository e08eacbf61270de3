package org.systole.management.login;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.login.LoginProvider;
import org.systole.core.console.Console;

/** The login providers of plug-ins. Only the oldest is used, so that a password is sent to one place. */
@Component(service = LoginProviders.class)
public final class LoginProviders {
    private static final Logger log = LoggerFactory.getLogger(LoginProviders.class);

    private final LongSupplier nanos;

    /** Oldest first. Guarded by this. */
    private final List<ExternalUsers> enabled = new ArrayList<>();

    public LoginProviders() {
        this(System::nanoTime);
    }

    /** Takes a clock for elapsed time. */
    public LoginProviders(LongSupplier nanos) {
        this.nanos = nanos;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    public void addProvider(LoginProvider provider, Map<String, ?> properties) {
        if (!(properties.get(LoginProvider.SOURCE) instanceof String source) || !source.matches("[a-z0-9]{1,16}")) {
            report(provider, "set its service property " + LoginProvider.SOURCE + " to lower-case letters and digits");
        } else if (provider.isEnabled()) {
            add(provider, source);
        }
    }

    private synchronized void add(LoginProvider provider, String source) {
        Optional<String> other = current().map(ExternalUsers::source).filter(older -> !older.equals(source));
        if (other.isPresent()) {
            report(provider, other.get() + " is enabled too; disable one of them");
        } else {
            log.info("Users can log in through {}.", source);
        }
        enabled.add(new ExternalUsers(source, provider, nanos));
    }

    public synchronized void removeProvider(LoginProvider provider) {
        for (ExternalUsers users : List.copyOf(enabled)) {
            if (users.belongTo(provider)) {
                enabled.remove(users);
                users.close();
                log.info("The sessions of users who logged in through {} have ended.", users.source());
            }
        }
    }

    synchronized Optional<ExternalUsers> current() {
        return enabled.stream().findFirst();
    }

    /** Adds the current role to a call by an external user, because the core knows only the cluster's users. */
    public Console.Call withRole(Console.Call call) {
        return current()
                .flatMap(users -> users.role(call.user()))
                .map(call::withRole)
                .orElse(call);
    }

    private static void report(LoginProvider provider, String reason) {
        log.warn(
                "SY-2172 The login provider {} is not used: {}.",
                provider.getClass().getName(),
                reason);
    }
}
