package org.systole.launcher.deploy;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides which file of a symbolic name should be active. */
final class Wanted {
    /** By origin, then the highest version, then by path. */
    private static final Comparator<PlugInFile> PRECEDENCE = Comparator.comparing(PlugInFile::origin)
            .thenComparing(Comparator.comparing(PlugInFile::version).reversed())
            .thenComparing(PlugInFile::path);

    private Wanted() {}

    /** The files of each symbolic name, the preferred one first. */
    static SortedMap<String, List<PlugInFile>> bySymbolicName(Collection<PlugInFile> files) {
        return files.stream()
                .sorted(PRECEDENCE)
                .collect(Collectors.groupingBy(PlugInFile::symbolicName, TreeMap::new, Collectors.toList()));
    }

    /** The file to activate when no version is active. */
    static Optional<PlugInFile> first(List<PlugInFile> files, Predicate<PlugInFile> failed) {
        return files.stream().filter(failed.negate()).findFirst();
    }

    /**
     * The file that should be active instead of the active one, which may be the result; empty to remove the plug-in.
     * A broken update does not displace the active version, even if it has replaced its file.
     *
     * @param unreadable whether the file of the active version was overwritten with something that is not a bundle
     */
    static Optional<PlugInFile> next(
            List<PlugInFile> files, Predicate<PlugInFile> failed, PlugInFile active, boolean unreadable) {
        Optional<PlugInFile> best =
                files.stream().filter(f -> f.equals(active) || !failed.test(f)).findFirst();
        boolean brokenUpdate = unreadable
                || (!files.contains(active)
                        && files.stream().anyMatch(f -> f.origin() == active.origin() && failed.test(f)));
        if (!brokenUpdate) {
            return best;
        }
        return best.filter(f -> PRECEDENCE.compare(f, active) < 0).or(() -> Optional.of(active));
    }
}
