package org.systole.launcher.deploy;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.FrameworkUtil;

/** The shipped Config Admin. It is started on first use, so that a node without plug-ins starts faster. */
public final class ConfigAdmin implements ConfigurationFiles.Target {
    /** The bundle that the platform installs but does not start. */
    public static final String SYMBOLIC_NAME = "org.apache.felix.configadmin";

    /** Framework properties. Configurations stay in memory, because the files are their source and may hold secrets. */
    public static final Map<String, String> PROPERTIES = Map.of("felix.cm.pm", "memory");

    /** Every bundle may read the configuration; during an update, two versions of a plug-in do. */
    private static final String ANY_LOCATION = "?";

    private final BundleContext context;
    private final Map<String, SortedMap<String, String>> current = new HashMap<>();

    ConfigAdmin(BundleContext context) {
        this.context = context;
    }

    /** Starts the bundle unless it is active. */
    void start() {
        for (Bundle bundle : context.getBundles()) {
            if (SYMBOLIC_NAME.equals(bundle.getSymbolicName())) {
                try {
                    bundle.start();
                } catch (BundleException e) {
                    throw new IllegalStateException("Config Admin failed to start", e);
                }
            }
        }
    }

    @Override
    public void update(String pid, SortedMap<String, String> settings) {
        if (!settings.equals(current.get(pid))) { // settings that were tried must not restart their components again
            configuration(pid).call("update", FrameworkUtil.asDictionary(settings));
            current.put(pid, settings);
        }
    }

    /** The settings that this PID has now. */
    Optional<SortedMap<String, String>> current(String pid) {
        return Optional.ofNullable(current.get(pid));
    }

    @Override
    public void delete(String pid) {
        configuration(pid).call("delete");
        current.remove(pid);
    }

    private ForeignService configuration(String pid) {
        start();
        ForeignService admin = ForeignService.find(context, "org.osgi.service.cm.ConfigurationAdmin")
                .orElseThrow(() -> new IllegalStateException("Config Admin is not running"));
        String[] parts = pid.split("~", 2);
        return parts.length == 1
                ? admin.callForObject("getConfiguration", pid, ANY_LOCATION)
                : admin.callForObject("getFactoryConfiguration", parts[0], parts[1], ANY_LOCATION);
    }
}
