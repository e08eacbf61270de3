package org.systole.itests.damage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import org.systole.testbed.Bed;

/** A block device that fails or hangs. It is a file on another disk, the array, which is shut down or frozen. */
final class BrokenDisk implements Closeable {
    /** Everything goes away when standard input ends, also if the test has died. */
    private static final String ARRAY = """
            cd "$0"
            truncate -s 16M array
            mkfs.ext4 -qF array
            mkdir point
            mount -o loop array point
            head -c 1M /dev/zero > point/image
            device=$(losetup -f --show point/image)
            exec 3< "$device"
            losetup -d "$device"
            """;

    private static final String HOLD = """
            echo "${device#/dev/loop}"
            read -r || true
            """;

    /** A loop device serves its requests in turn, so reads wait behind this write. */
    private static final String FREEZE = """
            trap 'fsfreeze -u point; wait' EXIT
            fsfreeze -f point
            dd if=/dev/zero of="$device" bs=4096 count=1 oflag=direct status=none &
            """;

    private final Process holder;
    private final String minor;

    private BrokenDisk(Bed bed, String fault) throws IOException {
        String directory = Files.createTempDirectory(bed.directory(), "array").toString();
        holder = new ProcessBuilder("unshare", "-m", "bash", "-ec", ARRAY + fault + HOLD, directory)
                .redirectErrorStream(true)
                .start();
        minor = holder.inputReader().readLine();
        assertThat(minor).as("the number of a loop device").matches("\\d+");
    }

    static BrokenDisk failing(Bed bed) throws IOException {
        return new BrokenDisk(bed, "xfs_io -x -c shutdown point\n");
    }

    static BrokenDisk hanging(Bed bed) throws IOException {
        return new BrokenDisk(bed, FREEZE);
    }

    /** The minor number. The major number is 7. */
    String minor() {
        return minor;
    }

    @Override
    public void close() throws IOException {
        holder.getOutputStream().close();
        assertThat(holder.onExit().join().exitValue()).isZero();
    }
}
