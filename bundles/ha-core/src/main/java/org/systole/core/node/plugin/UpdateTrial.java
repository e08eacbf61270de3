package org.systole.core.node.plugin;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.notify.Notifier;
import org.systole.boot.NodePlugins;
import org.systole.boot.NodePlugins.Service;
import org.systole.cib.view.Alert;
import org.systole.cib.view.resource.Bundle;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.rule.RuleContext;
import org.systole.core.alert.LocalNotifiers;
import org.systole.core.executor.OperationRunner;
import org.systole.core.fencing.FencingWorker;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingParameters;
import org.systole.core.registry.Offers;
import org.systole.core.state.ClusterState;

/** Tries new bundles against the resources, fence devices and alerts that would use them, before they take over. */
public record UpdateTrial(
        NodeId self,
        Supplier<ClusterState> states,
        RolloutActivity history,
        Offers<ResourceAgent> agents,
        OperationRunner runner,
        Offers<FencingDriver> drivers,
        FencingWorker fencing,
        Offers<Notifier> notifiers)
        implements NodePlugins.UpdateCheck {
    private static final Duration DEVICE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(20);

    /** The launcher allows a minute for the whole trial. */
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(40);

    /** Returns why a new service does not fit one user. */
    private interface Check {
        Optional<String> refusal(String registeredAs, Object service) throws InterruptedException;
    }

    private record Usage(String user, Service service, Offers<?> registry, Check check) {
        boolean isServedBy(Service offered) {
            return offered.type().equals(service.type())
                    && AgentTemplate.covers(Set.of(offered.name()), service.name());
        }
    }

    @Override
    public Optional<String> refusal(List<Service> previous, Map<Service, Object> candidates)
            throws InterruptedException {
        Set<String> offered = candidates.keySet().stream()
                .filter(service -> service.type().equals("agent"))
                .map(Service::name)
                .collect(Collectors.toSet());
        Predicate<String> isReplaced = agent -> AgentTemplate.covers(offered, agent)
                && (agents.count(agent) > 0 || wasProvided(previous, "agent", agent));
        ResourceActivity activity = new ResourceActivity(self, states, history, isReplaced, WAIT_LIMIT);
        Optional<List<ResourceId>> tried = Optional.empty();
        // Repeated if a resource has arrived on this node meanwhile.
        while (true) {
            Optional<String> refusal = activity.await();
            ClusterState state = states.get();
            List<ResourceId> running = state.node(self).resources().entrySet().stream()
                    .filter(entry -> entry.getValue().runs()
                            && isReplaced.test(entry.getValue().agent()))
                    .map(Map.Entry::getKey)
                    .toList();
            if (refusal.isPresent()
                    || tried.filter(it -> it.containsAll(running)).isPresent()) {
                return refusal;
            }
            refusal = tryUsers(state, previous, candidates);
            if (refusal.isPresent()) {
                return refusal;
            }
            tried = Optional.of(running);
        }
    }

    private Optional<String> tryUsers(ClusterState state, List<Service> previous, Map<Service, Object> candidates)
            throws InterruptedException {
        for (Usage usage : Stream.of(resources(state, previous), devices(state, previous), alerts(state))
                .flatMap(all -> all)
                .toList()) {
            Optional<Service> offered =
                    candidates.keySet().stream().filter(usage::isServedBy).findFirst();
            Optional<String> refusal = Optional.empty();
            if (offered.isPresent()) {
                refusal = usage.check().refusal(offered.get().name(), candidates.get(offered.get()));
            } else if (previous.stream().anyMatch(usage::isServedBy)
                    && usage.registry().count(usage.service().name()) < 2) {
                refusal = Optional.of("it no longer provides " + usage.service().name());
            }
            if (refusal.isPresent()) {
                return Optional.of("it would break " + usage.user() + ": " + refusal.get());
            }
        }
        return Optional.empty();
    }

    /** True for a type that is in use now, and also for one whose bundle was stopped before the trial. */
    private static boolean wasProvided(List<Service> previous, String kind, String type) {
        return previous.stream()
                .anyMatch(service -> service.type().equals(kind) && AgentTemplate.covers(Set.of(service.name()), type));
    }

    /** A resource is stopped with the parameters that it was started with, so those count too. */
    private Stream<Usage> resources(ClusterState state, List<Service> previous) {
        Stream<Map.Entry<ResourceId, Definition>> active = state.node(self).resources().entrySet().stream()
                .flatMap(record -> record.getValue().definition().stream()
                        .map(definition -> Map.entry(record.getKey(), definition)));
        Stream<Map.Entry<ResourceId, Definition>> configured = state.view().resources().stream()
                .filter(resource -> !(resource instanceof Bundle))
                .flatMap(Resource::primitives)
                .map(primitive -> Map.entry(primitive.id(), primitive.definition()));
        return Stream.concat(active, configured)
                .distinct()
                .filter(entry -> !entry.getValue().fencing())
                .map(entry -> new Usage(
                        "resource " + entry.getKey(),
                        new Service("agent", entry.getValue().agent()),
                        agents,
                        (type, agent) -> new AgentTrial(
                                        runner, agents, agents.only(type, (ResourceAgent) agent), self, state)
                                .refusal(
                                        entry.getKey(),
                                        entry.getValue(),
                                        wasProvided(
                                                previous,
                                                "agent",
                                                entry.getValue().agent()))));
    }

    private Stream<Usage> devices(ClusterState state, List<Service> previous) {
        return FencingDevices.on(self, state).all().stream()
                .map(device -> new Usage(
                        "fence device " + device.id(),
                        new Service("fencing", device.type()),
                        drivers,
                        (type, driver) ->
                                drivers.count(device.type()) == 0 && wasProvided(previous, "fencing", device.type())
                                        ? tryAlone(device, (FencingDriver) driver, state)
                                        : tryDriver(device, (FencingDriver) driver)));
    }

    /** The old driver was stopped first, so only the records say whether it reached the device. */
    private Optional<String> tryAlone(FencingDevices.Device device, FencingDriver driver, ClusterState state) {
        if (ResourceActivity.hasFailed(state, device.id().toString())) {
            return Optional.empty();
        }
        try (FencingWorker candidate = new FencingWorker(drivers.only(device.type(), driver))) {
            return candidate.reach(device, DEVICE_TIMEOUT).map(failure -> "its monitor fails: " + failure);
        }
    }

    private Optional<String> tryDriver(FencingDevices.Device device, FencingDriver driver) {
        Optional<FencingDriver.Metadata> current = fencing.metadata(device.type());
        if (current.isEmpty()) {
            return Optional.empty();
        }
        List<String> wrongBefore =
                FencingParameters.problems(device.type(), current.get(), device.parameters()).stream()
                        .map(FencingParameters.Problem::parameter)
                        .toList();
        Offers<FencingDriver> trial = drivers.only(device.type(), driver);
        FencingDriver.Metadata offered =
                metadata(trial, device.type(), FencingDriver::metadata).orElseThrow();
        try (FencingWorker candidate = new FencingWorker(trial)) {
            return FencingParameters.problems(device.type(), offered, device.parameters()).stream()
                    .filter(problem -> !wrongBefore.contains(problem.parameter()))
                    .findFirst()
                    .map(problem -> (problem.unknown() ? "it does not know" : "it requires") + " the parameter "
                            + problem.parameter())
                    // A second attempt, because a device may allow only one session.
                    .or(() -> candidate
                            .reach(device, DEVICE_TIMEOUT)
                            .filter(failure ->
                                    fencing.reach(device, DEVICE_TIMEOUT).isEmpty())
                            .flatMap(failure -> candidate.reach(device, DEVICE_TIMEOUT))
                            .map(failure -> "its monitor fails: " + failure));
        }
    }

    /** Empty if no service offers the type. A failure is thrown, so that the launcher refuses the bundle. */
    static <S, T> Optional<T> metadata(Offers<S> registry, String type, Offers.Work<S, T> work) {
        return registry.call(type, "metadata", METADATA_TIMEOUT, work)
                .map(result -> result.value()
                        .orElseThrow(() -> new IllegalStateException(
                                "the metadata of " + type + ": " + result.reason(),
                                result.failure().orElse(null))));
    }

    private Stream<Usage> alerts(ClusterState state) {
        RuleContext rules = RuleContext.at(
                state.evaluationTime().instant(), state.evaluationTime().zone());
        return Alert.allOf(state.configuration(), rules).stream()
                .filter(alert -> notifiers.count(alert.notifierType()) > 0)
                .map(alert -> new Usage(
                        "alert " + alert.id(),
                        new Service("notifier", alert.notifierType()),
                        notifiers,
                        (type, notifier) -> tryNotifier(alert, (Notifier) notifier)));
    }

    private Optional<String> tryNotifier(Alert alert, Notifier notifier) {
        List<ResourceAgent.Parameter> current = new LocalNotifiers(notifiers).parameters(alert.notifierType());
        List<ResourceAgent.Parameter> offered = metadata(
                        notifiers.only(alert.notifierType(), notifier), alert.notifierType(), Notifier::parameters)
                .orElseThrow();
        return alert.recipients().stream()
                .flatMap(recipient -> ParameterCompatibility.refusal(current, offered, recipient.parameters()).stream())
                .findFirst();
    }
}
