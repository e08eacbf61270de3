package org.systole.management.login;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.console.Accounts;
import org.systole.core.console.Accounts.Account;
import org.systole.core.console.Console;
import org.systole.core.model.Role;

/**
 * Lets in the users of the cluster, and {@code admin}, whom each node knows by a password of its own. Any other name
 * goes to the login provider, if there is one. The same for every entrance of a node; thread-safe.
 */
public final class Logins {
    /** The user whose password stands in a file of the node. */
    public static final String ADMIN = "admin";

    /** At most so many threads wait for a login provider. Each server has as many in addition to those it needs. */
    public static final int MAX_WAITING = 8;

    private static final Logger log = LoggerFactory.getLogger(Logins.class);
    private static final Account ADMINISTRATOR = new Account(ADMIN, Role.ADMINISTRATOR, true);

    /** Programs send their password with every request; so many of them are known again at once. */
    private static final int REMEMBERED = 100;

    private static final int MAX_NAME = 128;
    private static final int MAX_PASSWORD = 1024;
    private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(20);
    private static final Attempt BUSY = new Attempt(Optional.empty(), 5, Delay.BUSY);
    private static final Duration SESSION = Duration.ofHours(12);
    private static final Duration EXTERNAL_SESSION = Duration.ofHours(1);

    private final AdminPassword admin;
    private final Accounts accounts;
    private final LoginProviders providers;
    private final Throttle throttle;
    private final PasswordSeal memory = PasswordSeal.random();
    private final Duration queueTimeout;

    /** Hashing a password occupies a processor, and the cluster needs the others. */
    private final Semaphore hashing = new Semaphore(1, true);

