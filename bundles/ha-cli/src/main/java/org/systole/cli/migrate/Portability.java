package org.systole.cli.migrate;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;

/** Finds what a live migration cannot carry over, from the CIB alone. */
final class Portability {
    private Portability() {}

    /** The resources that a Systole cluster does not run as Pacemaker does. */
    static List<String> unsupported(Element cib) {
        List<String> found = new ArrayList<>();
        CibEdits.all(cib, "bundle")
                .forEach(bundle -> found.add(bundle.id() + " is a container bundle, which is not supported"));
        definitions(cib).forEach(resource -> {
            if (agent(resource).equals("ocf:pacemaker:remote") || hasPair(resource, "name", "remote-node"::equals)) {
                found.add(resource.id() + " is a remote or guest node, which is not supported");
            }
        });
        return found;
    }

    /** What prevents a migration in either direction. */
    static List<String> obstacles(Element cib) {
        List<String> found = new ArrayList<>(unsupported(cib));
        definitions(cib).forEach(resource -> {
            if (hasPair(resource, "value", "lrm://"::equals)) {
                found.add(
                        resource.id()
                                + " has a value that is stored as a secret; run systole secret unstash, and stash it again afterwards");
            }
        });
        boolean sbd =
                definitions(cib).anyMatch(resource -> agent(resource).matches("stonith:(fence_sbd|external/sbd)"));
        if (sbd
                || CibEdits.options(cib).reliesOnWatchdogs()
                || CibEdits.options(cib).truth("have-watchdog", false)) {
            found.add(
                    "the cluster uses SBD or watchdog fencing, and a watchdog cannot be handed over; migrate with downtime");
        }
        if (CibEdits.all(cib, "rsc_ticket").findAny().isPresent()) {
            found.add(
                    "the cluster uses tickets, whose loss it cannot act on in maintenance mode; migrate with downtime");
        }
        return found;
    }

    static List<String> unknownToPacemaker(Element cib) {
        List<String> found = new ArrayList<>();
        definitions(cib)
                .filter(resource -> CibEdits.isFenceDevice(resource)
                        && hasPair(resource, "value", value -> value.startsWith("file:/")))
                .forEach(resource ->
                        found.add(resource.id() + " has a file: value, which Pacemaker does not read; replace it"));
        CibEdits.all(cib, "alert")
                .filter(alert -> !alert.attribute("path", "").startsWith("/"))
                .forEach(alert -> found.add(
                        "the alert " + alert.id() + " uses a notifier of Systole; delete it, or name a program"));
        return found;
    }

    /** The agents of all resources, as {@code class:provider:type}. */
    static List<String> agents(Element cib) {
        return definitions(cib)
                .map(Portability::agent)
                .filter(agent -> !agent.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    private static Stream<Element> definitions(Element cib) {
        return Stream.concat(CibEdits.all(cib, "primitive"), CibEdits.all(cib, "template"));
    }

    private static String agent(Element resource) {
        return Stream.of("class", "provider", "type")
                .flatMap(name -> resource.attribute(name).stream())
                .collect(Collectors.joining(":"));
    }

    private static boolean hasPair(Element resource, String attribute, Predicate<String> test) {
        return CibEdits.all(resource, "nvpair")
                .map(pair -> pair.attribute(attribute, ""))
                .anyMatch(test);
    }
}
