package org.systole.core.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SbdWatchTest {
    private static final String WATCHER = "sbd: watcher: /dev/disk/by-id/scsi-3600 - slot: 0 - uuid: 7b862dba-e7f7\0\0";

    @TempDir
    private Path processes;

    private void process(int id, String title, String open) throws IOException {
        Path process = Files.createDirectory(processes.resolve("" + id));
        Files.writeString(process.resolve("cmdline"), title);
        Files.createSymbolicLink(Files.createDirectory(process.resolve("fd")).resolve("3"), Path.of(open));
    }

    @Test
    void namesTheDisksThatAreWatchedWithAnOpenWatchdog() throws IOException {
        process(1, "/sbin/init\0splash\0", "/dev/null");
        process(70, "sbd: inquisitor\0", "/dev/watchdog");
        process(71, WATCHER, "/dev/null");
        process(72, "sbd: watcher: Pacemaker\0", "/dev/null");
        Files.createDirectory(processes.resolve("73")); // one that has just ended
        assertThat(new SbdWatch(processes).disks()).containsExactly("7b862dba-e7f7");
        assertThat(new SbdWatch(processes).paths()).containsExactly("/dev/disk/by-id/scsi-3600");
    }

    @Test
    void withoutAnOpenWatchdogNoneCounts() throws IOException {
        process(70, "sbd: inquisitor\0", "/dev/null");
        process(71, WATCHER, "/dev/null");
        process(72, "systole\0", "/dev/watchdog");
        assertThat(new SbdWatch(processes).disks()).isEmpty();
    }

    @Test
    void whoOnlySpeaksOfItIsNoWatcher() throws IOException {
        process(70, "sbd: inquisitor\0", "/dev/watchdog1");
        process(71, "grep\0" + WATCHER, "/dev/null");
        assertThat(new SbdWatch(processes).disks()).isEmpty();
        assertThat(new SbdWatch(processes.resolve("none")).disks()).isEmpty();
    }
}
