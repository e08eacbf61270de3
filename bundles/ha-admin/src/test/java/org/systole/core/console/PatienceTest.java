package org.systole.core.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PatienceTest {
    @Test
    void endsAfterItsLooksWhereAProcessorIsFree() {
        Patience patience = new Patience(8, () -> false);

        assertThat(patience.isOver(7)).isFalse();
        assertThat(patience.isOver(8)).isTrue();
    }

    @Test
    void endsOnABusyMachineAsWellButLater() {
        Patience patience = new Patience(8, () -> true);

        assertThat(patience.isOver(31)).isFalse();
        assertThat(patience.isOver(32)).isTrue();
    }
}
