package org.systole.cib.verify;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;

/**
 * Looks at a whole CIB in the modern dialect and says what is wrong with it. Older dialects are imported first
 * ({@code org.systole.cib.legacy}). The status section belongs to the cluster, and only says which nodes are witnesses.
 */
public final class Verifier {
    /** Whether the document has the shape of a CIB; the other rules rely on these. */
    private static final List<Rule> STRUCTURE = List.of(
            new GrammarRule(), new CombinationRule(), new ObsoleteRule(), new IdentityRule(), new ReferenceRule());

    /** What it means; these look only at what they understand, also beside broken parts. */
    private static final List<Rule> MEANING = List.of(
            new SettingRule(),
            new AliasRule(),
            new OverriddenValueRule(),
            new OperationRule(),
            new AddressRule(),
            new MountAndAddressRule(),
            new NodeRule(),
            new MembersRule(),
            new AclRule(false),
            new ExpressionRule(),
            new LoopRule(),
            new FencingRule(),
            new SafetyRule(),
            new DepthRule(),
            new RelativePathRule());

    private static final SuspectObjects SUSPECT_OBJECTS =
            new SuspectObjects(List.of(new SettingRule(), new ExpressionRule()));

    private static final int MAX_NEW_ERRORS = 100;
    private static final String TOO_MANY_ERRORS = "too-many-errors";

    private Verifier() {}

    /** The findings, errors first, knowing nothing but the document. */
    public static List<Finding> verify(Element cib) {
        return verify(cib, Known.NOTHING);
    }

    /** The findings, errors first. */
    public static List<Finding> verify(Element cib, Known known) {
        return verify(cib, known, Integer.MAX_VALUE);
    }

    /** The same, which ends at this number of errors. */
    public static List<Finding> verify(Element cib, Known known, int maxErrors) {
        return exceptForWitnesses(verify(cib, known, maxErrors, allRules(cib, known, cib)), witnessesIn(cib));
    }

    /** The nodes that the status section marks as witnesses. */
    public static List<String> witnessesIn(Element cib) {
        return cib.childOrEmpty("status")
                .children("node_state")
                .filter(node -> node.attribute("witness", "").equals("true"))
                .map(node -> node.attribute("uname", ""))
                .toList();
    }

    /** The findings without those that ask for a fence device for one of these nodes. */
    public static List<Finding> exceptForWitnesses(List<Finding> findings, List<String> witnesses) {
        return findings.stream()
                .filter(f -> !(f.code().equals("node-without-fencing") && witnesses.contains(f.object())))
                .toList();
    }

