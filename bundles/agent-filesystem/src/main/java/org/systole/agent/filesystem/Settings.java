package org.systole.agent.filesystem;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.support.Booleans;

/** The parameters of one resource. */
record Settings(Request request) {
    private static final List<String> FSCK = List.of("", "auto", "force", "no");
    private static final List<String> PATHS = List.of("", "off", "auto", "powerpath", "multipath", "sysfs");
    private static final List<String> DISKS = List.of(
            "", "auto", "ext2", "ext3", "ext4", "xfs", "btrfs", "jfs", "reiserfs", "vfat", "iso9660", "ocfs2", "gfs2");
    private static final List<String> DISKLESS = List.of("nfs", "nfs4", "tmpfs", "ramfs", "overlay", "fuse");
    private static final List<String> TAGS = List.of("LABEL=", "UUID=", "PARTLABEL=", "PARTUUID=", "ID=");

    /** @param paths what the SAN's paths are watched with unless the resource says something else */
    static List<Parameter> parameters(String paths) {
        return List.of(
                Parameter.required(
                        "device",
                        "what to mount: /dev/..., -L LABEL, -U UUID, LABEL=, UUID=, PARTLABEL=, PARTUUID=,"
                                + " HOST:/PATH, a directory (bind mount) or a file (loop mount)"),
                Parameter.required("directory", "absolute path of the mount point; it is created if it is missing"),
                Parameter.optional("fstype", "", "file system type, as for mount -t; by default the detected type"),
                Parameter.optional(
                        "options",
                        "",
                        "mount options, as for mount -o. The agent itself interprets bind, rbind, loop, subvol and"
                                + " subvolid"),
                Parameter.optional(
                        "run_fsck",
                        "auto",
                        "whether to run fsck before mounting: auto (only for types without a journal),"
                                + " force or no"),
                Parameter.optional(
                        "fast_stop",
                        "no",
                        "yes: processes that use the file system get one second instead of five to exit before they"
                                + " are killed"),
                Parameter.optional(
                        "force_unmount",
                        "true",
                        "false: do not kill processes to unmount, so the unmount may fail; safe and move mean true"),
                Parameter.optional(
                        "san_paths",
                        paths,
                        "how to monitor the paths to the disk: powerpath (EMC PowerPath), multipath"
                                + " (device-mapper), sysfs (runs no program), auto, or off"),
                Parameter.optional(
                        "force_clones",
                        "false",
                        "true: allow a local file system, or its UUID, on several nodes; only if each has its own disk"),
                Parameter.optional(
                        "check_read_only", "true", "false: the monitor accepts a file system that is read-only"),
                Parameter.optional(
                        "term_signals",
                        "TERM",
                        "signals that are sent first to processes that use the file system; names or numbers,"
                                + " separated by spaces"),
                Parameter.optional("kill_signals", "KILL", "signals for the processes that remain after term_signals"),
                Parameter.optional(
                        "signal_delay",
                        "",
                        "seconds between term_signals and kill_signals, at most a third of the stop timeout; by"
                                + " default set by fast_stop"),
                Parameter.optional("statusfile_prefix", "", "has no effect; see OCF_CHECK_LEVEL 20"));
    }

    /** What is wrong with the parameters as such, whatever the state of the machine. */
    Optional<Result> problem() {
        boolean begins = request.operation() == Operation.START || request.operation() == Operation.VALIDATE;
        return directoryProblem().or(this::deviceProblem).or(() -> begins ? otherProblem() : Optional.empty());
    }

    /** Whether it is clear where the file system belongs. */
    boolean hasDirectory() {
        return directoryProblem().isEmpty();
    }

    /** Whether it is clear what is mounted. */
    boolean hasDevice() {
        return !device().isEmpty() && deviceProblem().isEmpty();
    }

    private Optional<Result> directoryProblem() {
        if (!value("directory").startsWith("/")) {
            return wrong("directory", "is a relative path; specify the absolute path of the mount point");
        }
        return directory().equals("/")
                ? wrong("directory", "is the root directory; specify a mount point below it")
                : Optional.empty();
    }

    private Optional<Result> deviceProblem() {
        if (value("device").startsWith("-") && tag().isEmpty()) {
            return wrong("device", "is neither -L LABEL nor -U UUID nor a device");
        }
        boolean knownDisk =
                DISKS.contains(value("fstype")) && !List.of("", "auto").contains(value("fstype"));
        boolean name = knownDisk && !isBind() && value("device").matches("[^/:=-][^:=/]*");
        return name || isRelative(value("device")) && DISKS.contains(value("fstype"))
                ? wrong("device", "is a relative path; specify the absolute path of the device or file")
                : Optional.empty();
    }

    /** Neither to look for a file system nor to unmount it any of these is needed. */
    private Optional<Result> otherProblem() {
        return !value("fstype").matches("[A-Za-z0-9_.-]*") || value("fstype").startsWith("-")
                ? wrong("fstype", "is not a valid file system type")
                : choiceProblem();
    }

    /** Shares have a colon and tags an equals sign; names without a slash are no paths. */
    private static boolean isRelative(String device) {
        return device.matches("[^/:=-][^:=]*/.*");
    }

