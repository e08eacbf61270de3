package org.systole.cib.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.cib.verify.Verified.dummy;
import static org.systole.cib.verify.Verified.only;
import static org.systole.cib.verify.Verified.resources;
import static org.systole.cib.verify.Verified.verify;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.Samples;
import org.systole.cib.verify.Finding.Severity;

class SettingRuleTest {
    private static String pair(String name, String value) {
        return "<nvpair id='n' name='" + name + "' value='" + value + "'/>";
    }

    private static List<Finding> option(String name, String value) {
        return verify(pair(name, value), "", dummy("a"), "");
    }

    private static List<Finding> device(String name, String value) {
        return resources("<template id='t' class='stonith' type='apc'/><primitive id='p' template='t'>"
                + "<instance_attributes id='i'>" + pair(name, value) + "</instance_attributes></primitive>");
    }

    @ParameterizedTest
    @CsvSource({"stonith-watchdog-timeout, 3O", "fencing-watchdog-timeout, -abc"})
    void aMistypedWatchdogTimeoutIsAnError(String name, String value) {
        only(option(name, value), Severity.ERROR, "bad-setting", "n", name, value, "20s");
    }

    @ParameterizedTest
    @CsvSource({"pcmk_host_check, static", "pcmk_off_timeout, abc", "pcmk_delay_base, alpha:x", "pcmk_on_retries, -2"})
    void theValuesOfDeviceParametersAreChecked(String name, String value) {
        only(device(name, value), Severity.ERROR, "bad-setting", "n", "fence device parameter " + name, value);
    }

    @ParameterizedTest
    @CsvSource({"pcmk_off_timeout, PT2M", "pcmk_delay_base, 5 seconds", "pcmk_delay_max, ''", "ipaddr, anything"})
    void validDeviceParametersPass(String name, String value) {
        assertThat(device(name, value)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "node-health-base, yellow",
        "maintenance-mode, #default",
        "fencing-watchdog-timeout, PT30S",
        "dc-version, 3.0.2",
        "have-watchdog, false"
    })
    void whatPacemakerWritesPasses(String name, String value) {
        assertThat(option(name, value)).isEmpty();
    }

    @Test
    void aSettingWithoutEffectIsReportedWithTheReason() {
        only(option("fence-reaction", "panic"), Severity.WARNING, "no-effect", "n", "fence-reaction", "does not panic");
    }

    @Test
    void theXmlAttributesOfAnOperationAreChecked() {
        String origin = dummy("a").replace("<op ", "<op interval-origin='tonight' ");

        assertThat(resources(origin)).extracting(Finding::code).containsExactly("bad-setting");
        assertThat(resources(origin.replace("tonight", "2030-01-31 02:00:00"))).isEmpty();
    }

    @Test
    void aReferencedValueIsCheckedUnderTheNameThatRefersToIt() {
        String pairs = "<nvpair id='c' name='cluster-name' value='east'/><nvpair id-ref='c' name='fencing-enabled'/>";

        assertThat(verify(pairs, "", dummy("a"), ""))
                .anySatisfy(finding -> assertThat(finding.sentence()).contains("fencing-enabled=\"east\""));
    }

    @Test
    void aMistypedAlertSeverityIsAnError() {
        String alert = "<configuration><alerts><alert id='a' path='email'><meta_attributes id='m'>%s"
                + "</meta_attributes></alert></alerts></configuration>";

        assertThat(Verifier.settingErrors(Samples.parse(alert.formatted(pair("severity", "critcal")))))
                .extracting(Finding::code)
                .containsExactly("bad-setting");
        assertThat(Verifier.settingErrors(Samples.parse(alert.formatted(pair("severity", "Critical")))))
                .isEmpty();
    }

    @Test
    void theSchemaOfPacemaker3IsKnown() {
        assertThat(Verifier.verify(Samples.cib("", "", "", "", "").with("validate-with", "pacemaker-4.0")))
                .isEmpty();
    }

    @Test
    void aClusterDelayBelowTheMinimumIsReported() {
        only(option("cluster-delay", "29s"), Severity.WARNING, "no-effect", "n", "cluster-delay", "at least 30 s");
        assertThat(option("cluster-delay", "30s")).isEmpty();
    }
}
