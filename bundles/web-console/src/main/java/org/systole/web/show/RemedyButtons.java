package org.systole.web.show;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.core.model.Role;
import org.systole.support.CommandLines;
import org.systole.support.Json;

/** Finds the commands in a problem's remedy that the console can run as they are written. */
final class RemedyButtons {
    private static final Pattern COMMAND = Pattern.compile("\\bsystole ([\\w=:.@/ -]+?)(?=[,.;](?:\\s|$)| \\(|$)");
    private static final Pattern PLACEHOLDER = Pattern.compile(".*\\b(NODE|RESOURCE|ID|NAME|VALUE|TEXT)\\b.*");

    /**
     * A subcommand that has the same effect on every node.
     *
     * @param operands how many may follow it
     */
    private record Known(String subcommand, int operands, String label, Role role, boolean changes) {}

    private static final List<Known> KNOWN = List.of(
            new Known("why", 1, "Show why", Role.VIEWER, false),
            new Known("diagnose", 0, "Diagnose", Role.VIEWER, false),
            new Known("fence history", 1, "Show the attempts", Role.VIEWER, false),
            new Known("fencing check", 0, "Show the fencing levels", Role.VIEWER, false),
            new Known("plugin list", 0, "Show the plug-ins", Role.VIEWER, false),
            new Known("attribute list", 0, "Show the attributes", Role.VIEWER, false),
            new Known("online", 1, "Bring online", Role.OPERATOR, true),
            new Known("drain", 1, "Drain", Role.OPERATOR, true),
            new Known("maintenance off", 1, "End maintenance", Role.OPERATOR, true),
            new Known("resource cleanup", 2, "Clean up", Role.OPERATOR, true),
            new Known("resource clear", 1, "Clear move or ban", Role.OPERATOR, true),
            new Known("resource enable", 1, "Start", Role.OPERATOR, true),
            new Known("resource manage", 1, "Manage", Role.OPERATOR, true),
            new Known("resource refresh", 2, "Probe again", Role.OPERATOR, true),
            new Known("resource restart", 1, "Restart", Role.OPERATOR, true),
            new Known("failover check", 1, "Check failover targets", Role.OPERATOR, true),
            new Known("fencing drill", 1, "Check the devices", Role.OPERATOR, true),
            new Known("fence confirm", 1, "Confirm node is down", Role.OPERATOR, true),
            new Known("fence release", 0, "Resume fencing", Role.OPERATOR, true),
            new Known("fence on", 1, "Unfence", Role.OPERATOR, true),
            new Known("reboot release", 1, "End the reboot", Role.OPERATOR, true),
            new Known("acknowledge", 1, "Acknowledge", Role.OPERATOR, true),
            new Known("notify test", 0, "Send test alert", Role.ADMINISTRATOR, true),
            new Known("plugin resume", 1, "Resume the plug-in", Role.ADMINISTRATOR, true),
            new Known("property set", 1, "Set the option", Role.ADMINISTRATOR, true),
            new Known("resource update", 2, "Change the parameter", Role.ADMINISTRATOR, true));

    /** These take nodes out of the cluster, and the console cannot bring them back. */
    private static final Set<String> GRAVE = Set.of("drain", "fence confirm", "fence release");

    private RemedyButtons() {}

    /** Each with its label, its arguments and the role that it needs. */
    static List<Map<String, Object>> in(String remedy) {
        return COMMAND.matcher(remedy)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .flatMap(command -> button(command).stream())
                .toList();
    }

    private static Optional<Map<String, Object>> button(String command) {
        String line = command.replace(" --reason TEXT", "");
        List<String> words = List.of(line.strip().split(" +"));
        if (PLACEHOLDER.matcher(line).matches()) {
            return Optional.empty();
        }
        return KNOWN.stream()
                .filter(known -> (line + " ").startsWith(known.subcommand() + " ")
                        && words.size() <= known.subcommand().split(" ").length + known.operands())
                .findFirst()
                .map(known -> {
                    // In a shell, the command asks instead.
                    boolean confirms = known.subcommand().equals("fence confirm");
                    List<String> arguments = Stream.concat(
                                    words.stream(), confirms ? Stream.of("--is-off") : Stream.of())
                            .toList();
                    return Json.object(
                            "label",
                            known.label(),
                            "words",
                            arguments,
                            "command",
                            "systole " + CommandLines.join(words),
                            "role",
                            known.role().word(),
                            "changes",
                            known.changes(),
                            "grave",
                            GRAVE.contains(known.subcommand()),
                            "needsReason",
                            !line.equals(command));
                });
    }
}
