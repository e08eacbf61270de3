package org.systole.itests.acceptance;

import org.junit.jupiter.api.Tag;

@Tag("cluster")
class AcceptanceWitnessIT extends AcceptanceCheck {
    AcceptanceWitnessIT() {
        super("witness");
    }
}
