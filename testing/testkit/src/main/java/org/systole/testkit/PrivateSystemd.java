package org.systole.testkit;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * A real systemd for one test: a user manager that knows only the units of one directory, in a control group of its
 * own. Closing it, or the end of this JVM, kills the manager and every process it started. Needs root.
 */
public final class PrivateSystemd implements AutoCloseable {
    /** Runs a command in new mount and network namespaces with an empty {@code /run}. */
    public static final List<String> NEW_NAMESPACES =
            List.of("unshare", "-m", "-n", "sh", "-ec", "mount -t tmpfs run /run; exec \"$@\"", "sh");

    private static final long STOP_SECONDS = 60;
    private static final String SCRIPT = """
            export XDG_RUNTIME_DIR="$1" HOME="$1" SYSTEMD_UNIT_PATH="$2:$1/systemd/generator"
            export SYSTEMD_GENERATOR_PATH="$2/generators" SYSTEMD_ENVIRONMENT_GENERATOR_PATH=/nonexistent
            mkdir -p /run/systemd/system "$1"
            printf '[Unit]\\n' > "$2/basic.target"
            mount -t cgroup2 cgroup2 /sys/fs/cgroup
            group=/sys/fs/cgroup$(sed -n 's/^0:://p' /proc/self/cgroup)/$3
            mkdir "$group"
            finish() {
                echo 1 > "$group/cgroup.kill"
                while grep -q 'populated 1' "$group/cgroup.events"; do sleep 0.02; done
                find "$group" -depth -type d -exec rmdir {} +
            }
            trap finish EXIT
            (echo 0 > "$group/cgroup.procs"; exec sh -ec "$4") >&2 &
            tries=0
            until eval "$5" > /dev/null 2>&1; do
                tries=$((tries + 1))
                [ $tries -lt 1200 ] && kill -0 $! || exit 1
                sleep 0.05
            done
            echo ready
            read -r _ || true
            """;

    private static final String USER_MANAGER = "exec /lib/systemd/systemd --user --unit=basic.target --log-target=null";

    /** As in a container: process 1 of its own namespaces, which cannot change the kernel's settings or the clock. */
    private static final String SYSTEM_MANAGER = """
            units=${SYSTEMD_UNIT_PATH%%:*}
            for target in sysinit multi-user shutdown; do printf '[Unit]\\n' > "$units/$target.target"; done
            exec unshare --mount --pid --cgroup --kill-child --mount-proc sh -ec '
                mount --bind -o ro /proc/sys /proc/sys
                [ ! -e /proc/sysrq-trigger ] || mount --bind /dev/null /proc/sysrq-trigger
                umount /sys/fs/cgroup
                mount -o remount,bind,ro /sys
                mount -t cgroup2 cgroup2 /sys/fs/cgroup
                unset XDG_RUNTIME_DIR HOME
                container=other exec setpriv --bounding-set -sys_boot,-sys_time,-sys_module \\
                    /lib/systemd/systemd --system --unit=multi-user.target --log-target=null'
            """;

    /** A command prefix that enters the namespaces of a system manager, from those in which it was started. */
    public static final String ENTER_SYSTEM = "nsenter -m -p -t \"$(pgrep -xo systemd)\"";

    /** A power cut of the node kills the script above before it can remove its control group. */
    private static final String REMOVE_GROUP = """
            mount -t cgroup2 cgroup2 /sys/fs/cgroup
            group=/sys/fs/cgroup$(sed -n 's/^0:://p' /proc/self/cgroup)/$1
            [ ! -d "$group" ] || find "$group" -depth -type d -exec rmdir {} +
            """;

    private final Process holder;
    private final String group;

    private PrivateSystemd(Process holder, String group) {
        this.holder = holder;
        this.group = group;
    }

    /** Whether systemd is installed on this machine. */
    public static boolean isInstalled() {
        return Files.isExecutable(Path.of("/lib/systemd/systemd"));
    }

    /**
     * Starts the manager and waits until it answers.
     *
     * @param enter a command prefix that enters a mount namespace with a private {@code /run} and {@code /sys}, such as
     *     {@link #NEW_NAMESPACES}
     * @param runtime its {@code XDG_RUNTIME_DIR}; with {@code /run}, a plain {@code systemctl} there reaches it
     * @param units the existing directory of its unit files and drop-ins, and of an optional {@code generators}
     */
    public static PrivateSystemd start(List<String> enter, String runtime, String units) throws IOException {
        return start(enter, runtime, units, USER_MANAGER, "systemctl --user is-system-running");
    }

    /**
     * Starts a system manager instead, for units with their own user or a sandbox. See {@link #ENTER_SYSTEM}.
     *
     * @param enter a command prefix that enters a machine of a test bed, which has its own processes and {@code /etc}
     */
    public static PrivateSystemd startSystem(List<String> enter, String units) throws IOException {
        return start(enter, "/run", units, SYSTEM_MANAGER, ENTER_SYSTEM + " systemctl is-system-running");
    }

    private static PrivateSystemd start(List<String> enter, String runtime, String units, String manager, String ready)
            throws IOException {
        List<String> command = new ArrayList<>(enter);
        String group = "systole-test-" + UUID.randomUUID();
        command.addAll(List.of("sh", "-ec", SCRIPT, "sh", runtime, units, group, manager, ready));
        Process holder = new ProcessBuilder(command).redirectErrorStream(true).start();
        BufferedReader output = holder.inputReader(StandardCharsets.UTF_8);
        StringBuilder printed = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.equals("ready")) {
                return new PrivateSystemd(holder, group);
            }
            printed.append('\n').append(line);
        }
        throw new IOException("systemd did not start:" + printed);
    }

    /** The mounts that the manager and its units see, in the format of {@code /proc/PID/mountinfo}. */
    public String mounts() throws IOException {
        return Files.readString(Path.of("/proc", String.valueOf(holder.pid()), "mountinfo"));
    }

    @Override
    public void close() throws IOException {
        holder.getOutputStream().close();
        try {
            if (!holder.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("systemd did not exit within " + STOP_SECONDS + " s");
            }
            new ProcessBuilder("unshare", "-m", "sh", "-ec", REMOVE_GROUP, "sh", group)
                    .start()
                    .waitFor(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
