package org.systole.core.node;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.systole.core.node.health.LogTrouble;
import org.systole.core.node.history.LocalCib;
import org.systole.core.node.rpc.ClusterLink;
import org.systole.core.node.sync.SettingsKeeper;

/** Collects the problems of this node that its controller does not know of. */
record NodeProblems(
        Path base,
        LogTrouble log,
        LocalFencing fencing,
        LocalCib cib,
        SettingsKeeper settings,
        ClusterLink link,
        Supplier<List<String>> others) {
    List<String> list() {
        return Stream.of(
                        log.problem().stream(),
                        DiskSpaceCheck.problem(base.resolve("var/raft")).stream(),
                        fencing.problems(),
                        cib.problems().stream(),
                        settings.problem().stream(),
                        link.problems().stream(),
                        others.get().stream())
                .flatMap(all -> all)
                .toList();
    }
}
