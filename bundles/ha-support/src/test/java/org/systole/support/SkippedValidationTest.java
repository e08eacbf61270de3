package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SkippedValidationTest {
    @Test
    void needsBothTheExitCodeAndTheReason() {
        assertThat(SkippedValidation.is(3, SkippedValidation.reason("no view"))).isTrue();
        assertThat(SkippedValidation.is(3, "usage: agent start|stop")).isFalse();
        assertThat(SkippedValidation.is(1, SkippedValidation.reason("no view"))).isFalse();
    }
}
