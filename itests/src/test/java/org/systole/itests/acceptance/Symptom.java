package org.systole.itests.acceptance;

import java.util.Locale;

/** How a scenario can fail, the most serious first. */
enum Symptom {
    RAN_TWICE,

    /** A step's command failed, or what it waited for did not happen. */
    STEP_FAILED,

    NO_RECOVERY,
    FENCED_WITHOUT_CAUSE,
    INTERRUPTED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
