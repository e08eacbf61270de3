package org.systole.core.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.api.notify.Notifier;
import org.systole.cib.view.resource.Definition;
import org.systole.core.alert.AlertWorker;
import org.systole.core.executor.OperationLedger;
import org.systole.core.executor.OperationRunner;
import org.systole.core.executor.SignsOfLife;
import org.systole.core.fencing.FencingWorker;
import org.systole.core.node.file.SharedFileGuard;
import org.systole.core.node.file.SharedFileInstaller;
import org.systole.core.node.operation.ClaimGuard;
import org.systole.core.node.operation.LocalOperations;
import org.systole.core.node.plugin.RolloutActivity;
import org.systole.core.node.plugin.UpdateTrial;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.core.registry.AgentDocument;
import org.systole.core.registry.CallResult;
import org.systole.core.registry.Offers;
import org.systole.core.registry.PluginCallStatistics;
import org.systole.core.secret.DeclaredSecrets;
import org.systole.core.state.ClusterState;

/** The plug-ins of this node and what calls them. */
public final class PlugIns implements NodeServices.Service, AutoCloseable {

    private static final Duration DESCRIPTION_LIMIT = Duration.ofSeconds(30);

    private final Offers<ResourceAgent> agents;
    private final Offers<FencingDriver> drivers;
    private final Offers<Notifier> notifiers;
    private final OperationLedger ledger;
    private final OperationRunner runner;
    private final FencingWorker fencing;
    private final AlertWorker alerts;
    private final DeclaredSecrets secrets;
    private final SharedFileInstaller sharedFiles = new SharedFileInstaller();
    private final List<Runnable> listeners = new ArrayList<>();

    public PlugIns(
            Offers<ResourceAgent> agents,
            Offers<FencingDriver> drivers,
            Offers<Notifier> notifiers,
            OperationLedger ledger) {
        this.agents = agents;
        this.drivers = drivers;
        this.notifiers = notifiers;
        this.ledger = ledger;
        this.runner = new OperationRunner(agents, ledger);
        this.fencing = new FencingWorker(drivers);
        this.alerts = new AlertWorker(notifiers);
        this.secrets = new DeclaredSecrets(agents, drivers, notifiers);
    }

    Offers<ResourceAgent> agents() {
        return agents;
    }

    Offers<FencingDriver> drivers() {
        return drivers;
    }

    UpdateTrial updateTrial(NodeId self, Supplier<ClusterState> state, RolloutActivity history) {
        return new UpdateTrial(self, state, history, agents, runner, drivers, fencing, notifiers);
    }

    PluginCallStatistics callStatistics() {
        return new PluginCallStatistics(registries());
    }

    List<Offers<?>> registries() {
        return List.of(agents, drivers, notifiers);
    }

    DeclaredSecrets secrets() {
        return secrets;
    }

    SharedFileInstaller sharedFiles() {
        return sharedFiles;
    }

    OperationRunner runner() {
        return runner;
    }

    /** Connects the agents to the cluster. */
    LocalOperations operations(
            NodeId self, SignsOfLife signs, Supplier<ClusterState> state, Dispatch dispatch, LinkMonitor links) {
        runner.guardWith(new SharedFileGuard(sharedFiles, state, new ClaimGuard(self, state, dispatch::submit)));
        return new LocalOperations(self, runner, fencing, signs, state, links::nodeWithCarrier);
    }

    /** What is under way of operations on resources. */
    OperationLedger ledger() {
        return ledger;
    }

    FencingWorker fencing() {
        return fencing;
    }

    /** The types of fencing device this node can drive. */
    SortedSet<String> fencingTypes() {
        return drivers.types();
    }

    AlertWorker alerts() {
        return alerts;
    }

    /**
     * Agents as {@code class:provider:type}, drivers as {@code stonith:type}. Where a plug-in and a script have one
     * name, {@code systole:native:} or {@code systole:script:} before that name says which of them answers.
     */
    SortedSet<String> offered() {
        SortedSet<String> all = new TreeSet<>(agents.types());
        agents.shadowing().forEach(type -> all.add("systole:script:" + type));
        drivers.types().forEach(t -> all.add(Definition.FENCING + t));
        all.addAll(alerts.faults());
        all.addAll(secrets.words());
        all.addAll(runner.recommendations().words());
        return all;
    }

    /** What an agent, {@code class:provider:type}, or a driver, {@code stonith:type}, says of itself. */
    Optional<String> describe(String agent) {
        if (agent.startsWith(Definition.FENCING)) {
            String type = agent.substring(Definition.FENCING.length());
            return fencing.metadata(type).map(said -> AgentDocument.of(type, said));
        }
        return agents.call(agent, "metadata", DESCRIPTION_LIMIT, service -> AgentDocument.of(agent, service))
                .flatMap(CallResult::value);
    }

    /** Whether the agent of that type is a program on disk, and not a plug-in that does the work itself. */
    boolean isProgram(String agent) {
        return agents.isProgram(agent);
    }

    void start(Path base, Runnable listener) {
        secrets.start(base, listener);
        listeners.add(listener);
        agents.listen(listener);
        drivers.listen(listener);
        alerts.onFaultsChanged(listener);
        runner.recommendations().onChange(listener);
    }

    @Override
    public void close() {
        listeners.forEach(agents::forget);
        listeners.forEach(drivers::forget);
        runner.close();
        fencing.close();
        alerts.close();
        secrets.close();
    }

    @Override
    public void register(NodeServices services) {
        services.onState(secrets::applied);
        services.onClose(this::close);
    }
}
