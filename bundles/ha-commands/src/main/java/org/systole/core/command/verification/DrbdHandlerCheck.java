package org.systole.core.command.verification;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.systole.cib.Element;
import org.systole.cib.verify.Finding;

/** The kernel starts DRBD's fence handler, which therefore finds {@code cibadmin} only in the system's directories. */
final class DrbdHandlerCheck {
    static final Path CIBADMIN = Path.of("/usr/sbin/cibadmin");

    private DrbdHandlerCheck() {}

    static List<Finding> findings(Element cib, Path cibadmin) {
        if (!usesDrbd(cib.childOrEmpty("configuration").childOrEmpty("resources")) || isSystole(cibadmin)) {
            return List.of();
        }
        return List.of(new Finding(
                Finding.Severity.WARNING,
                "drbd-needs-clients",
                cib.location(),
                "",
                "DRBD's fence handler would block a failover, because " + cibadmin + " on this node is not Systole's",
                "run 'systole clients' on every node"));
    }

    private static boolean usesDrbd(Element element) {
        return (element.attribute("provider", "").equals("linbit")
                        && element.attribute("type", "").equals("drbd"))
                || element.children().stream().anyMatch(DrbdHandlerCheck::usesDrbd);
    }

    private static boolean isSystole(Path command) {
        try {
            return Files.exists(command.toRealPath().resolveSibling("systole"));
        } catch (IOException e) {
            return false;
        }
    }
}
