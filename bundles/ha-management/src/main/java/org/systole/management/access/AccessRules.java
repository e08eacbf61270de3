package org.systole.management.access;

import java.util.Set;
import javax.management.ObjectName;
import org.systole.management.plugin.PluginMBeans;

/**
 * What clients from outside may do with which MBeans: everything with Systole's own, reading with those of plug-ins
 * and those that show the JVM's status, nothing with any other.
 */
final class AccessRules {
    private static final Set<String> JVM = Set.of(
            "Memory", "MemoryPool", "GarbageCollector", "Runtime", "Threading", "OperatingSystem", "ClassLoading");

    /** Operations that only read, as some of what the JVM tells about threads has to be asked for by number. */
    private static final Set<String> ABOUT_THREADS = Set.of(
            "getThreadInfo",
            "dumpAllThreads",
            "findDeadlockedThreads",
            "findMonitorDeadlockedThreads",
            "getThreadCpuTime",
            "getThreadUserTime",
            "getThreadAllocatedBytes");

    private AccessRules() {}

    /** Whether the name belongs to this platform. */
    static boolean ours(ObjectName name) {
        return name.getDomain().equals("org.systole");
    }

    /** Whether attributes may be read and listeners added. */
    static boolean readable(ObjectName name) {
        String type = name.getKeyProperty("type");
        boolean jvm = name.getDomain().equals("java.lang") && type != null && JVM.contains(type);
        boolean delegate = name.getDomain().equals("JMImplementation") && "MBeanServerDelegate".equals(type);
        return ours(name) || name.getDomain().equals(PluginMBeans.DOMAIN) || jvm || delegate;
    }

    /**
     * Whether an operation may be called. Attributes are never written: none of ours can be.
     *
     * @param operation its name; the types of its parameters may follow in brackets
     */
    static boolean invocable(ObjectName name, String operation) {
        boolean threads = name.getDomain().equals("java.lang") && "Threading".equals(name.getKeyProperty("type"));
        return ours(name) || threads && ABOUT_THREADS.contains(operation.replaceFirst("\\(.*", ""));
    }
}
