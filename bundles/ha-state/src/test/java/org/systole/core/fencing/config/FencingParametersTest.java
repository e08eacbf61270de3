package org.systole.core.fencing.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.fencing.FencingDriver.Metadata;
import org.systole.core.fencing.config.FencingParameters.Problem;

class FencingParametersTest {
    private static final Metadata STRIP = new Metadata(
            "a strip",
            List.of(
                    Parameter.required("ip", "its address"),
                    Parameter.optional("switch", "", "the unit"),
                    Parameter.optional("login_timeout", "5", "seconds"),
                    new Parameter("password", false, true, "", "of the user")));

    private static List<Problem> problems(String name, String value) {
        return FencingParameters.problems("strip", STRIP, Map.of("ip", "10.0.0.9", name, value));
    }

    @Test
    void aParameterThatNobodyReadsIsNamedWithItsValueAndTheOnesThatAreKnown() {
        assertThat(problems("swich", "2")).singleElement().satisfies(p -> {
            assertThat(p.parameter()).isEqualTo("swich");
            assertThat(p.unknown()).isTrue();
            assertThat(p)
                    .hasToString("parameter swich=2 is unknown to strip; did you mean 'switch'?"
                            + " Valid parameters: ip, login_timeout, password, switch");
        });
        assertThat(problems("colour", "red"))
                .singleElement()
                .hasToString(
                        "parameter colour=red is unknown to strip; Valid parameters: ip, login_timeout, password, switch");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pasword", "passwd", "community", "pwd", "api_key", "passphrase"})
    void theValueOfWhatMayBeASecretIsNotShown(String name) {
        assertThat(problems(name, "s3cr3t"))
                .singleElement()
                .satisfies(p -> assertThat(p.toString())
                        .contains("parameter " + name + " is unknown")
                        .doesNotContain("s3cr3t"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "switch",
                "login_timeout",
                "login-timeout",
                "pcmk_host_map",
                "pcmk_host_argument",
                "pcmk_off_timeout",
                "pcmk_reboot_retries",
                "pcmk_of_a_later_release",
                "plug",
                "port",
                "dwell",
                "hostname",
                "accept-exit-code",
                "verbose",
                "shell_timeout"
            })
    void whatTheDriverTheClusterOrEveryFenceAgentReadsIsUnderstood(String name) {
        assertThat(problems(name, "1")).isEmpty();
    }

    @Test
    void aMisspeltParameterOfTheClusterIsNamed() {
        assertThat(problems("pcmk_host_mpa", "node1:1"))
                .singleElement()
                .hasToString(
                        "parameter pcmk_host_mpa=node1:1 is unknown to the cluster, which handles all pcmk_* parameters;"
                                + " did you mean 'pcmk_host_map'?");
    }

    @Test
    void whatIsRequiredAndNotSetIsNamedButIsNotUnknown() {
        Map<String, String> none = Map.of("ip", " ");
        assertThat(FencingParameters.problems("strip", STRIP, none))
                .singleElement()
                .hasToString("parameter ip is required and not set; set it: its address");
        assertThat(FencingParameters.unknown("strip", STRIP, none)).isEmpty();
        assertThat(FencingParameters.problems("strip", STRIP, Map.of("pcmk_host_argument", "ip")))
                .isEmpty();
    }

    @Test
    void aDriverThatNamesNoParametersKnowsAny() {
        assertThat(FencingParameters.problems("odd", new Metadata("odd", List.of()), Map.of("any", "1")))
                .isEmpty();
    }

    @Test
    void aDriverIsToldItsDefaultsAndItsOwnNames() {
        assertThat(FencingParameters.told(STRIP, Map.of("ip", "x")))
                .containsOnly(Map.entry("ip", "x"), Map.entry("login_timeout", "5"));
        assertThat(FencingParameters.told(STRIP, Map.of("login-timeout", "9")))
                .containsOnly(Map.entry("login_timeout", "9"));
        assertThat(FencingParameters.told(STRIP, Map.of("login-timeout", "9", "login_timeout", "7")))
                .containsOnly(Map.entry("login_timeout", "7"));
        assertThat(FencingParameters.told(STRIP, Map.of("accept-exit-code", "1")))
                .containsEntry("accept-exit-code", "1");
    }
}
