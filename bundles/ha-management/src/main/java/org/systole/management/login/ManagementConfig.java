package org.systole.management.login;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.systole.api.text.FileText;
import org.systole.support.Booleans;
import org.systole.support.InputLimit;
import org.systole.support.SettingLine;

/**
 * Reads {@code management.conf}, which may be missing. Each accessor validates its setting, records a problem for an
 * invalid value and returns a fallback. Not thread-safe.
 */
public final class ManagementConfig {
    private static final int LAST_PORT = 65535;

    private final Path file;
    private final Properties values = new Properties();
    private final List<String> problems = new ArrayList<>();

    private boolean unreadable;

    private ManagementConfig(Path file) {
        this.file = file;
    }

    /** Reads the file. A read or syntax error is recorded as a problem, and the settings before it apply. */
    public static ManagementConfig read(Path file) {
        ManagementConfig config = new ManagementConfig(file);
        if (!Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            try {
                String text = FileText.lines(InputLimit.SETTINGS.read(file)).stream()
                        .map(SettingLine::normalizeSpaces)
                        .map(line -> line.startsWith("#") || line.startsWith("!")
                                ? line.replace(FileText.UNDECODABLE, '?')
                                : line)
                        .collect(Collectors.joining("\n"));
                config.values.load(new StringReader(FileText.requireIntact(text)));
            } catch (IOException | IllegalArgumentException e) {
                config.unreadable = true;
                config.problems.add(file + " cannot be read: " + e.getMessage());
            }
        }
        return config;
    }

    /** Reads the file. After a read or syntax error no setting applies, and no problem is recorded. */
    public static ManagementConfig readOrEmpty(Path file) {
        ManagementConfig config = read(file);
        if (config.unreadable) {
            config.values.clear();
            config.problems.clear();
        }
        return config;
    }

    /** Records a problem for each setting that is the caller's responsibility but is not among the known names. */
    public void checkNames(Predicate<String> responsible, Collection<String> known) {
        values.stringPropertyNames().stream()
                .filter(name -> responsible.test(name) && !known.contains(name))
                .sorted()
                .forEach(name ->
                        addProblem("unknown setting " + name + "; valid settings: " + String.join(", ", known)));
    }

    /** Returns the value without surrounding white space. */
    public String text(String name, String defaultValue) {
        return values.getProperty(name, defaultValue).strip();
    }

    /** Returns a port from 0 to 65535, or the default if the setting is missing or invalid. */
    public int port(String name, int defaultPort) {
        String value = text(name, String.valueOf(defaultPort));
        if (value.matches("[0-9]{1,5}") && Integer.parseInt(value) <= LAST_PORT) {
            return Integer.parseInt(value);
        }
        addProblem(name + "=" + value + " is not a port from 0 to " + LAST_PORT + "; using " + defaultPort);
        return defaultPort;
    }

    /**
     * Returns whether {@code PREFIX.guests} is {@code yes}, which is the default only for a loopback address. An
     * invalid value or file counts as no.
     */
    public boolean admitsGuests(String prefix, boolean loopback) {
        String name = prefix + ".guests";
        String value = text(name, loopback && !unreadable ? "yes" : "no");
        if (Booleans.parse(value).isEmpty()) {
            addProblem(name + "=" + value + " is invalid (expected yes or no); using no");
        }
        return Booleans.isTrue(value);
    }

    /** Returns the address, certificate and key that are set under this prefix. */
    public Listener listener(String prefix) {
        return Listener.of(prefix, file, values, problems);
    }

    /** Records a problem; the name of the file is prepended. */
    public void addProblem(String message) {
        problems.add(file + ": " + message);
    }

    /** Returns the problems recorded so far, in order. */
    public List<String> problems() {
        return List.copyOf(problems);
    }
}
