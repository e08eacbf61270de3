package org.systole.management;

import java.nio.file.Path;
import java.util.List;
import org.systole.management.login.Listener;
import org.systole.management.login.ManagementConfig;

/**
 * Settings of the bundle, from {@code BASE/management.conf}; the file may be missing.
 *
 * @param jolokiaPort {@code jolokia.port}, 8778 unless set; 0 for no Jolokia
 * @param jmxPort {@code jmx.port}, 8779 unless set; 0 for no remote JMX
 * @param problems what in the file makes no sense, in sentences; the usual values are used instead
 */
record ManagementSettings(int jolokiaPort, int jmxPort, Listener jolokia, List<String> problems) {
    static final int JOLOKIA_PORT = 8778;
    static final int JMX_PORT = 8779;
    private static final List<String> KNOWN =
            List.of("jolokia.port", "jolokia.address", "jolokia.certificate", "jolokia.key", "jmx.port");

    ManagementSettings {
        problems = List.copyOf(problems);
    }

    static ManagementSettings of(Path file) {
        ManagementConfig config = ManagementConfig.read(file);
        // Other bundles read these, and judge them.
        config.checkNames(name -> !name.startsWith("console.") && !name.startsWith("metrics."), KNOWN);
        int jolokia = config.port("jolokia.port", JOLOKIA_PORT);
        int jmx = config.port("jmx.port", JMX_PORT);
        if (jolokia == jmx && jolokia != 0) {
            config.addProblem("jolokia.port and jmx.port are both " + jmx + ", so remote JMX is disabled;"
                    + " set jmx.port to another port");
            jmx = 0;
        }
        return new ManagementSettings(jolokia, jmx, config.listener("jolokia"), config.problems());
    }
}
