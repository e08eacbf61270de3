package org.systole.agent.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ServerWordsTest {
    @Test
    void giveTheReasonAndNotWhatIsSaidLastEachTime() {
        assertThat(ServerWords.reason("""
                                [E 12:00:00.123456] Error: No host ID specified for alias virtual9
                                [E 12:00:00.123460] Error: Could not initialize server; aborting.
                                [*] halting logging interface
                                """)).isEqualTo("Error: No host ID specified for alias virtual9");
    }

    @Test
    void areTheLastThreeOfMany() {
        assertThat(ServerWords.reason("a\nb\n\nb\nc\nd\n")).isEqualTo("b; c; d");
        assertThat(ServerWords.reason("\n[*] halting logging interface\n")).isEmpty();
    }
}
