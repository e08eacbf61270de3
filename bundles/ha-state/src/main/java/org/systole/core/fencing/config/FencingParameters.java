package org.systole.core.fencing.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.fencing.FencingDriver.Metadata;
import org.systole.support.Nearest;

/**
 * The parameters of a device held against what its driver says that it knows. One that nobody reads may be the very one
 * that says which outlet is meant, so it is an error before the device is used. Pure: asks neither device nor driver.
 */
public final class FencingParameters {
    /** Read by the cluster, or told to drivers with each request. */
    private static final SortedSet<String> CLUSTER = new TreeSet<>(Set.of(
            "pcmk_host_map",
            "pcmk_host_list",
            "pcmk_host_check",
            "pcmk_host_argument",
            "pcmk_delay_base",
            "pcmk_delay_max",
            "pcmk_action_limit",
            "pcmk_arg_map",
            "action",
            "plug",
            "port",
            "nodename",
            "hostname",
            "dwell",
            "accept-exit-code",
            "off-by-reset",
            "priority",
            "provides",
            "stonith-timeout"));

    private static final Pattern PER_ACTION =
            Pattern.compile("pcmk_(off|on|reboot|poweroff|list|monitor|status|metadata)_(action|cmd|timeout|retries)");

    /** Every fence agent takes these; they say how the program runs and nothing about the device. */
    private static final Set<String> OF_PROGRAMS = Set.of(
            "verbose",
            "verbose_level",
            "quiet",
            "debug",
            "debug_file",
            "delay",
            "shell_timeout",
            "stonith_status_sleep",
            "retry_on",
            "disable_timeout");

    /** Rather a value too many hidden than the secret of a misspelt parameter shown. */
    private static final Pattern SOUNDS_SECRET =
            Pattern.compile("(?i).*(pas+|pw|psw|secret|key|auth|com+un|token|cred).*");

    private FencingParameters() {}

    /**
     * One thing that is wrong.
     *
     * @param parameter its name as it was given, or the name of one that is missing
     * @param unknown whether nobody reads it; else it is required and not set
     * @param sentence what is wrong, with the value unless it may be a secret
     * @param fix what to do about it
     */
    public record Problem(String parameter, boolean unknown, String sentence, String fix) {
        public Problem {
            Objects.requireNonNull(parameter);
            Objects.requireNonNull(sentence);
            Objects.requireNonNull(fix);
        }

        @Override
        public String toString() {
            return sentence + "; " + fix;
        }
    }

    /**
     * What is wrong with the parameters of a device, in the order of their names.
     *
     * @param type the device's type, as in {@code stonith:TYPE}
     * @param said what its driver says of itself; one that names no parameters knows any
     * @param given all instance attributes of the device
     */
    public static List<Problem> problems(String type, Metadata said, Map<String, String> given) {
        List<Problem> problems = new ArrayList<>();
        SortedSet<String> known = names(said);
        new TreeMap<>(given)
                .forEach(
                        (name, value) -> unknown(type, said, known, name, value).ifPresent(problems::add));
        SortedMap<String, String> told = told(said, given);
        String byRequest = given.getOrDefault("pcmk_host_argument", "");
        for (Parameter p : said.parameters()) {
            boolean set = !told.getOrDefault(p.name(), "").isBlank()
                    || !told.getOrDefault(p.name() + "_file", "").isBlank()
                    || p.name().equals(byRequest);
            if (p.required() && !set) {
                problems.add(new Problem(
                        p.name(),
                        false,
                        "parameter " + p.name() + " is required and not set",
                        "set it: " + p.description()));
            }
        }
        return problems;
    }

    /** The parameters that nobody reads. */
    public static List<Problem> unknown(String type, Metadata said, Map<String, String> given) {
        return problems(type, said, given).stream().filter(Problem::unknown).toList();
    }

    /** What a driver is told: defaults filled in, and names with dashes written as the driver writes them. */
    public static SortedMap<String, String> told(Metadata said, Map<String, String> given) {
        SortedSet<String> known = names(said);
        SortedMap<String, String> told = new TreeMap<>();
        for (Parameter p : said.parameters()) {
            if (!p.defaultValue().isEmpty()) {
                told.put(p.name(), p.defaultValue());
            }
        }
        given.forEach((name, value) -> {
            String written = written(name, known);
            if (written.equals(name) || !given.containsKey(written)) {
                told.put(written, value);
            }
        });
        return told;
    }

    private static SortedSet<String> names(Metadata said) {
        SortedSet<String> names = new TreeSet<>();
        said.parameters().forEach(p -> names.add(p.name()));
        return names;
    }

    /** As fence agents do, {@code login-timeout} is taken for {@code login_timeout}. */
    private static String written(String name, SortedSet<String> known) {
        String other = name.replace('-', '_');
        return !known.contains(name) && known.contains(other) ? other : name;
    }

    private static Optional<Problem> unknown(
            String type, Metadata said, SortedSet<String> known, String name, String value) {
        if (name.startsWith("pcmk_")) {
            // One that is like none of ours is of a newer Pacemaker, and harms nobody.
            boolean ours = CLUSTER.contains(name) || PER_ACTION.matcher(name).matches();
            return Nearest.to(name, CLUSTER)
                    .filter(near -> !ours)
                    .map(near -> new Problem(
                            name,
                            true,
                            "parameter " + name + "=" + value
                                    + " is unknown to the cluster, which handles all pcmk_* parameters",
                            "did you mean '" + near + "'?"));
        }
        if (known.isEmpty()
                || name.isBlank()
                || known.contains(written(name, known))
                || CLUSTER.contains(name)
                || OF_PROGRAMS.contains(name.replace('-', '_'))) {
            return Optional.empty();
        }
        Optional<String> near = Nearest.to(name, known);
        boolean secret = SOUNDS_SECRET.matcher(name).matches()
                || said.parameters().stream()
                        .filter(Parameter::secret)
                        .anyMatch(p -> p.name().equals(near.orElse("")));
        return Optional.of(new Problem(
                name,
                true,
                "parameter " + name + (secret ? "" : "=" + value) + " is unknown to " + type,
                near.map(n -> "did you mean '" + n + "'? ").orElse("") + "Valid parameters: "
                        + String.join(", ", known)));
    }
}
