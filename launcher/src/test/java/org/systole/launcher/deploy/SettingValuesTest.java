package org.systole.launcher.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SettingValuesTest {
    @Test
    void configuredValuesAreReplacedByTheirNames() {
        Map<String, Object> properties = Map.of(
                "password", "se$cret(",
                "url", "db://bob:se$cret(@host",
                "hooks", new String[] {"https://a/T0KEN"});

        assertThat(SettingValues.hide("db://bob:se$cret(@host refuses se$cret(; https://a/T0KEN", properties, Map.of()))
                .isEqualTo("${url} refuses ${password}; ${hooks}");
    }

    @Test
    void defaultsShortValuesAndTheComponentsNameStay() {
        String text = "demo.Pager cannot reach localhost:8080";
        Map<String, Object> properties = Map.of("component.name", "demo.Pager", "host", "localhost", "port", "8080");

        assertThat(SettingValues.hide(text, properties, Map.of("host", "localhost")))
                .isEqualTo(text);
    }
}
