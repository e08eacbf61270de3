package org.systole.management.login;

import java.text.Normalizer;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.login.LoginProvider;
import org.systole.api.login.LoginProvider.Accepted;
import org.systole.api.login.LoginProvider.Refused;
import org.systole.api.login.LoginProvider.Request;
import org.systole.api.login.LoginProvider.Result;
import org.systole.api.login.LoginProvider.Unavailable;
import org.systole.core.model.Role;
import org.systole.management.login.Logins.Delay;

/**
 * The users who have logged in to this node through one provider. Each has the identity {@code SOURCE:NAME}, which no
 * cluster user or Linux account can have. Thread-safe; the lock is never held while waiting for the provider.
 */
final class ExternalUsers implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** An older role is rechecked in the background when it is used. */
    static final Duration RECHECK_AFTER = Duration.ofSeconds(30);

    /** An older role is not used. */
    static final Duration ROLE_LIFETIME = Duration.ofSeconds(60);

    static final Duration PASSWORD_LIFETIME = Duration.ofSeconds(30);
    static final int LOGIN_THREADS = 4;

    private static final Logger log = LoggerFactory.getLogger(ExternalUsers.class);
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N}._@\\\\-]{0,127}");
    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    /** A tool that polls has its password checked far more often than the log file should report. */
    private static final Duration REPORT_AFTER = Duration.ofMinutes(5);

    private static final int RECHECK_THREADS = 2;
    private static final int REMEMBERED = 1000;

    private final String source;
    private final LoginProvider provider;
    private final LongSupplier nanos;
    private final Throttle throttle;
    private final PasswordSeal memory = PasswordSeal.random();
    private final Semaphore waiting = new Semaphore(Logins.MAX_WAITING);

    // Separate threads, so that a flood of wrong passwords cannot end the open sessions.
    private final ProviderCalls logins = new ProviderCalls(LOGIN_THREADS, TIMEOUT.plusSeconds(2));
    private final ProviderCalls rechecks = new ProviderCalls(RECHECK_THREADS, TIMEOUT.plusSeconds(2));

    // Guarded by this, as are the fields of each User.
    private final Map<String, User> users = new RecentlyUsed<>();
    private final Map<String, CachedPassword> passwords = new RecentlyUsed<>();
    private final Map<String, PendingLogin> pending = new HashMap<>();

    /** The result of a login: an identity, a refusal, or a request to try again after some seconds. */
    record Outcome(Optional<String> identity, long seconds, Delay delay) {
        static final Outcome REFUSED = retry(0, Delay.THROTTLED);
        static final Outcome BUSY = retry(RETRY_AFTER.toSeconds(), Delay.BUSY);
        static final Outcome UNAVAILABLE = retry(RETRY_AFTER.toSeconds(), Delay.UNAVAILABLE);

        static Outcome accepted(String identity) {
            return new Outcome(Optional.of(identity), 0, Delay.THROTTLED);
        }

        static Outcome retry(long seconds, Delay delay) {
            return new Outcome(Optional.empty(), seconds, delay);
        }
    }

    private record CachedPassword(String identity, PasswordSeal seal, long checkedAt, long reportedAt) {}

    private record Login(String client, String credentials, String entrance, long started) {}

    private record PendingLogin(String credentials, CompletableFuture<Outcome> outcome) {}

    /** The provider's latest statement about a user, as of the start of that call. */
    private record Grant(Accepted accepted, String address, long checkedAt) {}

    private static final class User {
        /** Sessions are sealed with it, so those that a refusal has ended do not return with the next login. */
        final PasswordSeal seal = PasswordSeal.random();

        Grant grant;
        long nextRecheck;
        CompletableFuture<?> recheck = CompletableFuture.completedFuture(null);

        User(Grant grant) {
            this.grant = grant;
            this.nextRecheck = grant.checkedAt();
        }

        void update(Grant next) {
            grant = next.checkedAt() - grant.checkedAt() >= 0 ? next : grant;
        }
    }

    private static final class RecentlyUsed<V> extends LinkedHashMap<String, V> {
        private static final long serialVersionUID = 1;

        RecentlyUsed() {
            super(16, 0.75f, true);
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
            return size() > REMEMBERED;
        }
    }

    ExternalUsers(String source, LoginProvider provider, LongSupplier nanos) {
        this.source = source;
        this.provider = provider;
        this.nanos = nanos;
        this.throttle = new Throttle(nanos);
    }

    static boolean isIdentity(String user) {
        return user.contains(":");
    }

    /** LDAP takes an empty password for an anonymous login, and C libraries ignore what follows a NUL. */
    static boolean areWellFormed(String user, String password) {
        return NAME.matcher(user).matches() && !password.isEmpty() && password.indexOf('\0') < 0;
    }

    String source() {
        return source;
    }

    @SuppressWarnings("ReferenceEquality") // a plug-in's equals is not called
    boolean belongTo(LoginProvider other) {
        return provider == other;
    }

    Outcome logIn(String user, String password, String from, String entrance) {
        CompletableFuture<Outcome> outcome = startLogin(new Request(user, from, TIMEOUT), password, entrance);
        return await(outcome) ? outcome.join() : Outcome.BUSY;
    }

    private synchronized CompletableFuture<Outcome> startLogin(Request request, String password, String entrance) {
        // Directories ignore case and character width, so those must not multiply the guesses.
        String client = request.address() + " "
                + Normalizer.normalize(request.user(), Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
        long wait = throttle.wait(client);
        if (wait > 0) {
            return CompletableFuture.completedFuture(Outcome.retry(wait, Delay.THROTTLED));
        }
        String credentials = memory.of(request.address() + "\0" + request.user() + "\0" + password);
        pending.values().removeIf(login -> login.outcome().isDone());
        PendingLogin earlier = pending.get(client);
        if (earlier != null && earlier.credentials().equals(credentials)) {
            return earlier.outcome();
        }
        if (earlier != null) {
            return CompletableFuture.completedFuture(Outcome.BUSY);
        }
        CachedPassword cached = passwords.get(credentials);
        if (cached != null && isValid(cached)) {
            return CompletableFuture.completedFuture(Outcome.accepted(cached.identity()));
        }
        if (pending.size() >= LOGIN_THREADS) {
            throttle.failed(client); // or the cache would answer any number of guesses while the threads are busy
            return CompletableFuture.completedFuture(Outcome.BUSY);
        }
        Login login = new Login(client, credentials, entrance, nanos.getAsLong());
        CompletableFuture<Outcome> outcome = logins.start(() -> provider.authenticate(request, password))
                .thenApply(result -> finishLogin(login, request.address(), result));
        pending.put(client, new PendingLogin(credentials, outcome));
        return outcome;
    }

    private boolean isValid(CachedPassword cached) {
        User user = users.get(cached.identity());
        return user != null && user.seal.equals(cached.seal()) && !isOlder(cached.checkedAt(), PASSWORD_LIFETIME);
    }

    private synchronized Outcome finishLogin(Login login, String address, Result result) {
        if (result instanceof Accepted accepted && NAME.matcher(accepted.user()).matches()) {
            String identity = source + ":" + accepted.user();
            Grant grant = new Grant(accepted, address, login.started());
            User user = users.computeIfAbsent(identity, key -> new User(grant));
            user.update(grant);
            Optional<Long> reportedAt = Optional.ofNullable(passwords.get(login.credentials()))
                    .filter(earlier -> earlier.seal().equals(user.seal))
                    .map(CachedPassword::reportedAt)
                    .filter(time -> !isOlder(time, REPORT_AFTER));
            passwords.put(
                    login.credentials(),
                    new CachedPassword(identity, user.seal, login.started(), reportedAt.orElse(login.started())));
            throttle.passed(login.client());
            if (reportedAt.isEmpty()) {
                log.info(
                        "{} logged in to {} from {} as {}.",
                        identity,
                        login.entrance(),
                        address,
                        roleOf(grant).word());
            }
            return Outcome.accepted(identity);
        }
        // A timeout counts too, because PAM delays the response to a wrong password.
        throttle.failed(login.client());
        if (result instanceof Unavailable unavailable) {
            reportUnavailable(unavailable);
            return Outcome.UNAVAILABLE;
        }
        log.warn("SY-2170 {} refused a login to {} from {}: {}.", source, login.entrance(), address, reason(result));
        return Outcome.REFUSED;
    }

    /** The user's current role. Waits for the provider only if the role is too old to be used. */
    Optional<Role> role(String identity) {
        CompletableFuture<?> recheck = recheckIfDue(identity);
        return validRole(identity).or(() -> await(recheck) ? validRole(identity) : Optional.empty());
    }

    Optional<Role> roleWithoutWaiting(String identity) {
        var _ = recheckIfDue(identity);
        return validRole(identity);
    }

    private synchronized Optional<Role> validRole(String identity) {
        return Optional.ofNullable(users.get(identity))
                .map(user -> user.grant)
                .filter(grant -> !isOlder(grant.checkedAt(), ROLE_LIFETIME))
                .map(ExternalUsers::roleOf);
    }

    private synchronized CompletableFuture<?> recheckIfDue(String identity) {
        User user = users.get(identity);
        if (user == null) {
            return CompletableFuture.completedFuture(null);
        }
        long now = nanos.getAsLong();
        if (user.recheck.isDone() && isOlder(user.grant.checkedAt(), RECHECK_AFTER) && now - user.nextRecheck >= 0) {
            Request request = new Request(user.grant.accepted().user(), user.grant.address(), TIMEOUT);
            user.recheck = rechecks.start(() -> provider.recheck(request))
                    .thenAccept(result -> finishRecheck(identity, user, now, result));
        }
        return user.recheck;
    }

    private synchronized void finishRecheck(String identity, User user, long started, Result result) {
        if (result instanceof Accepted accepted && identity.equals(source + ":" + accepted.user())) {
            user.update(new Grant(accepted, user.grant.address(), started));
        } else if (result instanceof Unavailable unavailable) {
            user.nextRecheck = nanos.getAsLong() + RETRY_AFTER.toNanos();
            reportUnavailable(unavailable);
        } else if (users.remove(identity, user)) {
            log.info("The sessions of {} have ended: {}.", identity, reason(result));
        }
    }

    /** A seal that only this process can make. It breaks when the provider refuses the user, or is removed. */
    synchronized Optional<String> seal(String identity, String text) {
        return Optional.ofNullable(users.get(identity)).map(user -> user.seal.of(text));
    }

    /** Returns false at once if too many threads are waiting, so that the servers keep threads for other users. */
    private boolean await(CompletableFuture<?> call) {
        if (!call.isDone() && waiting.tryAcquire()) {
            try {
                call.join();
            } finally {
                waiting.release();
            }
        }
        return call.isDone();
    }

    private boolean isOlder(long time, Duration age) {
        return nanos.getAsLong() - time > age.toNanos();
    }

    private static Role roleOf(Grant grant) {
        return Role.valueOf(grant.accepted().role().name());
    }

    private static String reason(Result result) {
        return result instanceof Refused refused ? refused.reason() : "the account has an invalid or another name";
    }

    private void reportUnavailable(Unavailable result) {
        log.warn(
                "SY-2171 Cannot check a user through {}: {}. Cluster users are not affected.", source, result.reason());
    }

    @Override
    public void close() {
        logins.close();
        rechecks.close();
    }
}
