package org.systole.pvfs2.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.systole.cib.view.Configuration;
import org.systole.core.command.StatusExtension;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;
import org.systole.core.state.StoredFile;
import org.systole.pvfs2.command.file.Pvfs2File;
import org.systole.pvfs2.command.file.Pvfs2Server;
import org.systole.pvfs2.support.Pvfs2Setting;

/** The problems of PVFS2 file systems: servers that may initialize a disk, and aliases that no resource runs. */
public final class Pvfs2Problems implements StatusExtension {
    /** By path, so that a file is parsed once for each version. */
    private final Map<String, Aliases> parsed = new ConcurrentHashMap<>();

    private record Aliases(String digest, List<String> names) {}

    @Override
    public List<Problem> problems(ClusterState state) {
        Configuration configuration = state.view();
        List<Problem> found = new ArrayList<>(StorageCreationProblems.of(configuration));
        state.files().all().forEach((path, file) -> {
            List<String> missing = Pvfs2Server.allOf(configuration, path).isEmpty()
                    ? List.of()
                    : Pvfs2Server.withoutResource(configuration, aliases(path, file.current()));
            if (!missing.isEmpty()) {
                found.add(ProblemCode.PVFS2_SERVER_MISSING.of(
                        path,
                        "no resource runs " + NodeRanges.list(missing, ", ") + " of " + path
                                + ", and no client can start without every server"));
            }
        });
        return found;
    }

    /** None on a worker that may not read the file. */
    private List<String> aliases(String path, StoredFile.Version version) {
        return version.base64().isEmpty()
                ? List.of()
                : parsed.compute(
                                path,
                                (_, known) -> known != null && known.digest().equals(version.digest())
                                        ? known
                                        : parse(path, version))
                        .names();
    }

    private static Aliases parse(String path, StoredFile.Version version) {
        Pvfs2File file = new Pvfs2File(path, version.content().orElseThrow());
        return new Aliases(
                version.digest(),
                file.settings().aliases().stream().map(Pvfs2Setting::value).toList());
    }
}
