package org.systole.stonith.sbd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.fencing.FencingDriver.Request;
import org.systole.api.fencing.MailboxDriver;
import org.systole.api.fencing.MailboxDriver.Message;
import org.systole.api.text.FileText;
import org.systole.support.Booleans;
import org.systole.support.InputLimit;

/** The parameters of {@code fence_sbd} and {@code external/sbd}. */
final class SbdParameters {
    static final List<Path> DEFAULTS_FILES = List.of(Path.of("/etc/default/sbd"), Path.of("/etc/sysconfig/sbd"));

    static final List<Parameter> ALL = Stream.concat(
                    Stream.of(
                            optional(
                                    "devices",
                                    "one to three disks, separated by commas or semicolons; by default SBD_DEVICE in"
                                            + " /etc/default/sbd or /etc/sysconfig/sbd"),
                            optional("sbd_device", "alias of devices"),
                            optional(
                                    "crashdump",
                                    "true: crash the fenced node's kernel instead of resetting it, so that it can write a dump;"
                                            + " by default false")),
                    Stream.of(
                                    "method",
                                    "sbd_path",
                                    "timeout_bypass",
                                    "login_timeout",
                                    "power_timeout",
                                    "power_wait",
                                    "separator",
                                    "plug_separator")
                            .map(name -> optional(name, "Accepted for compatibility; has no effect.")))
            .toList();

    private static final Pattern DEFAULT_DEVICES = Pattern.compile("\\s*(?:export\\s+)?SBD_DEVICE=[\"']?([^\"'#]*).*");

    private SbdParameters() {}

    private static Parameter optional(String name, String description) {
        return new Parameter(name, false, false, "", description);
    }

    static List<String> disks(Map<String, String> parameters, List<Path> defaultsFiles) {
        String text = Stream.of("devices", "sbd_device")
                .map(name -> parameters.getOrDefault(name, ""))
                .filter(value -> !value.isBlank())
                .findFirst()
                .orElseGet(() -> defaultDisks(defaultsFiles));
        List<String> disks = split(text);
        if (disks.isEmpty()
                || disks.size() > 3
                || Set.copyOf(disks).size() < disks.size()
                || !disks.stream().allMatch(disk -> disk.startsWith("/"))) {
            throw new IllegalArgumentException("parameter devices is '" + text
                    + "'; set it to the absolute paths of one to three different disks, separated by commas");
        }
        return disks;
    }

    /** The number of disks in the sbd daemon's settings, which are the same on all nodes. */
    static int daemonDiskCount(List<Path> defaultsFiles) {
        return split(defaultDisks(defaultsFiles)).size();
    }

    private static List<String> split(String disks) {
        return Stream.of(disks.split("[,;]"))
                .map(String::strip)
                .filter(disk -> !disk.isEmpty())
                .toList();
    }

    private static String defaultDisks(List<Path> files) {
        return files.stream()
                .filter(Files::exists)
                .limit(1)
                .flatMap(SbdParameters::lines)
                .map(DEFAULT_DEVICES::matcher)
                .filter(Matcher::matches)
                .map(match -> match.group(1))
                .reduce("", (earlier, later) -> later);
    }

    private static Stream<String> lines(Path file) {
        try {
            List<String> settings = FileText.lines(InputLimit.SETTINGS.read(file)).stream()
                    .map(line -> DEFAULT_DEVICES.matcher(line).matches() ? line : "")
                    .toList();
            FileText.requireIntact(String.join("\n", settings).replaceAll("#.*", ""));
            return settings.stream();
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read SBD_DEVICE from " + file + ": " + e, e);
        }
    }

    static Message message(Request request) {
        if (Booleans.isTrue(request.parameter("crashdump"))) {
            return Message.CRASH_DUMP;
        }
        return Boolean.parseBoolean(request.parameter(MailboxDriver.REBOOT)) ? Message.RESET : Message.POWER_OFF;
    }

    /** The fence agents' own {@code delay}, before the message is written. */
    static Duration delay(Request request) {
        String text = request.parameter("delay").strip();
        return text.matches("\\d{1,5}s?") ? Duration.ofSeconds(Long.parseLong(text.replace("s", ""))) : Duration.ZERO;
    }
}
