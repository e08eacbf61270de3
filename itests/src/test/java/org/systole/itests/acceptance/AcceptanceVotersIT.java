package org.systole.itests.acceptance;

import org.junit.jupiter.api.Tag;

@Tag("cluster")
class AcceptanceVotersIT extends AcceptanceCheck {
    AcceptanceVotersIT() {
        super("3");
    }
}
