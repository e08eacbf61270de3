package org.systole.cib.verify;

import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.systole.cib.path.Selector;
import org.systole.cib.path.Selector.Selection;
import org.systole.support.Nearest;

/**
 * Each ACL permission can be evaluated.
 *
 * @param evaluate whether XPaths are also evaluated on the document. The check of a change must not do that, because
 *     its result would reveal hidden values to the author of the XPath.
 */
record AclRule(boolean evaluate) implements Rule {
    static final String CODE = "bad-xpath";

    private static final Set<String> STATUS_ELEMENTS = Set.of(
            "status",
            "node_state",
            "transient_attributes",
            "lrm",
            "lrm_resources",
            "lrm_resource",
            "lrm_rsc_op",
            "tickets",
            "ticket_state");

    @Override
    public void check(Document document, Report report) {
        Function<String, Selection> select = Selector.over(document.cib().element());
        for (Occurrence at : document.all()) {
            if (at.name().equals("acl_permission")) {
                at.element()
                        .attribute("xpath")
                        .flatMap(xpath -> Selector.defect(xpath).or(() -> failure(xpath, select)))
                        .ifPresent(defect -> unusable(at, defect, report));
                at.element().attribute("object-type").ifPresent(type -> objectType(at, type, report));
            }
        }
    }

    private Optional<String> failure(String xpath, Function<String, Selection> select) {
        return evaluate && select.apply(xpath) instanceof Selection.Unusable
                ? Optional.of("correct it; to see the error, run: systole config xml XPATH")
                : Optional.empty();
    }

    private static void unusable(Occurrence at, String defect, Report report) {
        boolean grants = at.element().attribute("kind", "").matches("read|write");
        report.error(
                CODE,
                at,
                at.text() + " has xpath=\"" + at.element().attribute("xpath", "")
                        + "\", which cannot be evaluated, so it "
                        + (grants ? "grants nothing" : "denies everything to the users of its role"),
                defect);
    }

    private static void objectType(Occurrence at, String type, Report report) {
        if (!Grammar.elements().contains(type) && !STATUS_ELEMENTS.contains(type)) {
            report.warning(
                    "bad-value",
                    at,
                    at.text() + " has object-type=\"" + type + "\", which is not a CIB element, so it has no effect",
                    Nearest.hint(type, Grammar.elements(), "specify an element name, such as primitive"));
        }
    }
}
