package org.systole.core.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.systole.core.executor.ActivityFiles;
import org.systole.core.joining.Join.Stop;
import org.systole.core.membership.IncarnationSource;
import org.systole.core.replication.storage.Newcomer;
import org.systole.core.settings.NodeDirectory;
import org.systole.core.settings.SettingsFiles;
import org.systole.support.BootId;
import org.systole.support.SimulatedMachine;

/** The directory of a machine that becomes a node. */
final class NewNode {
    private final Path base;
    private final boolean again;

    /** @param again whether it may have been a node's */
    NewNode(Path base, boolean again) {
        this.base = base;
        this.again = again;
    }

    void refuseIfNode() throws Stop {
        if (!again && Files.exists(base.resolve("ha.cf"))) {
            throw new Stop(
                    JoinWords.CANNOT_WRITE,
                    base.resolve("ha.cf")
                            + " already exists: this machine is or was a node. To join another cluster, or the same cluster"
                            + " again, add --again");
        }
        refuseIfActive();
    }

    /** A node that joins counts as idle until it has started. */
    private void refuseIfActive() throws Stop {
        try {
            ActivityFiles files = new ActivityFiles(base, BootId.read(SimulatedMachine.proc()));
            List<String> active = files.read().stream()
                    .map(record -> record.id().value())
                    .sorted()
                    .toList();
            if (!active.isEmpty()) {
                throw new Stop(
                        JoinWords.CANNOT_WRITE,
                        "this machine may still be running " + String.join(", ", active)
                                + ", which the cluster could then start a second time. Reboot it, or stop them and remove "
                                + files.directory() + ". A worker can instead keep them: run 'systole worker add' on a"
                                + " voter, and use the output of 'systole worker key' as authkeys");
            }
        } catch (IOException | UncheckedIOException e) {
            throw new Stop(JoinWords.CANNOT_READ, e.getMessage());
        }
    }

    /**
     * Writes what a node needs. A log of an earlier life is set aside, as it may be another cluster's; a mark keeps the
     * empty one from founding a cluster.
     */
    void write(List<String> haCf, List<String> authKeys) throws Stop {
        try {
            Path log = base.resolve("var").resolve("raft");
            if (Files.exists(log)) {
                Path aside = log.resolveSibling("raft.before-" + System.currentTimeMillis());
                Files.move(log, aside, StandardCopyOption.ATOMIC_MOVE);
            }
            new IncarnationSource(base.resolve("var")).disown();
            Path before = base.resolve("ha.cf");
            if (Files.exists(before)) {
                Files.copy(before, base.resolve("ha.cf.before"), StandardCopyOption.REPLACE_EXISTING);
            }
            new NodeDirectory(base).write(text(haCf), text(authKeys), Newcomer.mark(base));
        } catch (IOException e) {
            throw new Stop(JoinWords.CANNOT_WRITE, base + " cannot be prepared: " + e);
        }
    }

    /** For a unit that does not pass the node's name. */
    void writeName(String name) throws Stop {
        try {
            Files.writeString(base.resolve(SettingsFiles.NODE_NAME), name + "\n");
        } catch (IOException e) {
            throw new Stop(JoinWords.CANNOT_WRITE, base + " cannot be prepared: " + e);
        }
    }

    private static String text(List<String> lines) {
        return String.join("\n", lines) + "\n";
    }
}
