package org.systole.itests.damage;

import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One row of {@link DamageIT}.
 *
 * @param service the service that must answer the client after a power cut
 * @param problem a regular expression for the {@code CODE} or {@code CODE:SUBJECT} that names the damage
 */
record Damage(String kind, String node, String service, String problem, Cause cause) {
    /** Causes the damage on a node, and returns its repair. */
    interface Cause {
        Repair apply(DamagedCluster site, String node) throws IOException;
    }

    /** Also works if the node has rebooted meanwhile. */
    interface Repair {
        void run() throws IOException;
    }

    String name() {
        return (node.equals(DamagedCluster.ACTIVE) ? "active-" : "standby-") + kind;
    }

    /** The line of this output of {@code systole status} that names the damage. */
    Optional<String> lineIn(String status) {
        Pattern tag = Pattern.compile("\\[(critical|warning) (" + problem + ")(:[^\\]]*)?]");
        return status.lines().filter(tag.asPredicate()).map(String::strip).findFirst();
    }
}
