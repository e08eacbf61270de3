package org.systole.management.plugin;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.monitoring.PluginMBean;

/**
 * Registers the MBeans of plug-ins. Of several with one name, as during an update, the oldest is visible. Immediate,
 * because it provides no service.
 */
@Component(
        service = {},
        immediate = true)
public final class PluginMBeans {
    /** The JMX domain of these MBeans. */
    public static final String DOMAIN = "org.systole.plugin";

    private static final Logger log = LoggerFactory.getLogger(PluginMBeans.class);

    private final Supplier<MBeanServer> server;
    private final Duration limit;

    /** Oldest first. Guarded by this. */
    private final List<Published> published = new ArrayList<>();

    private record Published(ObjectName name, PluginMBean service, ReadOnlyMBean bean) {}

    public PluginMBeans() {
        this(ManagementFactory::getPlatformMBeanServer, Duration.ofSeconds(2));
    }

    PluginMBeans(Supplier<MBeanServer> server, Duration limit) {
        this.server = server;
        this.limit = limit;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addMBean(PluginMBean service, Map<String, ?> properties) {
        if (!(properties.get(PluginMBean.NAME) instanceof String type) || !type.matches("[\\w.-]+")) {
            report(service, "set its service property " + PluginMBean.NAME + " to a name of letters and digits");
            return;
        }
        try {
            ObjectName name = new ObjectName(DOMAIN, "type", type);
            publish(new Published(name, service, new ReadOnlyMBean(name, service, limit)));
        } catch (JMException | IllegalStateException e) {
            report(service, e.getMessage());
        }
    }

    private synchronized void publish(Published next) throws JMException {
        Optional<Published> older = visible(next.name());
        if (older.isEmpty()) {
            server.get().registerMBean(next.bean(), next.name());
        } else if (!className(older.get().service()).equals(className(next.service()))) {
            report(next.service(), className(older.get().service()) + " already uses its name; rename one of them");
        }
        published.add(next);
    }

    @SuppressWarnings("ReferenceEquality") // a plug-in's equals is not called
    synchronized void removeMBean(PluginMBean service) {
        published.stream().filter(p -> p.service() == service).findFirst().ifPresent(gone -> {
            boolean wasVisible = visible(gone.name()).orElseThrow() == gone;
            published.removeIf(p -> p == gone);
            gone.bean().close();
            if (wasVisible) {
                replace(gone);
            }
        });
    }

    private void replace(Published gone) {
        try {
            server.get().unregisterMBean(gone.name());
            Optional<Published> next = visible(gone.name());
            if (next.isPresent()) {
                server.get().registerMBean(next.get().bean(), gone.name());
            }
        } catch (JMException e) {
            report(gone.service(), e.toString());
        }
    }

    private Optional<Published> visible(ObjectName name) {
        return published.stream().filter(p -> p.name().equals(name)).findFirst();
    }

    private static String className(PluginMBean service) {
        return service.getClass().getName();
    }

    private static void report(PluginMBean service, String reason) {
        log.warn("SY-2032 The MBean {} of a plug-in is not published: {}", className(service), reason);
    }
}
