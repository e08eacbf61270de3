package org.systole.core.registry;

/**
 * What a call into a plug-in is for.
 *
 * @param kind {@code agent}, {@code fencing driver} or {@code notifier}
 * @param subject the resource, fence device or alert; empty for a call that concerns none, such as for metadata
 */
public record CallTarget(String kind, String type, String operation, String subject) {
    @Override
    public String toString() {
        return operation + (subject.isEmpty() ? "" : " for " + subject) + " in " + kind + " " + type;
    }
}
