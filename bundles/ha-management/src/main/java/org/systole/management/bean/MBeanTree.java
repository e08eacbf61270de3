package org.systole.management.bean;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.management.InstanceAlreadyExistsException;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.console.ClusterView;
import org.systole.core.console.ClusterView.NodeView;
import org.systole.core.console.ClusterView.ResourceView;
import org.systole.core.console.Console;
import org.systole.core.console.Instruments;
import org.systole.management.event.ClusterWatch;
import org.systole.management.event.Event;
import org.systole.support.DaemonThreads;

/**
 * Keeps the MBeans in step with the configuration: one for each node and resource there is, none for those that are
 * gone. Changed on the watch's thread only.
 */
public final class MBeanTree implements ClusterWatch.Listener, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(MBeanTree.class);

    /** Notifications that wait for slow listeners; the oldest are dropped beyond that. */
    private static final int WAITING = 1000;

    private final MBeanServer server;
    private final ClusterWatch watch;
    private final Operator operator;
    private final PluginsBean plugins;
    private final Instruments instruments;
    private final ThreadPoolExecutor notifier;
    private final Notices events;
    private final Notices cluster;
    private final Map<ObjectName, Notices> nodes = new TreeMap<>();
    private final Map<ObjectName, Notices> resources = new TreeMap<>();
    private final Set<ObjectName> registered = new HashSet<>();
    private ClusterView last;

    public MBeanTree(MBeanServer server, ClusterWatch watch, Console console, Instruments instruments) {
        this.instruments = instruments;
        this.server = server;
        this.watch = watch;
        this.operator = new Operator(console);
        this.plugins = new PluginsBean(instruments, console);
        this.notifier = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING),
                DaemonThreads.factory("systole-management-notify"),
                new ThreadPoolExecutor.DiscardOldestPolicy());
        this.events = Notices.ofEvents(notifier);
        this.cluster = Notices.ofAttribute(notifier, "HealthStatus");
        this.last = watch.view();
    }

    /** Registers everything there is, and follows the watch from now on. */
    public void open() {
        Supplier<ClusterView> view = watch::view;
        Notices silent = Notices.none();
        register(Names.of("Cluster"), new ClusterBean(view, operator), ClusterMXBean.class, cluster);
        register(Names.of("Membership"), new SmallBeans.Membership(view), MembershipMXBean.class, silent);
        register(Names.of("Quorum"), new SmallBeans.Quorum(view), QuorumMXBean.class, silent);
        register(Names.of("Planner"), new SmallBeans.Planner(view, operator), PlannerMXBean.class, silent);
        register(Names.of("Fencing"), new SmallBeans.Fencing(view, operator), FencingMXBean.class, silent);
        register(Names.of("Config"), new SmallBeans.Config(view, instruments, operator), ConfigMXBean.class, silent);
        register(Names.of("Events"), new SmallBeans.Events(watch.events()), EventsMXBean.class, events);
        register(Names.of("Networks"), new MachineryBeans.Networks(instruments), NetworksMXBean.class, silent);
        register(Names.of("Operations"), new MachineryBeans.Operations(instruments), OperationsMXBean.class, silent);
        register(Names.of("Devices"), new MachineryBeans.Devices(instruments, operator), DevicesMXBean.class, silent);
        register(Names.of("Plugins"), plugins, PluginsMXBean.class, silent);
        register(Names.of("Clock"), new MachineryBeans.Clock(instruments), ClockMXBean.class, silent);
        register(Names.of("Logging"), new LoggingBean(operator), LoggingMXBean.class, silent);
        follow(last);
        watch.listen(this);
    }

    @Override
    public void seen(ClusterView view, List<Event> news) {
        // Nearly always nothing has changed, and there may be thousands of resources.
        boolean same = view.nodes() == last.nodes() && view.resources() == last.resources();
        if (!same && !beans(view).equals(beans(last))) {
            follow(view);
        }
        news.forEach(e -> events.event(Names.of("Events"), e));
        if (!same) {
            tellStates(view);
        }
        if (view.health().code() != last.health().code()) {
            long sequence = watch.events().last();
            cluster.changed(
                    Names.of("Cluster"),
                    sequence,
                    view.taken(),
                    "HealthStatus",
                    last.healthStatus(),
                    view.healthStatus());
        }
        last = view;
    }

    /** What the names of its beans are made of. */
    private static List<String> beans(ClusterView view) {
        return Stream.concat(
                        view.nodes().stream().map(NodeView::name),
                        view.resources().stream().map(MBeanTree::key))
                .toList();
    }

    private static String key(ResourceView resource) {
        return resource.kind() + " " + resource.id();
    }

    private void follow(ClusterView view) {
        Map<ObjectName, String> wantedNodes = new TreeMap<>();
        view.nodes().forEach(n -> wantedNodes.put(Names.node(n.name()), n.name()));
        Map<ObjectName, String> wantedResources = new TreeMap<>();
        view.resources().forEach(r -> wantedResources.put(Names.resource(r), r.id()));
        removeAllBut(nodes, wantedNodes.keySet());
        removeAllBut(resources, wantedResources.keySet());
        wantedNodes.forEach((name, node) -> nodes.computeIfAbsent(name, n -> {
            Notices notices = Notices.ofAttribute(notifier, "State");
            register(n, new NodeBean(node, watch::view, operator), NodeMXBean.class, notices);
            return notices;
        }));
        wantedResources.forEach((name, id) -> resources.computeIfAbsent(name, n -> {
            Notices notices = Notices.ofAttribute(notifier, "Role");
            register(n, new ResourceBean(id, watch::view, operator), ResourceMXBean.class, notices);
            return notices;
        }));
    }

    private void removeAllBut(Map<ObjectName, Notices> have, Set<ObjectName> wanted) {
        Set<ObjectName> gone = new HashSet<>(have.keySet());
        gone.removeAll(wanted);
        gone.forEach(name -> {
            have.remove(name);
            unregister(name);
        });
    }

    private void tellStates(ClusterView view) {
        long sequence = watch.events().last();
        Map<String, String> states = new TreeMap<>();
        last.nodes().forEach(n -> states.put(n.name(), n.state()));
        for (NodeView node : view.nodes()) {
            String before = states.getOrDefault(node.name(), node.state());
            if (!before.equals(node.state())) {
                ObjectName name = Names.node(node.name());
                nodes.get(name).changed(name, sequence, view.taken(), "State", before, node.state());
            }
        }
        Map<String, String> roles = new HashMap<>();
        last.resources().forEach(r -> roles.put(key(r), r.role()));
        for (ResourceView resource : view.resources()) {
            String before = roles.getOrDefault(key(resource), resource.role());
            if (!before.equals(resource.role())) {
                ObjectName name = Names.resource(resource);
                resources.get(name).changed(name, sequence, view.taken(), "Role", before, resource.role());
            }
        }
    }

    private <T> void register(ObjectName name, T bean, Class<T> type, Notices notices) {
        try {
            server.registerMBean(new DescribedBean<>(bean, type, notices.emitter(), watch), name);
            registered.add(name);
        } catch (InstanceAlreadyExistsException e) {
            log.error("SY-1810 Cannot register MBean {}: it is already registered. Is the bundle started twice?", name);
        } catch (JMException e) {
            throw new IllegalStateException("MBean " + name + " cannot be registered", e);
        }
    }

    private void unregister(ObjectName name) {
        try {
            if (registered.remove(name)) {
                server.unregisterMBean(name);
            }
        } catch (InstanceNotFoundException e) {
            log.debug("MBean {} was already unregistered.", name);
        } catch (JMException e) {
            log.warn("SY-1811 MBean {} cannot be removed: {}", name, e.getMessage());
        }
    }

    /** Removes every MBean of this bundle. Called after the watch was closed. */
    @Override
    public void close() {
        Set.copyOf(registered).forEach(this::unregister);
        notifier.shutdownNow();
    }
}
