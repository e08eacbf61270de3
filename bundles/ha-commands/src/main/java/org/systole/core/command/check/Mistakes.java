package org.systole.core.command.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.cib.Element;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Finding.Mistake;
import org.systole.cib.verify.Verifier;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ExitCode;
import org.systole.core.request.InvalidValue;
import org.systole.support.Nearest;

/**
 * Collects the findings with which a change is valid, but probably does not work as intended. The verifier and
 * {@link AgentCheck} have the rules.
 */
public final class Mistakes {
    private static final String NOTIFIER = "notifier ";
    private static final Set<String> OBJECTS = Set.of(
            "primitive",
            "template",
            "group",
            "clone",
            "master",
            "bundle",
            "rsc_location",
            "rsc_colocation",
            "rsc_order",
            "rsc_ticket",
            "fencing-level",
            "alert",
            "node",
            "tag");

    private Mistakes() {}

    /** The unknown names and missing parameters that a change adds. Without a running cluster, no agent is checked. */
    public static List<Finding> inNames(ProposedChange change, ClusterAccess cluster, ClusterAccess.Snapshot now) {
        List<Finding> all = new ArrayList<>(AgentCheck.addedBy(change, cluster, now));
        List<Finding> names = names(change.newObjects(), change.after(), now);
        if (!names.isEmpty()) {
            Set<String> old = names(change.oldObjects(), change.after(), now).stream()
                    .map(Mistakes::key)
                    .collect(Collectors.toSet());
            names.stream().filter(finding -> !old.contains(key(finding))).forEach(all::add);
        }
        return all;
    }

    /** The addresses and devices that another resource has. */
    public static List<Finding> duplicates(ProposedChange change) {
        return change.newObjects().child("resources").isEmpty()
                ? List.of()
                : change.findings().stream().filter(Mistakes::isDuplicate).toList();
    }

    /** The same for one mistake in two versions of an object, whose elements may have different IDs. */
    public static String key(Finding finding) {
        return finding.code() + " " + finding.sentence().replaceFirst("^<[^>]*>", "");
    }

    /** As a sentence, with the file and the line if it comes from a file. */
    public static String text(Finding finding) {
        return (finding.location().line() > 0 ? finding.location() + ": " : "") + finding.sentence() + "; "
                + finding.fix() + (finding.fix().matches("(?s).*[.?]") ? "" : ".");
    }

    /** The findings for {@code data.invalid}. One in a pair, rule or operation counts for the object around it. */
    public static List<InvalidValue> invalid(List<Finding> findings, Element cib) {
        Map<String, String> owners = new HashMap<>();
        collectOwners(cib.childOrEmpty("configuration"), "", owners);
        return findings.stream()
                .map(f -> new InvalidValue(owners.getOrDefault(f.object(), f.object()), f.parameter(), text(f)))
                .toList();
    }

    private static void collectOwners(Element element, String around, Map<String, String> owners) {
        String owner = OBJECTS.contains(element.name()) ? element.id() : around;
        if (!element.id().isEmpty() && !element.name().endsWith("_ref")) {
            owners.putIfAbsent(element.id(), owner);
        }
        element.children().forEach(child -> collectOwners(child, owner, owners));
    }

    public static ExitCode exitCode(Finding finding) {
        if (isDuplicate(finding)) {
            return ExitCode.UNSAFE;
        }
        return finding.code().matches("(agent|notifier)-missing") ? ExitCode.NO_SUCH_OBJECT : ExitCode.CONFIGURATION;
    }

    /** Whether the cluster's response to the change warns of it, so that a command need not. */
    public static boolean isInResponse(Finding finding) {
        return finding.code().matches("unknown-.*|fencing-parameter-unknown");
    }

    private static boolean isDuplicate(Finding finding) {
        return !finding.isError() && finding.code().matches("duplicate-(device|address)");
    }

    private static List<Finding> names(Element objects, Element cib, ClusterAccess.Snapshot now) {
        List<Finding> found = new ArrayList<>(Verifier.unknownNames(objects, cib));
        for (Element alert : objects.childOrEmpty("alerts").children("alert").toList()) {
            String path = alert.attribute("path", "");
            String type = path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf(':')) + 1);
            SortedSet<String> types = notifiers(now);
            if (!path.startsWith("/") && !types.isEmpty() && !types.contains(type)) {
                found.add(new Finding(
                        Finding.Severity.WARNING,
                        "notifier-missing",
                        alert.location(),
                        alert.id(),
                        "No node has the notifier '" + type + "'",
                        Nearest.hint(
                                type, types, "use " + String.join(", ", types) + ", or the absolute path of a program"),
                        Nearest.to(type, types).isPresent() ? Mistake.CERTAIN : Mistake.NONE));
            }
        }
        return found;
    }

    private static SortedSet<String> notifiers(ClusterAccess.Snapshot now) {
        return now.plugins().plugins().stream()
                .flatMap(plugin -> plugin.copies().stream())
                .flatMap(copy -> copy.services().stream())
                .filter(service -> service.startsWith(NOTIFIER))
                .map(service -> service.substring(NOTIFIER.length()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
