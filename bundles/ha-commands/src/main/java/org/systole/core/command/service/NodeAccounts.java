package org.systole.core.command.service;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.password.PasswordDigest;
import org.systole.core.console.Accounts;
import org.systole.core.model.Role;
import org.systole.core.request.Answer;
import org.systole.core.request.Caller;
import org.systole.core.request.Rights;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterUsers.User;
import org.systole.core.state.LoginUpdate;

/** Answers from the state that the log has made. */
@Component(service = Accounts.class)
public final class NodeAccounts implements Accounts {
    private static final Logger log = LoggerFactory.getLogger(NodeAccounts.class);

    private final ClusterAccess cluster;

    private volatile Judged judged = new Judged(Element.of("none"), Map.of());

    /** Who reads all of a configuration. */
    private record Judged(Element configuration, Map<String, Boolean> readers) {}

    @Activate
    public NodeAccounts(@Reference ClusterAccess cluster) {
        this.cluster = cluster;
    }

    @Override
    public Optional<Account> logIn(String name, String password) {
        Optional<User> user = cluster.users().user(name);
        PasswordDigest digest = user.map(User::digest).map(PasswordDigest::read).orElse(PasswordDigest.NOBODYS);
        if (!digest.matches(password)) {
            return Optional.empty();
        }
        if (digest.isWeak()) {
            var unused = submit(new LoginUpdate.Rehash(
                    name,
                    user.orElseThrow().digest(),
                    digest.strengthened(password).text()));
        }
        return account(name);
    }

    @Override
    public Optional<Account> account(String name) {
        return cluster.users().user(name).map(User::role).map(role -> external(name, role));
    }

    @Override
    public Account external(String name, Role role) {
        return new Account(name, role, readsAll(Caller.of(name, role)));
    }

    private boolean readsAll(Caller caller) {
        if (caller.administrator()) {
            return true;
        }
        Element cib = cluster.snapshot().cib();
        Element configuration = cib.childOrEmpty("configuration");
        Judged known = judged;
        if (known.configuration() != configuration) {
            known = new Judged(configuration, new ConcurrentHashMap<>());
            judged = known;
        }
        String key = caller.name() + " " + caller.groups();
        return known.readers().computeIfAbsent(key, k -> Rights.of(caller, cib).readsAll());
    }

    @Override
    public Optional<String> seal(String name, String text) {
        return cluster.users()
                .user(name)
                .map(user -> PasswordDigest.read(user.digest()).seal(text));
    }

    private CompletableFuture<Answer> submit(LoginUpdate update) {
        return cluster.submit(new Verb.UpdateLogin(update, update.user() + " login"), Duration.ofHours(1));
    }

    @Override
    public void logOut(String name, String session, long until) {
        submit(new LoginUpdate.Logout(name, session, until))
                .handle((answer, failure) -> {
                    if (!(answer instanceof Answer.Done)) {
                        log.warn(
                                "SY-2042 The logout of {} applies only to this node; to end all sessions, change the password.",
                                name);
                    }
                    return true;
                })
                .completeOnTimeout(false, 2, TimeUnit.SECONDS)
                .join();
    }

    @Override
    public boolean isLoggedOut(String name, String session, long until) {
        return cluster.users()
                .user(name)
                .filter(new LoginUpdate.Logout(name, session, until)::isRecordedIn)
                .isPresent();
    }
}
