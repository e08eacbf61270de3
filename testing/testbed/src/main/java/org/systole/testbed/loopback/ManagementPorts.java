package org.systole.testbed.loopback;

/** The ports on 127.0.0.1 of one node's management interfaces. */
public record ManagementPorts(int console, int jolokia, int jmx, int metrics) {
    /** The first node gets the product's default ports, if they are free. */
    static ManagementPorts take(FreePorts ports) {
        return new ManagementPorts(ports.take(7630), ports.take(8778), ports.take(8779), ports.take(9664));
    }

    String settings() {
        return "console.port=%s\njolokia.port=%s\njmx.port=%s\nmetrics.port=%s\n"
                .formatted(console, jolokia, jmx, metrics);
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
