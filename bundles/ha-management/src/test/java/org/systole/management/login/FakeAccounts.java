package org.systole.management.login;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.core.console.Accounts;
import org.systole.core.model.Role;

/** Users whose passwords are as they are written here. */
public final class FakeAccounts implements Accounts {
    private record User(Account account, String password) {}

    private final Set<String> ended = new TreeSet<>();
    private final Map<String, User> users = new TreeMap<>();

    /** Adds or changes one who may read everything. */
    public synchronized FakeAccounts with(String name, Role role, String password) {
        return with(new Account(name, role, true), password);
    }

    public synchronized FakeAccounts with(Account account, String password) {
        users.put(account.name(), new User(account, password));
        return this;
    }

    public synchronized void remove(String name) {
        users.remove(name);
    }

    @Override
    public synchronized Optional<Account> logIn(String name, String password) {
        return Optional.ofNullable(users.get(name))
                .filter(u -> u.password().equals(password))
                .map(User::account);
    }

    @Override
    public synchronized Optional<Account> account(String name) {
        return Optional.ofNullable(users.get(name)).map(User::account);
    }

    @Override
    public Account external(String name, Role role) {
        return new Account(name, role, true);
    }

    @Override
    public synchronized Optional<String> seal(String name, String text) {
        return Optional.ofNullable(users.get(name))
                .map(u -> Integer.toHexString((name + u.password() + text).hashCode()));
    }

    @Override
    public synchronized void logOut(String name, String session, long until) {
        ended.add(session);
    }

    @Override
    public synchronized boolean isLoggedOut(String name, String session, long until) {
        return ended.contains(session);
    }
}
