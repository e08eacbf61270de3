package org.systole.management.bean;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.management.AttributeList;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanException;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.NotificationEmitter;
import javax.management.NotificationFilter;
import javax.management.NotificationListener;
import javax.management.ReflectionException;
import javax.management.StandardEmitterMBean;
import org.systole.management.event.ClusterWatch;

/** An MXBean whose descriptions stand at its interface. */
final class DescribedBean<T> extends StandardEmitterMBean {
    /** Operations that only tell something. */
    private static final Set<String> TELLING = Set.of(
            "why",
            "whyOn",
            "status",
            "report",
            "diagnose",
            "levels",
            "forecast",
            "forecastCommand",
            "dryRun",
            "query",
            "export",
            "verify",
            "eventsSince",
            "audit",
            "availability",
            "collect",
            "check",
            "inspect",
            "inspectOn",
            "show",
            "difference");

    private static final String CAUTION = ". Caution: acts at once. Prefer ";

    /** All beans of an interface have the same class and notifications, and there can be thousands of them. */
    private static final Map<Class<?>, MBeanInfo> INFOS = new ConcurrentHashMap<>();

    private final Class<T> type;
    private final ClusterWatch watch;

    DescribedBean(T bean, Class<T> type, NotificationEmitter emitter, ClusterWatch watch) {
        super(bean, type, true, emitter);
        this.type = type;
        this.watch = watch;
    }

    @Override
    public AttributeList getAttributes(String[] attributes) {
        return watch.serve(() -> super.getAttributes(attributes));
    }

    @Override
    public Object invoke(String operation, Object[] arguments, String[] signature)
            throws MBeanException, ReflectionException {
        try {
            return super.invoke(operation, arguments, signature);
        } finally {
            if (!TELLING.contains(operation)) {
                watch.afterOperation();
            }
        }
    }

    @Override
    public void addNotificationListener(NotificationListener listener, NotificationFilter filter, Object handback) {
        super.addNotificationListener(listener, filter, handback);
        watch.markObserved();
    }

    private static String text(Description description, String otherwise) {
        if (description == null) {
            return otherwise;
        }
        return description.prefer().isEmpty()
                ? description.value()
                : description.value() + CAUTION + description.prefer() + ", which takes the name of its target";
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        return INFOS.computeIfAbsent(type, _ -> describe());
    }

    /** Consoles list operations in this order: queries, changes, and last those that disrupt with one click. */
    private MBeanInfo describe() {
        MBeanInfo info = super.getMBeanInfo();
        MBeanOperationInfo[] operations = info.getOperations();
        Arrays.sort(operations, Comparator.comparingInt(this::rank).thenComparing(MBeanOperationInfo::getName));
        return new MBeanInfo(
                info.getClassName(),
                info.getDescription(),
                info.getAttributes(),
                info.getConstructors(),
                operations,
                info.getNotifications(),
                info.getDescriptor());
    }

    private int rank(MBeanOperationInfo operation) {
        if (operation.getImpact() == MBeanOperationInfo.INFO) {
            return 0;
        }
        return operation.getDescription().contains(CAUTION) ? 2 : 1;
    }

    @Override
    protected String getDescription(MBeanInfo info) {
        return text(type.getAnnotation(Description.class), super.getDescription(info));
    }

    @Override
    protected String getDescription(MBeanAttributeInfo info) {
        return method((info.isIs() ? "is" : "get") + info.getName())
                .map(m -> text(m.getAnnotation(Description.class), info.getName()))
                .orElse(info.getName());
    }

    @Override
    protected String getDescription(MBeanOperationInfo info) {
        return method(info.getName())
                .map(m -> text(m.getAnnotation(Description.class), info.getName()))
                .orElse(info.getName());
    }

    @Override
    protected String getDescription(MBeanOperationInfo operation, MBeanParameterInfo parameter, int index) {
        return method(operation.getName())
                .map(m -> text(m.getParameters()[index].getAnnotation(Description.class), parameter.getName()))
                .orElse(parameter.getName());
    }

    @Override
    protected String getParameterName(MBeanOperationInfo operation, MBeanParameterInfo parameter, int index) {
        return method(operation.getName())
                .map(m -> m.getParameters()[index].getName())
                .orElse(parameter.getName());
    }

    @Override
    protected int getImpact(MBeanOperationInfo info) {
        return TELLING.contains(info.getName()) ? MBeanOperationInfo.INFO : MBeanOperationInfo.ACTION;
    }

    /** No name is overloaded in these interfaces: Jolokia would refuse calls that give no signature. */
    private Optional<Method> method(String name) {
        return Arrays.stream(type.getMethods())
                .filter(m -> m.getName().equals(name))
                .findFirst();
    }
}
