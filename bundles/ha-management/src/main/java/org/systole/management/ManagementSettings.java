package org.systole.management;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.systole.management.login.Listener;
import org.systole.management.login.ManagementConfig;
import org.systole.management.rmi.StubAddress;

/**
 * Settings of the bundle, from {@code BASE/management.conf}; the file may be missing.
 *
 * @param jolokiaPort {@code jolokia.port}, 8778 unless set; 0 for no Jolokia
 * @param jmxPort {@code jmx.port}, 8779 unless set; 0 for no remote JMX
 * @param jmxAdvertised {@code jmx.advertise}, the address under which clients reach remote JMX
 * @param problems what in the file makes no sense, in sentences; the usual values are used instead
 */
record ManagementSettings(
        int jolokiaPort,
        int jmxPort,
        Listener jolokia,
        Listener jmx,
        Optional<StubAddress> jmxAdvertised,
        List<String> problems) {
    static final int JOLOKIA_PORT = 8778;
    static final int JMX_PORT = 8779;
    private static final List<String> KNOWN = List.of(
            "jolokia.port",
            "jolokia.address",
            "jolokia.certificate",
            "jolokia.key",
            "jmx.port",
            "jmx.address",
            "jmx.certificate",
            "jmx.key",
            "jmx.advertise");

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
        return new ManagementSettings(
                jolokia,
                jmx,
                config.listener("jolokia"),
                config.listener("jmx"),
                advertised(config),
                config.problems());
    }

    private static Optional<StubAddress> advertised(ManagementConfig config) {
        String value = config.text("jmx.advertise", "");
        Optional<StubAddress> address = StubAddress.parse(value);
        if (address.isEmpty() && !value.isEmpty()) {
            config.addProblem("jmx.advertise=" + value + " is not HOST:PORT (such as localhost:18779); ignoring it");
        }
        return address;
    }
}
