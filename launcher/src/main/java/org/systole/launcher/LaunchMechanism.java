package org.systole.launcher;

import java.util.Properties;

/**
 * How the JVM starts programs. By default it uses {@code jspawnhelper}, which a Java update replaces with one that
 * refuses the running JVM. No agent could be started from then on.
 */
final class LaunchMechanism {
    private static final String PROPERTY = "jdk.lang.Process.launchMechanism";
    private static final int VFORK_DEPRECATED = 25;

    private LaunchMechanism() {}

    /** Must be called before the first program is started. Keeps an operator's choice. */
    static void select(Properties system, int javaVersion) {
        system.putIfAbsent(PROPERTY, javaVersion < VFORK_DEPRECATED ? "VFORK" : "FORK");
    }
}
