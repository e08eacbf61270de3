package org.systole.agent.filesystem;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.process.Command;

/** The program to which {@code mount} delegates a network file system. It comes in a package of its own. */
final class NetworkMountProgram {
    private static final String PASSWORD = "pass(word)?=.+";

    private NetworkMountProgram() {}

    /** The reason why this node cannot mount the resource, if it lacks that program. */
    static Optional<String> missing(Call call) {
        Optional<String> helper = neededBy(call.settings());
        if (helper.isEmpty() || call.machine().programs().test(helper.get())) {
            return Optional.empty();
        }
        return Optional.of("device=" + call.settings().device() + " of "
                + call.settings().resource() + " needs " + helper.get()
                + ", which is missing on this node; install the client package of that file system");
    }

    /** Whether the options have a CIFS password. Only the program can keep it out of the arguments. */
    static boolean takesPassword(Settings settings) {
        return type(settings).matches("cifs|smb3") && hasOption(settings, PASSWORD);
    }

    /** Moves a CIFS password from the options to the environment, because every user can read arguments. */
    static Command movePassword(Call call, Command mount, List<String> options) {
        if (!takesPassword(call.settings())) {
            return mount;
        }
        List<String> passwords =
                options.stream().filter(option -> option.matches(PASSWORD)).toList();
        options.removeAll(passwords);
        return mount.environment(Map.of("PASSWD", passwords.getLast().split("=", 2)[1]));
    }

    /** Without a type, {@code mount} recognizes NFS and CIFS by the device. */
    private static String type(Settings settings) {
        if (!settings.fsType().isEmpty()) {
            return settings.fsType();
        }
        return settings.device().matches("[^/=]+:/.*")
                ? "nfs"
                : settings.device().startsWith("//") ? "cifs" : "";
    }

    /** The kernel can mount NFS by itself if it is given the address, and CIFS without credentials. */
    private static Optional<String> neededBy(Settings settings) {
        String type = type(settings);
        boolean needed = switch (type) {
            case "nfs", "nfs4" -> !hasOption(settings, "addr=.*");
            case "cifs", "smb3" -> hasOption(settings, "cred(entials)?=.*") || takesPassword(settings);
            case "glusterfs" -> true;
            default -> false;
        };
        return needed && !settings.isBind() ? Optional.of("mount." + type) : Optional.empty();
    }

    private static boolean hasOption(Settings settings, String pattern) {
        return settings.options().stream().anyMatch(option -> option.matches(pattern));
    }
}
