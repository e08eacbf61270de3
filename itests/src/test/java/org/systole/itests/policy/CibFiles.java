package org.systole.itests.policy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.systole.cib.Xml;

/** Reads CIBs in a form that Pacemaker 3.0.0 understands. */
final class CibFiles {
    private CibFiles() {}

    static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".xml"))
                    .sorted()
                    .toList();
        }
    }

    static Tag read(Path file) {
        try {
            Tag cib = Tag.of(Xml.parse(file.toString(), Files.readString(file)));
            cib.all("crm_config").flatMap(options -> options.all("nvpair")).forEach(CibFiles::useOldName);
            cib.attributes().putIfAbsent("execution-date", "1790000000");
            // A newer feature set than its own makes Pacemaker reject the file.
            return cib.with("crm_feature_set", "3.16.1");
        } catch (IOException | Xml.Malformed e) {
            throw new IllegalArgumentException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /** Pacemaker 3.0.2 renamed these options. */
    private static void useOldName(Tag option) {
        option.attributes()
                .computeIfPresent(
                        "name",
                        (key, name) -> name.replaceFirst("^fencing-", "stonith-")
                                .replaceFirst("^(stop|cancel)-removed-", "stop-orphan-"));
    }
}
