package org.systole.core.command.program;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.console.Order;
import org.systole.support.Pvfs2Setting;

/** Derives the resources of PVFS2 servers from the file system's configuration. */
final class Pvfs2Layout {
    private static final Pattern TCP = Pattern.compile("tcp://\\[?([^,\\]]+)]?:[0-9]{1,5}(,|$)");

    private final String file;
    private final List<Pvfs2Setting> settings;
    private final List<String> nodes;
    private final Function<String, Optional<String>> resolver;
    private final Map<Path, String> mountPoints = new TreeMap<>();
    private final Map<String, String> addresses = new TreeMap<>();

    /** The nodes are those that may run a server. The resolver returns the address of a host. */
    Pvfs2Layout(String file, List<String> lines, List<String> nodes, Function<String, Optional<String>> resolver) {
        this.file = file;
        this.settings = Pvfs2Setting.parse(lines);
        this.nodes = nodes;
        this.resolver = resolver;
        nodes.forEach(node -> resolver.apply(node).ifPresent(address -> addresses.put(address, node)));
    }

    List<String> aliases() {
        return aliasLines().stream().map(alias -> alias.fields().get(1)).toList();
    }

    /** The settings with which a failover fails or loses data. */
    List<String> unsafeSettings() {
        List<String> problems = new ArrayList<>();
        if (aliases().stream()
                .anyMatch(alias -> !option(alias, "TCPBindSpecific").orElse("").equalsIgnoreCase("yes"))) {
            problems.add(file + ": two servers could not share a node; set TCPBindSpecific yes in <Defaults>");
        }
        for (String name : List.of("TroveSyncMeta", "TroveSyncData")) {
            String advice = ": a failover could lose acknowledged writes; set " + name + " yes in <StorageHints>";
            if (named(name).count() < Math.max(1, named("RootHandle").count())) {
                problems.add(file + advice);
            }
            named(name)
                    .filter(setting -> !setting.value().equalsIgnoreCase("yes"))
                    .forEach(setting -> problems.add(file + ":" + setting.line() + advice));
        }
        return problems;
    }

    /** The batch lines for one server, whose disk is given as {@code DEVICE[,MOUNT-POINT]}. */
    List<String> commands(String alias, String disk, boolean createStorage) throws Refusal {
        int index = aliases().indexOf(alias);
        Pvfs2Setting line = aliasLines().get(index);
        String[] parts = disk.split(",(?=/)", 2);
        String address = address(line);
        Path directory = mountPoint(line, parts.length == 2 ? Optional.of(parts[1]) : Optional.empty());
        String group = groupName(alias);
        return Stream.of(
                        List.of(
                                "resource",
                                "create",
                                group + "-address",
                                "ocf:heartbeat:IPaddr2",
                                "ip=" + address,
                                "--group",
                                group),
                        List.of(
                                "resource",
                                "create",
                                group + "-disk",
                                "ocf:heartbeat:Filesystem",
                                "device=" + parts[0],
                                "directory=" + directory,
                                "--group",
                                group),
                        List.of(
                                "resource",
                                "create",
                                group + "-server",
                                "ocf:external:PVFS2",
                                "fsconfig=" + file,
                                "alias=" + alias,
                                "storage_mount=" + directory,
                                "create_storage=" + (createStorage ? "yes" : "no"),
                                "--group",
                                group),
                        List.of("resource", "update", group, "meta", "resource-stickiness=200"),
                        List.of("constraint", "location", group, "prefers", nodes.get(index % nodes.size()) + "=100"))
                .map(Order::line)
                .toList();
    }

    static String groupName(String alias) {
        return "pvfs2-" + alias.replaceAll("[^\\w.-]", "_");
    }

    private String address(Pvfs2Setting alias) throws Refusal {
        Matcher url = TCP.matcher(alias.fields().get(2));
        if (!url.find()) {
            throw error(alias, "has no address of the form tcp://HOST:PORT; add one");
        }
        String address = resolver.apply(url.group(1))
                .orElseThrow(() ->
                        error(alias, "has the unknown host " + url.group(1) + "; add it to /etc/hosts on all nodes"));
        String owner = addresses.putIfAbsent(address, alias.fields().get(1));
        if (owner != null) {
            throw error(
                    alias, "has the address of " + owner + "; give each server an address of its own that can move");
        }
        return address;
    }

    private Path mountPoint(Pvfs2Setting alias, Optional<String> given) throws Refusal {
        Path data = storage(alias, "DataStorageSpace");
        Path metadata = storage(alias, "MetadataStorageSpace");
        Path common = data;
        while (!metadata.startsWith(common)) {
            common = common.getParent();
        }
        Path point = given.map(name -> Path.of(name).normalize()).orElse(common);
        if (!common.startsWith(point) || point.toString().matches("/(usr(/local)?|var(/lib)?|opt|home|tmp|etc)?")) {
            throw error(
                    alias,
                    "cannot have its disk at " + point + "; put " + data + " and " + metadata
                            + " below one directory of their own");
        }
        for (Map.Entry<Path, String> other : mountPoints.entrySet()) {
            if (other.getKey().startsWith(point) || point.startsWith(other.getKey())) {
                throw error(
                        alias,
                        "shares " + point + " with " + other.getValue()
                                + "; give each server its own storage space in <ServerOptions>");
            }
        }
        mountPoints.put(point, alias.fields().get(1));
        return point;
    }

    private Path storage(Pvfs2Setting alias, String name) throws Refusal {
        return option(alias.fields().get(1), name)
                .or(() -> option(alias.fields().get(1), "StorageSpace"))
                .filter(path -> path.matches("/\\P{Cntrl}*"))
                .map(path -> Path.of(path).normalize())
                .orElseThrow(() -> error(alias, "has no absolute " + name + "; add it in <ServerOptions>"));
    }

    private Optional<String> option(String alias, String name) {
        return Stream.concat(
                        named(name).filter(setting -> setting.section().equals("defaults")),
                        named(name).filter(setting -> setting.server().equals(alias)))
                .reduce((earlier, later) -> later)
                .map(Pvfs2Setting::value);
    }

    private List<Pvfs2Setting> aliasLines() {
        return named("Alias").filter(alias -> alias.fields().size() > 2).toList();
    }

    private Stream<Pvfs2Setting> named(String name) {
        return settings.stream().filter(setting -> setting.name().equals(name));
    }

    private Refusal error(Pvfs2Setting alias, String message) {
        return new Refusal(
                ExitCode.CONFIGURATION,
                file + ":" + alias.line() + ": the server " + alias.fields().get(1) + " " + message + ".");
    }
}
