package org.systole.pvfs2.command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.pvfs2.command.file.Pvfs2Server;
import org.systole.pvfs2.support.Pvfs2Configuration;
import org.systole.pvfs2.support.Pvfs2Setting;
import org.systole.support.CommandLines;

/** Derives the resources of PVFS2 servers from the file system's configuration. */
final class Pvfs2Layout {
    /** By then the cluster has killed the server: the disk's monitor takes up to 80 s, and the server's stop 30 s. */
    private static final int QUEUE_SECONDS = 120;

    private final String file;
    private final Pvfs2Configuration settings;
    private final ServerPlacement placement;
    private final Function<String, Optional<String>> resolver;
    private final Map<Path, String> mountPoints = new TreeMap<>();
    private final Map<String, String> addresses = new TreeMap<>();

    /** The resolver returns the address of a host. */
    Pvfs2Layout(
            String file,
            Pvfs2Configuration settings,
            ServerPlacement placement,
            Function<String, Optional<String>> resolver) {
        this.file = file;
        this.settings = settings;
        this.placement = placement;
        this.resolver = resolver;
        placement.nodes().forEach(node -> resolver.apply(node).ifPresent(address -> addresses.put(address, node)));
    }

    List<String> aliases() {
        return settings.aliases().stream().map(alias -> alias.fields().get(1)).toList();
    }

    /**
     * A disk of a server.
     *
     * @param hasExplicitDirectory whether the operator has given the mount point
     */
    record Disk(boolean isForMetadata, String device, Path directory, boolean hasExplicitDirectory) {
        String mountParameter() {
            return isForMetadata ? "metadata_mount" : "storage_mount";
        }
    }

    /** A disk is given as {@code DEVICE[,MOUNT-POINT]}. */
    List<Disk> disks(String alias, String disk, Optional<String> metadataDisk) throws Refusal {
        Pvfs2Setting line = settings.aliases().get(aliases().indexOf(alias));
        Path data = storage(line, "DataStorageSpace");
        Path metadata = storage(line, "MetadataStorageSpace");
        List<Disk> disks = new ArrayList<>();
        disks.add(disk(false, disk, mountPoint(line, disk, data, metadataDisk.isPresent() ? data : metadata)));
        if (metadataDisk.isPresent()) {
            disks.add(disk(true, metadataDisk.get(), mountPoint(line, metadataDisk.get(), metadata, metadata)));
        }
        return disks;
    }

    private static Disk disk(boolean isForMetadata, String operand, Path directory) {
        return new Disk(
                isForMetadata, device(operand), directory, !device(operand).equals(operand));
    }

    static String device(String disk) {
        return disk.split(",(?=/)", 2)[0];
    }

    /** The batch lines for one server. */
    List<String> commands(String alias, String disk, Optional<String> metadataDisk, boolean createStorage)
            throws Refusal {
        int index = aliases().indexOf(alias);
        String group = groupName(alias);
        List<String> commands = new ArrayList<>();
        String address = address(settings.aliases().get(index));
        commands.add(member(group, "address", "ocf:heartbeat:IPaddr2", List.of("ip=" + address)));
        List<String> server = new ArrayList<>(List.of("fsconfig=" + file, "alias=" + alias));
        for (Disk one : disks(alias, disk, metadataDisk)) {
            commands.add(filesystem(group, one, createStorage));
            server.add(one.mountParameter() + "=" + one.directory());
        }
        server.addAll(List.of("meta", Pvfs2Server.INITIALIZE + "=" + createStorage));
        commands.add(member(group, "server", "ocf:external:PVFS2", server));
        commands.add("resource update " + group + " meta resource-stickiness=200 failure-timeout=120s");
        commands.add("constraint location " + group + " " + CommandLines.join(placement.arguments(index)));
        return commands;
    }

    /** The agent makes the writes to a new storage space synchronous. Existing files need the mount option. */
    private static String filesystem(String group, Disk disk, boolean createStorage) {
        List<String> arguments =
                new ArrayList<>(List.of("device=" + disk.device(), "directory=" + disk.directory(), "san_paths=auto"));
        if (!createStorage && !disk.isForMetadata()) {
            arguments.add("options=sync");
        }
        arguments.addAll(List.of("meta", "io-queue-seconds=" + QUEUE_SECONDS));
        return member(group, disk.isForMetadata() ? "metadata" : "disk", "ocf:heartbeat:Filesystem", arguments)
                + " op monitor interval=20s timeout=60s OCF_CHECK_LEVEL=20";
    }

    private static String member(String group, String name, String agent, List<String> arguments) {
        return "resource create " + group + "-" + name + " " + agent + " --group " + group + " "
                + CommandLines.join(arguments);
    }

    static String groupName(String alias) {
        return "pvfs2-" + alias.replaceAll("[^\\w.-]", "_");
    }

    private String address(Pvfs2Setting alias) throws Refusal {
        String host = Pvfs2Configuration.tcpEndpoint(alias)
                .orElseThrow(() -> error(alias, "has no address of the form tcp://HOST:PORT; add one"))
                .host();
        String address = resolver.apply(host)
                .orElseThrow(
                        () -> error(alias, "has the unknown host " + host + "; add it to /etc/hosts on all nodes"));
        String owner = addresses.putIfAbsent(address, alias.fields().get(1));
        if (owner != null) {
            throw error(
                    alias, "has the address of " + owner + "; give each server an address of its own that can move");
        }
        return address;
    }

    private Path mountPoint(Pvfs2Setting alias, String disk, Path data, Path metadata) throws Refusal {
        Optional<String> given = Stream.of(disk.split(",(?=/)", 2)).skip(1).findFirst();
        Path common = data;
        while (!metadata.startsWith(common)) {
            common = common.getParent();
        }
        Path point = given.map(name -> Path.of(name).normalize()).orElse(common);
        if (!common.startsWith(point) || point.toString().matches("/(usr(/local)?|var(/lib)?|opt|home|tmp|etc)?")) {
            throw error(
                    alias,
                    "cannot have its disk at " + point + "; put " + data + " and " + metadata
                            + " below one directory of their own, or add " + alias.value() + ":metadata=DEVICE");
        }
        for (Map.Entry<Path, String> other : mountPoints.entrySet()) {
            if (other.getKey().startsWith(point) || point.startsWith(other.getKey())) {
                throw error(
                        alias,
                        "shares " + point + " with " + other.getValue()
                                + "; give each disk its own directory: add ALIAS:metadata=DEVICE for separate"
                                + " metadata, or run pvfs2-genconfig --iospec HOST:PORT,... --metaspec"
                                + " HOST:PORT,... --storage /san/fs --metadata /san/fs");
            }
        }
        mountPoints.put(point, alias.fields().get(1));
        return point;
    }

    private Path storage(Pvfs2Setting alias, String name) throws Refusal {
        return settings.option(alias.value(), name, "StorageSpace")
                .filter(path -> path.matches("/\\P{Cntrl}*"))
                .map(path -> Path.of(path).normalize())
                .orElseThrow(() -> error(alias, "has no absolute " + name + "; add it in <ServerOptions>"));
    }

    private Refusal error(Pvfs2Setting alias, String message) {
        return new Refusal(
                ExitCode.CONFIGURATION,
                alias.location() + ": the server " + alias.fields().get(1) + " " + message + ".");
    }
}