    /**
     * By what only this process can make of a name and a password, the seal that broke if one of them had changed.
     */
    private final Map<String, String> remembered = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
            return size() > REMEMBERED;
        }
    };

    /** Why a client must try again later. */
    public enum Delay {
        THROTTLED("a previous login failed"),
        BUSY("too many logins are waiting"),
        UNAVAILABLE("the directory is unavailable");

        private final String cause;

        Delay(String cause) {
            this.cause = cause;
        }

        public String cause() {
            return cause;
        }
    }

    /**
     * What came of a try.
     *
     * @param account empty for a wrong user or password, and for one that came too early
     * @param seconds until the next try counts, for one that came too early
     * @param delay the reason, if {@code seconds} is not 0
     */
    public record Attempt(Optional<Account> account, long seconds, Delay delay) {
        public Attempt {
            Objects.requireNonNull(account);
        }

        Attempt(Optional<Account> account, long seconds) {
            this(account, seconds, Delay.THROTTLED);
        }
    }

    /** @param nanos a clock for elapsed time */
    public Logins(AdminPassword admin, Accounts accounts, LongSupplier nanos) {
        this(admin, accounts, new LoginProviders(), nanos);
    }

    public Logins(AdminPassword admin, Accounts accounts, LoginProviders providers, LongSupplier nanos) {
        this(admin, accounts, providers, nanos, QUEUE_TIMEOUT);
    }

    Logins(
            AdminPassword admin,
            Accounts accounts,
            LoginProviders providers,
            LongSupplier nanos,
            Duration queueTimeout) {
        this.providers = providers;
        this.queueTimeout = queueTimeout;
        this.admin = admin;
        this.accounts = accounts;
        this.throttle = new Throttle(nanos);
    }

    /**
     * Lets somebody in, or not. Wrong passwords make the next one under that name from there wait.
     *
     * @param from the address he comes from
     * @param entrance what he wants to get into, for the log
     */
    public Attempt logIn(String user, String password, String from, String entrance) {
        if (user.length() > MAX_NAME || password.length() > MAX_PASSWORD) {
            return new Attempt(Optional.empty(), 0);
        }
        Optional<ExternalUsers> external = providers.current();
        if (external.isPresent()
                && ExternalUsers.areWellFormed(user, password)
                && account(user).isEmpty()) {
            return logInExternally(external.get(), user, password, from, entrance);
        }
        return throttledOrCached(user, password, from)
                .orElseGet(() -> user.equals(ADMIN)
                        ? verify(user, password, from, entrance)
                        : verifyInQueue(user, password, from, entrance));
    }

    private Attempt logInExternally(ExternalUsers users, String user, String password, String from, String entrance) {
        ExternalUsers.Outcome outcome = users.logIn(user, password, from, entrance);
        Optional<Account> account = outcome.identity().flatMap(this::account);
        // A cached password is of no use without a current role. The user keeps the seal unless it was a refusal.
        if (account.isEmpty()
                && outcome.identity().flatMap(identity -> seal(identity, "")).isPresent()) {
            outcome = ExternalUsers.Outcome.UNAVAILABLE;
        }
        return new Attempt(account, outcome.seconds(), outcome.delay());
    }

    private Optional<Attempt> throttledOrCached(String user, String password, String from) {
        // Before the cache, which would answer any number of guesses.
        long wait = throttle.wait(from + " " + user);
        if (wait > 0) {
            return Optional.of(new Attempt(Optional.empty(), wait));
        }
        Optional<String> seal = seal(user, "remembered");
        return seal.isPresent() && seal.equals(recall(cacheKey(user, password)))
                ? Optional.of(new Attempt(account(user), 0))
                : Optional.empty();
    }

    private Attempt verifyInQueue(String user, String password, String from, String entrance) {
        try {
            if (!hashing.tryAcquire(queueTimeout.toNanos(), TimeUnit.NANOSECONDS)) {
                log.warn("SY-1708 Login of {} was rejected: too many concurrent login attempts.", user);
                return BUSY;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return BUSY;
        }
        try {
            // A program sends its password with each request, so an earlier one in the queue may have settled this.
            return throttledOrCached(user, password, from).orElseGet(() -> verify(user, password, from, entrance));
        } finally {
            hashing.release();
        }
    }

    private Attempt verify(String user, String password, String from, String entrance) {
        String who = from + " " + user;
        Optional<String> seal = seal(user, "remembered");
        Optional<Account> account = user.equals(ADMIN)
                ? Optional.of(ADMINISTRATOR).filter(a -> admin.matches(user, password))
                : accounts.logIn(user, password);
        if (account.isEmpty()) {
            throttle.failed(who);
            log.warn("SY-1807 Refused a login to {} from {}: invalid user name or password.", entrance, from);
        } else {
            throttle.passed(who);
            seal.ifPresent(s -> remember(cacheKey(user, password), s));
        }
        return new Attempt(account, 0);
    }

    private String cacheKey(String user, String password) {
        return memory.of(user + "\0" + password);
    }

    private synchronized Optional<String> recall(String known) {
        return Optional.ofNullable(remembered.get(known));
    }

    private synchronized void remember(String known, String seal) {
        remembered.put(known, seal);
    }

    /** Somebody who came in earlier, as he is now; empty if he was removed. */
    public Optional<Account> account(String user) {
        if (ExternalUsers.isIdentity(user)) {
            return providers.current().flatMap(users -> users.role(user)).map(role -> accounts.external(user, role));
        }
        return user.equals(ADMIN) ? Optional.of(ADMINISTRATOR) : accounts.account(user);
    }

    /** As {@link #account}, but empty for an external user whose role would have to be confirmed first. */
    public Optional<Account> accountWithoutWaiting(String user) {
        return ExternalUsers.isIdentity(user)
                ? providers
                        .current()
                        .flatMap(users -> users.roleWithoutWaiting(user))
                        .map(role -> accounts.external(user, role))
                : account(user);
    }

    /** A seal under the text that breaks with the user's password; see {@link Accounts#seal}. */
    public Optional<String> seal(String user, String text) {
        if (ExternalUsers.isIdentity(user)) {
            return providers.current().flatMap(users -> users.seal(user, text));
        }
        return user.equals(ADMIN) ? Optional.of(admin.seal(text)) : accounts.seal(user, text);
    }

    /** How long a console session lasts. A new password does not end an external user's, so that one is short. */
    public Duration sessionLifetime(String user) {
        return ExternalUsers.isIdentity(user) ? EXTERNAL_SESSION : SESSION;
    }

    /** See {@link LoginProviders#withRole}. */
    public Console.Call withRole(Console.Call call) {
        return providers.withRole(call);
    }

    /** A session of {@code admin} or an external user is valid only in this process, so the cluster need not know. */
    public void logOut(String user, String session, long until) {
        if (!user.equals(ADMIN) && !ExternalUsers.isIdentity(user)) {
            accounts.logOut(user, session, until);
        }
    }

    public boolean isLoggedOut(String user, String session, long until) {
        return accounts.isLoggedOut(user, session, until);
    }

    public boolean isAdministrator(String user) {
        return account(user)
                .filter(account -> account.role() == Role.ADMINISTRATOR)
                .isPresent();
    }
}
