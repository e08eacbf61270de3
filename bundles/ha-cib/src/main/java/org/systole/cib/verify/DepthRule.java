package org.systole.cib.verify;

import java.util.List;
import org.systole.cib.Element;
import org.systole.cib.Xml;

/** Changes that are each within the limit of nesting must not add up to a document that cannot be read back. */
final class DepthRule implements Rule {
    @Override
    public void check(Document document, Report report) {
        int depth = 1;
        Element deepest = document.cib().element();
        for (List<Element> level = List.of(document.configuration().element()); !level.isEmpty(); depth++) {
            deepest = level.get(0);
            level = level.stream().flatMap(e -> e.children().stream()).toList();
        }
        if (depth > Xml.MAX_DEPTH) {
            report.error(
                    "too-deep",
                    Occurrence.root(deepest),
                    Occurrence.root(deepest).text() + " is nested " + depth + " levels deep, but the limit is "
                            + Xml.MAX_DEPTH,
                    "reduce the nesting");
        }
    }
}
