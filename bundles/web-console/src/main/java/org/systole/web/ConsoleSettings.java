package org.systole.web;

import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.systole.management.login.Listener;
import org.systole.management.login.ManagementConfig;

/**
 * Settings of the page, from {@code BASE/management.conf}; the file may be missing.
 *
 * @param port {@code console.port}, 7630 unless set; 0 for no console
 * @param address {@code console.address}, where it listens; 127.0.0.1 unless set
 * @param certificate {@code console.certificate}, a file; empty for one of the node's own
 * @param key {@code console.key}, its key
 * @param nodes {@code console.nodes}, where browsers find the consoles of all nodes; empty for their names
 * @param guests {@code console.guests}, whether people who are not logged in see names and states
 * @param problems what in the file makes no sense, in sentences
 */
record ConsoleSettings(
        int port,
        String address,
        String certificate,
        String key,
        List<String> nodes,
        boolean guests,
        List<String> problems) {
    static final int PORT = 7630;
    private static final String LOOPBACK = "127.0.0.1";
    private static final Set<String> KNOWN = new TreeSet<>(List.of(
            "console.port",
            "console.address",
            "console.certificate",
            "console.key",
            "console.nodes",
            "console.guests"));

    ConsoleSettings {
        nodes = List.copyOf(nodes);
        problems = List.copyOf(problems);
    }

    static ConsoleSettings of(Path file) {
        // The management bundle reports a file that cannot be read.
        ManagementConfig config = ManagementConfig.readOrEmpty(file);
        config.checkNames(name -> name.startsWith("console."), KNOWN);
        String certificate = config.text("console.certificate", "");
        String key = config.text("console.key", "");
        if (certificate.isEmpty() != key.isEmpty()) {
            config.addProblem(
                    "console.certificate and console.key must be set together; using a self-signed certificate");
            certificate = "";
            key = "";
        }
        int port = config.port("console.port", PORT);
        String address = readAddress(config);
        return new ConsoleSettings(
                port,
                address,
                certificate,
                key,
                readNodes(config),
                config.admitsGuests("console", isLoopback(address)),
                config.problems());
    }

    /** Whether only this machine can reach it. */
    boolean loopback() {
        return isLoopback(address);
    }

    private static boolean isLoopback(String address) {
        return Listener.literal(address).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /** Only numbers: a name would have to be looked up, and may lead elsewhere. */
    private static String readAddress(ManagementConfig config) {
        String value = config.text("console.address", LOOPBACK);
        if (value.matches("((25[0-5]|2[0-4][0-9]|1?[0-9]{1,2})(\\.(?!$)|$)){4}|.*:.*")
                && Listener.literal(value).isPresent()) {
            return value;
        }
        config.addProblem("console.address=" + value + " is not an IP address (such as 10.0.0.1, or 0.0.0.0 for all"
                + " addresses); using " + LOOPBACK);
        return LOOPBACK;
    }

    private static List<String> readNodes(ManagementConfig config) {
        List<String> nodes = new ArrayList<>();
        for (String url : config.text("console.nodes", "").split("[\\s,]+")) {
            if (url.matches("https?://([A-Za-z0-9._-]+|\\[[0-9a-fA-F:]+])(:[0-9]{1,5})?")) {
                nodes.add(URI.create(url).toString());
            } else if (!url.isEmpty()) {
                config.addProblem("console.nodes: " + url + " is not a console URL (such as https://node1:7630)");
            }
        }
        return nodes;
    }
}
