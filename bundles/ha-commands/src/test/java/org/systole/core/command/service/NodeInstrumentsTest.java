package org.systole.core.command.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.console.Instruments.Version;

class NodeInstrumentsTest {
    private final NodeInstruments instruments =
            new NodeInstruments(FakeCluster.of(FakeCluster.document("/commands/five.xml")));

    @Test
    void readsThemOffTheSnapshot() {
        assertThat(instruments.devices())
                .isNotEmpty()
                .allSatisfy(d -> assertThat(d.said()).isEqualTo("not checked yet"));
        assertThat(instruments.versions(1))
                .singleElement()
                .extracting(Version::user)
                .isEqualTo("ana");
        assertThat(instruments.lostNetworks()).isEmpty();
        assertThat(instruments.underWay()).allSatisfy(a -> assertThat(a.since()).isPositive());
    }
}
