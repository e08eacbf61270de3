package org.systole.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LaunchMechanismTest {
    @ParameterizedTest
    @CsvSource({"17, VFORK, 25", "25, FORK, 17"})
    void avoidsTheHelperAndKeepsAnEarlierChoice(int version, String mechanism, int otherVersion) {
        Properties system = new Properties();
        LaunchMechanism.select(system, version);
        LaunchMechanism.select(system, otherVersion);
        assertThat(system).containsEntry("jdk.lang.Process.launchMechanism", mechanism);
    }
}
