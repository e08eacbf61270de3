package org.systole.login.pam;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.api.login.LoginProvider.Role;

/**
 * The content of {@code login-pam.cfg}.
 *
 * @param service the name of the file in {@code /etc/pam.d}
 * @param roles the role of each group; empty if the login is off
 */
record PamSettings(String service, Map<String, Role> roles) {
    /** Not a class name, because the node accepts no settings for {@code org.systole.*}. */
    static final String PID = "login-pam";

    private static final List<String> KNOWN = List.of("viewers", "operators", "administrators", "service");

    /** The properties that the framework and the component's declaration add. */
    private static final Pattern FRAMEWORK =
            Pattern.compile("service\\.(pid|factoryPid)|(component|osgi|org\\.systole)\\..*");

    /** Throws {@link IllegalArgumentException} for a setting that is unknown or invalid. */
    static PamSettings of(Map<String, ?> properties) {
        for (String name : new TreeMap<>(properties).keySet()) {
            if (!FRAMEWORK.matcher(name).matches() && !KNOWN.contains(name)) {
                throw invalid("unknown setting " + name + "; valid settings: " + String.join(", ", KNOWN));
            }
        }
        String service = text(properties, "service").orElse("systole");
        if (!service.matches("[a-z0-9][a-z0-9._-]*")) {
            throw invalid("service=" + service + " is invalid; specify the lower-case name of a file in /etc/pam.d");
        }
        Map<String, Role> roles = new TreeMap<>();
        groups(properties, "viewers").forEach(group -> roles.put(group, Role.VIEWER));
        groups(properties, "operators").forEach(group -> roles.put(group, Role.OPERATOR));
        groups(properties, "administrators").forEach(group -> roles.put(group, Role.ADMINISTRATOR));
        return new PamSettings(service, roles);
    }

    /** The highest role of these groups. */
    Optional<Role> role(Collection<String> groups) {
        return groups.stream().filter(roles::containsKey).map(roles::get).max(Comparator.naturalOrder());
    }

    private static Stream<String> groups(Map<String, ?> properties, String name) {
        String list = text(properties, name).orElse("");
        if (list.chars().anyMatch(Character::isISOControl)) {
            throw invalid(name + " contains a control character; separate groups with commas, and double a backslash");
        }
        return Stream.of(list.split(",")).map(String::strip).filter(group -> !group.isEmpty());
    }

    private static Optional<String> text(Map<String, ?> properties, String name) {
        return Optional.ofNullable(properties.get(name))
                .map(value -> value.toString().strip());
    }

    private static IllegalArgumentException invalid(String problem) {
        return new IllegalArgumentException(PID + ".cfg: " + problem);
    }
}
