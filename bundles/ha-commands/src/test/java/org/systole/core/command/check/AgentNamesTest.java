package org.systole.core.command.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentNamesTest {
    @ParameterizedTest
    @CsvSource({
        "filesystem, ocf:heartbeat:Filesystem",
        "web, ocf:site:web",
        "systemd:web, systemd:web",
        "systemd:getty@tty1, systemd:getty@tty1"
    })
    void resolves(String name, String agent) {
        Set<String> agents = Set.of(
                "ocf:external:Filesystem",
                "ocf:heartbeat:Filesystem",
                "systole:native:ocf:heartbeat:Filesystem",
                "ocf:site:web",
                "systemd:web",
                "systemd:getty@");
        assertThat(AgentNames.matching(name, agents)).containsExactly(agent);
    }
}
