package org.systole.agent.filesystem;

import java.util.Set;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.process.Command;
import org.systole.support.FileSystemTypes;

/** Identifies a disk by the UUID of its file system, which is the same under every device name and on every node. */
final class DiskIdentity {
    /** The exit codes of blkid for a disk with no known signature, and with several. mount decides about these. */
    private static final Set<Integer> UNIDENTIFIED = Set.of(2, 8);

    private DiskIdentity() {}

    /** The empty string if several nodes may mount the source, or if it has no UUID. */
    static Checked<String> of(Call call) throws InterruptedException {
        Settings settings = call.settings();
        if (settings.forcesClones() || settings.options().contains("nouuid")) {
            return Checked.of("");
        }
        Checked<Source> source = call.finder().find(settings, call.mounts());
        if (source.isRefused()) {
            return source.asRefusal();
        }
        if (!source.value().isExclusive()) {
            return Checked.of("");
        }
        Command.Completed probe = call.run(
                Command.of(
                        "blkid",
                        "-p",
                        "-s",
                        "UUID",
                        "-s",
                        "TYPE",
                        "-o",
                        "export",
                        source.value().path()),
                call.deadline().left());
        if (!probe.ok() && !UNIDENTIFIED.contains(probe.exit())) {
            return Checked.refused(
                    Status.GENERIC_ERROR,
                    "cannot read the UUID of " + settings.device() + ": " + probe.summary()
                            + "; check the disk and its paths");
        }
        String uuid = tag(probe, "UUID=");
        boolean shareable = FileSystemTypes.isShareable(tag(probe, "TYPE="), settings.options());
        return Checked.of(shareable || uuid.isEmpty() ? "" : "the file system with UUID " + uuid);
    }

    private static String tag(Command.Completed probe, String prefix) {
        return probe.out()
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .findFirst()
                .orElse("");
    }
}
