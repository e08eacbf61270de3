package org.systole.web;

import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.systole.api.text.FileText;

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
    private static final int LAST_PORT = 65535;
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
        Properties read = new Properties();
        if (Files.exists(file)) {
            try {
                read.load(new StringReader(String.join("\n", FileText.lines(Files.readAllBytes(file)))));
            } catch (IOException | IllegalArgumentException e) {
                read.clear(); // management says why it cannot be read
            }
        }
        return new Reading(file, read).settings();
    }

    /** Whether only this machine can reach it. */
    boolean loopback() {
        return address.startsWith("127.");
    }

    private static final class Reading {
        private final Path file;
        private final Properties read;
        private final List<String> problems = new ArrayList<>();

        Reading(Path file, Properties read) {
            this.file = file;
            this.read = read;
        }

        ConsoleSettings settings() {
            read.stringPropertyNames().stream()
                    .filter(n -> n.startsWith("console.") && !KNOWN.contains(n))
                    .sorted()
                    .forEach(n -> problem("unknown setting " + n + "; valid settings: " + String.join(", ", KNOWN)));
            String certificate = value("console.certificate", "");
            String key = value("console.key", "");
            if (certificate.isEmpty() != key.isEmpty()) {
                problem("console.certificate and console.key must be set together; using a self-signed certificate");
                certificate = "";
                key = "";
            }
            return new ConsoleSettings(port(), address(), certificate, key, nodes(), guests(), problems);
        }

        private void problem(String what) {
            problems.add(file + ": " + what);
        }

        private String value(String name, String usual) {
            return read.getProperty(name, usual).strip();
        }

        private int port() {
            String value = value("console.port", String.valueOf(PORT));
            if (value.matches("[0-9]{1,5}") && Integer.parseInt(value) <= LAST_PORT) {
                return Integer.parseInt(value);
            }
            problem("console.port=" + value + " is not a port from 0 to " + LAST_PORT + "; using " + PORT);
            return PORT;
        }

        /** Only numbers: a name would have to be looked up, and may lead elsewhere. Nodes speak IPv4. */
        private String address() {
            String value = value("console.address", LOOPBACK);
            if (value.matches("((25[0-5]|2[0-4][0-9]|1?[0-9]{1,2})(\\.(?!$)|$)){4}")) {
                return value;
            }
            problem("console.address=" + value + " is not an IPv4 address (such as 10.0.0.1, or 0.0.0.0 for all"
                    + " addresses); using " + LOOPBACK);
            return LOOPBACK;
        }

        private boolean guests() {
            String value = value("console.guests", "yes");
            if (!value.matches("yes|no")) {
                problem("console.guests=" + value + " is invalid (expected yes or no); using no");
            }
            return value.equals("yes");
        }

        private List<String> nodes() {
            List<String> nodes = new ArrayList<>();
            for (String url : value("console.nodes", "").split("[\\s,]+")) {
                if (url.matches("https?://([A-Za-z0-9._-]+|\\[[0-9a-fA-F:]+])(:[0-9]{1,5})?")) {
                    nodes.add(URI.create(url).toString());
                } else if (!url.isEmpty()) {
                    problem("console.nodes: " + url + " is not a console URL (such as https://node1:7630)");
                }
            }
            return nodes;
        }
    }
}
