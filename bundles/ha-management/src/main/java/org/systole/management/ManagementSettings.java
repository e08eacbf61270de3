package org.systole.management;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.TreeSet;
import org.systole.api.text.FileText;
import org.systole.management.login.Listener;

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
    private static final int LAST_PORT = 65535;
    private static final List<String> KNOWN =
            List.of("jolokia.port", "jolokia.address", "jolokia.certificate", "jolokia.key", "jmx.port");

    ManagementSettings {
        problems = List.copyOf(problems);
    }

    static ManagementSettings of(Path file) {
        Properties read = new Properties();
        List<String> problems = new ArrayList<>();
        if (Files.exists(file)) {
            try {
                read.load(new StringReader(String.join("\n", FileText.lines(Files.readAllBytes(file)))));
            } catch (IOException | IllegalArgumentException e) {
                problems.add(file + " cannot be read: " + e.getMessage());
            }
        }
        TreeSet<String> unknown = new TreeSet<>(read.stringPropertyNames());
        unknown.removeAll(KNOWN);
        // Other bundles read these, and judge them.
        unknown.removeIf(u -> u.startsWith("console.") || u.startsWith("metrics."));
        unknown.forEach(
                u -> problems.add(file + ": unknown setting " + u + "; valid settings: " + String.join(", ", KNOWN)));
        int jolokia = port(file, read, "jolokia.port", JOLOKIA_PORT, problems);
        int jmx = port(file, read, "jmx.port", JMX_PORT, problems);
        if (jolokia == jmx && jolokia != 0) {
            problems.add(file + ": jolokia.port and jmx.port are both " + jmx + ", so remote JMX is disabled;"
                    + " set jmx.port to another port");
            jmx = 0;
        }
        return new ManagementSettings(jolokia, jmx, Listener.of("jolokia", file, read, problems), problems);
    }

    private static int port(Path file, Properties read, String name, int usual, List<String> problems) {
        String value = read.getProperty(name, String.valueOf(usual)).strip();
        if (value.matches("[0-9]{1,5}") && Integer.parseInt(value) <= LAST_PORT) {
            return Integer.parseInt(value);
        }
        problems.add(file + ": " + name + "=" + value + " is not a port from 0 to " + LAST_PORT + "; using " + usual);
        return usual;
    }
}
