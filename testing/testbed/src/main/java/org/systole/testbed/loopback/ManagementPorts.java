package org.systole.testbed.loopback;

import java.util.Collection;
import java.util.stream.Collectors;

/** The ports on 127.0.0.1 of one node's management interfaces. */
public record ManagementPorts(int console, int jolokia, int jmx, int metrics) {
    /** The first node gets the product's default ports, if they are free. */
    static ManagementPorts take(FreePorts ports) {
        return new ManagementPorts(ports.take(7630), ports.take(8778), ports.take(8779), ports.take(9664));
    }

    /** @param all those of every node: a console on loopback cannot find the others by their names */
    String settings(Collection<ManagementPorts> all) {
        String consoles =
                all.stream().map(node -> "http://127.0.0.1:" + node.console).collect(Collectors.joining(" "));
        return "console.port=%s\nconsole.nodes=%s\njolokia.port=%s\njmx.port=%s\nmetrics.port=%s\n"
                .formatted(console, consoles, jolokia, jmx, metrics);
    }

    public String consoleUrl() {
        return "http://127.0.0.1:" + console + "/";
    }

    public String jolokiaUrl() {
        return "http://127.0.0.1:" + jolokia + "/jolokia/";
    }

    public String metricsUrl() {
        return "http://127.0.0.1:" + metrics + "/metrics";
    }
}
