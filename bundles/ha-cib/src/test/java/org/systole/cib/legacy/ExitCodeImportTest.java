package org.systole.cib.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cib.Element;
import org.systole.cib.FoundingExamples;
import org.systole.cib.Xml;
import org.systole.cib.view.FenceDevices;

class ExitCodeImportTest {
    private static Map<String, String> parameters(Element cib) {
        return FenceDevices.of(cib).devices(Map.of()).get(0).parameters();
    }

    @Test
    void aHeartbeatPluginConfirmsByItsExitCode() throws Xml.Malformed {
        LegacyImport.Imported imported = LegacyImport.modernise(Xml.parse("old", FoundingExamples.of2006()));

        assertThat(parameters(imported.cib()))
                .containsEntry("accept-exit-code", "true")
                .containsEntry("off-by-reset", "true");
        assertThat(imported.notes().toString()).contains("its exit code confirms a fencing");
        assertThat(ExitCodeImport.apply(imported.cib()).notes()).isEmpty();
        assertThat(parameters(ExitCodeImport.revert(imported.cib()))).containsOnlyKeys("fs_name", "fs_conf_dir");
    }

    @ParameterizedTest
    @ValueSource(strings = {"external/ipmi", "external/sbd", "fence_watchdog", "fence_apc"})
    void otherDevicesAreUnchanged(String type) throws Xml.Malformed {
        String text = FoundingExamples.of2006().replace("external/pvfs2-stonith-plugin", type);

        assertThat(parameters(LegacyImport.modernise(Xml.parse("old", text)).cib()))
                .doesNotContainKey("accept-exit-code");
    }

    @Test
    void oneOfTwoPowerSuppliesIsNotReset() throws Xml.Malformed {
        Element cib = Xml.parse(
                "test",
                "<cib><configuration><resources><primitive id='a' class='stonith' type='external/rackpdu'/></resources>"
                        + "<fencing-topology><fencing-level id='l' target='n' index='1' devices='a,b'/></fencing-topology></configuration></cib>");

        assertThat(parameters(ExitCodeImport.apply(cib).cib())).containsOnlyKeys("accept-exit-code");
    }
}
