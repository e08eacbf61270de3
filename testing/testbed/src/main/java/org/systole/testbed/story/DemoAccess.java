package org.systole.testbed.story;

import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testbed.PortForwarder;
import org.systole.testbed.Programs;

/** The management interfaces of a test bed on this machine's loopback address, and a login that all nodes accept. */
public record DemoAccess(String console, String jolokia, String jmx, String metrics, String password) {
    public static final String USER = "demo";

    /** Needs a cluster with quorum. The ports close with the bed. */
    public static DemoAccess open(Bed bed) throws IOException {
        byte[] random = new byte[8];
        new SecureRandom().nextBytes(random);
        String password = HexFormat.of().formatHex(random);
        String file = "/var/lib/systole/var/demo.password";
        Files.writeString(bed.inside("node1", file), password);
        Programs.Ended added = bed.exec("node1", "sh", "-c", "systole user add " + USER + " administrator < " + file);
        if (added.exit() != 0) {
            throw new BedException("cannot create the user " + USER + ": " + added.text());
        }
        return new DemoAccess(
                "http://" + forward(bed, 7630) + "/",
                "http://" + forward(bed, 8778) + "/jolokia/",
                "service:jmx:rmi:///jndi/rmi://%1$s/jmxrmi@%1$s".formatted(forward(bed, 8779)),
                "http://" + forward(bed, 9664) + "/metrics",
                password);
    }

    private static String forward(Bed bed, int port) throws IOException {
        return bed.adopt(new PortForwarder(bed, port)).address();
    }

    String description() {
        return """
                Console   %s
                Jolokia   %s
                JMX       %s
                Metrics   %s
                Login     %s, password %s
                These addresses switch to another node when you cut the one that serves them.
                """.formatted(console, jolokia, jmx, metrics, USER, password);
    }
}
