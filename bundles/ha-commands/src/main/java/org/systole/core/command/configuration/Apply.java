package org.systole.core.command.configuration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.systole.cib.Element;
import org.systole.cib.change.Authorship;
import org.systole.cib.change.SettingRetention;
import org.systole.cib.change.SettingRetention.Source;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Secrets;
import org.systole.cib.verify.Verifier;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.ConfigurationEdit;
import org.systole.core.command.session.ChangeReview;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Texts;
import org.systole.core.command.words.UsageError;
import org.systole.core.command.yaml.YamlExport;
import org.systole.core.command.yaml.YamlImport;
import org.systole.support.InputLimit;

/**
 * {@code systole apply -f FILE}: the objects in the file become as they are there, again and again without a further
 * change. Of options and attributes only those named are set. What the file does not have is left alone, and with
 * {@code --prune} removed from the sections that the file has. With {@code --since} the file is an earlier version with
 * changes in it, and only these are made. {@link SettingRetention} protects what no user wrote.
 */
public final class Apply {
    private static final int MAX_WARNINGS = 20;
    private static final Set<String> OPTIONS = Set.of("cluster_property_set", "meta_attributes", "node");

    /** Objects of the file that are not placed yet, by id. */
    private final Map<String, Element> left = new LinkedHashMap<>();
    /** What stands inside of these, and so nowhere else. */
    private final Set<String> inside = new TreeSet<>();

    private Apply(Element section) {
        for (Element object : section.children()) {
            left.put(object.id(), object);
            object.descendants()
                    .filter(e -> e != object && e.name().matches("primitive|group"))
                    .forEach(e -> inside.add(e.id()));
        }
    }

    public static ExitCode run(Session session) throws Refusal, UsageError {
        String file = session.words().need("file");
        String source = file.equals("-") ? "standard input" : file;
        byte[] content = Texts.content(session.terminal(), file, InputLimit.CONFIGURATION);
        boolean isXml = beginsWithTag(content) || file.endsWith(".xml");
        Optional<String> since = session.words().value("since");
        Element base = since.isPresent()
                ? ConfigurationHistory.configuration(session.cluster().versions(), since.get())
                : session.cibToEdit().childOrEmpty("configuration");
        Element given = isXml
                ? configuration(file, session.parse(source, Texts.xml(session.terminal(), file, content)))
                : YamlImport.read(source, content, Authorship.withExportedPairs(base));
        refuseDuplicates(given);
        SettingRetention retention = new SettingRetention(
                base,
                overlay(base, given, session.words().has("prune")),
                isXml && since.isPresent() ? Source.EDITOR : Source.FILE);
        retention.summary().ifPresent(session::println);
        warnOfOverriddenValues(session, given, base, retention.configuration());
        boolean changed = ConfigurationEdit.make(session, ChangeReview.Policy.FILE, base, retention.configuration());
        return changed && session.words().has("exit-code") ? ExitCode.INVALID : ExitCode.OK;
    }

    /** Whether the first visible ASCII character opens a tag, which holds in any encoding of XML. */
    private static boolean beginsWithTag(byte[] content) {
        return IntStream.range(0, content.length)
                        .map(i -> content[i])
                        .filter(c -> c > ' ')
                        .findFirst()
                        .orElse(0)
                == '<';
    }

    /** The cluster's answer names only the pairs that were not overridden before. */
    private static void warnOfOverriddenValues(Session session, Element given, Element base, Element wanted) {
        List<Finding> findings = Verifier.overriddenValues(wanted);
        if (findings.isEmpty()) {
            return;
        }
        List<Finding> added = Verifier.added(Finding.Severity.WARNING, findings, Verifier.overriddenValues(base));
        Set<String> stated = given.descendants().map(Element::id).collect(Collectors.toSet());
        findings.stream()
                .filter(finding -> stated.contains(finding.object()) && !added.contains(finding))
                .limit(MAX_WARNINGS)
                .forEach(finding -> session.warn("Warning: " + finding.sentence() + "; " + finding.fix() + "."));
    }

