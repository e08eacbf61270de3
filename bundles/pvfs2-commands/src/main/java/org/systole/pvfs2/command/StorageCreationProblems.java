package org.systole.pvfs2.command;

import java.util.List;
import org.systole.cib.view.Configuration;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.pvfs2.command.file.Pvfs2Server;

/** PVFS2 servers that may initialize an empty disk. After their first start, that can only hide a lost or wrong one. */
final class StorageCreationProblems {
    private StorageCreationProblems() {}

    static List<Problem> of(Configuration configuration) {
        return Pvfs2Server.allOf(configuration).stream()
                .filter(server -> server.mayInitializeByAttribute() || server.mayInitializeByParameter())
                .map(server -> ProblemCode.STORAGE_CREATION
                        .of(server.id(), server.id() + " may initialize an empty disk, which would hide a lost one")
                        .withRemedy("Once it has started, run: " + withdrawal(server)))
                .toList();
    }

    private static String withdrawal(Pvfs2Server server) {
        return server.mayInitializeByParameter()
                ? "systole resource update " + server.id() + " create_storage=no (this restarts it)"
                : "systole resource meta " + server.id() + " " + Pvfs2Server.INITIALIZE + "="
                        + (server.awaitsFirstStart() ? "" : "false");
    }
}
