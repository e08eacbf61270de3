package org.systole.launcher;

import java.util.Collection;
import java.util.Optional;

/** Recognizes a call of {@code System.exit} during the JVM's shutdown. A signal does not pass through that method. */
final class PlugInExit {
    private PlugInExit() {}

    /** The code that has called {@code System.exit} or {@code Runtime.exit}, given the stacks of all threads. */
    static Optional<StackTraceElement> caller(Collection<StackTraceElement[]> stacks) {
        for (StackTraceElement[] stack : stacks) {
            boolean exiting = false;
            for (StackTraceElement frame : stack) {
                if (exiting && frame.getModuleName() == null) {
                    return Optional.of(frame);
                }
                exiting |= frame.getClassName().equals("java.lang.Runtime")
                        && frame.getMethodName().equals("exit");
            }
        }
        return Optional.empty();
    }
}
