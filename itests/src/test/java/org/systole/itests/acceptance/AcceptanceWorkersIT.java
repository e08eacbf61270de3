package org.systole.itests.acceptance;

import org.junit.jupiter.api.Tag;

@Tag("cluster")
class AcceptanceWorkersIT extends AcceptanceCheck {
    AcceptanceWorkersIT() {
        super("workers");
    }
}
