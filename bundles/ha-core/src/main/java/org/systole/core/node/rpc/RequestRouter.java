package org.systole.core.node.rpc;

import java.util.function.Function;
import org.systole.core.request.Verb;

/** Decides for each request type whether the receiving node handles it or forwards it to the coordinator. */
public final class RequestRouter<R> implements Verb.Visitor<R> {
    private final Function<Verb.TakeAttribute, R> agentAttributes;
    private final Function<Verb, R> coordinator;

    public RequestRouter(Function<Verb.TakeAttribute, R> agentAttributes, Function<Verb, R> coordinator) {
        this.agentAttributes = agentAttributes;
        this.coordinator = coordinator;
    }

    @Override
    public R changeConfiguration(Verb.ChangeConfiguration request) {
        return coordinator.apply(request);
    }

    @Override
    public R setTransientAttribute(Verb.SetTransientAttribute request) {
        return coordinator.apply(request);
    }

    @Override
    public R takeAttribute(Verb.TakeAttribute request) {
        return agentAttributes.apply(request);
    }

    @Override
    public R cleanUp(Verb.CleanUp request) {
        return coordinator.apply(request);
    }

    @Override
    public R fail(Verb.Fail request) {
        return coordinator.apply(request);
    }

    @Override
    public R restart(Verb.Restart request) {
        return coordinator.apply(request);
    }

    @Override
    public R fence(Verb.Fence request) {
        return coordinator.apply(request);
    }

    @Override
    public R confirmDown(Verb.ConfirmDown request) {
        return coordinator.apply(request);
    }

    @Override
    public R releaseBrake(Verb.ReleaseBrake request) {
        return coordinator.apply(request);
    }

    @Override
    public R forgetFencings(Verb.ForgetFencings request) {
        return coordinator.apply(request);
    }

    @Override
    public R proveDevices(Verb.ProveDevices request) {
        return coordinator.apply(request);
    }

    @Override
    public R checkTargets(Verb.CheckTargets request) {
        return coordinator.apply(request);
    }

    @Override
    public R changeTicket(Verb.ChangeTicket request) {
        return coordinator.apply(request);
    }

    @Override
    public R keepSecret(Verb.KeepSecret request) {
        return coordinator.apply(request);
    }

    @Override
    public R updateLogin(Verb.UpdateLogin request) {
        return coordinator.apply(request);
    }

    @Override
    public R storeFile(Verb.StoreFile request) {
        return coordinator.apply(request);
    }

    @Override
    public R keepUser(Verb.KeepUser request) {
        return coordinator.apply(request);
    }

    @Override
    public R changePlugin(Verb.ChangePlugin request) {
        return coordinator.apply(request);
    }

    @Override
    public R drain(Verb.Drain request) {
        return coordinator.apply(request);
    }

    @Override
    public R addNode(Verb.AddNode request) {
        return coordinator.apply(request);
    }

    @Override
    public R removeNode(Verb.RemoveNode request) {
        return coordinator.apply(request);
    }

    @Override
    public R changeNodes(Verb.ChangeNodes request) {
        return coordinator.apply(request);
    }

    @Override
    public R onBehalf(Verb.OnBehalf request) {
        return coordinator.apply(request);
    }
}
