package org.systole.core.node.crash;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.boot.NodePlugins.Plugin;
import org.systole.cib.Element;
import org.systole.cib.InstanceIds;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.service.BackgroundTask;
import org.systole.core.node.service.NodeServices;
import org.systole.core.registry.Offers;
import org.systole.core.registry.PluginGuard.Fault;
import org.systole.core.registry.ThreadLeaks;

/** Reports the plug-ins of this node that keep failing, ignore interrupts or leak threads. */
public final class PluginFaults implements NodeServices.Service {
    private static final Logger log = LoggerFactory.getLogger(PluginFaults.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final NodeId self;
    private final List<Offers<?>> registries;
    private final PluginNames names;
    private final Supplier<Element> configuration;
    private volatile List<Problem> problems = List.of();

    public PluginFaults(
            NodeId self, List<Offers<?>> registries, Supplier<List<Plugin>> plugins, Supplier<Element> configuration) {
        this.configuration = configuration;
        this.self = self;
        this.registries = registries;
        this.names = new PluginNames(plugins);
    }

    @Override
    public void register(NodeServices services) {
        BackgroundTask task = services.repeatWhile("systole-plugin-faults", INTERVAL, this::check);
        Runnable listener = task::request;
        services.onStart(() -> registries.forEach(registry -> registry.listen(listener)));
        services.onClose(() -> registries.forEach(registry -> registry.forget(listener)));
        services.onStep(() -> {
            if (isBusy()) {
                task.request();
            }
        });
        services.reportProblems(() -> problems);
    }

    /** A call that hangs is in progress at the controller's next tick, so a call need not announce itself. */
    private boolean isBusy() {
        return registries.stream().anyMatch(registry -> !registry.guard().isIdle());
    }

    /** Returns whether to repeat it. */
    private boolean check() {
        registries.forEach(registry -> registry.guard().interruptOverdue());
        registries.forEach(registry -> registry.guard().forgetSubjects(this::isDeleted));
        List<Problem> found = Stream.concat(
                        registries.stream().flatMap(registry -> registry.guard().faults(System.nanoTime()).stream()),
                        ThreadLeaks.find(registries).stream())
                .map(this::problem)
                .toList();
        found.stream()
                .filter(problem -> !problems.contains(problem))
                .forEach(problem -> log.warn("SY-1621 {}", problem.cause()));
        problems = found;
        return !found.isEmpty() || isBusy() || ThreadLeaks.arePossible(registries);
    }

    private boolean isDeleted(String subject) {
        String id = InstanceIds.withoutNumber(subject);
        return !configuration.get().anyMatch(element -> element.id().equals(id));
    }

    private Problem problem(Fault fault) {
        String name = names.of(fault.kind(), fault.type()).name();
        String plugin = name.isEmpty() ? "the plug-in for " + fault.type() : "plug-in " + name;
        return ProblemCode.PLUGIN
                .of(self, plugin + " on " + self + ": " + fault.description())
                .withRemedy("See the log file of " + self + ", and update the plug-in. A restart frees its threads.");
    }
}
