package org.systole.launcher.deploy;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the threads that a bundle started during its activation. The activation thread has an instance of this class as
 * its context class loader, which new threads inherit. It defines no classes.
 */
final class PlugInThreads extends ClassLoader {
    /** Idle threads of executors and timers have none of the plug-in's code on their stacks. */
    private static final Pattern DEFAULT_NAME = Pattern.compile("pool-\\d+-thread-\\d+|Timer-\\d+");

    PlugInThreads() {
        super(PlugInThreads.class.getClassLoader());
    }

    /** Names of the live threads. Shared threads that the JDK or the framework created on demand are left out. */
    List<String> alive() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(entry -> equals(entry.getKey().getContextClassLoader()))
                .filter(PlugInThreads::belongsToPlugIn)
                .map(entry -> entry.getKey().getName())
                .sorted()
                .toList();
    }

    private static boolean belongsToPlugIn(Map.Entry<Thread, StackTraceElement[]> thread) {
        return DEFAULT_NAME.matcher(thread.getKey().getName()).matches()
                || Stream.of(thread.getValue()).anyMatch(PlugInThreads::isPlugInCode);
    }

    /** The JDK's classes are in modules, and the loader of the class path has a name; a bundle's loader has none. */
    static boolean isPlugInCode(StackTraceElement frame) {
        return frame.getModuleName() == null
                && frame.getClassLoaderName() == null
                && !frame.getClassName().startsWith("org.apache.felix.scr.")
                && !frame.getClassName().startsWith("org.systole.");
    }
}
