package org.systole.launcher.deploy;

import java.sql.Driver;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.osgi.framework.Bundle;
import org.osgi.framework.wiring.BundleWiring;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers the JDBC drivers that a plug-in embeds. {@code DriverManager} searches for drivers once in a process, so by
 * itself it would find only those of the first plug-in that uses it, and none after an update.
 */
final class JdbcDrivers {
    private static final Logger log = LoggerFactory.getLogger(JdbcDrivers.class);

    private JdbcDrivers() {}

    /** Runs the plug-in's code: a driver registers itself when its class is initialized. */
    static void register(Bundle bundle) {
        // The search for a resource also resolves the bundle, if that is possible.
        if (bundle.getResource("META-INF/services/java.sql.Driver") == null) {
            return;
        }
        BundleWiring wiring = bundle.adapt(BundleWiring.class);
        if (wiring == null) {
            return;
        }
        try {
            for (Driver driver : ServiceLoader.load(Driver.class, wiring.getClassLoader())) {
                log.debug(
                        "{} has the JDBC driver {}.", bundle, driver.getClass().getName());
            }
        } catch (ServiceConfigurationError | LinkageError e) {
            log.warn(
                    "SY-1830 A JDBC driver of the plug-in {} cannot be loaded ({}). Check that the plug-in embeds all"
                            + " libraries of the driver.",
                    bundle.getSymbolicName(),
                    RootCause.of(e));
        }
    }
}
