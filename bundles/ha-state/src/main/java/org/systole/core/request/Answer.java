package org.systole.core.request;

import java.util.List;
import java.util.Objects;

/** What came of it. */
public sealed interface Answer {
    /**
     * Committed.
     *
     * @param sentence what changed
     * @param warnings what may go wrong with it, in sentences
     */
    record Done(String sentence, List<String> warnings) implements Answer {
        public Done {
            Objects.requireNonNull(sentence);
            warnings = List.copyOf(warnings);
        }

        /** Nothing is known that may go wrong. */
        public Done(String sentence) {
            this(sentence, List.of());
        }
    }

    /**
     * Certainly not done.
     *
     * @param code exit code of the field: 105 no such object, 65 bad data, 103 out of date, 78 invalid, 108 exists
     * @param invalid the values that the sentence is about, if they are known
     */
    record Refused(int code, String sentence, List<InvalidValue> invalid) implements Answer {
        public Refused {
            Objects.requireNonNull(sentence);
            invalid = List.copyOf(invalid);
        }

        public Refused(int code, String sentence) {
            this(code, sentence, List.of());
        }
    }

    /** Nobody can tell: no quorum, or no answer in time. It may yet be done. */
    record Unknown(String sentence) implements Answer {
        public Unknown {
            Objects.requireNonNull(sentence);
        }
    }
}
