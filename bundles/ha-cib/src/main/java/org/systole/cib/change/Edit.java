package org.systole.cib.change;

import java.util.function.Function;
import org.systole.cib.Element;

/** A step on the way to an {@link Outcome}: the document after it, or why not. */
sealed interface Edit {
    /** @param note is appended to the sentence of the outcome */
    record Done(Element cib, String note) implements Edit {
        Done(Element cib) {
            this(cib, "");
        }
    }

    record Nothing(String sentence) implements Edit {}

    record No(int exitCode, String sentence) implements Edit {}

    /** Goes on with the document, unless it ended before. */
    default Edit then(Function<Element, Edit> next) {
        return this instanceof Done done ? next.apply(done.cib()) : this;
    }

    static Edit bad(String sentence) {
        return new No(Outcome.BAD_DATA, sentence);
    }

    static Edit missing(String sentence) {
        return new No(Outcome.NO_SUCH_OBJECT, sentence);
    }
}
