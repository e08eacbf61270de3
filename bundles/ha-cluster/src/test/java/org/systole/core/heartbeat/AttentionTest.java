package org.systole.core.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AttentionTest {
    private final Attention attention = new Attention(1000);

    @Test
    void countsTheTimeInWhichItListened() {
        assertThat(attention.slept(1050)).isFalse();
        assertThat(attention.slept(1300)).isFalse();
        assertThat(attention.listened()).isEqualTo(300);
    }

    @Test
    void countsLittleOfWhatItSleptThrough() {
        assertThat(attention.slept(61_000)).isTrue();
        assertThat(attention.slept(61_050)).isFalse();
        assertThat(attention.listened()).isEqualTo(300);
    }
}
