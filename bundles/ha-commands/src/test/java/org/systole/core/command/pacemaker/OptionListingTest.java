package org.systole.core.command.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cib.settings.Scope;

class OptionListingTest {
    private static Optional<Element> content(Scope scope, String name) {
        return OptionListing.metadata(scope, "options")
                .childOrEmpty("parameters")
                .children("parameter")
                .filter(parameter -> parameter.attribute("name", "").equals(name))
                .map(parameter -> parameter.childOrEmpty("content"))
                .findFirst();
    }

    @Test
    void listsEveryNameOfASettingInItsOwnScope() {
        Element enabled = Element.of("content", "type", "boolean", "default", "true");

        assertThat(content(Scope.CLUSTER, "stonith-enabled")).contains(enabled);
        assertThat(content(Scope.CLUSTER, "fencing-enabled")).contains(enabled);
        assertThat(content(Scope.DEVICE, "fencing-enabled")).isEmpty();
    }

    @Test
    void listsTheAllowedWords() {
        assertThat(content(Scope.CLUSTER, "stonith-action").orElseThrow().children())
                .extracting(option -> option.attribute("value", ""))
                .containsExactly("reboot", "off", "poweroff");
    }
}
