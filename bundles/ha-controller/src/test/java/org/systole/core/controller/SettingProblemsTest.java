package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SettingProblemsTest {
    private static final String SERVICE = "<primitive id='web' class='ocf' provider='x' type='Y'/>";

    private static List<String> problems(String option, String value, String resources) {
        Members members = new Members(
                """
                <crm_config><cluster_property_set id='o'><nvpair id='p' name='%s' value='%s'/></cluster_property_set>
                </crm_config><resources>%s</resources>"""
                        .formatted(option, value, resources));
        return new SettingProblems().of(members.known.state);
    }

    @Test
    void reportsResourcesWithoutAnyFenceDevice() {
        assertThat(problems("stonith-enabled", "true", SERVICE))
                .singleElement()
                .asString()
                .contains("no fence device");
    }

    @Test
    void acceptsADeviceAWatchdogDisabledFencingAndAnEmptyCluster() {
        assertThat(problems("stonith-enabled", "true", SERVICE + "<primitive id='f' class='stonith' type='z'/>"))
                .isEmpty();
        assertThat(problems("stonith-watchdog-timeout", "20s", SERVICE)).isEmpty();
        assertThat(problems("stonith-enabled", "false", SERVICE)).isEmpty();
        assertThat(problems("stonith-enabled", "true", "")).isEmpty();
    }
}
