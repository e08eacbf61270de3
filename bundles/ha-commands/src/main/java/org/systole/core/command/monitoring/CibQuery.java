package org.systole.core.command.monitoring;

import java.util.List;
import java.util.Map;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.access.Access;
import org.systole.cib.path.Place;
import org.systole.cib.path.Selector;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;

/** {@code cibadmin --query}: the document, a part of it, or what a user may see. */
public final class CibQuery {
    private CibQuery() {}

    /** @param xpath the part that is asked for; empty for all */
    public static ExitCode run(Session session, String xpath) throws Refusal, UsageError {
        Parsed words = session.words();
        Element cib = session.cib();
        if (words.has("show-access") && !words.has("user")) {
            throw new UsageError("--show-access requires --user USER");
        }
        if (words.has("user")) {
            Map<String, Access> cases = UserAccess.of(session, cib, words.need("user"));
            if (words.has("show-access")) {
                show(session, cases, form(words.value("show-access").orElse("")));
                return ExitCode.OK;
            }
            cib = readable(session, cases, words.need("user"));
        }
        List<Place> places = places(cib, xpath);
        if (words.has("node-path")) {
            for (Place place : places) {
                session.println(place.path(cib));
            }
            return ExitCode.OK;
        }
        boolean bare = words.has("no-children");
        Element document = cib;
        List<Element> found = places.stream()
                .map(p -> p.in(document))
                .map(e -> bare ? e.withChildren(List.of()) : e)
                .toList();
        session.print(Xml.print(
                found.size() == 1 ? found.get(0) : Element.of("xpath-query").withChildren(found)));
        return ExitCode.OK;
    }

    private static void show(Session session, Map<String, Access> cases, Access.Form form) {
        if (cases.values().stream().map(access -> access.shown(form)).distinct().count() == 1) {
            session.print(cases.values().iterator().next().shown(form));
        } else {
            cases.forEach((label, access) -> session.print("<!-- " + label + " -->\n" + access.shown(form)));
        }
    }

    private static Element readable(Session session, Map<String, Access> cases, String user) throws Refusal {
        Map.Entry<String, Access> first = cases.entrySet().iterator().next();
        if (cases.values().stream().map(Access::readable).distinct().count() > 1) {
            session.warn(
                    "Warning: this applies to " + user + " " + first.getKey() + "; --show-access shows all cases.");
        }
        return first.getValue().readable().orElseThrow(() -> mayNot(user));
    }

    private static Refusal mayNot(String user) {
        return new Refusal(ExitCode.NOT_ALLOWED, user + " has no read access to the configuration");
    }

    private static Access.Form form(String asked) throws UsageError {
        return switch (asked) {
            case "", "auto", "text" -> Access.Form.TEXT;
            case "color" -> Access.Form.COLOR;
            default -> throw new UsageError("--show-access=" + asked + " is invalid; use text or color");
        };
    }

    private static List<Place> places(Element cib, String xpath) throws Refusal, UsageError {
        if (xpath.isEmpty()) {
            return List.of(Place.ROOT);
        }
        Selector.Selection selection = Selector.select(cib, xpath);
        if (selection instanceof Selector.Selection.Unusable unusable) {
            throw new UsageError(unusable.sentence());
        }
        List<Place> places = ((Selector.Selection.Found) selection).places();
        if (places.isEmpty()) {
            throw new Refusal(ExitCode.NO_SUCH_OBJECT, "Nothing matches " + xpath + ".");
        }
        return places;
    }
}