    /** @param whole the document of which {@code cib} is an excerpt, or that one itself */
    private static List<Rule> allRules(Element cib, Known known, Element whole) {
        // No excerpt shows the number of probes.
        Rule probes = (document, report) -> {
            if (ProbeCountRule.mayApply(whole)) {
                new ProbeCountRule().check(cib.equals(whole) ? document : new Document(whole, known), report);
            }
        };
        return Stream.of(STRUCTURE, MEANING, List.of(probes))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Finding> verify(Element cib, Known known, int maxErrors, List<Rule> rules) {
        Report report = new Report(maxErrors);
        try {
            return run(cib, known, rules, report);
        } catch (Report.TooManyErrors e) {
            return Stream.concat(
                            report.sorted().stream(),
                            Stream.of(new Finding(
                                    Finding.Severity.ERROR,
                                    TOO_MANY_ERRORS,
                                    cib.location(),
                                    "cib",
                                    "the check ended after " + maxErrors + " errors",
                                    "correct them first")))
                    .toList();
        }
    }

    /** The invalid and contradictory settings of a {@code <configuration>}; they do not depend on the time. */
    public static List<Finding> settingErrors(Element configuration) {
        return errors(SUSPECT_OBJECTS.excerpt(configuration), List.of(new SettingRule(), new AliasRule()));
    }

    /** The ACL permissions, dates and patterns of a {@code <configuration>} that cannot be evaluated. */
    public static List<Finding> expressionErrors(Element configuration) {
        // An XPath may reach any element.
        boolean acls = !configuration.childOrEmpty("acls").children().isEmpty();
        return errors(
                acls ? configuration : SUSPECT_OBJECTS.excerpt(configuration),
                List.of(new AclRule(true), new ExpressionRule()));
    }

    /**
     * The names of settings, operations and nodes that do not exist, at a cost that depends only on the objects.
     *
     * @param objects a {@code <configuration>} with some top-level objects of the {@code <cib>}
     */
    public static List<Finding> unknownNames(Element objects, Element cib) {
        Element configuration = cib.childOrEmpty("configuration");
        SortedSet<String> nodes = new TreeSet<>();
        configuration
                .childOrEmpty("resources")
                .children("primitive")
                .filter(primitive -> primitive.attribute("type", "").equals("remote"))
                .forEach(worker -> nodes.add(worker.id()));
        configuration.childOrEmpty("nodes").children("node").forEach(n -> nodes.add(n.attribute("uname", n.id())));
        return run(
                        Element.of("cib").and(objects),
                        new Known(nodes),
                        List.of(new SettingRule(), new OperationRule(), new NodeRule()))
                .stream()
                .filter(finding -> finding.mistake() != Finding.Mistake.NONE)
                .toList();
    }

    /** The pairs of a {@code <configuration>} that have no effect, because another set takes precedence. */
    public static List<Finding> overriddenValues(Element configuration) {
        return run(Element.of("cib").and(configuration), Known.NOTHING, List.of(new OverriddenValueRule()));
    }

    static List<Finding> errors(Element configuration, List<Rule> rules) {
        return run(Element.of("cib").and(configuration), Known.NOTHING, rules).stream()
                .filter(Finding::isError)
                .toList();
    }

    /**
     * Whether released versions accepted what this error is about. A file that they wrote or started with must still
     * start a cluster, which then uses a safe value.
     */
    public static boolean wasAcceptedByReleases(Finding error) {
        return List.of(
                        SettingRule.FORMERLY_ACCEPTED,
                        AliasRule.CODE,
                        AclRule.CODE,
                        ExpressionRule.CODE,
                        "cloned-mount",
                        "cloned-address")
                .contains(error.code());
    }

    /** What is wrong with the shape alone. */
    static List<Finding> structure(Element cib) {
        return run(cib, Known.NOTHING, STRUCTURE);
    }

    private static List<Finding> run(Element cib, Known known, List<Rule> rules) {
        return run(cib, known, rules, new Report(Integer.MAX_VALUE));
    }

    private static List<Finding> run(Element cib, Known known, List<Rule> rules, Report report) {
        Occurrence root = Occurrence.root(cib);
        long configurations = cib.children("configuration").count();
        if (!cib.name().equals("cib")) {
            report.error("not-a-cib", root, "<" + cib.name() + "> is not a CIB", "a CIB begins with <cib ...>");
        } else if (configurations != 1) {
            report.error(
                    "missing-section",
                    root,
                    "<cib> needs exactly one <configuration>, but has " + configurations,
                    "add <configuration> with crm_config, nodes, resources and constraints");
        } else {
            Document document = new Document(cib, known);
            rules.forEach(r -> r.check(document, report));
        }
        return report.sorted();
    }

    /** The errors and warnings that a change adds, errors first. Verifies only the objects that it can affect. */
    public static List<Finding> addedBy(Element before, Element after) {
        ChangeExcerpt whole = new ChangeExcerpt(before, after);
        return ChangeExcerpt.of(before, after)
                .map(excerpt -> addedIn(excerpt, whole))
                // The remedy may suggest any id of the configuration.
                .filter(found ->
                        found.stream().noneMatch(f -> f.isError() || f.code().equals("dangling-reference")))
                .orElseGet(() -> addedIn(whole, whole));
    }

    /** The old document only tells which findings are not new, so it needs only the rules that have found any. */
    static List<Finding> addedIn(ChangeExcerpt part, ChangeExcerpt whole) {
        List<Rule> oldRules = allRules(part.before(), Known.NOTHING, whole.before());
        List<Rule> newRules = allRules(part.after(), Known.NOTHING, whole.after());
        List<Rule> needed = new ArrayList<>();
        Rule noting = (document, report) -> {
            for (int i = 0; i < newRules.size(); i++) {
                int found = report.size();
                newRules.get(i).check(document, report);
                if (report.size() > found) {
                    needed.add(oldRules.get(i));
                }
            }
        };
        List<Finding> after = verify(part.after(), Known.NOTHING, MAX_NEW_ERRORS, List.of(noting));
        if (after.stream().noneMatch(finding -> finding.code().equals(TOO_MANY_ERRORS))) {
            return after.isEmpty() ? after : added(after, run(part.before(), Known.NOTHING, needed));
        }
        List<Finding> before = run(part.before(), Known.NOTHING, oldRules);
        int maxErrors = 2 * (int) before.stream().filter(Finding::isError).count() + MAX_NEW_ERRORS;
        return added(verify(part.after(), Known.NOTHING, maxErrors, newRules), before);
    }

    private static List<Finding> added(List<Finding> after, List<Finding> before) {
        return Stream.of(Finding.Severity.ERROR, Finding.Severity.WARNING)
                .flatMap(severity -> added(severity, after, before).stream())
                .toList();
    }

    /** What the first list has of a severity and the second has not. */
    public static List<Finding> added(Finding.Severity severity, List<Finding> after, List<Finding> before) {
        Map<String, List<Finding>> byObject =
                before.stream().collect(Collectors.groupingBy(Finding::object, TreeMap::new, Collectors.toList()));
        return after.stream()
                .filter(a -> a.severity() == severity)
                .filter(a ->
                        byObject.getOrDefault(a.object(), List.of()).stream().noneMatch(a::sameAs))
                .toList();
    }
}
