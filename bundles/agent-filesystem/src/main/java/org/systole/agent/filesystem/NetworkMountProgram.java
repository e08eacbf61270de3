package org.systole.agent.filesystem;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.process.Command;

/** The program to which {@code mount} delegates a network file system. It comes in a package of its own. */
final class NetworkMountProgram {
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

    /**
     * Moves a CIFS password from the options to the environment, because every user can read arguments. Without
     * {@code mount.cifs}, only the option reaches the kernel.
     */
    static Command movePassword(Call call, Command mount, List<String> options) throws InterruptedException {
        String type = call.settings().fsType();
        List<String> passwords = options.stream()
                .filter(option -> option.matches("pass(word)?=.+"))
                .toList();
        if (!type.matches("cifs|smb3")
                || passwords.size() != 1
                || call.run(Command.of("mount." + type, "-V"), call.deadline().left())
                        .notInstalled()) {
            return mount;
        }
        options.removeAll(passwords);
        return mount.environment(Map.of("PASSWD", passwords.get(0).split("=", 2)[1]));
    }

    /** The kernel can mount NFS by itself if it is given the address, and CIFS unless a file has the credentials. */
    private static Optional<String> neededBy(Settings settings) {
        boolean looksLikeNfs = settings.fsType().isEmpty() && settings.device().matches("[^/=]+:/.*");
        String type = looksLikeNfs ? "nfs" : settings.fsType();
        boolean needed = switch (type) {
            case "nfs", "nfs4" -> !hasOption(settings, "addr=.*");
            case "cifs", "smb3" -> hasOption(settings, "cred(entials)?=.*");
            case "glusterfs" -> true;
            default -> false;
        };
        return needed && !settings.isBind() ? Optional.of("mount." + type) : Optional.empty();
    }

    private static boolean hasOption(Settings settings, String pattern) {
        return settings.options().stream().anyMatch(option -> option.matches(pattern));
    }
}