    /** Otherwise the later of two objects with one name would silently replace the earlier. */
    private static void refuseDuplicates(Element given) throws Refusal {
        for (Element section : given.children()) {
            Set<String> names = new TreeSet<>();
            for (Element object : section.children()) {
                String name = object.attribute("uname", object.id());
                if (!name.isEmpty() && !names.add(name)) {
                    throw new Refusal(
                            ExitCode.EXISTS,
                            object.location() + ": '" + name + "' is defined twice; rename or remove one.");
                }
            }
        }
    }

    /** {@code systole config export}. */
    public static ExitCode export(Session session) {
        Element configuration = session.cibToPlan().childOrEmpty("configuration");
        if (Secrets.hasStars(Secrets.masked(configuration))
                && session.terminal().way().matches("socket|file")) {
            session.warn(
                    "Warning: '***' stands for a secret that this cluster has stored. For a file that also works elsewhere, use file:/PATH values.");
        }
        String yaml = YamlExport.of(Authorship.exported(configuration));
        session.print(yaml);
        session.data("yaml", yaml);
        return ExitCode.OK;
    }

    /** What a configuration becomes when its edited XML is applied to it. */
    public static Element wanted(Element base, Element given, boolean prune) {
        return new SettingRetention(base, overlay(base, given, prune), Source.EDITOR).configuration();
    }

    private static Element overlay(Element base, Element given, boolean prune) {
        Element wanted = base;
        for (Element section : given.children()) {
            Element present = base.childOrEmpty(section.name());
            if (present.children().equals(section.children())) {
                continue;
            }
            Element next = prune ? present.withChildren(section.children()) : new Apply(section).into(present);
            wanted = base.child(section.name()).isPresent() ? wanted.replacing(next) : wanted.and(next);
        }
        return wanted;
    }

    /** A whole document, a configuration or one section. */
    static Element configuration(String file, Element given) throws Refusal {
        Element found = given.name().equals("cib") ? given.childOrEmpty("configuration") : given;
        if (found.name().equals("configuration")) {
            return found;
        }
        boolean section = found.name()
                .matches("crm_config|nodes|resources|constraints|rsc_defaults|op_defaults"
                        + "|fencing-topology|tags|alerts|acls");
        if (!section) {
            throw new Refusal(
                    ExitCode.DATA,
                    file + ": <" + found.name()
                            + "> is not a configuration; wrap it in its section, such"
                            + " as <resources>, as systole config xml //resources prints it");
        }
        return Element.of("configuration").and(found);
    }

    private Element into(Element section) {
        Element changed = section.mapChildren(this::replaced);
        List<Element> all = new ArrayList<>(changed.children());
        all.addAll(left.values());
        return changed.withChildren(all);
    }

    /** The object as the file has it, wherever it stands; null where the file has it inside of another one. */
    private Element replaced(Element object) {
        Element wanted = left.remove(object.id());
        if (wanted != null) {
            return OPTIONS.contains(object.name()) && !object.equals(wanted) ? merged(object, wanted) : wanted;
        }
        return inside.contains(object.id()) ? null : object.mapChildren(this::replacedInside);
    }

    private Element replacedInside(Element child) {
        return child.name().matches("primitive|group") ? replaced(child) : child;
    }

    /** Both, and of the same name or id what the file says. */
    private static Element merged(Element now, Element wanted) {
        Map<String, Element> children = new LinkedHashMap<>();
        now.children().forEach(c -> children.put(key(c), c));
        wanted.children()
                .forEach(
                        c -> children.merge(key(c), c, (old, to) -> to.name().equals("nvpair") ? to : merged(old, to)));
        Element out = now.withChildren(List.copyOf(children.values()));
        for (Map.Entry<String, String> attribute : wanted.attributes().entrySet()) {
            out = out.with(attribute.getKey(), attribute.getValue());
        }
        return out;
    }

    private static String key(Element child) {
        return child.name() + " " + (child.name().equals("nvpair") ? child.attribute("name", child.id()) : child.id());
    }
}