    private Optional<Result> choiceProblem() {
        if (!FSCK.contains(lower("run_fsck"))) {
            return wrong("run_fsck", "is invalid; use auto, force or no");
        }
        if (!PATHS.contains(lower("san_paths"))) {
            return wrong("san_paths", "is invalid; use off, auto, powerpath, multipath or sysfs");
        }
        for (String name : List.of("fast_stop", "force_unmount", "force_clones", "check_read_only")) {
            boolean safe = name.equals("force_unmount") && lower(name).matches("safe|move");
            if (Booleans.isInvalid(lower(name)) && !safe) {
                return wrong(name, "is neither true nor false");
            }
        }
        for (String name : List.of("term_signals", "kill_signals")) {
            if (!value(name).isEmpty() && Signals.parse(value(name)).isEmpty()) {
                return wrong(name, "is not a list of signals; specify names or numbers, such as HUP TERM");
            }
        }
        return value("signal_delay").isEmpty() || signalDelay().isPresent()
                ? Optional.empty()
                : wrong("signal_delay", "is not a number of seconds, such as 2 or 0.5");
    }

    /** The mount point, spelled as the kernel spells it, but with links as they are. */
    String directory() {
        return Path.of(value("directory")).normalize().toString();
    }

    String device() {
        return value("device");
    }

    /** The tag a file system is found by, such as {@code LABEL=data}; empty if it is named in another way. */
    Optional<String> tag() {
        String device = device();
        if (device.matches("-[LU]\\s*\\S.*")) {
            String name = device.substring(2).strip();
            return Optional.of((device.charAt(1) == 'L' ? "LABEL=" : "UUID=") + name);
        }
        return TAGS.stream().anyMatch(device::startsWith) ? Optional.of(device) : Optional.empty();
    }

    /** Empty where mount is to find out. */
    String fsType() {
        return List.of("auto", "none", "bind").contains(value("fstype")) ? "" : value("fstype");
    }

    List<String> options() {
        List<String> options = new ArrayList<>(List.of(value("options").split(",")));
        options.removeIf(String::isBlank);
        return options;
    }

    /** What mount was told beside device and directory, for a message. */
    String told() {
        return "fstype=" + value("fstype") + ", options=" + value("options");
    }

    boolean isBind() {
        return options().contains("bind")
                || options().contains("rbind")
                || value("fstype").equals("bind");
    }

    boolean isLoop() {
        return options().stream().anyMatch(option -> option.equals("loop") || option.startsWith("loop="));
    }

    boolean checksReadOnly() {
        return Booleans.parse(request.parameter("check_read_only"), true);
    }

    boolean mayKill() {
        return Booleans.parse(request.parameter("force_unmount"), true);
    }

    /** How long processes have between the request to leave and being killed. */
    Duration patience() {
        return signalDelay().orElse(Duration.ofSeconds(Booleans.isTrue(request.parameter("fast_stop")) ? 1 : 5));
    }

    private Optional<Duration> signalDelay() {
        return Optional.of(value("signal_delay"))
                .filter(text -> text.matches("[0-9]{1,6}([.][0-9]{1,9})?s?"))
                .map(text -> Duration.parse("PT" + text.replace("s", "") + "S"));
    }

    Signals termSignals() {
        return Signals.parse(value("term_signals")).orElse(new Signals(List.of("TERM")));
    }

    Signals killSignals() {
        return Signals.parse(value("kill_signals")).orElse(new Signals(List.of("KILL")));
    }

    boolean isCloned() {
        return request.meta().containsKey("clone_max");
    }

    boolean forcesClones() {
        return Booleans.isTrue(request.parameter("force_clones"));
    }

    /** False for the types that take any name as their device. */
    boolean mayBeOnDisk() {
        return !isBind() && !DISKLESS.contains(fsType().replaceFirst("[.].*", ""));
    }

    /** Whether the name alone shows that it is a block device. */
    boolean namesDisk() {
        return mayBeOnDisk() && (tag().isPresent() || device().startsWith("/dev/"));
    }

    /** The option that selects a btrfs subvolume, as the kernel shows it; empty if there is none. */
    String subvolume() {
        return options().stream()
                .filter(option -> option.startsWith("subvol=") || option.matches("subvolid=[1-9][0-9]*"))
                .reduce((first, second) -> second)
                .map(option -> option.replaceFirst("^subvol=/*(.*?)/*$", "subvol=/$1"))
                .orElse("");
    }

    String check() {
        return lower("run_fsck").isEmpty() ? "auto" : lower("run_fsck");
    }

    String paths() {
        return lower("san_paths").isEmpty() || !PATHS.contains(lower("san_paths")) ? "off" : lower("san_paths");
    }

    String resource() {
        return request.resource().value();
    }

    private String lower(String name) {
        return value(name).toLowerCase(Locale.ROOT);
    }

    private String value(String name) {
        return request.parameter(name).strip();
    }

    private Optional<Result> wrong(String name, String why) {
        return Optional.of(
                new Result(Status.INVALID_PARAMETER, name + "=" + value(name) + " of " + resource() + " " + why));
    }
}
