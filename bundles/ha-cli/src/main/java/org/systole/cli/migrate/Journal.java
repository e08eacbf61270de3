package org.systole.cli.migrate;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import org.systole.cib.Element;
import org.systole.cib.Xml;

/**
 * The progress of an unfinished migration, in a file on the node that runs it.
 *
 * @param target the name of the manager that is to run the services
 * @param keepMaintenance whether maintenance mode was on before the migration
 * @param enabledAtBoot the nodes on which the original manager started at boot
 * @param since when maintenance mode was requested
 * @param cib the source's configuration and status; empty before {@link Phase#SAVED}
 * @param running the services that the target must find
 */
record Journal(
        String target,
        Phase phase,
        boolean keepMaintenance,
        List<String> enabledAtBoot,
        Instant since,
        Element cib,
        List<String> running) {
    /** The last completed step. */
    enum Phase {
        /** The source runs on all nodes, and may be in maintenance mode. */
        BEGUN,
        /** The source's state is saved. Whatever runs of either manager is in maintenance mode. */
        SAVED,
        /** The source is stopped everywhere, and the target's configuration is installed. */
        INSTALLED,
        /** The target has formed its cluster, so its configuration may be newer than the saved one. */
        STARTED
    }

    Journal at(Phase next) {
        return new Journal(target, next, keepMaintenance, enabledAtBoot, since, cib, running);
    }

    Journal saved(Element state, List<String> services) {
        return new Journal(target, Phase.SAVED, keepMaintenance, enabledAtBoot, since, state, services);
    }

    /**
     * Turns an unfinished migration around. A source that was never stopped only has to leave maintenance mode.
     * Otherwise it is started again from the saved state, which needs nothing from a target that may not work.
     */
    Journal reversed(String source) {
        boolean untouched = cib.children().isEmpty();
        Phase next = !untouched ? Phase.SAVED : phase == Phase.BEGUN ? Phase.STARTED : Phase.BEGUN;
        return new Journal(source, next, keepMaintenance, enabledAtBoot, since, cib, running);
    }

    String format() {
        return Xml.print(Element.of("migration", "target", target, "phase", phase.name(), "since", since.toString())
                .with("keep-maintenance", String.valueOf(keepMaintenance))
                .and(list("enabled-at-boot", enabledAtBoot))
                .and(list("running", running))
                .and(cib));
    }

    static Journal parse(String file, String text) {
        Element root = CibEdits.parse(file, text);
        try {
            return new Journal(
                    root.attribute("target", ""),
                    Phase.valueOf(root.attribute("phase", "")),
                    Boolean.parseBoolean(root.attribute("keep-maintenance", "")),
                    root.childOrEmpty("enabled-at-boot")
                            .children("item")
                            .map(Element::id)
                            .toList(),
                    Instant.parse(root.attribute("since", "")),
                    root.childOrEmpty("cib"),
                    root.childOrEmpty("running")
                            .children("item")
                            .map(Element::id)
                            .toList());
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new MigrationException(
                    file + " is damaged; see docs/getting-started/migrating.md for the manual procedure", e);
        }
    }

    private static Element list(String name, List<String> items) {
        return Element.of(name)
                .withChildren(items.stream()
                        .map(item -> Element.of("item", "id", item))
                        .toList());
    }
}
