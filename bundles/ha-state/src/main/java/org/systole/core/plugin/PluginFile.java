package org.systole.core.plugin;

import java.util.List;

/**
 * One plug-in file, as the node that has it reports it.
 *
 * @param name the symbolic name, or the file name if the file is not a bundle
 * @param origin {@code local}, {@code cluster}, {@code shipped} or {@code inbox}
 * @param state such as {@code active} or {@code failed}; a node of a later version may report others
 * @param services each a type and a name with a space between them, such as {@code notifier webhook}
 * @param requiredBy the active plug-ins of that node that import a package of this one
 * @param problem why it is not in use; empty if nothing is wrong
 */
public record PluginFile(
        String name,
        String version,
        String sha256,
        String origin,
        String state,
        String path,
        List<String> services,
        List<String> requiredBy,
        String problem) {
    /** The version of a file that holds settings instead of code. */
    public static final String SETTINGS_VERSION = "0.0.0.settings";

    public static final String CLUSTER = "cluster";
    public static final String SHIPPED = "shipped";
    public static final String INBOX = "inbox";
    public static final String ACTIVE = "active";
    public static final String FAILED = "failed";

    public PluginFile {
        services = List.copyOf(services);
        requiredBy = List.copyOf(requiredBy);
    }

    public boolean isActive() {
        return state.equals(ACTIVE);
    }

    /** Its checksum is that of the values, which may be secret, and must not be shown. */
    public boolean isLocalSettings() {
        return version.equals(SETTINGS_VERSION) && origin.equals("local");
    }
}
