package org.systole.core.command.program;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;

/**
 * {@code systole apply -f FILE}: the objects in the file become as they are there, again and again without a further
 * change. Of options and attributes only those named are set. What the file does not have is left alone, and with
 * {@code --prune} removed from the sections that the file has. With {@code --since} the file is an earlier version with
 * changes in it, and only these are made.
 */
final class Apply {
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

    static ExitCode run(Session session) throws Refusal, UsageError {
        String file = session.words().need("file");
        Element given = configuration(file, session.readXml(file));
        Optional<String> since = session.words().value("since");
        Element base = since.isPresent()
                ? ConfigurationHistory.configuration(session.versions(), since.get())
                : session.cib().childOrEmpty("configuration");
        Element wanted = wanted(base, given, session.words().has("prune"));
        boolean changed = ConfigurationEdit.make(session, base, wanted);
        return changed && session.words().has("exit-code") ? ExitCode.INVALID : ExitCode.OK;
    }

    /** What a configuration becomes when the given one is applied to it. */
    static Element wanted(Element base, Element given, boolean prune) {
        Element wanted = base;
        for (Element section : given.children()) {
            Element present = base.childOrEmpty(section.name());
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
                            + " as <resources>, as cibadmin -Q -o resources prints it");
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
            return OPTIONS.contains(object.name()) ? merged(object, wanted) : wanted;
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
