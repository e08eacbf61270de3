package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jgroups.Address;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;

class MergeRetriesTest {
    private static final Address A = new UUID(1, 1);
    private static final Address B = new UUID(2, 2);

    private final MergeRetries retries = new MergeRetries();

    @Test
    void eachMemberHasItsOwnLimit() {
        assertThat(retries.record(List.of(A), 2)).containsExactly(A);
        assertThat(retries.record(List.of(A, B), 2)).containsExactly(A, B);
        assertThat(retries.record(List.of(A, B), 2)).containsExactly(B);
        assertThat(retries.record(List.of(A, B), 2)).isEmpty();
    }

    @Test
    void aResponseResetsTheCount() {
        retries.record(List.of(A), 1);
        retries.record(List.of(), 1);

        assertThat(retries.record(List.of(A), 1)).containsExactly(A);
    }
}
