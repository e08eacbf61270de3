package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What is configured by a template runs in a cluster like anything else. */
class TemplateTest {
    @Test
    void itStarts() {
        Drill drill = new Drill("web", """
                <crm_config/><nodes/><resources>
                <template id="t" class="ocf" provider="x" type="Y"><operations>
                <op id="m" name="monitor" interval="10s"/></operations></template>
                <primitive id="web" template="t"/>
                <primitive id="power" class="stonith" type="z"/>
                </resources><constraints/>
                """);

        drill.goOn();

        assertThat(drill.running).as("%s", drill.story).hasSize(1);
    }
}
