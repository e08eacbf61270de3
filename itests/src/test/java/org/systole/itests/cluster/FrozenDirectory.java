package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/** Makes the kernel block every write to one directory of a node, as a hanging disk does. */
final class FrozenDirectory implements AutoCloseable {
    private static final String MOUNT =
            """
            set -e
            truncate -s 64M /var/tmp/freezable
            mkfs.ext4 -qF /var/tmp/freezable
            mkdir -p "$0"
            mount -o loop /var/tmp/freezable "$0"
            rmdir "$0/lost+found"
            """;

    /** Holds the directory open, so it can thaw it after the node has lost power, or the test has died. */
    private static final String FREEZE =
            """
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

    /** Gives the directory a file system of its own, until the node reboots. */
    static void prepare(Bed bed, String node, String directory) {
        bed.boot(node);
        Programs.Ended ended = bed.exec(node, "bash", "-c", MOUNT, directory);
        assertThat(ended.exit()).as(ended.text()).isZero();
    }

    static FrozenDirectory freeze(Bed bed, String node, String directory) throws IOException {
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
