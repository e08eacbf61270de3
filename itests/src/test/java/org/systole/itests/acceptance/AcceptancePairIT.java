package org.systole.itests.acceptance;

import org.junit.jupiter.api.Tag;

@Tag("cluster")
class AcceptancePairIT extends AcceptanceCheck {
    AcceptancePairIT() {
        super("1|2");
    }
}
