package org.systole.metrics;

import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.TreeSet;
import org.systole.api.text.FileText;
import org.systole.management.login.Listener;

/**
 * Settings of the bundle, from {@code BASE/management.conf}; the file may be missing. What does not begin with
 * {@code metrics.} is for other bundles.
 *
 * @param port {@code metrics.port}, 9664 unless set; 0 for no metrics
 * @param guests {@code metrics.guests}, whether they are given without a login
 * @param problems what in the file makes no sense, in sentences; the usual values are used instead
 */
record MetricsSettings(int port, Listener listener, boolean guests, List<String> problems) {
    /** That of {@code ha_cluster_exporter}, so that what scrapes it goes on. */
    static final int PORT = 9664;

    private static final List<String> KNOWN =
            List.of("metrics.port", "metrics.address", "metrics.guests", "metrics.certificate", "metrics.key");
    private static final int LAST_PORT = 65535;

    MetricsSettings {
        problems = List.copyOf(problems);
    }

    static MetricsSettings of(Path file) {
        Properties read = new Properties();
        List<String> problems = new ArrayList<>();
        if (Files.exists(file)) {
            try {
                read.load(new StringReader(String.join("\n", FileText.lines(Files.readAllBytes(file)))));
            } catch (IOException | IllegalArgumentException e) {
                problems.add(file + " cannot be read: " + e.getMessage());
            }
        }
        new TreeSet<>(read.stringPropertyNames())
                .stream()
                        .filter(name -> name.startsWith("metrics.") && !KNOWN.contains(name))
                        .forEach(name -> problems.add(
                                file + ": unknown setting " + name + "; valid settings: " + String.join(", ", KNOWN)));
        return new MetricsSettings(
                port(file, read, problems),
                Listener.of("metrics", file, read, problems),
                guests(file, read, problems),
                problems);
    }

    private static int port(Path file, Properties read, List<String> problems) {
        String value = read.getProperty("metrics.port", String.valueOf(PORT)).strip();
        if (value.matches("[0-9]{1,5}") && Integer.parseInt(value) <= LAST_PORT) {
            return Integer.parseInt(value);
        }
        problems.add(file + ": metrics.port=" + value + " is not a port from 0 to " + LAST_PORT + "; using " + PORT);
        return PORT;
    }

    private static boolean guests(Path file, Properties read, List<String> problems) {
        String guests = read.getProperty("metrics.guests", "yes").strip();
        if (!guests.matches("yes|no")) {
            problems.add(file + ": metrics.guests=" + guests + " is invalid (expected yes or no); using no");
        }
        return guests.equals("yes");
    }

    InetAddress address() {
        return listener.address();
    }
}
