package org.systole.itests.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testkit.PrivateSystemd;

/** Gives each boot of a machine a real systemd, with the unit {@code daemon@}. */
final class SystemdUnits {
    private static final String UNITS = "/var/tmp/units";

    private SystemdUnits() {}

    static void afterBoot(Bed bed, String node, long pid1) throws IOException {
        Path units = Files.createDirectories(bed.inside(node, UNITS));
        Files.writeString(
                units.resolve("daemon@.service"), "[Service]\nExecStart=/usr/bin/env tail -F /run/daemon@%i\n");
        Files.writeString(
                bed.inside(node, "/var/lib/systole/agent-ocf.conf"),
                "systemd_units = " + UNITS + "\nsystemd_runtime = " + UNITS + "\n");
        // nsenter would stop itself when the machine is paused, and never continue. So timeout forks in its place.
        String enter = "nsenter -t " + pid1 + " -m -u -i -n -p --no-fork -- timeout --foreground 0";
        try {
            bed.adopt(PrivateSystemd.start(List.of(enter.split(" ")), "/run", UNITS));
        } catch (IOException e) {
            // A fencing during the boot explains this.
            throw new BedException("systemd on " + node + ": " + e.getMessage(), e);
        }
    }
}
