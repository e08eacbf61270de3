package org.systole.management.plugin;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.systole.support.DaemonThreads;

/**
 * Exposes the attributes of a plug-in's MBean. The plug-in runs on other threads, with a time limit, so it cannot
 * block the few threads of Jolokia. Its exceptions become JDK types, which every client has.
 */
final class ReadOnlyMBean implements DynamicMBean, AutoCloseable {
    private static final int THREADS = 8;

    /** The first MBean of a process loads much of JMX. */
    private static final Duration INSPECTION_LIMIT = Duration.ofSeconds(10);

    private final ObjectName name;
    private final Duration limit;
    private final MBeanInfo info;

    /** Holds only the plug-in's object, so that JMX applies its own rules to it. */
    private final MBeanServer inner = MBeanServerFactory.newMBeanServer();

    private final ExecutorService threads = new ThreadPoolExecutor(
            0, THREADS, 10, TimeUnit.SECONDS, new SynchronousQueue<>(), DaemonThreads.factory("systole-plugin-mbean"));

    /** @throws IllegalStateException if the object is not an MBean */
    ReadOnlyMBean(ObjectName name, Object bean, Duration limit) {
        this.name = name;
        this.limit = limit;
        MBeanInfo own =
                call(() -> inner.getMBeanInfo(inner.registerMBean(bean, name).getObjectName()), INSPECTION_LIMIT);
        MBeanAttributeInfo[] attributes = Arrays.stream(own.getAttributes())
                .filter(MBeanAttributeInfo::isReadable)
                .map(a -> new MBeanAttributeInfo(
                        a.getName(), a.getType(), a.getDescription(), true, false, a.isIs(), a.getDescriptor()))
                .toArray(MBeanAttributeInfo[]::new);
        this.info = new MBeanInfo(own.getClassName(), own.getDescription(), attributes, null, null, null);
    }

    private <T> T call(Callable<T> work, Duration timeout) {
        Future<T> result;
        try {
            result = threads.submit(work);
        } catch (RejectedExecutionException e) {
            throw new IllegalStateException("the plug-in of " + name + " is still busy with earlier calls", e);
        }
        try {
            return result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            // Without the cause, whose class a client may not have.
            throw new IllegalStateException("the plug-in of " + name + " failed: " + e.getCause());
        } catch (TimeoutException e) {
            throw new IllegalStateException(
                    "the plug-in of " + name + " did not respond within " + timeout.toMillis() + " ms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the node is shutting down", e);
        } finally {
            result.cancel(true);
        }
    }

    @Override
    public Object getAttribute(String attribute) throws AttributeNotFoundException {
        if (Arrays.stream(info.getAttributes()).noneMatch(a -> a.getName().equals(attribute))) {
            throw new AttributeNotFoundException(name + " has no attribute " + attribute);
        }
        return call(() -> inner.getAttribute(name, attribute), limit);
    }

    @Override
    public AttributeList getAttributes(String[] attributes) {
        return call(() -> inner.getAttributes(name, attributes), limit);
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        return info;
    }

    @Override
    public void setAttribute(Attribute attribute) {
        throw readOnly();
    }

    @Override
    public AttributeList setAttributes(AttributeList attributes) {
        throw readOnly();
    }

    @Override
    public Object invoke(String operation, Object[] arguments, String[] signature) {
        throw readOnly();
    }

    private SecurityException readOnly() {
        return new SecurityException(name + " is read-only, as all MBeans of plug-ins are");
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
