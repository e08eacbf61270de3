package org.systole.pvfs2.command.file;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.pvfs2.support.Pvfs2Configuration;
import org.systole.pvfs2.support.Pvfs2Setting;

/** Compares a PVFS2 configuration with the version that servers are running with. */
public record Pvfs2FileChange(Pvfs2File running, Pvfs2File next) {
    private static final int MAX_MESSAGES = 10;

    public List<String> addedAliases() {
        List<String> known = names(running);
        return names(next).stream().filter(alias -> !known.contains(alias)).toList();
    }

    private static List<String> names(Pvfs2File file) {
        return file.settings().aliases().stream().map(Pvfs2Setting::value).toList();
    }

    /** The changes after which a server would not start, or would not find its files. */
    public List<String> harmfulChanges() {
        List<String> harmful = new ArrayList<>();
        for (Pvfs2Setting alias : running.settings().aliases()) {
            server(alias).ifPresent(harmful::add);
        }
        List<Pvfs2Configuration> before = running.settings().fileSystems();
        List<Pvfs2Configuration> after = next.settings().fileSystems();
        for (Pvfs2Configuration fileSystem : before) {
            Optional<Pvfs2Configuration> same = after.stream()
                    .filter(other -> identity(other).equals(identity(fileSystem)))
                    .findFirst();
            if (same.isEmpty()) {
                harmful.add(next.path() + ": the servers store the file system with " + identity(fileSystem)
                        + ", which this version lacks; keep those three values");
            } else {
                harmful.addAll(lostRanges(fileSystem, same.get()));
            }
        }
        if (after.size() > before.size()) {
            harmful.add(after.get(after.size() - 1).lines().get(0).location()
                    + ": the servers have no storage for another file system, and would not start; give it a file,"
                    + " addresses and disks of its own, and run systole pvfs2 setup on that file");
        }
        return harmful.stream().limit(MAX_MESSAGES).toList();
    }

    private static String identity(Pvfs2Configuration fileSystem) {
        String name = fileSystem
                .named("Name")
                .filter(line -> line.section().equals("filesystem"))
                .map(Pvfs2Setting::value)
                .findFirst()
                .orElse("");
        return "Name " + name + ", ID " + fileSystem.last("ID").orElse("") + " and RootHandle "
                + fileSystem.last("RootHandle").orElse("");
    }

    private Optional<String> server(Pvfs2Setting before) {
        String alias = before.value();
        Optional<Pvfs2Setting> after = next.settings().aliases().stream()
                .filter(line -> line.value().equals(alias))
                .findFirst();
        if (after.isEmpty()) {
            return Optional.of(
                    next.path() + ": the server " + alias
                            + " is missing, so its files would be lost; keep its Alias line, or use a newer version of the file");
        }
        String where = after.get().location() + ": the server " + alias;
        if (!host(before).equals(host(after.get()))) {
            return Optional.of(where + " would listen on another host than its address resource provides; keep "
                    + host(before) + ", or add --force if both are the same address");
        }
        for (String option : List.of("DataStorageSpace", "MetadataStorageSpace")) {
            if (!storage(running, alias, option).equals(storage(next, alias, option))) {
                return Optional.of(where + " would not find its storage space in " + storage(next, alias, option)
                        + "; keep " + option + " " + storage(running, alias, option));
            }
        }
        return Optional.empty();
    }

    private static String host(Pvfs2Setting alias) {
        return Pvfs2Configuration.tcpEndpoint(alias)
                .map(Pvfs2Configuration.Endpoint::host)
                .orElse("");
    }

    private static String storage(Pvfs2File file, String alias, String option) {
        return file.settings()
                .option(alias, option, "StorageSpace")
                .filter(path -> path.matches("\\P{Cntrl}*"))
                .map(path -> Path.of(path).normalize().toString())
                .orElse("");
    }

    /** A server may have used any handle of its ranges, and does not start if one is out of bounds. */
    private List<String> lostRanges(Pvfs2Configuration before, Pvfs2Configuration after) {
        List<HandleRange> kept = HandleRange.allOf(after);
        List<String> remaining = names(next);
        return HandleRange.allOf(before).stream()
                .filter(range -> remaining.contains(range.alias()))
                .filter(range -> kept.stream()
                        .noneMatch(other -> other.alias().equals(range.alias())
                                && other.isForMetadata() == range.isForMetadata()
                                && other.contains(range.first())
                                && other.contains(range.last())))
                .map(range -> after.lines().get(0).location() + ": the server " + range.alias()
                        + " would lose handles that its files may have; keep Range " + range.alias() + " "
                        + range.bounds() + ", and give a new server unassigned numbers")
                .toList();
    }
}
