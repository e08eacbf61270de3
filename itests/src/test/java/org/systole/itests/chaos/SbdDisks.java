package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.systole.testbed.Bed;

/** Three disks that Debian's sbd has initialized. Each node has its own loop devices, and so its own page cache. */
final class SbdDisks implements AutoCloseable {
    static final Duration MESSAGE_WAIT = Duration.ofSeconds(20);
    static final String XML =
            """
            <primitive id="sbd" class="stonith" type="fence_sbd"><instance_attributes id="sbd-params">
            <nvpair id="sbd-devices" name="devices" value="/var/lib/sbd1,/var/lib/sbd2,/var/lib/sbd3"/>
            </instance_attributes></primitive>""";

    /** Runs in a private mount namespace and holds the devices open, so that everything ends with its input. */
    private static final String STORAGE =
            """
            set -e
            mkdir "$0"
            truncate -s 32M "$0.img"
            mkfs.ext4 -qF "$0.img"
            mount -o loop "$0.img" "$0"
            trap 'fsfreeze -u "$0" 2> /dev/null' EXIT
            for disk in 1 2 3; do
                truncate -s 1M "$0/$disk"
                for directory in "${@:2}"; do
                    loop=$(losetup -f --show "$0/$disk")
                    exec {held}< "$loop"
                    losetup -d "$loop"
                    cp -a "$loop" "$directory/sbd$disk"
                done
                sbd -R -d "$loop" -4 "$1" create > /dev/null
            done
            while echo ready && read -r option; do
                fsfreeze "$option" "$0"
            done
            """;

    private final Bed bed;
    private Process storage;

    SbdDisks(Bed bed) {
        this.bed = bed;
    }

    void create() throws IOException {
        List<String> command = new ArrayList<>(List.of("unshare", "-m", "bash", "-c", STORAGE));
        command.add(bed.inside("node1", "/var/tmp/san").toString());
        command.add(String.valueOf(MESSAGE_WAIT.toSeconds()));
        bed.nodes().forEach(node -> command.add(bed.inside(node, "/var/lib").toString()));
        storage = new ProcessBuilder(command).redirectErrorStream(true).start();
        assertThat(storage.inputReader().readLine()).isEqualTo("ready");
    }

    /** Makes the kernel block all writes to the disks, or complete them. */
    void stall(boolean stalled) throws IOException {
        storage.outputWriter().append(stalled ? "-f\n" : "-u\n").flush();
        assertThat(storage.inputReader().readLine()).isEqualTo("ready");
    }

    void disconnect(String node, int disk) throws IOException {
        Files.delete(bed.inside(node, "/var/lib/sbd" + disk));
    }

    @Override
    public void close() throws IOException {
        if (storage != null) {
            storage.getOutputStream().close();
            storage.onExit().join();
        }
    }
}
