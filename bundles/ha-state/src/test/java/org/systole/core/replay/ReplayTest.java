package org.systole.core.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Generated logs of the released levels give the states that they always gave. If a digest changes, an upgraded node
 * would diverge from the others: put the new rule behind a new feature level.
 */
class ReplayTest {
    @ParameterizedTest
    @CsvSource({
        "0, e2483d88a31175e5",
        "1, 50942f8d4256c3f4",
        "3, 4fa83fef9581d8a0",
        "4, 2c5181310e5af0b6",
        "5, eef4eb2d37c4430a",
        "6, a169142c5c16e4a2"
    })
    void theStatesOfALevelAreUnchanged(int level, String expected) throws NoSuchAlgorithmException {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        for (int seed = 0; seed < 40; seed++) {
            new RandomLog(seed, level, Replay::apply).play(400, digest);
        }

        assertThat(HexFormat.of().formatHex(digest.digest(), 0, 8)).isEqualTo(expected);
    }
}
