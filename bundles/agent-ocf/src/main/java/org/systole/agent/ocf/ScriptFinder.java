package org.systole.agent.ocf;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the scripts and units of this machine; looks at directories, runs nothing. */
final class ScriptFinder {
    private static final Pattern SCRIPT = Pattern.compile("[A-Za-z0-9][\\w.+-]*");
    private static final Pattern LEFT_OVER = Pattern.compile(".*[.](dpkg-\\w+|rpm\\w+|bak|orig|swp)|.*~|README.*");

    /** There while systemd is process 1. */
    private static final Path SYSTEMD_RUNS = Path.of("/run/systemd/system");

    private final Settings settings;

    ScriptFinder(Settings settings) {
        this.settings = settings;
    }

    /** By type. */
    SortedMap<String, Script> find() {
        SortedMap<String, Script> found = new TreeMap<>();
        for (Path provider : list(settings.ocfRoot().resolve("resource.d"))) {
            if (Files.isDirectory(provider)) {
                list(provider).forEach(file -> put("ocf:" + provider.getFileName() + ":", file, found));
            }
        }
        list(settings.lsbDirectory()).forEach(file -> put("lsb:", file, found));
        if (unitsCount()) {
            settings.systemdUnits().forEach(directory -> list(directory).forEach(file -> putUnit(file, found)));
        }
        return found;
    }

    /** The directories whose entries {@link #find} reads. */
    List<Path> directories() {
        List<Path> directories = new ArrayList<>(list(settings.ocfRoot().resolve("resource.d")));
        directories.add(settings.ocfRoot().resolve("resource.d"));
        directories.add(settings.lsbDirectory());
        if (unitsCount()) {
            directories.addAll(settings.systemdUnits());
        }
        return directories;
    }

    /** A program named by its path is a stand-in that somebody chose; systemd's own is of use only while it runs. */
    boolean unitsCount() {
        return settings.systemctl().startsWith("/")
                || !settings.systemctl().isEmpty() && Files.isDirectory(SYSTEMD_RUNS);
    }

    private static void put(String prefix, Path file, SortedMap<String, Script> found) {
        String name = file.getFileName().toString();
        if (SCRIPT.matcher(name).matches() && !LEFT_OVER.matcher(name).matches()) {
            Script.of(prefix + name, file).ifPresent(script -> found.putIfAbsent(script.type(), script));
        }
    }

    private static void putUnit(Path file, SortedMap<String, Script> found) {
        // systemd:a.timer is the type of both a.timer and a.timer.service; the service has it.
        UnitNames.type(file.getFileName().toString())
                .flatMap(type -> Script.unit(type, file))
                .ifPresent(script -> found.merge(
                        script.type(), script, (first, next) -> !first.isService() && next.isService() ? next : first));
    }

    /**
     * All types that a script answers for, its own first. A service may be named with its suffix. Class {@code service}
     * means the init script of that name, and the unit if there is no such script.
     */
    static List<String> types(Script script, Set<String> found) {
        String name = script.type().substring(script.type().indexOf(':') + 1);
        if (!script.type().startsWith("systemd:")) {
            return script.type().startsWith("lsb:")
                    ? List.of(script.type(), "service:" + name)
                    : List.of(script.type());
        }
        List<String> names = script.isService() ? List.of(name, name + UnitNames.SERVICE) : List.of(name);
        return Stream.concat(
                        names.stream().map(each -> "systemd:" + each),
                        names.stream()
                                .filter(each -> !found.contains("lsb:" + each))
                                .map(each -> "service:" + each))
                .toList();
    }

    /** In the order of their names; a directory that is not there holds nothing. */
    private static List<Path> list(Path directory) {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
            stream.forEach(entries::add);
        } catch (IOException e) {
            return List.of();
        }
        entries.sort(null);
        return entries;
    }
}
