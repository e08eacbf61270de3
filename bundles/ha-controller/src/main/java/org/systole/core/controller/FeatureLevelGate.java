package org.systole.core.controller;

import java.util.Optional;
import org.systole.core.request.Verb;
import org.systole.core.state.LogLevel;

/**
 * Returns the reason why the cluster's feature level is too low for a request type, or empty if its handler may run.
 * This keeps entries out of the Raft log that a node of an earlier version cannot apply.
 */
final class FeatureLevelGate implements Verb.Visitor<Optional<String>> {
    private final int level;

    FeatureLevelGate(int level) {
        this.level = level;
    }

    private Optional<String> require(int required, String feature) {
        return level >= required
                ? Optional.empty()
                : Optional.of(
                        "a node runs an earlier version that does not support " + feature + "; update all nodes first");
    }

    @Override
    public Optional<String> changeConfiguration(Verb.ChangeConfiguration request) {
        return request.secrets().all().isEmpty()
                ? Optional.empty()
                : require(LogLevel.SECRETS_WITH_CHANGES, "secrets as part of a change");
    }

    @Override
    public Optional<String> setTransientAttribute(Verb.SetTransientAttribute request) {
        return Optional.empty();
    }

    @Override
    public Optional<String> takeAttribute(Verb.TakeAttribute request) {
        return Optional.empty();
    }

    @Override
    public Optional<String> cleanUp(Verb.CleanUp request) {
        return Optional.empty();
    }

    @Override
    public Optional<String> fail(Verb.Fail request) {
        return Optional.empty();
    }

    @Override
    public Optional<String> fence(Verb.Fence request) {
        return Optional.empty();
    }

    @Override
    public Optional<String> confirmDown(Verb.ConfirmDown request) {
        return Optional.empty();
    }

    @Override
    public Optional<String> releaseBrake(Verb.ReleaseBrake request) {
        return Optional.empty();
    }

    @Override
    public Optional<String> forgetFencings(Verb.ForgetFencings request) {
        return Optional.empty();
    }

    @Override
    public Optional<String> proveDevices(Verb.ProveDevices request) {
        return Optional.empty();
    }

    @Override
    public Optional<String> checkTargets(Verb.CheckTargets request) {
        return require(LogLevel.ATTRIBUTES_TOGETHER, "failover checks");
    }

    @Override
    public Optional<String> changeTicket(Verb.ChangeTicket request) {
        return require(LogLevel.TICKETS, "tickets");
    }

    @Override
    public Optional<String> keepSecret(Verb.KeepSecret request) {
        return require(LogLevel.SECRETS, "secrets");
    }

    @Override
    public Optional<String> updateLogin(Verb.UpdateLogin request) {
        return require(LogLevel.LOGIN_UPDATES, "cluster-wide logouts");
    }

    @Override
    public Optional<String> keepUser(Verb.KeepUser request) {
        return require(LogLevel.USERS, "users");
    }

    @Override
    public Optional<String> changePlugin(Verb.ChangePlugin request) {
        return require(LogLevel.PLUGINS, "cluster-wide plug-ins");
    }

    @Override
    public Optional<String> drain(Verb.Drain request) {
        return Optional.empty();
    }

    /** {@link NodeChanges} checks the level. */
    @Override
    public Optional<String> addNode(Verb.AddNode request) {
        return Optional.empty();
    }

    /** {@link NodeChanges} checks the level. */
    @Override
    public Optional<String> removeNode(Verb.RemoveNode request) {
        return Optional.empty();
    }

    /** {@link NodeChanges} checks the level. */
    @Override
    public Optional<String> changeNodes(Verb.ChangeNodes request) {
        return Optional.empty();
    }

    /** The wrapped request is checked after its caller has been authorized. */
    @Override
    public Optional<String> onBehalf(Verb.OnBehalf request) {
        return Optional.empty();
    }
}
