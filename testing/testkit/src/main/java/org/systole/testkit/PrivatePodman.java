package org.systole.testkit;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;

/**
 * A real podman for one test, with its own storage and control group and without a network. Its processes are in this
 * JVM's process table. Closing it, or the end of this JVM, kills them all. Needs root.
 */
public final class PrivatePodman implements AutoCloseable {
    /** An image with only {@code /bin/busybox}: it has no {@code /bin/sh} and no {@code /bin/true}. */
    public static final String BARE_IMAGE = "localhost/bare:1";

    /** The same with {@code /bin/true}, which the script agent needs. */
    public static final String FULL_IMAGE = "localhost/full:1";

    /** Configures podman in a private {@code /etc}. Test machines may lack the privileges for control groups. */
    public static final String CONFIGURE = """
            mkdir -p /etc/containers
            cat > /etc/containers/containers.conf <<END
            [containers]
            cgroups = "disabled"
            netns = "host"
            log_driver = "k8s-file"
            default_ulimits = ["nofile=1024:1024", "nproc=4096:4096"]
            [network]
            network_config_dir = "/run/networks"
            [engine]
            cgroup_manager = "cgroupfs"
            events_logger = "none"
            runtime = "crun"
            END
            cat > /etc/containers/storage.conf <<END
            [storage]
            driver = "vfs"
            runroot = "/run/containers/storage"
            graphroot = "/var/lib/containers/storage"
            END
            echo '{"default": [{"type": "insecureAcceptAnything"}]}' > /etc/containers/policy.json
            """;

    /** Creates both images from the static program in the variable {@code busybox}. Each runs a web server. */
    public static final String IMPORT_IMAGES = """
            mkdir -p /run/image/bin
            cp "$busybox" /run/image/bin/busybox
            echo hello > /run/image/index.html
            server='CMD ["/bin/busybox", "httpd", "-f", "-p", "8080"]'
            tar -C /run/image -c . | podman import -q -c "$server" -c 'STOPSIGNAL 9' - localhost/bare:1
            ln -s busybox /run/image/bin/true
            tar -C /run/image -c . | podman import -q -c "$server" -c 'STOPSIGNAL 9' - localhost/full:1
            """;

    private static final long STOP_SECONDS = 60;

    private static final String SUPERVISE = """
            # One at a time: the agent would see another test's containers in the process table.
            exec 9> /run/systole-test-podman.lock
            flock 9
            mount -t cgroup2 cgroup2 /sys/fs/cgroup
            group=/sys/fs/cgroup$(sed -n 's/^0:://p' /proc/self/cgroup)/$2
            mkdir "$group"
            finish() {
                echo 1 > "$group/cgroup.kill"
                while grep -q 'populated 1' "$group/cgroup.events"; do sleep 0.02; done
                find "$group" -depth -type d -exec rmdir {} +
            }
            trap finish EXIT
            (echo 0 > "$group/cgroup.procs"; exec unshare -m -n -C sh -ec "$3" sh "$1")
            """;

    private static final String ENTER = """
            exec 3< /bin/busybox
            if [ "$1" != / ]; then
                mount --bind "$1" "$1"
                cd "$1"
                for directory in proc sys dev; do mount --rbind /$directory $directory; done
                pivot_root . mnt
                umount -l /mnt
            fi
            for directory in /run /dev/shm /var/lib /var/tmp /etc/containers; do mount -t tmpfs private $directory; done
            umount /sys/fs/cgroup
            mount -t cgroup2 cgroup2 /sys/fs/cgroup
            mkdir /sys/fs/cgroup/calls
            echo 0 > /sys/fs/cgroup/calls/cgroup.procs
            busybox=/run/busybox
            install -m 755 /dev/fd/3 $busybox
            """;

    private final Process holder;
    private final CommandRunner commands;

    private PrivatePodman(Process holder, String pid) {
        this.holder = holder;
        String enter = "echo 0 > /proc/$0/root/sys/fs/cgroup/calls/cgroup.procs; exec nsenter -t $0 -m -n -C \"$@\"";
        this.commands = CommandRunner.behind("sh", "-ec", enter, pid);
    }

    /** Sets up the podman that is installed in this root directory, with both images. */
    public static PrivatePodman start(Path root) throws IOException {
        String inside = ENTER + CONFIGURE + IMPORT_IMAGES + "echo ready $$; read -r _ || true";
        String group = "systole-test-" + UUID.randomUUID();
        Process holder = new ProcessBuilder(
                        "unshare", "-m", "sh", "-ec", SUPERVISE, "sh", root.toString(), group, inside)
                .redirectErrorStream(true)
                .start();
        BufferedReader output = holder.inputReader(StandardCharsets.UTF_8);
        StringBuilder printed = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith("ready ")) {
                return new PrivatePodman(holder, line.substring("ready ".length()));
            }
            printed.append('\n').append(line);
        }
        throw new IOException("podman could not be set up:" + printed);
    }

    /** Runs commands where this podman is. */
    public CommandRunner commands() {
        return commands;
    }

    /** Runs a script that must succeed, and returns its output. */
    public String require(String script) throws InterruptedException {
        Command.Completed completed = commands.run(Command.of("sh", "-ec", script), Duration.ofSeconds(STOP_SECONDS));
        if (!completed.ok()) {
            throw new AssertionError(script + ": " + completed.summary());
        }
        return completed.out().strip();
    }

    @Override
    public void close() throws IOException {
        holder.getOutputStream().close();
        try {
            if (!holder.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("podman's processes did not exit within " + STOP_SECONDS + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
