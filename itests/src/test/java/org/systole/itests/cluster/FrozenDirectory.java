package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.systole.testbed.Bed;

/** Makes the kernel block every write to one directory of a node, as a hanging disk does. */
public final class FrozenDirectory implements AutoCloseable {
    /**
     * A node has no free loop devices, so the host attaches one, which goes away with the mount. That of the last boot
     * must be gone first.
     */
    private static final String MOUNT = """
            set -e
            if [ ! -e "$2" ]; then
                truncate -s 256M "$2"
                mkfs.ext4 -qF "$2"
            fi
            timeout 60 sh -c 'while losetup -j "$0" | grep -q .; do sleep 0.1; done' "$2"
            loop=$(losetup -f --show "$2")
            trap 'losetup -d "$loop"' EXIT
            nsenter -t "$1" -m -p -r sh -ec '
                mknod /dev/freezable b 7 "$1"
                mkdir -p "$0"
                mount /dev/freezable "$0"
                rm -df "$0/lost+found"' "$0" "$((0x$(stat -c %T "$loop")))"
            """;

    /** Holds the directory open, so it can thaw it after the node has lost power, or the test has died. */
    private static final String FREEZE = """
            set -e
            test "$(stat -c %d "$0")" != "$(stat -c %d "$0/..")"
            exec 3<"$0"
            fsfreeze -f /proc/self/fd/3
            echo frozen
            read -r || true
            fsfreeze -u /proc/self/fd/3
            """;

    private final Process holder;

    private FrozenDirectory(Process holder) {
        this.holder = holder;
    }

    /** Gives the directory a file system of its own, which must be mounted this way again after each boot. */
    public static void prepare(Bed bed, String node, String directory) throws IOException {
        bed.boot(node);
        prepare(bed, node, bed.pid1(node).orElseThrow(), directory);
    }

    /** The same in the boot that has this process 1. Fails if that boot has ended. */
    public static void prepare(Bed bed, String node, long pid1, String directory) throws IOException {
        String image = bed.inside(node, "/var/tmp/freezable").toString();
        Process mount = new ProcessBuilder("bash", "-c", MOUNT, directory, String.valueOf(pid1), image)
                .redirectErrorStream(true)
                .start();
        List<String> output = mount.inputReader().lines().toList();
        assertThat(mount.onExit().join().exitValue()).as("%s", output).isZero();
    }

    public static FrozenDirectory freeze(Bed bed, String node, String directory) throws IOException {
        String path = "/proc/" + bed.pid1(node).orElseThrow() + "/root" + directory;
        Process holder = new ProcessBuilder("bash", "-c", FREEZE, path)
                .redirectErrorStream(true)
                .start();
        assertThat(holder.inputReader().readLine()).isEqualTo("frozen");
        return new FrozenDirectory(holder);
    }

    @Override
    public void close() throws IOException {
        holder.getOutputStream().close();
        assertThat(holder.onExit().join().exitValue()).isZero();
    }
}
