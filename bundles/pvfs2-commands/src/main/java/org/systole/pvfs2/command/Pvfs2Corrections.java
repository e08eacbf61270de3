package org.systole.pvfs2.command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.command.ExitCode;
import org.systole.core.command.file.ResourceStarts;
import org.systole.core.command.session.Refusal;
import org.systole.pvfs2.command.Pvfs2Layout.Disk;
import org.systole.pvfs2.command.file.Pvfs2Server;
import org.systole.support.CommandLines;

/**
 * What a repeated {@code systole pvfs2 setup} changes in a server that it has already configured.
 *
 * @param correctable whether the server has never run. Any other keeps its disks, and never initializes one
 */
record Pvfs2Corrections(Configuration configuration, Pvfs2Server server, boolean correctable) {
    /** The batch lines. */
    List<String> commands(List<Disk> disks, boolean createStorage) throws Refusal {
        List<String> commands = new ArrayList<>();
        for (Disk disk : disks) {
            Optional<Primitive> configured = resourceOf(disk);
            if (configured.isPresent()) {
                commands.addAll(correct(configured.get(), disk));
            } else if (server.awaitsFirstStart() || disk.isForMetadata()) {
                throw new Refusal(
                        ExitCode.CONFIGURATION,
                        "The server " + server.alias() + " has no Filesystem resource for " + disk.device()
                                + ", so nothing was changed. Omit that disk, or delete the server's group first.");
            }
        }
        if (correctable && createStorage && !server.mayInitializeByAttribute()) {
            commands.add("resource meta " + server.id() + " " + Pvfs2Server.INITIALIZE + "=true");
        }
        return List.copyOf(commands);
    }

    private Optional<Primitive> resourceOf(Disk disk) {
        List<Primitive> filesystems = ResourceStarts.group(configuration, server.id()).stream()
                .filter(member -> member.type().startsWith("Filesystem"))
                .toList();
        String mountPoint = server.parameter(disk.mountParameter());
        return filesystems.stream()
                .filter(member -> mountPoint.isEmpty()
                        ? !disk.isForMetadata() && filesystems.size() == 1
                        : directory(member).equals(Path.of(mountPoint).normalize()))
                .findFirst();
    }

    private static Path directory(Primitive filesystem) {
        return Path.of(filesystem.parameters().getOrDefault("directory", "")).normalize();
    }

    private List<String> correct(Primitive filesystem, Disk disk) throws Refusal {
        String device = filesystem.parameters().getOrDefault("device", "");
        boolean moves = disk.hasExplicitDirectory() && !directory(filesystem).equals(disk.directory());
        if (canonical(device).equals(canonical(disk.device())) && !moves) {
            return List.of();
        }
        if (!correctable) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "The server " + server.alias() + " already uses " + device + " at " + directory(filesystem)
                            + ", so nothing was changed. Omit its disk, or change it with: systole resource update "
                            + filesystem.id() + " " + CommandLines.join(List.of("device=" + disk.device())));
        }
        List<String> commands = new ArrayList<>();
        Path directory = moves ? disk.directory() : directory(filesystem);
        commands.add("resource update " + filesystem.id() + " "
                + CommandLines.join(List.of("device=" + disk.device(), "directory=" + directory)));
        if (moves) {
            commands.add("resource update " + server.id() + " "
                    + CommandLines.join(List.of(disk.mountParameter() + "=" + directory)));
        }
        return List.copyOf(commands);
    }

    private static String canonical(String device) {
        return device.replaceFirst("^(/dev/disk/by-label/|-L *)", "LABEL=")
                .replaceFirst("^(/dev/disk/by-uuid/|-U *)", "UUID=");
    }
}
